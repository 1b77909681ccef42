import { getProcessNamesForNode, type NodeId, type RunId } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import {
  addNodeWeight,
  findFloodSurplus,
  getTraceEventWeight,
  parseTraceEvent,
  sumTraceEventWeights,
  type TraceEvent,
  takeFromSurplus,
  trimQuietPeriod,
} from '@quorate/runtime/trace';
import { Listeners } from '../../../net/index.js';
import { nodeRunsServer, type RunEntry } from '../../state/index.js';

/**
 * Maximum number of decoded trace events to keep, where a large event counts as several. It covers a few
 * minutes in slow motion, or a few seconds at full speed.
 */
const maxEventsWeight = 20_000;
/**
 * Maximum number of trace events buffered until the room document lists their run and node. A large event
 * counts as several. The limit covers a few seconds of activity.
 */
const maxBufferedWeight = 4_096;
/** The types of trace event that come from a node's runtime itself rather than from a protocol. */
const runtimeEventTypes: ReadonlySet<TraceEvent['type']> = new Set(['gap', 'speed', 'crashed']);

/** The fields of a run that determine which nodes act as its servers. */
export type RunMembership = Pick<RunEntry, 'id' | 'protocol' | 'voters' | 'servers'>;

/**
 * Filters trace events so that a node cannot pose as a server. An event passes only if the room document
 * gives its node that role. Other events are held back, in order, because a newer document may still allow
 * them.
 */
export class TraceAdmissionFilter {
  readonly #admitted = new Listeners<[events: readonly TraceEvent[]]>();
  /** Subscribes to the admitted events, in batches. Returns an unsubscribe function. */
  readonly on = this.#admitted.add;
  #runs: ReadonlyMap<RunId, RunMembership> = new Map();
  /** The run and node pairs that have buffered events. */
  #blockedSources = new Set<string>();
  #waiting: readonly TraceEvent[] = [];

  /**
   * Validates and admits events from a node. A node may report only about itself, and event types from newer
   * versions are skipped. Returns a description of any invalid events, or null.
   */
  receive(from: NodeId, values: readonly unknown[]): string | null {
    const events: TraceEvent[] = [];
    const errors: string[] = [];
    for (const value of values) {
      const read = parseTraceEvent(value);
      if (read.kind === 'bad') errors.push(read.why);
      else if (read.event.node !== from) errors.push('an event from another node');
      else if (read.kind === 'event') events.push(read.event);
    }
    this.admit(events);
    return errors.length === 0
      ? null
      : `${errors.length} of ${values.length} trace events are invalid; the first: ${errors[0]}`;
  }

  /** Emits and returns the events that can be admitted now. */
  admit(events: readonly TraceEvent[]): readonly TraceEvent[] {
    const early: TraceEvent[] = [];
    const admitted = events.filter((event) => {
      if (!this.#blockedSources.has(sourceKeyOf(event)) && this.#isAuthorised(event)) return true;
      this.#blockedSources.add(sourceKeyOf(event));
      early.push(event);
      return false;
    });
    if (early.length > 0) {
      this.#waiting = trimFairly([...this.#waiting, ...early]);
      // Rebuild the set, or invented run ids would stay in it for ever.
      this.#blockedSources = new Set(this.#waiting.map(sourceKeyOf));
    }
    if (admitted.length > 0) this.#admitted.emit(admitted);
    return admitted;
  }

  /**
   * Applies the room document's runs and returns the buffered events that can now be admitted. Those of `removed`
   * nodes are discarded.
   */
  followRuns(runs: readonly RunMembership[], removed: readonly NodeId[] = []): readonly TraceEvent[] {
    this.#runs = new Map(runs.map((run) => [run.id, run]));
    const waiting = this.#waiting.filter(({ node }) => !removed.includes(node));
    this.#waiting = [];
    this.#blockedSources = new Set();
    return this.admit(waiting);
  }

  #isAuthorised({ run: id, node, instance, type, report }: TraceEvent): boolean {
    const run = this.#runs.get(id);
    const protocol = findManifest(run?.protocol ?? '');
    if (run === undefined || protocol === null) return false;
    // The runtime reports on all its instances together, and on messages addressed to an instance that it
    // does not have.
    if (instance === '') return runtimeEventTypes.has(type);
    if (type === 'lost' && report === undefined) return true;
    return getProcessNamesForNode(protocol, nodeRunsServer(run, node)).includes(instance);
  }
}

/** Also keeps the admitted events in a bounded buffer, in order of arrival. */
export class TraceEventBuffer extends TraceAdmissionFilter {
  /** The buffered events. `position` is the number of events that were received before one. */
  #entries: { readonly event: TraceEvent; readonly position: number }[] = [];
  #weight = 0;
  #totalCount = 0;

  constructor() {
    super();
    this.on((events) => this.#append(events));
  }

  /**
   * Returns the buffered events, skipping the first `since` of all the events that this tab has ever
   * received.
   */
  events(since = 0): readonly TraceEvent[] {
    return this.#entries
      .slice(this.#entries.findLastIndex(({ position }) => position < since) + 1)
      .map(({ event }) => event);
  }

  /** The total number of events received, including those already evicted. */
  get totalCount(): number {
    return this.#totalCount;
  }

  #append(events: readonly TraceEvent[]): void {
    for (const event of events) this.#entries.push({ event, position: this.#totalCount++ });
    const { removed } = trimQuietPeriod(this.#entries, ({ event }) => event);
    this.#weight += sumTraceEventWeights(events) - sumTraceEventWeights(removed.map(({ event }) => event));
    // Evict in large batches; shifting once per event would take quadratic time.
    if (this.#weight > maxEventsWeight * 1.25) this.#evict();
  }

  /** Evicts the oldest events of flooding nodes and then, if necessary, the oldest of all. */
  #evict(): void {
    const weights = new Map<NodeId, number>();
    for (const { event } of this.#entries) addNodeWeight(weights, event);
    const surplus = findFloodSurplus(weights, maxEventsWeight);
    this.#evictIf((event) => takeFromSurplus(surplus, event));
    this.#evictIf(() => this.#weight > maxEventsWeight);
  }

  #evictIf(shouldEvict: (event: TraceEvent) => boolean): void {
    this.#entries = this.#entries.filter(({ event }) => {
      if (!shouldEvict(event)) return true;
      this.#weight -= getTraceEventWeight(event);
      return false;
    });
  }
}

/**
 * Trims the held events to `maxBufferedWeight`. It drops the oldest events of the nodes that have the most, so
 * that a flooding node cannot displace other nodes' events.
 */
function trimFairly(events: readonly TraceEvent[]): readonly TraceEvent[] {
  if (sumTraceEventWeights(events) <= maxBufferedWeight) return events;
  const weights = new Map<NodeId, number>();
  for (const event of events) addNodeWeight(weights, event);
  const surplus = new Map<NodeId, number>();
  let free = maxBufferedWeight;
  for (const [node, weight] of [...weights].sort(([, a], [, b]) => a - b)) {
    const stored = Math.min(weight, Math.floor(free / (weights.size - surplus.size)));
    surplus.set(node, weight - stored);
    free -= stored;
  }
  return events.filter((event) => !takeFromSurplus(surplus, event));
}

function sourceKeyOf({ run, node }: TraceEvent): string {
  return `${run} ${node}`;
}
