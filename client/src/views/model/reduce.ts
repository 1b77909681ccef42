import {
  type NodeId,
  type Observation,
  type RunId,
  type SlotShown,
  serverInstance,
} from '@quorate/shared/core';
import type { RunningTimer, TraceEvent } from '@quorate/shared/trace';
import { hear, hearEnd, hearReturn } from '../../story/index.js';
import { isAside } from './aside.js';
import { labAt, localAt, startedAt, type ViewClock, withOffsets, withPace } from './clock.js';
import { withContents, withoutPlaces } from './contents.js';
import { withDelivery } from './deliveries.js';
import { Flights, hasGone } from './flights.js';
import { happening, slotHappening, withHappening } from './happened.js';
import { endedAt, noLeases, withLease } from './lease-spans.js';
import { slotNews } from './slot-news.js';
import { withCopy } from './spreads.js';
import {
  emptyView,
  type Flight,
  type NodeView,
  type ReignSpan,
  reignSpansMax,
  type Traffic,
  type ViewState,
  type ViewTimer,
} from './state.js';
import { count, notShown, type Tallies } from './tallies.js';

/**
 * A batch of trace events that reached this tab at `nowMs` on its own clock. `run` is the room's current run,
 * if known.
 */
export type ViewInput = {
  readonly run: RunId | null;
  readonly events: readonly TraceEvent[];
  readonly nowMs: number;
  /** The nodes that the room knows to be down. A node that was killed cannot record its own crash. */
  readonly down?: readonly NodeId[];
  /** True if all nodes run in this page and therefore share its clock. */
  readonly isOneClock?: boolean;
  /** The clock to use when replaying recorded events, instead of estimating offsets from this batch. */
  readonly clock?: ViewClock;
};

/**
 * Returns the view state after a batch of trace events. It is pure and reuses unchanged parts, so that views
 * can skip them. Events of other runs are ignored, and a new run starts from an empty state.
 */
export function reduce(before: ViewState, input: ViewInput): ViewState {
  const isNewRun = input.run !== null && input.run !== before.run;
  const start = isNewRun ? emptyView(input.run) : before;
  const run = start.run ?? input.events[0]?.run ?? null;
  const events = input.events.filter((event) => event.run === run);
  const down = input.down ?? [];
  const isSame = down.length === start.down.size && down.every((node) => start.down.has(node));
  if (events.length === 0 && isSame && !hasGone(start.flights, input.nowMs))
    return start.run === run ? start : { ...start, run };
  const clock =
    input.clock ?? (input.isOneClock ? start.clock : withOffsets(start.clock, events, input.nowMs));
  const draft = new Draft({ ...start, run, clock }, input.nowMs, historyBeforeMs(input));
  for (const event of inTime(clock, events)) draft.takeEvent(event);
  if (!isSame) draft.takeDown(down);
  return draft.finish();
}

/** An event that is this old when it arrives is history, such as the setup of a challenge. */
const historyAgeMs = 1_000;

/** Returns the local time up to which messages count as seen when they happened, so that they are not animated as new. */
function historyBeforeMs({ clock, isOneClock, nowMs }: ViewInput): number {
  if (clock !== undefined) return Number.POSITIVE_INFINITY;
  // Across machines an event may only seem old, because of clock skew or a slow link.
  return isOneClock ? nowMs - historyAgeMs : Number.NEGATIVE_INFINITY;
}

/** Sorts a batch by time, because it arrives grouped by node. Events with equal times keep their order. */
function inTime(clock: ViewClock, events: readonly TraceEvent[]): readonly TraceEvent[] {
  const timed = events.map((event) => ({ event, atMs: localAt(clock, event.node, event.wallMs) }));
  return timed.sort((a, b) => a.atMs - b.atMs).map(({ event }) => event);
}

type TallyOf = Tallies extends ReadonlyMap<string, infer Tally> ? Tally : never;
type Life = { readonly node: NodeId; readonly life: number };

/** Applies one batch of events to a view state, copying each part of the state at most once. */
class Draft {
  #state: ViewState;
  #nodes: Map<NodeId, NodeView> | null = null;
  readonly #flights: Flights;
  readonly #nowMs: number;
  readonly #historyBeforeMs: number;
  #sent = 0;
  #tallies: Map<string, TallyOf> | null = null;

  constructor(state: ViewState, nowMs: number, historyBeforeMs: number) {
    this.#state = state;
    this.#nowMs = nowMs;
    this.#historyBeforeMs = historyBeforeMs;
    this.#flights = new Flights(state);
  }

  takeEvent(event: TraceEvent): void {
    this.#tallies ??= new Map(this.#state.tallies);
    count(this.#tallies, event);
    const localMs = localAt(this.#state.clock, event.node, event.wallMs);
    this.#takePace(event, localMs);
    const atMs = labAt(this.#state.clock, localMs);
    if (this.#takeMessage(event, atMs, localMs <= this.#historyBeforeMs ? localMs : this.#nowMs)) return;
    // The room may have reported the crash before the trace did.
    const wasDown = event.type === 'crashed' && this.#node(event.node)?.lab === 'crashed';
    this.#takeNode(event, atMs);
    const story = hear(this.#state.story, event, { atMs, seenMs: localMs });
    if (story !== this.#state.story) this.#state = { ...this.#state, story };
    const said = wasDown ? null : happening(event, atMs);
    if (said !== null) this.#state = withHappening(this.#state, said);
  }

  /**
   * Marks the given nodes as crashed now unless their traces already reported it, and marks nodes that are no
   * longer listed as returned.
   */
  takeDown(down: readonly NodeId[]): void {
    const atMs = labAt(this.#state.clock, this.#nowMs);
    for (const id of down) {
      const node = this.#node(id);
      if (this.#state.down.has(id) || node === undefined || node.lab !== 'running') continue;
      this.#goDown({ node: id, life: node.life }, 'crashed', atMs);
      const said = { atMs, node: id, reign: 0, code: 'crashed', data: {} };
      const story = hearEnd(this.#state.story, id, { atMs, seenMs: this.#nowMs });
      this.#state = { ...withHappening(this.#state, said), story };
    }
    for (const id of this.#state.down) {
      if (down.includes(id)) continue;
      const story = hearReturn(this.#state.story, id, { atMs, seenMs: this.#nowMs });
      this.#state = { ...this.#state, story };
    }
    this.#state = { ...this.#state, down: new Set(down) };
  }

  finish(): ViewState {
    const state = this.#state;
    return {
      ...state,
      ...this.#flights.finish(this.#nowMs, labAt(state.clock, this.#nowMs), state.clock.paused),
      nodes: this.#nodes ?? state.nodes,
      traffic: countTraffic(state.traffic, this.#sent, this.#nowMs),
      tallies: this.#tallies ?? state.tallies,
    };
  }

  #takePace(event: TraceEvent, localMs: number): void {
    const clock = startedAt(this.#state.clock, localMs);
    const tells = event.type === 'pace' || (event.type === 'keyframe' && clock.isGuessed);
    const next = tells ? withPace(clock, localMs, event.pace, event.paused) : clock;
    if (next !== this.#state.clock) this.#state = { ...this.#state, clock: next };
  }

  /** Applies the event if it concerns a message, and returns whether it did. */
  #takeMessage(event: TraceEvent, atMs: number, seenMs: number): boolean {
    switch (event.type) {
      case 'sent':
        if (!isAside(event.instance)) this.#sent += 1;
        this.#flights.sent(event, atMs, seenMs);
        return true;
      case 'arrived':
        this.#flights.arrived(event, atMs, atMs + event.dueAtMs - event.atMs, seenMs);
        return true;
      case 'delivered':
        this.#flights.delivered(event, atMs, seenMs);
        this.#takeCopy(event);
        return true;
      case 'lost':
        this.#flights.ended(event.message, 'lost', atMs, event.reason);
        return true;
      case 'touched':
        this.#flights.touched(event.message, event.by);
        return true;
      default:
        return false;
    }
  }

  #takeCopy(event: TraceEvent & { readonly type: 'delivered' }): void {
    const spreads = withCopy(
      this.#state.spreads,
      event,
      () => notShown(this.#tallies ?? this.#state.tallies).events,
    );
    if (spreads !== this.#state.spreads) this.#state = { ...this.#state, spreads };
  }

  #takeNode(event: TraceEvent, atMs: number): void {
    switch (event.type) {
      case 'keyframe':
        if (event.observation !== null && event.instance === serverInstance) {
          const { observation, digest } = event;
          this.#takeBatches(event.node, observation);
          this.#observe(event, atMs, { observation, digest, timers: onView(event.timers, event.atMs, atMs) });
        }
        return;
      case 'state':
        if (event.instance !== serverInstance) return;
        this.#takeSlots(event, atMs);
        this.#takeBatches(event.node, event.observation);
        this.#observe(event, atMs, {
          observation: event.observation,
          timers: onView(event.timers, event.atMs, atMs),
        });
        return;
      case 'role':
        if (event.instance === serverInstance) this.#takeRole(event, atMs);
        return;
      case 'snapshot':
        if (event.phase === 'installed' && event.instance === serverInstance) this.#passBatches(event.node);
        return;
      case 'delivery':
        this.#state = { ...this.#state, deliveries: withDelivery(this.#state.deliveries, event) };
        return;
      case 'applied':
        this.#change(event, (node) => ({ ...node, digest: event.digest }));
        this.#takeStore(event);
        return;
      case 'started':
        this.#change(event, (node) => ({ ...node, ...this.#begins(node, event), sinceMs: atMs }));
        return;
      case 'stopped':
      case 'crashed':
        this.#goDown(event, event.type, atMs);
        return;
      default:
    }
  }

  /**
   * Applies a role change immediately. The full state follows slightly later, but jumping to an election must
   * already show the new leader.
   */
  #takeRole(event: TraceEvent & { readonly type: 'role' }, atMs: number): void {
    const node = this.#node(event.node);
    if (node?.life !== event.life || node.observation === null) return;
    const { role, reign, leader } = event;
    const observation = { ...node.observation, role, reign, leader };
    this.#change(event, () => ({ ...node, observation, reigns: withSpan(node.reigns, atMs, reign) }));
  }

  /**
   * Adds an event log item if a PBFT sequence number has reached a new phase since the node's previous state.
   */
  #takeSlots(event: TraceEvent & { readonly type: 'state' }, atMs: number): void {
    const node = this.#node(event.node);
    const before = node?.life === event.life ? node.observation : null;
    const news = slotNews(before, event.observation);
    if (news !== null) this.#state = withHappening(this.#state, slotHappening(event.node, atMs, news));
  }

  #takeStore({ node, last, digest, earlier = [] }: TraceEvent & { readonly type: 'applied' }): void {
    const stores = withContents(this.#state.stores, node, [...earlier, [last, digest]]);
    if (stores !== this.#state.stores) this.#state = { ...this.#state, stores };
  }

  /**
   * Accumulates a node's batch digests, because each observation covers only its most recent sequence
   * numbers.
   */
  #takeBatches(node: NodeId, { slots }: Observation): void {
    if (slots === undefined) return;
    // A state transfer can skip batches that the node holds but that never got a quorum of commits.
    const isOwn = ({ phase, commits }: SlotShown): boolean => phase !== 'executed' || commits >= slots.quorum;
    const told = slots.shown.filter(isOwn).map(({ sequence, digest }) => [sequence, digest] as const);
    const batches = withContents(this.#state.batches, node, told);
    if (batches !== this.#state.batches) this.#state = { ...this.#state, batches };
  }

  /**
   * Discards the digests of the batches that a node had not executed, after a state transfer has skipped
   * them.
   */
  #passBatches(node: NodeId): void {
    const executed = this.#node(node)?.observation?.slots?.executed ?? 0;
    const batches = withoutPlaces(this.#state.batches, node, (place) => place > executed);
    if (batches !== this.#state.batches) this.#state = { ...this.#state, batches };
  }

  /**
   * Returns a node's state after a `started` event. A late event does not revive a node that has gone down
   * since.
   */
  #begins(node: NodeView, { node: id, life }: Life): Pick<NodeView, 'lab' | 'life'> {
    const isGone = this.#state.down.has(id) && life === node.life;
    return { lab: isGone ? node.lab : 'running', life };
  }

  #goDown(who: Life, lab: 'crashed' | 'stopped', atMs: number): void {
    if (who.life < (this.#node(who.node)?.life ?? 0)) return;
    this.#flights.inboxLost(who.node, atMs);
    this.#change(who, (node) => ({
      ...node,
      lab,
      sinceMs: atMs,
      timers: {},
      reigns: withSpan(node.reigns, atMs, null),
      leases: endedAt(node.leases, atMs),
    }));
  }

  #observe(event: TraceEvent, atMs: number, change: Partial<NodeView>): void {
    this.#change(event, (node) => {
      const reign = change.observation?.reign ?? 0;
      return {
        ...node,
        ...change,
        lab: 'running',
        life: event.life,
        sinceMs: node.lab === 'running' ? node.sinceMs : atMs,
        reigns: withSpan(node.reigns, atMs, reign),
        leases: withLease(node.leases, atMs, change.observation?.lease, atMs - event.atMs),
      };
    });
  }

  #node(id: NodeId): NodeView | undefined {
    return (this.#nodes ?? this.#state.nodes).get(id);
  }

  #newNode({ node, life }: Life): NodeView {
    const made = newNode(node, life);
    return this.#state.down.has(node) ? { ...made, lab: 'crashed' } : made;
  }

  /** Updates a node's view, ignoring late events from an earlier incarnation. */
  #change(event: Life, change: (node: NodeView) => NodeView): void {
    const node = this.#node(event.node) ?? this.#newNode(event);
    if (event.life < node.life) return;
    this.#nodes ??= new Map(this.#state.nodes);
    this.#nodes.set(event.node, change(node));
  }
}

/** Returns the initial view of a node that has reported nothing yet. */
export function newNode(id: NodeId, life: number): NodeView {
  const unknown = { observation: null, digest: null, timers: {}, reigns: [], leases: noLeases };
  return { id, life, lab: 'running', sinceMs: 0, ...unknown };
}

/**
 * Converts a node's timers to the view's clock. The event that reported them has the time `nodeMs` at the
 * node and `viewMs` in the view.
 */
function onView(
  timers: { readonly [timer: string]: RunningTimer },
  nodeMs: number,
  viewMs: number,
): { readonly [timer: string]: ViewTimer } {
  const shift = viewMs - nodeMs;
  return Object.fromEntries(
    Object.entries(timers).map(([name, timer]) => [
      name,
      { setMs: timer.setAtMs + shift, dueMs: timer.dueAtMs + shift },
    ]),
  );
}

function withSpan(spans: readonly ReignSpan[], atMs: number, reign: number | null): readonly ReignSpan[] {
  if (spans.at(-1)?.reign === reign && spans.length > 0) return spans;
  return [...spans, { atMs, reign }].slice(-reignSpansMax);
}

function countTraffic(traffic: Traffic, sent: number, nowMs: number): Traffic {
  const counted = traffic.counted + sent;
  const elapsedMs = nowMs - traffic.sinceMs;
  if (elapsedMs < 1000) return { ...traffic, counted };
  return { sinceMs: nowMs, counted: 0, perSecond: Math.round((counted * 1000) / elapsedMs) };
}

/** Returns the messages queued at `node`, ordered by due time. */
export function inboxOf(state: ViewState, node: NodeId): readonly Flight[] {
  const waiting = [...state.flights.values()].filter(
    (flight) => flight.to === node && flight.end === 'waiting',
  );
  return waiting.sort((a, b) => (a.endMs ?? 0) - (b.endMs ?? 0));
}

/**
 * Returns whether a message is the next one from its sender to its receiving instance. Links deliver in
 * order.
 */
export function isFirst(state: ViewState, { id, from, to, instance }: Flight): boolean {
  const first = inboxOf(state, to).find((other) => other.from === from && other.instance === instance);
  return first === undefined || first.id === id;
}
