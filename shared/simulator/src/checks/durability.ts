import {
  type DiskContents,
  type DiskOp,
  type Effect,
  equalBytes,
  type Index,
  type NodeId,
  type ProcessEvent,
  type Violation,
} from '@quorate/protocols/core';
import { encodeCanonical } from '@quorate/protocols/encoding';

/**
 * A write that has been issued but not yet acknowledged as durable. `id` matches it to its acknowledgement.
 */
type PendingWrite = {
  readonly id: string;
  readonly ops: readonly DiskOp[];
  readonly snapshot: { readonly index: Index; readonly meta: unknown } | null;
};

/**
 * Checks durability on every restart. The disk must contain all acknowledged writes, plus at most a prefix of
 * the pending writes, each of them complete.
 */
export class DurabilityChecker {
  private readonly disks = new Map<NodeId, Map<string, DiskModel>>();

  /**
   * Checks one step of a protocol process. Returns a violation if its disk has lost data or holds data that
   * was never written, and otherwise null.
   */
  afterStep(
    node: NodeId,
    instance: string,
    event: ProcessEvent<unknown>,
    effects: readonly Effect<unknown>[],
  ): Violation | null {
    const disk = this.diskOf(node, instance);
    const reason = event.type === 'start' ? disk.restart(event.disk) : null;
    disk.onEvent(event);
    for (const effect of effects) disk.onEffect(effect);
    return reason === null
      ? null
      : { invariant: 'durability', node, reason: `the disk of its ${instance} ${reason}` };
  }

  /** Records what a process's disk holds before its first start. */
  assumeDurable(node: NodeId, instance: string, contents: DiskContents): void {
    this.diskOf(node, instance).reset(contents);
  }

  /** Stops expecting a node's earlier writes. */
  afterDiskLoss(node: NodeId): void {
    for (const disk of this.disks.get(node)?.values() ?? []) disk.isLost = true;
  }

  private diskOf(node: NodeId, instance: string): DiskModel {
    const disks = this.disks.get(node) ?? new Map<string, DiskModel>();
    let disk = disks.get(instance);
    if (disk === undefined) {
      disk = new DiskModel();
      this.disks.set(node, disks.set(instance, disk));
    }
    return disk;
  }
}

/**
 * Models what one protocol process's disk must contain (acknowledged writes) and what it may contain (pending
 * writes).
 */
class DiskModel {
  /** True from the loss of the disk until a write shows that the erasure is durable. */
  isLost = false;
  private values = new Map<string, unknown>();
  private log: { readonly index: Index; readonly value: unknown }[] = [];
  private snapshot: PendingWrite['snapshot'] = null;
  private readonly pending: PendingWrite[] = [];

  /**
   * Checks the disk contents found after a restart against the writes made before it. Returns a description
   * of any mismatch, or null. Later checks start from these contents.
   */
  restart(found: DiskContents): string | null {
    const pending = this.pending.splice(0);
    const promised = this.text();
    let matches = this.isLost || this.equals(found);
    for (const write of pending) {
      if (matches) break;
      this.apply(write);
      matches = this.equals(found);
    }
    this.reset(found);
    if (matches) return null;
    return `holds ${this.text()}, but ${promised} was durable and ${pending.length} writes were pending`;
  }

  reset({ values, log, snapshot }: DiskContents): void {
    this.values = new Map(Object.entries(values));
    this.log = [...log];
    this.snapshot = snapshot;
  }

  onEvent(event: ProcessEvent<unknown>): void {
    if (event.type === 'persisted') this.settle(`write ${event.write}`);
    else if (event.type === 'snapshotTaken' || event.type === 'snapshotInstalled') {
      this.settle(`${event.type} ${event.index}`);
    } else if (event.type === 'snapshotRejected') {
      // The snapshot was rejected in the step that requested its installation, so nothing was written.
      const at = this.pending.findLastIndex(({ id }) => id.startsWith('snapshotInstalled'));
      if (at >= 0) this.pending.splice(at, 1);
    }
  }

  onEffect(effect: Effect<unknown>): void {
    if (effect.type === 'persist') {
      this.pending.push({ id: `write ${effect.write}`, ops: effect.ops, snapshot: null });
    } else if (effect.type === 'takeSnapshot' || effect.type === 'installSnapshot') {
      const { type, index, meta, ops } = effect;
      const done = type === 'takeSnapshot' ? 'snapshotTaken' : 'snapshotInstalled';
      this.pending.push({ id: `${done} ${index}`, ops, snapshot: { index, meta } });
    }
  }

  /** Marks the write `id` as durable, together with all earlier ones, because writes complete in order. */
  private settle(id: string): void {
    const last = this.pending.findIndex((write) => write.id === id);
    if (last >= 0) this.isLost = false;
    for (const write of this.pending.splice(0, last + 1)) this.apply(write);
  }

  private apply({ ops, snapshot }: PendingWrite): void {
    if (snapshot !== null) this.snapshot = snapshot;
    for (const op of ops) {
      if (op.kind === 'set') this.values.set(op.key, op.value);
      else if (op.kind === 'append') this.log.push({ index: op.index, value: op.value });
      else if (op.kind === 'compactTo') this.log = this.log.filter(({ index }) => index > op.index);
      else while ((this.log.at(-1)?.index ?? 0) >= op.index) this.log.pop();
    }
  }

  private equals(found: DiskContents): boolean {
    const entries = Object.entries(found.values);
    const snapshot = this.snapshot;
    return (
      found.log.length === this.log.length &&
      entries.length === this.values.size &&
      found.snapshot?.index === snapshot?.index &&
      isSame(found.snapshot?.meta ?? null, snapshot?.meta ?? null) &&
      entries.every(([key, value]) => this.values.has(key) && isSame(value, this.values.get(key))) &&
      found.log.every(({ index, value }, i) => {
        const own = this.log[i];
        return own !== undefined && own.index === index && isSame(value, own.value);
      })
    );
  }

  private text(): string {
    const [first, last] = [this.log[0], this.log.at(-1)];
    const log = first === undefined ? 'no entries' : `entries ${first.index} to ${last?.index}`;
    const snapshot = this.snapshot === null ? 'no snapshot' : `a snapshot up to ${this.snapshot.index}`;
    return `${this.values.size} values, ${log} and ${snapshot}`;
  }
}

function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  return equalBytes(encodeCanonical(a), encodeCanonical(b));
}
