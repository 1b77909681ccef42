import { utf8Length } from '../core/index.js';
import { encodedLength } from '../wire/index.js';
import { type CommandResult, type Json, storeLimits } from './command.js';

/** `owner` is the session that an ephemeral entry goes with. */
export type Entry = { readonly value: Json; readonly version: number; readonly owner?: number };
/** `bytes` is what the entry counts for against the tree's bound. */
type Branch = { entry: Entry | null; bytes: number; readonly children: Map<string, Branch> };

const nothing: Entry = { value: null, version: 0 };

function branch(): Branch {
  return { entry: null, bytes: 0, children: new Map() };
}

function segmentsOf(path: string): string[] {
  return path === '/' ? [] : path.slice(1).split('/');
}

/** What the entry takes in a snapshot, whatever its version grows to. */
function bytesOf(path: string, { value, owner }: Omit<Entry, 'version'>): number {
  return encodedLength([path, { value, version: Number.MAX_SAFE_INTEGER, owner }]);
}

/** The hierarchical key-value tree. A parent need not have a value; a path with neither value nor children is not there. */
export class Tree {
  readonly #root = branch();
  #size = 0;
  #bytes = 0;

  /** Paths that have a value. */
  get size(): number {
    return this.#size;
  }

  /** What all entries take in a snapshot, at most. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The value and version at `path`; null and 0 where there is none. */
  get(path: string): Entry {
    return this.#find(path)?.entry ?? nothing;
  }

  /** Returns the last segments of the paths right below `path`, sorted, however many there are. */
  childNames(path: string): string[] {
    return [...(this.#find(path)?.children.keys() ?? [])].sort();
  }

  /** The paths right below `path`, sorted; null when they are more than one answer holds. */
  list(path: string): string[] | null {
    const prefix = path === '/' ? '/' : `${path}/`;
    const segments = [...(this.#find(path)?.children.keys() ?? [])];
    if (segments.length > storeLimits.listPathsMax) return null;
    const bytes = segments.reduce((sum, segment) => sum + utf8Length(segment), 0);
    if (bytes + segments.length * utf8Length(prefix) > storeLimits.listBytesMax) return null;
    return segments.sort().map((segment) => prefix + segment);
  }

  /** How many parts of `path`, from the top on, are there: the first of them that is missing is no child of the one before. */
  depth(path: string): number {
    let at: Branch | undefined = this.#root;
    let depth = 0;
    for (const segment of segmentsOf(path)) {
      at = at.children.get(segment);
      if (at === undefined) break;
      depth += 1;
    }
    return depth;
  }

  /** Sets the value; answers the new version, or null when the tree is full. An entry stays with its owner, whoever changes it. */
  put(path: string, value: Json, newOwner?: number): number | null {
    const at = this.#find(path);
    const version = (at?.entry ?? nothing).version + 1;
    const owner = at?.entry?.owner ?? newOwner;
    const entry: Entry = owner === undefined ? { value, version } : { value, version, owner };
    const bytes = bytesOf(path, entry);
    const size = this.#size + (version === 1 ? 1 : 0);
    const allBytes = this.#bytes - (at?.bytes ?? 0) + bytes;
    if (size > storeLimits.entriesMax || allBytes > storeLimits.bytesMax) return null;
    this.#set(path, entry, bytes);
    return version;
  }

  /** Puts an entry in its place as a snapshot has it. */
  restore(path: string, entry: Entry): void {
    this.#set(path, entry, bytesOf(path, entry));
  }

  #set(path: string, entry: Entry, bytes: number): void {
    let at = this.#root;
    for (const segment of segmentsOf(path)) {
      let child = at.children.get(segment);
      if (child === undefined) {
        child = branch();
        at.children.set(segment, child);
      }
      at = child;
    }
    if (at.entry === null) this.#size += 1;
    this.#bytes += bytes - at.bytes;
    at.entry = entry;
    at.bytes = bytes;
  }

  /** Takes the value away, children stay. Answers whether there was one. */
  delete(path: string): boolean {
    const way: { readonly parent: Branch; readonly segment: string; readonly child: Branch }[] = [];
    let at = this.#root;
    for (const segment of segmentsOf(path)) {
      const child = at.children.get(segment);
      if (child === undefined) return false;
      way.push({ parent: at, segment, child });
      at = child;
    }
    if (at.entry === null) return false;
    this.#size -= 1;
    this.#bytes -= at.bytes;
    at.entry = null;
    at.bytes = 0;
    for (const { parent, segment, child } of way.reverse()) {
      if (child.entry !== null || child.children.size > 0) break;
      parent.children.delete(segment);
    }
    return true;
  }

  /** All entries, parents before children, siblings sorted: equal trees, equal lists. */
  entries(): (readonly [path: string, entry: Entry])[] {
    const found: (readonly [string, Entry])[] = [];
    const visit = (at: Branch, path: string): void => {
      if (at.entry !== null) found.push([path, at.entry]);
      for (const segment of [...at.children.keys()].sort()) {
        const child = at.children.get(segment);
        if (child !== undefined) visit(child, `${path}/${segment}`);
      }
    };
    visit(this.#root, '');
    return found;
  }

  #find(path: string): Branch | undefined {
    let at: Branch | undefined = this.#root;
    for (const segment of segmentsOf(path)) at = at?.children.get(segment);
    return at;
  }
}

/** The path that the first `depth` parts of a path make. */
export function pathAt(path: string, depth: number): string {
  return `/${segmentsOf(path).slice(0, depth).join('/')}`;
}

/** What a condition that did not hold answers. */
export function refusal(
  op: Extract<CommandResult, { ok: false }>['op'],
  path: string,
  reason: Extract<CommandResult, { ok: false }>['reason'],
  { value, version }: Entry,
): CommandResult {
  return { ok: false, op, path, reason, value, version };
}
