import {
  type ApplyResult,
  assert,
  type Effect,
  type Index,
  type LeadershipStatus,
  type WrittenEntry,
} from '../../core/index.js';
import { type ChatValueCounts, extractChatMessageFromEntry, type Store } from '../../store/index.js';
import { encodeValue } from '../../wire/index.js';
import { encodeDiskOps } from '../disk/disk-codec.js';
import type { InstanceContext, LocalSnapshot, UntimedEvent } from '../instance-context.js';
import { maxPendingQueries } from '../limits.js';
import type { DiskAreaContents, EncodedDiskOp } from '../ports.js';
import { toDeliveryEvent } from '../record/delivery-event.js';
import { computeSnapshotDigest } from '../snapshots/snapshot-digest.js';
import { SessionExpiry } from './session-expiry.js';
import { StoreWithTentativeCopy } from './stores.js';

type AnyEffect = Effect<unknown>;
type Query = Extract<AnyEffect, { type: 'query' }>;
type Commit = Extract<AnyEffect, { type: 'commit' }>;

/** What an `InstanceStore` needs from the `Instance` that owns it. */
export type StoreOwner = {
  /** The name of the process's disk area. */
  readonly area: string;
  readonly leadershipStatus: () => LeadershipStatus;
  readonly isClosed: () => boolean;
  readonly dispatch: (event: UntimedEvent) => void;
  /** Queues an event that the current step has caused, to be dispatched after it. */
  readonly enqueueFollowUp: (event: UntimedEvent) => void;
  /** Runs `work` between protocol steps, and then dispatches any events that `work` queued. */
  readonly runAndDrain: (work: () => void) => void;
};

/** The replicated store of one protocol process. Performs its commit, query and snapshot effects. */
export class InstanceStore {
  readonly sessionExpiry: SessionExpiry;
  private readonly context: InstanceContext;
  private readonly owner: StoreOwner;
  private readonly stores: StoreWithTentativeCopy;
  private queries: Query[] = [];
  private snapshot: LocalSnapshot | null = null;
  /**
   * The stores restored from snapshots whose disk write is still pending. They are kept in a field because
   * simulator checkpoints cannot save objects that only a closure refers to.
   */
  private readonly installing = new Set<Store>();

  constructor(context: InstanceContext, owner: StoreOwner) {
    this.context = context;
    this.owner = owner;
    this.stores = new StoreWithTentativeCopy(context.expiry.claimsNeeded);
    this.sessionExpiry = new SessionExpiry({
      ...context.expiry,
      self: context.self,
      clock: context.localClock,
      expirableSessions: () => this.stores.committed.expirableSessions(),
      isRemoved: context.isRemoved,
      leadershipStatus: owner.leadershipStatus,
    });
  }

  get digest(): string {
    return this.stores.committed.digest();
  }

  /** Counts the clients by the chat message that each sent last, according to this node's store. */
  tally(): ChatValueCounts {
    return this.stores.committed.tally(this.context.isRemoved);
  }

  /** Call this when a node may have been removed, so that its client sessions expire promptly. */
  membershipChanged(): void {
    this.sessionExpiry.scheduleCheck();
  }

  /** Queries this node's store as of its applied index. The read is not linearizable. */
  queryLocal(operation: Uint8Array): Uint8Array {
    return this.stores.committed.query(operation);
  }

  /** Loads the store from the snapshot on disk. */
  recover({ index, data }: NonNullable<DiskAreaContents['snapshot']>): void {
    this.stores.committed.restore(data);
    this.retainSnapshot(index, data);
  }

  /** Returns the latest snapshot. Throws if there is none. */
  get latestSnapshot(): LocalSnapshot {
    assert(this.snapshot !== null, 'a snapshot is sent only after one was taken');
    return this.snapshot;
  }

  rollback(): void {
    this.stores.rollback();
  }

  /**
   * Writes the store's digest to the trace after a snapshot is restored, so that the UI need not wait for the
   * next entry.
   */
  traceRestored(index: number): void {
    this.sessionExpiry.scheduleCheck();
    this.context.trace({
      type: 'applied',
      first: index,
      last: index,
      digest: this.stores.committed.digest(),
    });
  }

  digestField(data: Uint8Array): { readonly digest?: string } {
    return this.context.usesSnapshotDigests ? { digest: computeSnapshotDigest(data) } : {};
  }

  apply({ entries, isTentative }: Commit): void {
    if (isTentative) {
      this.owner.enqueueFollowUp({ type: 'executed', ...this.stores.execute(entries), isTentative });
      return;
    }
    const first = entries[0];
    const last = entries.at(-1);
    if (first === undefined || last === undefined) return;
    const outcomes = this.stores.commit(entries);
    const digest = this.stores.committed.digest();
    this.context.trace({ type: 'applied', first: first.index, last: last.index, digest });
    if (this.context.tracing) {
      this.context.committed(entries);
      // With `entryIn`, the leader has already reported the kind of each entry that has no command.
      if (this.context.entryIn === null)
        this.context.reportEntries(entries.map((entry) => ({ ...entry, command: entry.command ?? 'no-op' })));
      else if (this.owner.leadershipStatus().leader === this.context.self)
        this.context.reportEntries(entries.filter(isCommand));
      this.traceBroadcasts(entries, outcomes);
    }
    this.sessionExpiry.scheduleCheck();
    this.owner.enqueueFollowUp({ type: 'executed', outcomes, digest });
    this.answerQueries();
  }

  /** Writes a `delivery` trace event for each broadcast command among these committed log entries. */
  private traceBroadcasts(entries: Commit['entries'], outcomes: readonly ApplyResult[]): void {
    entries.forEach(({ index, command }, i) => {
      const broadcast =
        command === null
          ? null
          : extractChatMessageFromEntry(index, command, outcomes[i]?.result ?? new Uint8Array());
      if (broadcast === null) return;
      const { from: origin, payload } = broadcast;
      const delivery = { type: 'delivery', origin, originIncarnation: 1, sequence: index, payload } as const;
      // Every incarnation applies the entry again. Readers deduplicate deliveries by their id.
      this.context.trace(toDeliveryEvent(delivery, true));
    });
  }

  query(effect: Query): void {
    assert(this.queries.length < maxPendingQueries, 'queries that wait for the store stay bounded');
    this.queries.push(effect);
    this.answerQueries();
  }

  private answerQueries(): void {
    if (this.queries.length === 0) return;
    const index = this.stores.committed.appliedIndex;
    const due = this.queries.filter((query) => query.atIndex <= index);
    if (due.length === 0) return;
    this.queries = this.queries.filter((query) => query.atIndex > index);
    for (const { query, operation } of due) {
      this.owner.enqueueFollowUp({
        type: 'queried',
        query,
        index,
        result: this.stores.committed.query(operation),
      });
    }
  }

  takeSnapshot({ index, meta, ops }: Extract<AnyEffect, { type: 'takeSnapshot' }>): void {
    assert(index === this.stores.committed.appliedIndex, 'a snapshot is taken of what has been applied');
    const data = this.stores.committed.snapshot();
    this.writeSnapshot(index, meta, data, ops, () => {
      this.context.trace({ type: 'snapshot', phase: 'taken', index, peer: null, bytes: data.length });
      this.owner.dispatch({ type: 'snapshotTaken', index, ...this.digestField(data) });
    });
  }

  installSnapshot(
    { index, meta, ops }: Extract<AnyEffect, { type: 'installSnapshot' }>,
    data: Uint8Array,
  ): void {
    const restored = this.stores.create();
    try {
      restored.restore(data);
      assert(restored.appliedIndex === index, 'a snapshot ends at the index that its message announces');
    } catch (cause) {
      const reason = cause instanceof Error ? cause.message : String(cause);
      this.context.trace({ type: 'snapshot', phase: 'rejected', index, peer: null, bytes: data.length });
      this.owner.enqueueFollowUp({ type: 'snapshotRejected', reason });
      return;
    }
    this.installing.add(restored);
    this.writeSnapshot(index, meta, data, ops, () => {
      this.installing.delete(restored);
      this.stores.replace(restored);
      this.context.trace({ type: 'snapshot', phase: 'installed', index, peer: null, bytes: data.length });
      this.traceRestored(index);
      this.owner.dispatch({ type: 'snapshotInstalled', index });
      this.owner.runAndDrain(() => this.answerQueries());
    });
  }

  private writeSnapshot(
    index: Index,
    meta: unknown,
    data: Uint8Array,
    ops: Parameters<typeof encodeDiskOps>[0],
    done: () => void,
  ): void {
    const stored: EncodedDiskOp[] = [
      { kind: 'snapshot', index, meta: encodeValue(meta), data },
      ...encodeDiskOps(ops),
    ];
    this.context.disk.write(this.owner.area, stored, (error) => {
      if (this.owner.isClosed()) return;
      if (error !== null) return this.context.fail('its disk could not write a snapshot', error);
      this.retainSnapshot(index, data);
      done();
    });
  }

  private retainSnapshot(index: Index, data: Uint8Array): void {
    const serial = (this.snapshot?.serial ?? 0) + 1;
    this.snapshot = { serial, index, data };
  }
}

function isCommand(entry: Commit['entries'][number]): entry is typeof entry & WrittenEntry {
  return entry.command !== null;
}
