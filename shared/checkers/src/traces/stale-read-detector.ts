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
/** When a leader received the first read of its current round of confirmations, and its latest read. */
type HeldReads = { readonly firstMs: number; readonly lastMs: number };

/**
 * Detects stale reads by a leader that asks no quorum, or one that is too small. A read is stale if it misses a
 * command that another node had already applied.
 */
export class StaleReadDetector {
  /**
   * The estimated offset from each node's wall clock to this page's. It is the smallest difference seen
   * between an event's arrival time and its timestamp.
   */
  readonly #offsets = new Map<NodeId, number>();
  /** When each node's first event arrived. */
  readonly #firstArrivalsMs = new Map<NodeId, number>();
  #highestApplied = 0;
  /**
   * The history of the highest log index at which any node has applied a command. Each item has the arrival time of
   * the first trace event that reported that index.
   */
  #decided: AppliedReport[] = [];
  /** Recent reads that may still turn out to be stale when other nodes' trace events arrive. */
  #open: Read[] = [];
  readonly #stale: { readonly read: Read; readonly decided: AppliedReport }[] = [];
  readonly #held = new Map<NodeId, HeldReads>();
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
    if (!this.#firstArrivalsMs.has(node)) this.#firstArrivalsMs.set(node, receivedMs);
    const at = { node, incarnation, seq, wallMs };
    const beganMs = this.#trackHeldReads(event, wallMs + offset);
    if (event.type === 'applied') {
      const { last, lastCommand: index = last } = event;
      const isNews = index > this.#highestApplied;
      this.#highestApplied = Math.max(this.#highestApplied, last);
      if (!isNews) return;
      this.#decided = [...this.#decided.slice(1 - maxAppliedReports), { index, event: at, atMs: receivedMs }];
    } else if (event.type === 'note' && [note, 'read-confirmed'].includes(event.code) && beganMs !== null) {
      this.#checked += 1;
      const about = { index: Number(event.data['index']), client: `${event.data['client']}` };
      this.#open = [...this.#open.slice(1 - maxOpenReads), { ...about, event: at, atMs: beganMs }];
    } else return;
    this.#open = this.#open.filter((read) => !this.#isStale(read));
  }

  /**
   * Returns when the read that an event answers began, or null if this page has missed that. A read may miss what is
   * committed while it waits.
   */
  #trackHeldReads(event: TraceEvent, nowMs: number): number | null {
    const { node } = event;
    if (event.type === 'role') this.#held.delete(node);
    if (event.type !== 'note') return nowMs;
    const held = this.#held.get(node);
    const isAlone = event.data['confirmed'] === 1;
    if (event.code === 'read-held' && isAlone)
      this.#held.set(node, { firstMs: held?.firstMs ?? nowMs, lastMs: nowMs });
    if (event.code !== 'read-confirmed') return nowMs;
    // One round answers many reads. The next round answers all that still wait, and so the latest one.
    if (held !== undefined && event.data['waiting'] !== 0)
      this.#held.set(node, { ...held, firstMs: held.lastMs });
    else this.#held.delete(node);
    return held?.firstMs ?? (isAlone ? nowMs : null);
  }

  #isStale(read: Read): boolean {
    const decided = this.#decided.find(({ index }) => index > read.index);
    if (decided === undefined) return false;
    // A page that joins late gets a node's backlog at once, so the reads in it seem to have just happened.
    const sinceMs = Math.max(decided.atMs, this.#firstArrivalsMs.get(read.event.node) ?? 0);
    if (read.atMs - sinceMs < this.#marginMs) return false;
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
