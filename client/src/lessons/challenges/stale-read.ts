import type { TraceEvent } from '@quorate/shared/trace';
import type { Challenge, ChallengeVerdict } from './challenge.js';
import {
  addFaults,
  findLastEvent,
  fireAndForget,
  isolateNode,
  startProtocol,
  waitForLeaderAndListVoters,
} from './helpers.js';

const path = '/lunch';
const [before, after] = ['pizza', 'bulgogi'];
/**
 * A clock rate so slow that the leader still considers its lease valid after it has expired for all other
 * nodes.
 */
const slowRate = 0.01;

/** Multi-Paxos challenge: make the lease holder serve a stale read. */
export const staleReadChallenge: Challenge = {
  tabs: 6,
  shows: 'leases',
  setUp: async (sim) => {
    const actors = waitForLeaderAndListVoters(sim, await startProtocol(sim, 'multi-paxos'));
    const [leader, writer] = actors;
    // Open the leader's session now, because it could not be committed during a partition.
    await sim.waitFor(leader.quorate.openSession());
    if (writer !== undefined) await sim.waitFor(writer.quorate.submit({ op: 'put', path, value: before }));
    sim.advance(1_000);
    return actors;
  },
  moves: [
    {
      name: 'slowClock',
      durationMs: 0,
      play: (sim, [leader]) => addFaults(sim, [{ kind: 'clock', node: leader?.id ?? '', rate: slowRate }]),
    },
    {
      name: 'isolate',
      durationMs: 1_500,
      play: (sim, [leader]) => isolateNode(sim, leader),
    },
    {
      name: 'write',
      durationMs: 500,
      play: (_sim, [, writer]) =>
        fireAndForget(writer?.quorate.submit({ op: 'put', path, value: after }) ?? Promise.resolve()),
    },
    {
      name: 'read',
      durationMs: 500,
      play: (_sim, [leader]) =>
        fireAndForget(leader?.quorate.submit({ op: 'get', path }) ?? Promise.resolve()),
    },
  ],
  evaluate: (sim, [leader, writer]) => {
    const changed = writer?.quorate.history().find(({ type, value }) => type === 'ok' && value === after);
    const reads = leader?.quorate.history().filter(({ f }) => f === 'get') ?? [];
    const request = reads.findLast(({ type }) => type === 'invoke');
    const response = reads.findLast(({ type }) => type !== 'invoke');
    if (request === undefined) return { state: 'open', reason: null };
    // A lease read produces no trace event, so point to the leader's last relevant event instead.
    const open = (reason: string, type: TraceEvent['type']): ChallengeVerdict => ({
      state: 'open',
      reason,
      decisiveEvent: findLastEvent(
        sim,
        (event) => event.node === leader?.id && event.instance === 'server' && event.type === type,
      ),
    });
    if (response?.op !== request.op || response.type !== 'ok') return open('noReply', 'role');
    if (response.value !== before) return open('freshRead', 'applied');
    const wasChanged = changed !== undefined && changed.timeMs <= request.timeMs;
    return wasChanged ? { state: 'solved', reason: 'leaseAssumed' } : open('readBeforeWrite', 'delivered');
  },
};
