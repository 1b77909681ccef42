import type { SimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../cluster/simulated-room/virtual-tab.js';
import type { Challenge } from './challenge.js';
import {
  createIsolationFaults,
  findFirstDelivery,
  fireAndForget,
  isLeader,
  startProtocol,
  waitForLeaderAndListVoters,
} from './helpers.js';
import { forceElectionTimeout } from './leaderless.js';

const pace = 1 / 20;
/**
 * Raft options for this challenge. Election timeouts are too long to fire on their own. Entries are
 * replicated one at a time, so that replication can stop after a specific entry.
 */
const options = {
  preVote: false,
  checkQuorum: false,
  electionTimeoutMinMs: 4_000,
  electionTimeoutMaxMs: 6_000,
  entriesPerMessageMax: 1,
  inflightMessagesMax: 1,
};

/**
 * Raft challenge (Figure 8 of the paper): get an entry overwritten although three of five nodes have stored
 * it, without violating an invariant.
 */
export const raftFigure8Challenge: Challenge = {
  tabs: 6,
  setUp: async (sim) => {
    const { host } = sim;
    const actors = waitForLeaderAndListVoters(sim, await startProtocol(sim, 'raft', options));
    const [leader, second, third, fourth, last] = actors;
    if (second === undefined || third === undefined || fourth === undefined || last === undefined)
      throw new RangeError('expected five voters');
    // Open the client's session first, so that the next log entry is the message itself.
    await sim.waitFor(leader.quorate.broadcast('hello'));
    sim.advance(1_000);
    await sim.waitFor(host.quorate.pace.set(pace));
    // (a) The entry is replicated to two nodes.
    await sim.waitFor(host.quorate.faults.set(createIsolationFaults(sim, [leader, second])));
    const before = lastIndexOf(second);
    await fireAndForget(leader.quorate.broadcast('pizza'));
    sim.advanceUntil(() => lastIndexOf(second) > before);
    await sim.waitFor(host.quorate.crash(leader.id));
    // (b) Another node becomes leader and appends an entry that it does not replicate.
    await elect(sim, last);
    await sim.waitFor(host.quorate.faults.set(createIsolationFaults(sim, [last])));
    await sim.waitFor(host.quorate.crash(last.id));
    // (c) The first leader is re-elected and replicates its entry to a third node.
    await sim.waitFor(host.quorate.faults.set(createIsolationFaults(sim, [second])));
    await sim.waitFor(host.quorate.restart(leader.id));
    await elect(sim, leader);
    await sim.waitFor(host.quorate.faults.set(createIsolationFaults(sim, [leader, third])));
    sim.advanceUntil(() => lastIndexOf(third) > before);
    await sim.waitFor(host.quorate.pause());
    await sim.waitFor(host.quorate.faults.clear());
    return [leader, last, second, third, fourth];
  },
  moves: [
    {
      name: 'crash',
      durationMs: 100,
      play: (sim, [leader]) => sim.waitFor(sim.host.quorate.crash(leader?.id)),
    },
    {
      name: 'restart',
      durationMs: 100,
      play: (sim, [, last]) => sim.waitFor(sim.host.quorate.restart(last?.id)),
    },
    { name: 'lastTimesOut', durationMs: 400, play: (sim, [, last]) => forceElectionTimeout(sim, last) },
    {
      name: 'otherTimesOut',
      durationMs: 400,
      play: (sim, [, , second]) => forceElectionTimeout(sim, second),
    },
  ],
  evaluate: (sim, [, last]) => {
    const decided = findFirstDelivery(sim, 'pizza');
    if (decided !== undefined)
      return { state: 'lost', reason: 'committed', decisiveEvent: { event: decided, nodes: [] } };
    const events = sim.host.quorate.trace();
    const index = events
      .flatMap((event) => (event.type === 'entryText' ? event.entries : []))
      .find(([, , , words]) => words === 'pizza')?.[0];
    const over = events.find((event) => event.type === 'applied' && event.last >= (index ?? Infinity));
    if (over !== undefined)
      return { state: 'solved', reason: 'newerTerm', decisiveEvent: { event: over, nodes: [] } };
    const refused = events.findLast(
      (event) =>
        event.type === 'note' &&
        event.code === 'vote-refused' &&
        event.data['to'] === last?.id &&
        event.data['reason'] === 'already-voted',
    );
    if (refused === undefined) return { state: 'open', reason: null };
    return { state: 'open', reason: 'hasVoted', decisiveEvent: { event: refused, nodes: [refused.node] } };
  },
};

/**
 * Forces election timeouts at a node until it wins. It may lose in terms in which the others have already
 * voted.
 */
async function elect(sim: SimulatedRoom, tab: VirtualTab): Promise<void> {
  const { quorate } = sim.host;
  while (!isLeader(tab)) {
    await sim.waitFor(quorate.pause());
    await forceElectionTimeout(sim, tab);
    await sim.waitFor(quorate.resume());
    const { epoch } = tab.quorate.status();
    const untilMs = sim.clock.now() + 100 / pace;
    sim.advanceUntil(
      () => isLeader(tab) || tab.quorate.status().epoch > epoch + 1 || sim.clock.now() > untilMs,
    );
  }
}

function lastIndexOf({ quorate }: VirtualTab): number {
  return quorate.status().lastIndex ?? 0;
}
