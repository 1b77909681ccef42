import type { NodeId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { TraceInvariant } from '../core/index.js';
import type { TraceEventRef } from './conflicting-report-store.js';
import type { InvariantVerdict } from './verdict.js';

/**
 * Tolerance for errors in comparing the nodes' clocks. A read counts as stale only if it misses an entry that
 * was applied at least this long before.
 */
const marginMs = 500;
const maxOpenReads = 64;
const maxAppliedReports = 4_096;
const maxStaleReads = 64;
const maxViolationsShown = 4;

type AppliedReport = {
  readonly index: number;
  readonly event: TraceEventRef;
  /** The time of the event, in milliseconds on this page's wall clock. */
  readonly atMs: number;
};
type Read = AppliedReport & { readonly client: NodeId };

/**
 * Detects stale reads by a leader that asks no quorum, or one that is too small. A read is stale if it misses a log entry that
 * another node had already applied.
 */
export class StaleReadDetector {
  /**
   * The estimated offset from each node's wall clock to this page's. It is the smallest difference seen
   * between an event's arrival time and its timestamp.
   */
  readonly #offsets = new Map<NodeId, number>();
  /**
   * The history of the highest log index that any node has applied. Each item has the arrival time of the
   * first trace event that reported that index.
   */
  #decided: AppliedReport[] = [];
  /** Recent reads that may still turn out to be stale when other nodes' trace events arrive. */
  #open: Read[] = [];
  readonly #stale: { readonly read: Read; readonly decided: AppliedReport }[] = [];
  /** For each node, when each of the reads that it holds began. */
  readonly #heldSinceMs = new Map<NodeId, number[]>();
  #count = 0;
  #checked = 0;
  readonly #marginMs: number;

  constructor(hasOneClock: boolean) {
    this.#marginMs = hasOneClock ? Number.MIN_VALUE : marginMs;
  }

  /**
   * Processes a trace event about a read or an applied log entry. `receivedMs` is its arrival time on this
   * page's wall clock.
   */
  add({ note }: { readonly note: string }, event: TraceEvent, receivedMs: number): void {
    const { node, incarnation, seq, wallMs } = event;
    const offset = Math.min(receivedMs - wallMs, this.#offsets.get(node) ?? Number.POSITIVE_INFINITY);
    this.#offsets.set(node, offset);
    const at = { node, incarnation, seq, wallMs };
    const beganMs = this.#trackHeldReads(event, wallMs + offset);
    if (event.type === 'applied' && event.last > (this.#decided.at(-1)?.index ?? 0)) {
      const report = { index: event.last, event: at, atMs: receivedMs };
      this.#decided = [...this.#decided.slice(1 - maxAppliedReports), report];
    } else if (event.type === 'note' && (event.code === note || event.code === 'read-confirmed')) {
      this.#checked += 1;
      const about = { index: Number(event.data['index']), client: `${event.data['client']}` };
      this.#open = [...this.#open.slice(1 - maxOpenReads), { ...about, event: at, atMs: beganMs }];
    } else return;
    this.#open = this.#open.filter((read) => !this.#isStale(read));
  }

  /** Returns when the read that an event answers began. A read may miss what is committed while it waits. */
  #trackHeldReads(event: TraceEvent, nowMs: number): number {
    if (event.type === 'role') this.#heldSinceMs.delete(event.node);
    if (event.type !== 'note') return nowMs;
    const held = this.#heldSinceMs.get(event.node) ?? [];
    if (event.code === 'read-held' && event.data['confirmed'] === 1)
      this.#heldSinceMs.set(event.node, [...held, nowMs].slice(0, maxOpenReads));
    return event.code === 'read-confirmed' ? (held.shift() ?? nowMs) : nowMs;
  }

  #isStale(read: Read): boolean {
    const decided = this.#decided.find(({ index }) => index > read.index);
    if (decided === undefined || read.atMs - decided.atMs < this.#marginMs) return false;
    this.#count += 1;
    if (this.#stale.length < maxStaleReads) this.#stale.push({ read, decided });
    return true;
  }

  verdict(invariant: TraceInvariant, byzantineNodes: ReadonlySet<NodeId>): InvariantVerdict {
    const found = this.#stale.filter(
      ({ read, decided }) => !byzantineNodes.has(read.event.node) && !byzantineNodes.has(decided.event.node),
    );
    const violations = found.slice(0, maxViolationsShown).map(({ read, decided }) => ({
      subject: read.client,
      sides: [read, decided].map(({ index, event }) => ({ value: `${index}`, nodes: [event.node], event })),
      unless: [read.event.node, decided.event.node],
    }));
    return {
      invariant: invariant.name,
      description: invariant.description,
      kind: invariant.kind,
      verdict: found.length > 0 ? 'violated' : this.#checked === 0 ? 'unchecked' : 'holds',
      checked: this.#checked,
      forgotten: 0,
      count: found.length < this.#stale.length ? found.length : this.#count,
      violations,
      unless: [],
    };
  }
}
