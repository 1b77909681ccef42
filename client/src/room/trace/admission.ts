import { instancesAt, type NodeId, type RunId } from '@quorate/shared/core';
import { findFacts } from '@quorate/shared/facts';
import type { TraceEvent } from '@quorate/shared/trace';
import { hasServer, type RunEntry, takesPart } from '../document/document.js';

/** Events that wait, the newest ones: some seconds of a run that has just begun. */
const waitingMax = 4_096;

/** Events that a node's host tells in its own name, for no instance. */
const ofHosts: ReadonlySet<TraceEvent['type']> = new Set(['gap', 'pace', 'crashed']);

/** The nodes that have a server in a run, as the room says. */
export type ServedRun = Pick<RunEntry, 'id' | 'protocol' | 'group' | 'voters' | 'servers' | 'observers'>;

/**
 * Lets in what nodes tell of instances that they have, by the room's word: nobody without a server can speak as one. All else waits
 * until the room says more, and with it what the same node tells of that run afterwards: a node may be heard before the room's word
 * on it is, and its events must stay in their order.
 */
export class Admission {
  #runs: ReadonlyMap<RunId, ServedRun> = new Map();
  /** Runs and nodes of which some events wait. */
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
      // Anew, or names of runs that somebody makes up would stay for good.
      this.#behind = new Set(this.#waiting.map(tellerOf));
    }
    return admitted;
  }

  /** The room's word on its runs. Answers with what waited for it. */
  followRuns(runs: readonly ServedRun[]): readonly TraceEvent[] {
    const before = this.#runs;
    this.#runs = new Map(
      runs.map((run) => {
        // A node that has left a group may still be telling what it did there, or be told of by others: this counts who began it, and who was seen in it.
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
    // The host itself tells of all its instances together, and of what was on its way to one that it does not have.
    if (instance === '') return ofHosts.has(type);
    if (type === 'lost' && report === undefined) return true;
    return takesPart(run, node) && instancesAt(protocol, hasServer(run, node)).includes(instance);
  }
}

/** Keeps at most `waitingMax` events. Drops the oldest events of the nodes that have the most, so a flood evicts only its sender's. */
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
