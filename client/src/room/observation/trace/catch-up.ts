import { signal } from '@preact/signals';
import { evictOldest, type NodeId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { isKnownToBeDown, isNodeUp } from '../../../api/availability.js';
import { maxTabs } from '../../members/tabs/roster.js';
import type { Room } from '../../room.js';
import { getRunMembership } from '../nodes/run-status.js';
import type { TraceEventBuffer } from './trace-event-buffer.js';

/** How long a page waits for a voter that does not respond, and for any voter, in real ms. */
const maxWaitMs = { silent: 2_000, any: 10_000 } as const;
const pollMs = 200;
/** The interval of the timer whose lateness shows that the page was suspended, in ms. */
const tickMs = 1_000;
/** A page whose timer is this many ms late has missed messages. */
const missedAfterMs = 1_000;
/** A page whose timer is this many ms late has appeared silent to the others. */
const silentAfterMs = 3_000;

const monitors = new WeakMap<Room, CatchUpMonitor>();

/** Returns the monitor of a room's page, and starts it on first use. */
export function getCatchUpMonitor(room: Room): CatchUpMonitor {
  const monitor = monitors.get(room) ?? new CatchUpMonitor(room);
  monitors.set(room, monitor);
  return monitor;
}

/** Compares each voter's decoded trace with its summary, which arrives first. */
class CatchUpMonitor {
  /** True while the page has just opened or woken up, and still lacks the voters' current states. */
  readonly isBehind = signal(true);
  /** When the page last resumed after a suspension, on its own clock. */
  wokeAtMs: number | null = null;
  readonly #room: Room;
  readonly #traced: ReadonlyMap<NodeId, TraceEvent>;
  readonly #summarized: ReadonlyMap<NodeId, TraceEvent>;
  /**
   * The peers whose links have had no round trip since the page woke up. What a waking page receives first was buffered,
   * and its sender may have fallen asleep since.
   */
  #unconfirmed = new Set<NodeId>();
  #cancelPoll: (() => void) | undefined;

  constructor(room: Room) {
    this.#room = room;
    this.#traced = followLatestEvents(room.trace.buffer);
    this.#summarized = followLatestEvents(room.trace.summaries);
    room.onLinkChange((peer) => this.#unconfirmed.delete(peer));
    room.page.onVisibility(() => this.#poll(0, false));
    this.#poll(0, true);
    this.#detectSuspension();
  }

  #detectSuspension(): void {
    const { page } = this.#room;
    const dueMs = page.scheduler.now() + tickMs;
    page.scheduler.after(tickMs, () => {
      const lateMs = page.scheduler.now() - dueMs;
      if (lateMs > silentAfterMs) {
        this.wokeAtMs = page.wallMs();
        this.#unconfirmed = new Set(this.#room.reachability.peers);
      }
      if (lateMs > missedAfterMs) this.#poll(0, false);
      this.#detectSuspension();
    });
  }

  /** Polls until the page is current twice in a row, so that the views have time to apply what has arrived. */
  #poll(waitedMs: number, wasCurrent: boolean): void {
    const { page } = this.#room;
    this.#cancelPoll?.();
    const isCurrent = !page.isHidden() && this.#isCurrent(waitedMs);
    const isBehind = !(isCurrent && wasCurrent) && waitedMs < maxWaitMs.any;
    this.isBehind.value = isBehind;
    if (isBehind && !page.isHidden())
      this.#cancelPoll = page.scheduler.after(pollMs, () => this.#poll(waitedMs + pollMs, isCurrent));
  }

  #isCurrent(waitedMs: number): boolean {
    const { runInView, reachability, trace } = this.#room;
    const { tabs, server } = this.#room.info();
    const hasWaited = waitedMs >= maxWaitMs.silent && server === 'online';
    return getRunMembership(runInView, new Map()).voters.every((node) => {
      if (this.#unconfirmed.has(node) && reachability.responds(node)) return false;
      const [tab, summary] = [tabs.find(({ id }) => id === node), this.#summarized.get(node)];
      // A large room repeats its summaries too rarely to wait for one.
      const isFresh = reachability.isLargeRoom || (summary !== undefined && !trace.isSummaryOverdue(node));
      const isTraced = isFresh && (summary === undefined || !isLater(summary, this.#traced.get(node)));
      if (tab !== undefined && (isKnownToBeDown(tab) || (isNodeUp(tab) && isTraced))) return true;
      return hasWaited && !reachability.responds(node);
    });
  }
}

/** Returns a map that always has each node's latest event in a buffer. */
function followLatestEvents(buffer: TraceEventBuffer): ReadonlyMap<NodeId, TraceEvent> {
  const latest = new Map<NodeId, TraceEvent>();
  const add = (events: readonly TraceEvent[]): void => {
    for (const event of events) if (isLater(event, latest.get(event.node))) latest.set(event.node, event);
    evictOldest(latest, maxTabs);
  };
  add(buffer.events());
  buffer.on(add);
  return latest;
}

function isLater(event: TraceEvent, other: TraceEvent | undefined): boolean {
  return other === undefined || (event.incarnation - other.incarnation || event.seq - other.seq) > 0;
}
