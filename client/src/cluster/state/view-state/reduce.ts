import {
  type MessageDisplayInfo,
  type NodeId,
  type Observation,
  type RunId,
  type SequenceNumberProgress,
  serverInstanceName,
} from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { isDiskLoss, isDown, isLater } from '../../../room/observation/index.js';
import { applyNodeInput, applyTraceEvent } from '../narration/narration.js';
import type { TraceRules } from '../trace-rules.js';
import { type DisplayClock, eventToLocalTime, localToClusterTime, maxSegments } from './clock.js';
import { estimateClockOffsets } from './clock-offsets.js';
import { addDeliveredMessage, recordBroadcastCopy } from './deliveries.js';
import { addNodeDigests, removeNodeDigests } from './digests.js';
import { addEventLogItem, toEventLogItem, toMessageLogItem, toRetryLogItems } from './event-log.js';
import { hasExpiredInFlightMessages, InFlightMessageTracker } from './flights.js';
import { trackEntries, trackOverwrites } from './log-entries.js';
import { emptyViewState, type NodeView, type ViewState } from './state.js';
import { alignPausedTimers, convertTimers, endLeases, noLeases, updateLeases } from './timers.js';
import { countMissingEvents, countTraceEvent, type TraceCount } from './trace-counts.js';

/**
 * A batch of trace events that reached this tab at `nowMs` on its own clock. `run` is the room's current run,
 * if known.
 */
export type ViewStateEventBatch = {
  readonly run: RunId | null;
  readonly events: readonly TraceEvent[];
  readonly nowMs: number;
  /** The nodes that the room knows to be down. A node that was killed cannot record its own crash. */
  readonly down?: readonly NodeId[];
  /** True if all nodes run in this page and therefore share its clock. */
  readonly hasSharedClock?: boolean;
  /** The estimated time on each node's own clock at `nowMs`. */
  readonly nodeClocks?: ReadonlyMap<NodeId, number> | undefined;
  /** The clock to use when replaying recorded events, instead of estimating offsets from this batch. */
  readonly clock?: DisplayClock;
};

/**
 * Returns the view state after a batch of trace events. It is pure and reuses unchanged parts, so that views
 * can skip them. Events of other runs are ignored, and a new run starts from an empty state.
 */
export function applyEventsToViewState(
  rules: TraceRules,
  before: ViewState,
  input: ViewStateEventBatch,
): ViewState {
  const isNewRun = input.run !== null && input.run !== before.run;
  const start = isNewRun ? emptyViewState(input.run) : before;
  const run = start.run ?? input.events[0]?.run ?? null;
  const events = input.events.filter((event) => event.run === run);
  const down = input.down ?? [];
  const isSame = down.length === start.down.size && down.every((node) => start.down.has(node));
  if (events.length === 0 && isSame && !hasExpiredInFlightMessages(start.flights, input.nowMs))
    return start.run === run ? start : { ...start, run };
  const clock =
    input.clock ??
    (input.hasSharedClock
      ? start.clock
      : estimateClockOffsets(start.clock, events, input.nowMs, input.nodeClocks));
  const draft = new ViewStateDraft(rules, { ...start, run, clock }, input.nowMs, historyBeforeMs(input));
  for (const event of sortByTime(clock, events)) draft.takeEvent(event);
  if (!isSame) draft.takeDown(down);
  return draft.finish();
}

/** A trace event that is older than this many ms on arrival is applied without animation. */
const historyAgeMs = 1_000;

/**
 * Returns the time on this tab's clock before which messages count as past history and are not animated as
 * new.
 */
function historyBeforeMs({ clock, hasSharedClock, nowMs }: ViewStateEventBatch): number {
  if (clock !== undefined) return Number.POSITIVE_INFINITY;
  // Across machines an event may only seem old, because of clock skew or a slow link.
  return hasSharedClock ? nowMs - historyAgeMs : Number.NEGATIVE_INFINITY;
}

/** Sorts a batch by time, because it arrives grouped by node. Events with equal times keep their order. */
function sortByTime(clock: DisplayClock, events: readonly TraceEvent[]): readonly TraceEvent[] {
  const timed = events.map((event) => ({ event, atMs: eventToLocalTime(clock, event.node, event.wallMs) }));
  return timed.sort((a, b) => a.atMs - b.atMs).map(({ event }) => event);
}

type NodeIncarnation = { readonly node: NodeId; readonly incarnation: number };

/** Applies one batch of events to a view state, copying each part of the state at most once. */
class ViewStateDraft {
  readonly #rules: TraceRules;
  #state: ViewState;
  #nodes: Map<NodeId, NodeView> | null = null;
  readonly #flights: InFlightMessageTracker;
  readonly #tracedUntilMs: Map<NodeId, number>;
  readonly #nowMs: number;
  readonly #historyBeforeMs: number;
  readonly #tallies: Map<string, TraceCount>;

  constructor(rules: TraceRules, state: ViewState, nowMs: number, historyBeforeMs: number) {
    this.#rules = rules;
    this.#state = state;
    this.#nowMs = nowMs;
    this.#historyBeforeMs = historyBeforeMs;
    this.#flights = new InFlightMessageTracker(state);
    this.#tracedUntilMs = new Map(state.tracedUntilMs);
    this.#tallies = new Map(state.tallies);
  }

  takeEvent(event: TraceEvent): void {
    countTraceEvent(this.#tallies, event);
    const localMs = eventToLocalTime(this.#state.clock, event.node, event.wallMs);
    this.#takeSpeed(event, localMs);
    this.#flights.localMs = localMs;
    const atMs = localToClusterTime(this.#state.clock, localMs);
    this.#tracedUntilMs.set(event.node, Math.max(atMs, this.#tracedUntilMs.get(event.node) ?? atMs));
    // An inbox belongs to one incarnation, whose crash this page may not have seen.
    if (event.incarnation > this.#getIncarnation(event)) this.#flights.inboxLost(event.node, atMs);
    const isMessage = this.#takeMessage(
      event,
      atMs,
      localMs <= this.#historyBeforeMs ? localMs : this.#nowMs,
    );
    const messageItem = toMessageLogItem(this.#rules, event, atMs);
    if (messageItem !== null) this.#state = addEventLogItem(this.#rules, this.#state, messageItem);
    const before = this.#state.narration;
    const known = before.nodeTable.get(event.node);
    if (isMessage && (known === undefined || (known.hasReported && event.incarnation <= known.incarnation)))
      return;
    // The room may have reported the crash before the trace did.
    const wasDown = event.type === 'crashed' && this.#node(event.node)?.nodeState === 'crashed';
    const narration = applyTraceEvent(this.#rules, before, event, { atMs, seenMs: localMs });
    const retries = toRetryLogItems(before.events, narration.events);
    if (narration !== before) this.#state = { ...this.#state, narration };
    if (event.incarnation > (known?.incarnation ?? event.incarnation)) this.#followTable(event.node, atMs);
    this.#takeNode(event, atMs);
    if (narration.nodeTable !== before.nodeTable) this.#followTable(event.node, atMs);
    if (isMessage) return;
    const logItem = wasDown ? null : toEventLogItem(this.#rules, event, atMs);
    if (logItem !== null) this.#state = addEventLogItem(this.#rules, this.#state, { ...logItem, localMs });
    for (const item of retries) this.#state = addEventLogItem(this.#rules, this.#state, item);
  }

  /** Applies the room's list of the nodes that are down. A node that is no longer in it is responding again. */
  takeDown(down: readonly NodeId[]): void {
    const when = { atMs: localToClusterTime(this.#state.clock, this.#nowMs), seenMs: this.#nowMs };
    this.#flights.localMs = this.#nowMs;
    for (const node of new Set([...down, ...this.#state.down])) {
      const contact = down.includes(node) ? 'crashed' : 'responding';
      const narration = applyNodeInput(
        this.#rules,
        this.#state.narration,
        { type: 'contact', node, contact },
        when,
      );
      const wasRunning = this.#node(node)?.nodeState === 'running';
      this.#state = { ...this.#state, narration };
      this.#followTable(node, when.atMs);
      const logItem = { atMs: when.atMs, localMs: this.#nowMs, node, epoch: 0, code: 'crashed', data: {} };
      if (wasRunning && contact === 'crashed')
        this.#state = addEventLogItem(this.#rules, this.#state, logItem);
    }
    this.#state = { ...this.#state, down: new Set(down) };
  }

  finish(): ViewState {
    const state = this.#state;
    const clusterMs = localToClusterTime(state.clock, this.#nowMs);
    const nodes = this.#nodes ?? state.nodes;
    return {
      ...state,
      ...this.#flights.finish(this.#nowMs, clusterMs, state.clock.paused),
      nodes: state.clock.paused ? alignPausedTimers(nodes, clusterMs) : nodes,
      tracedUntilMs: this.#tracedUntilMs,
      tallies: this.#tallies,
    };
  }

  #takeSpeed(event: TraceEvent, localMs: number): void {
    const clock = startClock(this.#state.clock, localMs);
    const reportsSpeed = event.type === 'speed' || (event.type === 'keyframe' && clock.isGuessed);
    const next = reportsSpeed ? recordSpeedChange(clock, localMs, event.speed, event.paused) : clock;
    if (next !== this.#state.clock) this.#state = { ...this.#state, clock: next };
  }

  /** Applies the event if it concerns a message, and returns whether it did. */
  #takeMessage(event: TraceEvent, atMs: number, seenMs: number): boolean {
    switch (event.type) {
      case 'sent':
        this.#flights.sent(event, atMs, seenMs);
        return true;
      case 'held':
        // A reopened page receives the events of its node's earlier incarnation after those of the current one.
        if (event.incarnation >= this.#getIncarnation(event)) this.#flights.held(event, atMs, seenMs);
        return true;
      case 'arrived':
        if (event.incarnation >= this.#getIncarnation(event))
          this.#flights.arrived(event, atMs, atMs + event.dueAtMs - event.atMs, seenMs);
        return true;
      case 'delivered':
        this.#flights.delivered(event, atMs, seenMs);
        this.#takeCopy(event.info);
        return true;
      case 'lost':
        this.#flights.ended(event.message, 'lost', atMs, event.reason);
        return true;
      case 'faultApplied':
        this.#flights.markFault(event.message, event.by);
        return true;
      default:
        return false;
    }
  }

  #takeCopy(info: MessageDisplayInfo): void {
    const { identifyCopy } = this.#rules;
    if (identifyCopy === undefined) return;
    const missed = (): number => countMissingEvents(this.#tallies).events;
    this.#state = {
      ...this.#state,
      spread: recordBroadcastCopy(this.#state.spread, info, identifyCopy, missed),
    };
  }

  #takeNode(event: TraceEvent, atMs: number): void {
    switch (event.type) {
      case 'keyframe':
        if (event.observation !== null && event.instance === serverInstanceName) {
          this.#takeBatches(event.node, event.observation);
          this.#observe(event, atMs, event.observation);
          this.#change(event, (node) => ({ ...node, digest: event.digest }));
        }
        return;
      case 'state':
        if (event.instance !== serverInstanceName) return;
        this.#logStateChange(event, atMs);
        this.#takeBatches(event.node, event.observation);
        this.#observe(event, atMs, event.observation);
        return;
      case 'speed':
        if (this.#node(event.node) !== undefined)
          this.#change(event, (node) => ({ ...node, pausedAtMs: event.paused ? event.atMs : undefined }));
        return;
      case 'snapshot':
        if (event.phase === 'installed' && event.instance === serverInstanceName)
          this.#discardSkippedBatches(event.node);
        return;
      case 'delivery':
        this.#state = { ...this.#state, deliveries: addDeliveredMessage(this.#state.deliveries, event) };
        return;
      case 'entryText':
        this.#change(event, (node) => ({ ...node, entries: trackEntries(node, event) }));
        return;
      case 'applied':
        this.#change(event, (node) => ({ ...node, digest: event.digest }));
        return;
      case 'started':
        this.#change(event, (node) => ({ ...node, sinceMs: atMs }));
        if (isDiskLoss(event) && event.incarnation >= this.#getIncarnation(event)) this.#discardDisk(event);
        return;
      default:
    }
  }

  #logStateChange(event: TraceEvent & { readonly type: 'state' }, atMs: number): void {
    const node = this.#node(event.node);
    if (node?.incarnation !== event.incarnation || node.observation === null) return;
    const item = this.#rules.logStateChange?.(node.observation, event.observation) ?? null;
    if (item === null) return;
    const data = { ...item.data, nodes: event.node };
    this.#state = addEventLogItem(this.#rules, this.#state, { ...item, data, node: event.node, atMs });
  }

  /**
   * Stores the batch digests from a node's state report. They must be accumulated, because each report
   * covers only the latest sequence numbers.
   */
  #takeBatches(node: NodeId, { slots }: Observation): void {
    if (slots === undefined) return;
    // A state transfer can skip batches that the node holds but that never got a quorum of commits.
    const isOwn = ({ phase, commits, isLearned }: SequenceNumberProgress): boolean =>
      phase !== 'executed' || isLearned === true || commits >= slots.quorum;
    const reported = slots.shown.filter(isOwn).map(({ sequence, digest }) => [sequence, digest] as const);
    const batches = addNodeDigests(this.#state.batches, node, reported);
    if (batches !== this.#state.batches) this.#state = { ...this.#state, batches };
  }

  /**
   * Discards the digests of the batches that a node had not executed, after a state transfer has skipped
   * them.
   */
  #discardSkippedBatches(node: NodeId): void {
    const executed = this.#node(node)?.observation?.slots?.executed ?? 0;
    const batches = removeNodeDigests(this.#state.batches, node, (position) => position > executed);
    if (batches !== this.#state.batches) this.#state = { ...this.#state, batches };
  }

  /** Discards what a node had stored or delivered before it lost its disk. */
  #discardDisk(event: TraceEvent): void {
    const deliveries = new Map(this.#state.deliveries);
    deliveries.delete(event.node);
    const batches = removeNodeDigests(this.#state.batches, event.node, () => true);
    this.#state = { ...this.#state, deliveries, batches };
    this.#change(event, (node) => ({ ...node, entries: new Map(), overwritten: undefined }));
  }

  /** Copies a node's entry in the table to its view. A node that goes down loses its inbox, timers and leases. */
  #followTable(id: NodeId, atMs: number): void {
    const known = this.#state.narration.nodeTable.get(id);
    if (known === undefined || known.incarnation === 0) return;
    this.#change({ node: id, incarnation: known.incarnation }, (node) => {
      const { kind, incarnation, ending } = known;
      const isRestarted = incarnation > node.incarnation;
      const downState = ending?.kind === 'stopped' ? 'stopped' : 'crashed';
      const nodeState = isDown(known)
        ? downState
        : kind === 'up' || known.traced?.incarnation !== incarnation
          ? 'running'
          : node.nodeState;
      const observation = known.observation ?? node.observation;
      const next = { ...node, incarnation, nodeState, observation } as const;
      // A restarted node rebuilds its store.
      if (isRestarted) return { ...next, sinceMs: atMs, digest: null };
      if (nodeState === node.nodeState) return next;
      if (nodeState === 'running') return { ...next, sinceMs: atMs };
      this.#flights.inboxLost(id, atMs);
      return { ...next, sinceMs: atMs, timers: {}, leases: endLeases(node.leases, atMs) };
    });
  }

  #observe(
    event: Extract<TraceEvent, { type: 'state' | 'keyframe' }>,
    atMs: number,
    observation: Observation,
  ): void {
    if (isLater(this.#state.narration.nodeTable.get(event.node)?.traced ?? null, event)) return;
    this.#change(event, (node) => ({
      ...node,
      ...convertTimers(node, event, atMs),
      overwritten: trackOverwrites(node, observation),
      leases: updateLeases(node.leases, atMs, observation.lease, atMs - event.atMs),
    }));
  }

  #node(id: NodeId): NodeView | undefined {
    return (this.#nodes ?? this.#state.nodes).get(id);
  }

  /** Returns the latest known incarnation of an event's node, or the event's own if the node is new. */
  #getIncarnation({ node, incarnation }: NodeIncarnation): number {
    return this.#node(node)?.incarnation ?? incarnation;
  }

  /** Updates a node's view, ignoring late events from an earlier incarnation. */
  #change(event: NodeIncarnation, change: (node: NodeView) => NodeView): void {
    const node = this.#node(event.node) ?? newNodeView(event.node, event.incarnation);
    if (event.incarnation < node.incarnation) return;
    this.#nodes ??= new Map(this.#state.nodes);
    this.#nodes.set(event.node, change(node));
  }
}

/** Returns the initial view of a node that has reported nothing yet. */
export function newNodeView(id: NodeId, incarnation: number): NodeView {
  const unknown = { observation: null, digest: null, timers: {}, leases: noLeases };
  return { id, incarnation, nodeState: 'running', sinceMs: 0, ...unknown };
}

/**
 * Starts cluster time at `localMs` unless it has already started. It runs at real time until a node reports
 * the speed.
 */
export function startClock(clock: DisplayClock, localMs: number): DisplayClock {
  return clock.segments.length > 0 ? clock : { ...clock, segments: [{ localMs, clusterMs: 0, rate: 1 }] };
}

/** Records a change of speed at `localMs`. A change that is older than the latest one is ignored. */
export function recordSpeedChange(
  clock: DisplayClock,
  localMs: number,
  speed: number,
  paused: boolean,
): DisplayClock {
  const last = clock.segments.at(-1);
  if (!clock.isGuessed && clock.speed === speed && clock.paused === paused) return clock;
  if (!clock.isGuessed && last !== undefined && localMs < last.localMs) return clock;
  const segment = { localMs, clusterMs: localToClusterTime(clock, localMs), rate: paused ? 0 : speed };
  const before = clock.isGuessed ? [] : clock.segments;
  return {
    ...clock,
    speed,
    paused,
    isGuessed: false,
    segments: [...before, segment].slice(-maxSegments),
  };
}
