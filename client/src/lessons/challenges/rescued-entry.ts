import type { VirtualTab } from '../../cluster/simulated-room/virtual-tab.js';
import type { Challenge } from './challenge.js';
import {
  appendAtLeaderOnly,
  createIsolationFaults,
  findFirstDelivery,
  isolateNode,
  startProtocol,
  waitForLeaderAndListVoters,
} from './helpers.js';

/**
 * Simulated time that passes each time the student cuts a link. It is chosen so that the ongoing leader
 * election finishes shortly after the second cut.
 */
const cutMs = 60;

/**
 * A ZAB exercise for students. An entry exists only on the crashed leader's disk. The goal is to commit it
 * before the other nodes start a new epoch without it.
 */
export const rescuedEntryChallenge: Challenge = {
  tabs: 6,
  setUp: async (sim) => {
    const { host } = sim;
    const [leader, ...rest] = waitForLeaderAndListVoters(sim, await startProtocol(sim, 'zab'));
    await appendAtLeaderOnly(sim, leader, 'pizza');
    await sim.waitFor(host.quorate.faults.set(createIsolationFaults(sim, [leader])));
    await sim.waitFor(host.quorate.crash(leader.id));
    const isElected = ({ quorate }: VirtualTab): boolean => quorate.status().role === 'prospective-leader';
    sim.advanceUntil(() => rest.some(isElected));
    return [leader, ...rest.filter((tab) => !isElected(tab))];
  },
  moves: [
    {
      name: 'restart',
      durationMs: 500,
      play: (sim, [leader]) => sim.waitFor(sim.host.quorate.restart(leader?.id)),
    },
    { name: 'isolateOne', durationMs: cutMs, play: (sim, [, one]) => isolateNode(sim, one) },
    { name: 'isolateOther', durationMs: cutMs, play: (sim, [, , other]) => isolateNode(sim, other) },
    { name: 'heal', durationMs: 500, play: (sim) => sim.waitFor(sim.host.quorate.faults.clear()) },
  ],
  evaluate: (sim, [leader]) => {
    const decided = findFirstDelivery(sim, 'pizza');
    if (decided !== undefined)
      return { state: 'solved', reason: 'newestHistory', decisiveEvent: { event: decided, nodes: [] } };
    const event = sim.host.quorate
      .trace()
      .findLast((each) => each.type === 'note' && each.code === 'established');
    return event === undefined || event.node === leader?.id
      ? { state: 'open', reason: null }
      : { state: 'lost', reason: 'newEpoch', decisiveEvent: { event, nodes: [event.node] } };
  },
};
