import { type ChatValueCounts, tryDecodeAnswer } from '@quorate/protocols/commands';
import {
  type ApplyResult,
  assert,
  type Effect,
  type Index,
  listDisabledRules,
} from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { createStore, describeEntry, extractChatMessageFromEntry, type Store } from '../../store/index.js';
import { commandExecutedNote, type TraceEventBody } from '../../trace/index.js';
import { encodeDiskOps } from '../disk/disk-codec.js';
import { maxPendingQueries } from '../limits.js';
import type { DiskAreaContents, EncodedDiskOp } from '../ports.js';
import type { ProcessLoop } from '../process-loop.js';
import type { RunServices } from '../run-services.js';
import type { LocalSnapshot } from '../snapshots/snapshot-exchange.js';
import { digestField } from '../snapshots/snapshot-transfer.js';
import { toDeliveryEvent } from '../tracing/run-tracer.js';

type AnyEffect = Effect<unknown>;
type Query = Extract<AnyEffect, { type: 'query' }>;
type Commit = Extract<AnyEffect, { type: 'commit' }>;

/** The replicated store of one protocol process. Performs its commit, query and snapshot effects. */
export class InstanceStore {
  private readonly run: RunServices;
  private readonly loop: ProcessLoop;
  private readonly area: string;
  private store: Store;
  private readonly deduplicates: boolean;
  private queries: Query[] = [];
  private snapshot: LocalSnapshot | null = null;
  /**
   * The stores restored from snapshots whose disk write is still pending. They are kept in a field because
   * simulator checkpoints cannot save objects that only a closure refers to.
   */
  private readonly installing = new Set<Store>();

  constructor(run: RunServices, loop: ProcessLoop, area: string) {
    const { options } = run.spec;
    this.run = run;
    this.loop = loop;
    this.area = area;
    this.deduplicates = !listDisabledRules(options).includes('deduplication');
    this.store = createStore(this.deduplicates);
  }

  get digest(): string {
    return this.store.digest();
  }

  /** Counts the clients by the chat message that each sent last, according to this node's store. */
  tally(): ChatValueCounts {
    return this.store.tally((node) => this.run.authorisation.isRemoved(node));
  }

  /** Queries this node's store as of its applied index. The read is not linearizable. */
  queryLocal(operation: Uint8Array): Uint8Array {
    return this.store.query(operation);
  }

  /** Loads the store from the snapshot on disk. */
  recover({ index, data }: NonNullable<DiskAreaContents['snapshot']>): void {
    this.store.restore(data);
    this.retainSnapshot(index, data);
  }

  /** Returns the latest snapshot. Throws if there is none. */
  get latestSnapshot(): LocalSnapshot {
    assert(this.snapshot !== null, 'a snapshot is sent only after one was taken');
    return this.snapshot;
  }

  /**
   * Writes the store's digest to the trace after a snapshot is restored, so that the UI need not wait for the
   * next entry.
   */
  traceRestored(index: number): void {
    this.trace({
      type: 'applied',
      first: index,
      last: index,
      digest: this.store.digest(),
    });
  }

  apply({ entries }: Commit): void {
    const first = entries[0];
    const last = entries.at(-1);
    if (first === undefined || last === undefined) return;
    const outcomes = entries.map(({ index, command }) => ({
      index,
      result: this.store.apply(index, command),
    }));
    const member = this.store.takeClientOverQuota();
    // Outside PBFT, a voter can forge another client's commands.
    if (member !== null) this.run.node.quotas?.report({ member, quota: 'store', isCertain: false });
    const digest = this.store.digest();
    const lastCommand = entries.findLast(({ command }) => command !== null)?.index ?? 0;
    const applied = { type: 'applied', first: first.index, last: last.index, digest } as const;
    this.trace(lastCommand === last.index ? applied : { ...applied, lastCommand });
    if (this.run.node.tracing) {
      this.run.tracer.reportCommit(this.loop, entries);
      this.traceBroadcasts(entries, outcomes);
      if (!this.deduplicates) this.traceExecutions(entries, outcomes);
    }
    this.loop.enqueueFollowUp({ type: 'executed', outcomes, digest });
    this.answerQueries();
  }

  /** Writes a `delivery` trace event for each broadcast command among these committed log entries. */
  private traceBroadcasts(entries: Commit['entries'], outcomes: readonly ApplyResult[]): void {
    entries.forEach(({ index, command }, i) => {
      const broadcast =
        command === null
          ? null
          : extractChatMessageFromEntry(index, command, outcomes[i]?.result ?? new Uint8Array());
      if (broadcast === null || this.run.node.quotas?.admitChatEvent(broadcast.from) === false) return;
      const { from: origin, payload } = broadcast;
      const delivery = { type: 'delivery', origin, originIncarnation: 1, sequence: index, payload } as const;
      // Every incarnation applies the entry again. Readers deduplicate deliveries by their id.
      this.trace(toDeliveryEvent(delivery, true));
    });
  }

  /** Reports which request each entry has executed, so that the trace reveals a repeated execution. */
  private traceExecutions(entries: Commit['entries'], outcomes: readonly ApplyResult[]): void {
    outcomes.forEach(({ index, result }, i) => {
      const command = entries[i]?.command;
      const entry = command ? describeEntry(command) : null;
      if (entry === null || tryDecodeAnswer(result)?.kind !== 'result') return;
      const data = { index, client: entry.author, request: entry.request };
      this.trace({ type: 'note', code: commandExecutedNote, data, isReport: true });
    });
  }

  query(effect: Query): void {
    assert(this.queries.length < maxPendingQueries, 'queries that wait for the store stay bounded');
    this.queries.push(effect);
    this.answerQueries();
  }

  private answerQueries(): void {
    if (this.queries.length === 0) return;
    const index = this.store.appliedIndex;
    const due = this.queries.filter((query) => query.atIndex <= index);
    if (due.length === 0) return;
    this.queries = this.queries.filter((query) => query.atIndex > index);
    for (const { query, operation } of due) {
      this.loop.enqueueFollowUp({
        type: 'queried',
        query,
        index,
        result: this.store.query(operation),
      });
    }
  }

  takeSnapshot({ index, meta, ops }: Extract<AnyEffect, { type: 'takeSnapshot' }>): void {
    assert(index === this.store.appliedIndex, 'a snapshot is taken of what has been applied');
    const data = this.store.snapshot();
    this.writeSnapshot(index, meta, data, ops, () => {
      this.trace({ type: 'snapshot', phase: 'taken', index, peer: null, bytes: data.length });
      this.loop.dispatch({ type: 'snapshotTaken', index, ...digestField(this.run.spec, data) });
    });
  }

  installSnapshot(
    { index, meta, ops }: Extract<AnyEffect, { type: 'installSnapshot' }>,
    data: Uint8Array,
  ): void {
    const restored = createStore(this.deduplicates);
    try {
      restored.restore(data);
      assert(restored.appliedIndex === index, 'a snapshot ends at the index that its message announces');
    } catch (cause) {
      const reason = cause instanceof Error ? cause.message : String(cause);
      this.trace({ type: 'snapshot', phase: 'rejected', index, peer: null, bytes: data.length });
      this.loop.enqueueFollowUp({ type: 'snapshotRejected', reason });
      return;
    }
    this.installing.add(restored);
    this.writeSnapshot(index, meta, data, ops, () => {
      this.installing.delete(restored);
      this.store = restored;
      this.trace({ type: 'snapshot', phase: 'installed', index, peer: null, bytes: data.length });
      this.traceRestored(index);
      this.loop.dispatch({ type: 'snapshotInstalled', index });
      this.loop.guard(() => this.answerQueries());
      this.loop.drain();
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
    this.run.node.options.ports.disk.write(this.area, stored, (error) => {
      if (this.loop.isClosed()) return;
      if (error !== null) return this.run.node.runtime.fail('its disk could not write a snapshot', error);
      this.retainSnapshot(index, data);
      done();
    });
  }

  private trace(body: TraceEventBody): void {
    this.run.tracer.trace(this.loop.name, body);
  }

  private retainSnapshot(index: Index, data: Uint8Array): void {
    const serial = (this.snapshot?.serial ?? 0) + 1;
    this.snapshot = { serial, index, data };
  }
}
