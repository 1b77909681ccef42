import { getProcessNamesForNode, type NodeId, type RunId } from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import { addNodeWeight, sumTraceEventWeights, type TraceEvent, takeFromSurplus } from '@quorate/shared/trace';
import { nodeRunsServer, type RunEntry } from '../document/document.js';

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
  #runs: ReadonlyMap<RunId, RunMembership> = new Map();
  /** The run and node pairs that have buffered events. */
  #blockedSources: ReadonlySet<string> = new Set();
  #waiting: readonly TraceEvent[] = [];

  admit(events: readonly TraceEvent[]): readonly TraceEvent[] {
    const blocked = new Set(this.#blockedSources);
    const early: TraceEvent[] = [];
    const admitted = events.filter((event) => {
      if (!blocked.has(sourceKeyOf(event)) && this.#isAuthorised(event)) return true;
      blocked.add(sourceKeyOf(event));
      early.push(event);
      return false;
    });
    if (early.length > 0) {
      this.#waiting = trimFairly([...this.#waiting, ...early]);
      // Rebuild the set, or invented run ids would stay in it for ever.
      this.#blockedSources = new Set(this.#waiting.map(sourceKeyOf));
    }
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

/**
 * Trims the buffer to `maxBufferedWeight`. It drops the oldest events of the nodes that have the most, so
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
