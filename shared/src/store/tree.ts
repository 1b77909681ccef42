import { utf8Length } from '../core/index.js';
import { computeEncodedLength } from '../wire/index.js';
import { type CommandResult, type Json, storeLimits } from './command.js';

/** A value with its version. `owner` is the session that owns an ephemeral entry. */
export type KeyValueEntry = { readonly value: Json; readonly version: number; readonly owner?: number };
/** A node of the key-value tree. `bytes` is how much its entry counts towards the tree's size limit. */
type TreeNode = { entry: KeyValueEntry | null; bytes: number; readonly children: Map<string, TreeNode> };

const emptyEntry: KeyValueEntry = { value: null, version: 0 };

function createNode(): TreeNode {
  return { entry: null, bytes: 0, children: new Map() };
}

function segmentsOf(path: string): string[] {
  return path === '/' ? [] : path.slice(1).split('/');
}

/** Returns an upper bound on the bytes that an entry takes in a snapshot. */
function bytesOf(path: string, { value, owner }: Omit<KeyValueEntry, 'version'>): number {
  return computeEncodedLength([path, { value, version: Number.MAX_SAFE_INTEGER, owner }]);
}

/**
 * The hierarchical key-value tree. A parent need not have a value. A path with neither a value nor children
 * does not exist.
 */
export class KeyValueTree {
  private readonly root = createNode();
  private count = 0;
  private totalBytes = 0;

  /** Number of paths that have a value. */
  get size(): number {
    return this.count;
  }

  /** Upper bound on the snapshot size of all entries. */
  get bytes(): number {
    return this.totalBytes;
  }

  /** Returns the value and version at `path`, or null and 0 if it has no value. */
  get(path: string): KeyValueEntry {
    return this.find(path)?.entry ?? emptyEntry;
  }

  /** Returns the sorted names of a path's children, without a size limit. */
  childNames(path: string): string[] {
    return [...(this.find(path)?.children.keys() ?? [])].sort();
  }

  /** Returns the sorted paths of a path's children, or null if they exceed the limits of one result. */
  list(path: string): string[] | null {
    const prefix = path === '/' ? '/' : `${path}/`;
    const segments = [...(this.find(path)?.children.keys() ?? [])];
    if (segments.length > storeLimits.maxListPaths) return null;
    const bytes = segments.reduce((sum, segment) => sum + utf8Length(segment), 0);
    if (bytes + segments.length * utf8Length(prefix) > storeLimits.maxListBytes) return null;
    return segments.sort().map((segment) => prefix + segment);
  }

  /** Returns the number of leading segments of `path` that exist in the tree. */
  depth(path: string): number {
    let at: TreeNode | undefined = this.root;
    let depth = 0;
    for (const segment of segmentsOf(path)) {
      at = at.children.get(segment);
      if (at === undefined) break;
      depth += 1;
    }
    return depth;
  }

  /**
   * Sets a value and returns its new version, or null if the tree is full. An existing entry keeps its owner.
   */
  put(path: string, value: Json, newOwner?: number): number | null {
    const at = this.find(path);
    const version = (at?.entry ?? emptyEntry).version + 1;
    const owner = at?.entry?.owner ?? newOwner;
    const entry: KeyValueEntry = owner === undefined ? { value, version } : { value, version, owner };
    const bytes = bytesOf(path, entry);
    const size = this.count + (version === 1 ? 1 : 0);
    const allBytes = this.totalBytes - (at?.bytes ?? 0) + bytes;
    if (size > storeLimits.maxEntries || allBytes > storeLimits.maxBytes) return null;
    this.set(at ?? this.findOrCreate(path), entry, bytes);
    return version;
  }

  /** Inserts an entry from a snapshot, keeping its version and owner. */
  restore(path: string, entry: KeyValueEntry): void {
    this.set(this.findOrCreate(path), entry, bytesOf(path, entry));
  }

  private findOrCreate(path: string): TreeNode {
    let at = this.root;
    for (const segment of segmentsOf(path)) {
      let child = at.children.get(segment);
      if (child === undefined) {
        child = createNode();
        at.children.set(segment, child);
      }
      at = child;
    }
    return at;
  }

  private set(at: TreeNode, entry: KeyValueEntry, bytes: number): void {
    if (at.entry === null) this.count += 1;
    this.totalBytes += bytes - at.bytes;
    at.entry = entry;
    at.bytes = bytes;
  }

  /** Deletes a path's value and keeps its children. Returns whether it had a value. */
  delete(path: string): boolean {
    const ancestors: { readonly parent: TreeNode; readonly segment: string; readonly child: TreeNode }[] = [];
    let at = this.root;
    for (const segment of segmentsOf(path)) {
      const child = at.children.get(segment);
      if (child === undefined) return false;
      ancestors.push({ parent: at, segment, child });
      at = child;
    }
    if (at.entry === null) return false;
    this.count -= 1;
    this.totalBytes -= at.bytes;
    at.entry = null;
    at.bytes = 0;
    for (const { parent, segment, child } of ancestors.reverse()) {
      if (child.entry !== null || child.children.size > 0) break;
      parent.children.delete(segment);
    }
    return true;
  }

  /** Returns all entries in a canonical order: parents before children, and siblings sorted. */
  entries(): (readonly [path: string, entry: KeyValueEntry])[] {
    const found: (readonly [string, KeyValueEntry])[] = [];
    const visit = (at: TreeNode, path: string): void => {
      if (at.entry !== null) found.push([path, at.entry]);
      for (const segment of [...at.children.keys()].sort()) {
        const child = at.children.get(segment);
        if (child !== undefined) visit(child, `${path}/${segment}`);
      }
    };
    visit(this.root, '');
    return found;
  }

  private find(path: string): TreeNode | undefined {
    let at: TreeNode | undefined = this.root;
    // Every command looks up its path several times, and `split` is slow.
    for (let start = 1; start < path.length && at !== undefined; ) {
      const slash = path.indexOf('/', start);
      const end = slash === -1 ? path.length : slash;
      at = at.children.get(path.slice(start, end));
      start = end + 1;
    }
    return at;
  }
}

/** Returns the path made of the first `depth` segments of `path`. */
export function getPathPrefix(path: string, depth: number): string {
  return `/${segmentsOf(path).slice(0, depth).join('/')}`;
}

/** Builds the result of a command whose condition failed. */
export function createFailedCommandResult(
  op: Extract<CommandResult, { ok: false }>['op'],
  path: string,
  reason: Extract<CommandResult, { ok: false }>['reason'],
  { value, version }: KeyValueEntry,
): CommandResult {
  return { ok: false, op, path, reason, value, version };
}
