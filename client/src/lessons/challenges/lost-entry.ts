import type { SimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import type { Challenge } from './challenge.js';
import {
  appendAtLeaderOnly,
  findFirstDelivery,
  isNodeRunning,
  isolateNode,
  startProtocol,
  waitForLeaderAndListVoters,
} from './helpers.js';

/**
 * Raft challenge: make an uncommitted entry on the leader's disk disappear from every log, without losing any
 * other entry.
 */
export const lostEntryChallenge: Challenge = {
  tabs: 6,
  setUp: async (sim) => {
    const actors = waitForLeaderAndListVoters(sim, await startProtocol(sim, 'raft'));
    await appendAtLeaderOnly(sim, actors[0], 'pizza');
    return actors;
  },
  moves: [
    {
      name: 'isolate',
      durationMs: 700,
      play: (sim, [leader]) => isolateNode(sim, leader),
    },
    {
      name: 'crash',
      durationMs: 700,
      play: (sim, [leader]) => sim.waitFor(sim.host.quorate.crash(leader?.id)),
    },
    { name: 'heal', durationMs: 700, play: (sim) => sim.waitFor(sim.host.quorate.faults.clear()) },
    {
      name: 'restart',
      durationMs: 700,
      play: (sim, [leader]) => sim.waitFor(sim.host.quorate.restart(leader?.id)),
    },
  ],
  evaluate: (sim, actors) => {
    const decided = findFirstDelivery(sim, 'pizza');
    if (decided !== undefined) {
      const reason = termsContaining(sim, 'pizza').size > 1 ? 'retried' : 'committed';
      return { state: 'lost', reason, decisiveEvent: { event: decided, nodes: [] } };
    }
    const ends = actors.map((tab) => {
      const { appliedIndex, lastIndex } = tab.quorate.status();
      return isNodeRunning(sim, tab) ? `${appliedIndex} ${lastIndex}` : 'down';
    });
    const [end = 'down'] = ends;
    const isSame = end !== 'down' && ends.every((each) => each === end) && new Set(end.split(' ')).size === 1;
    return isSame ? { state: 'solved', reason: 'overwritten' } : { state: 'open', reason: null };
  },
};

/**
 * Returns the terms in which a message was appended. There is more than one if the client retried with a new
 * leader.
 */
function termsContaining({ host }: SimulatedRoom, message: string): ReadonlySet<number> {
  const written = host.quorate.trace().flatMap((event) => (event.type === 'entryText' ? event.entries : []));
  return new Set(written.filter(([, , , words]) => words === message).map(([, epoch]) => epoch));
}
