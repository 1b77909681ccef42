import { type Json, type PathPage, storeLimits } from '@quorate/protocols/commands';
import { maxQuotaMembers, type NodeId, utf8Length } from '@quorate/protocols/core';
import { computeEncodedLength } from '@quorate/protocols/encoding';
import { isReservedPath } from './reserved-paths.js';

/** A value with its version. It counts towards the quota of `writer`, the client that wrote it last. */
export type KeyValueEntry = { readonly value: Json; readonly version: number; readonly writer: NodeId };
type TreeNode = {
  entry: KeyValueEntry | null;
  /** How much the entry counts towards the size limits. */
  bytes: number;
  readonly children: Map<string, TreeNode>;
  /** The keys of `children` in sorted order, so that the cost of a `list` does not depend on their number. */
  readonly names: string[];
};

const emptyEntry: KeyValueEntry = { value: null, version: 0, writer: '' };

function createNode(): TreeNode {
  return { entry: null, bytes: 0, children: new Map(), names: [] };
}

/** Returns the number of sorted names that are at most `name`. */
function countUpTo(names: readonly string[], name: string): number {
  let [from, to] = [0, names.length];
  while (from < to) {
    const middle = (from + to) >> 1;
    if ((names[middle] ?? '') <= name) from = middle + 1;
    else to = middle;
  }
  return from;
}

function segmentsOf(path: string): string[] {
  return path === '/' ? [] : path.slice(1).split('/');
}

/** The bytes of an entry's headers, field names and version in a snapshot. */
const entryOverheadBytes = 32;

/** Returns an upper bound on the bytes that an entry takes in a snapshot. Every write calls it, so it adds up the parts. */
function bytesOf(path: string, { value, writer }: KeyValueEntry): number {
  return (
    entryOverheadBytes +
    computeEncodedLength(path) +
    computeEncodedLength(value) +
    computeEncodedLength(writer)
  );
}

/**
 * The hierarchical key-value tree. A parent need not have a value. A path with neither a value nor children
 * does not exist.
 */
export class KeyValueTree {
  private readonly root = createNode();
  private readonly usage = new StoreUsage();

  /** Number of paths that have a value. */
  get size(): number {
    return this.usage.total.entries;
  }

  /** Upper bound on the snapshot size of all entries. */
  get bytes(): number {
    return this.usage.total.bytes;
  }

  /** Returns the value and version at `path`, or null and 0 if it has no value. */
  get(path: string): KeyValueEntry {
    return this.find(path)?.entry ?? emptyEntry;
  }

  /** Returns the sorted names of a path's children, without a size limit. */
  childNames(path: string): string[] {
    return [...(this.find(path)?.names ?? [])];
  }

  /** Returns as many sorted child paths as fit in one result, starting after the child path `after`. */
  list(path: string, after = ''): PathPage {
    const prefix = path === '/' ? '/' : `${path}/`;
    const names = this.find(path)?.names ?? [];
    const first = countUpTo(names, after.slice(prefix.length));
    const prefixBytes = utf8Length(prefix);
    const paths: string[] = [];
    let bytes = 0;
    for (const name of names.slice(first, first + storeLimits.maxListPaths)) {
      bytes += prefixBytes + utf8Length(name);
      if (bytes > storeLimits.maxListBytes) break;
      paths.push(prefix + name);
    }
    return first + paths.length < names.length ? { paths, hasMore: true } : { paths };
  }

  /** Sets a value and returns its new version, or why it does not fit. */
  put(path: string, value: Json, writer: NodeId): number | SpaceRefusal {
    const at = this.find(path);
    const version = (at?.entry ?? emptyEntry).version + 1;
    const entry = { value, version, writer };
    const bytes = bytesOf(path, entry);
    const growth = { entries: version === 1 ? 1 : 0, bytes: bytes - (at?.bytes ?? 0) };
    const charge = at?.entry?.writer === writer ? growth : { entries: 1, bytes };
    // A client has at most one reserved entry, and can chat even with a used-up quota.
    const refusal = this.usage.check(writer, charge, growth, isReservedPath(path));
    if (refusal !== null) return refusal;
    this.set(at ?? this.findOrCreate(path), entry, bytes);
    return version;
  }

  /** Inserts an entry from a snapshot, keeping its version. */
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
        at.names.splice(countUpTo(at.names, segment), 0, segment);
      }
      at = child;
    }
    return at;
  }

  private set(at: TreeNode, entry: KeyValueEntry, bytes: number): void {
    if (at.entry !== null) this.usage.add(at.entry.writer, -1, -at.bytes);
    this.usage.add(entry.writer, 1, bytes);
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
    this.usage.add(at.entry.writer, -1, -at.bytes);
    at.entry = null;
    at.bytes = 0;
    for (const { parent, segment, child } of ancestors.reverse()) {
      if (child.entry !== null || child.children.size > 0) break;
      parent.children.delete(segment);
      parent.names.splice(countUpTo(parent.names, segment) - 1, 1);
    }
    return true;
  }

  /** Returns all entries in a canonical order: parents before children, and siblings sorted. */
  entries(): (readonly [path: string, entry: KeyValueEntry])[] {
    const found: (readonly [string, KeyValueEntry])[] = [];
    const visit = (at: TreeNode, path: string): void => {
      if (at.entry !== null) found.push([path, at.entry]);
      for (const segment of at.names) {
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

/** A number of key-value entries, and an upper bound on their size in a snapshot. */
type Usage = { readonly entries: number; readonly bytes: number };

/** Why the store has no space for a write: the writer has used up its quota, or many clients have filled it. */
type SpaceRefusal = 'quota-exceeded' | 'full';

/** The most that one client may store. */
export const clientQuota: Usage = { entries: 8_192, bytes: 2 * 1024 * 1024 };
/** The space that is reserved for each client. Anything above it comes from a pool that all clients share. */
export const clientReserve: Usage = { entries: 128, bytes: 32 * 1024 };

const capacity: Usage = { entries: storeLimits.maxEntries, bytes: storeLimits.maxBytes };
const noUsage: Usage = { entries: 0, bytes: 0 };
const units = ['entries', 'bytes'] as const;

/** Accounts for the space that each client uses. It is derived from the entries, so snapshots do not contain it. */
export class StoreUsage {
  readonly total = { ...noUsage };
  private readonly byClient = new Map<NodeId, { entries: number; bytes: number }>();

  add(client: NodeId, entries: number, bytes: number): void {
    const own = this.byClient.get(client) ?? { ...noUsage };
    own.entries += entries;
    own.bytes += bytes;
    this.total.entries += entries;
    this.total.bytes += bytes;
    if (own.entries === 0) this.byClient.delete(client);
    else this.byClient.set(client, own);
  }

  /**
   * Returns why a write does not fit, or null if it does. It makes the store grow by `growth` and the client's usage
   * by `charge`. An exempt write is limited only by the store's capacity.
   */
  check(client: NodeId, charge: Usage, growth: Usage, isExempt: boolean): SpaceRefusal | null {
    const own = this.byClient.get(client) ?? noUsage;
    for (const unit of units) {
      const used = isExempt ? 0 : own[unit] + charge[unit];
      if (charge[unit] > 0 && used > clientQuota[unit]) return 'quota-exceeded';
      const reserved = used > clientReserve[unit] ? maxQuotaMembers * clientReserve[unit] : 0;
      if (growth[unit] > 0 && this.total[unit] + growth[unit] > capacity[unit] - reserved) return 'full';
    }
    return null;
  }
}
