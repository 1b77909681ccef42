import { instancesAt, type NodeId, type RunId } from '@quorate/shared/core';
import { findFacts } from '@quorate/shared/facts';
import type { TraceEvent } from '@quorate/shared/trace';
import { hasServer, type RunEntry, takesPart } from '../document/document.js';

/** Maximum number of buffered events: a few seconds of a run that has just started. */
const waitingMax = 4_096;

/** The event types that a node's runtime emits itself, rather than for a protocol instance. */
const ofHosts: ReadonlySet<TraceEvent['type']> = new Set(['gap', 'pace', 'crashed']);

/** The fields of a run's document entry that determine which nodes have a server in it. */
export type ServedRun = Pick<RunEntry, 'id' | 'protocol' | 'group' | 'voters' | 'servers' | 'observers'>;

/**
 * Admits trace events only for protocol instances that the room document gives their node, so that a node
 * without a server cannot pose as one. Other events are buffered until the document changes, because they may
 * simply have arrived first. Later events from the same node and run are buffered too, to preserve their
 * order.
 */
export class Admission {
  #runs: ReadonlyMap<RunId, ServedRun> = new Map();
  /** The run and node pairs that have buffered events. */
  #behind: ReadonlySet<string> = new Set();
  #waiting: readonly TraceEvent[] = [];

  admit(events: readonly TraceEvent[]): readonly TraceEvent[] {
    const behind = new Set(this.#behind);
    const early: TraceEvent[] = [];
    const admitted = events.filter((event) => {
      if (!behind.has(tellerOf(event)) && this.#mayTell(event)) return true;
      behind.add(tellerOf(event));
      early.push(event);
      return false;
    });
    if (early.length > 0) {
      this.#waiting = trimFairly([...this.#waiting, ...early]);
      // Rebuild the set, or invented run ids would stay in it for ever.
      this.#behind = new Set(this.#waiting.map(tellerOf));
    }
    return admitted;
  }

  /** Applies the room document's runs and returns the buffered events that can now be admitted. */
  followRuns(runs: readonly ServedRun[]): readonly TraceEvent[] {
    const before = this.#runs;
    this.#runs = new Map(
      runs.map((run) => {
        // A node that has left a group may still report, directly or through others, what it did there. So
        // include the initial voters and all earlier servers.
        const servers = [...new Set([...(before.get(run.id)?.servers ?? []), ...run.voters, ...run.servers])];
        return [run.id, { ...run, servers }];
      }),
    );
    const waiting = this.#waiting;
    this.#waiting = [];
    this.#behind = new Set();
    return this.admit(waiting);
  }

  #mayTell({ run: id, node, instance, type, report }: TraceEvent): boolean {
    const run = this.#runs.get(id);
    const protocol = findFacts(run?.protocol ?? '');
    if (run === undefined || protocol === null) return false;
    // The runtime reports on all its instances together, and on messages addressed to an instance that it
    // does not have.
    if (instance === '') return ofHosts.has(type);
    if (type === 'lost' && report === undefined) return true;
    return takesPart(run, node) && instancesAt(protocol, hasServer(run, node)).includes(instance);
  }
}

/**
 * Keeps at most `maxBufferedEvents` events. Drops the oldest events of the nodes that have the most, so a
 * flood evicts only its sender's.
 */
function trimFairly(events: readonly TraceEvent[]): readonly TraceEvent[] {
  if (events.length <= waitingMax) return events;
  const counts = new Map<NodeId, number>();
  for (const { node } of events) counts.set(node, (counts.get(node) ?? 0) + 1);
  const surplus = new Map<NodeId, number>();
  let free = waitingMax;
  for (const [node, count] of [...counts].sort(([, a], [, b]) => a - b)) {
    const kept = Math.min(count, Math.floor(free / (counts.size - surplus.size)));
    surplus.set(node, count - kept);
    free -= kept;
  }
  return events.filter(({ node }) => {
    const left = surplus.get(node) ?? 0;
    surplus.set(node, left - 1);
    return left <= 0;
  });
}

function tellerOf({ run, node }: TraceEvent): string {
  return `${run} ${node}`;
}
