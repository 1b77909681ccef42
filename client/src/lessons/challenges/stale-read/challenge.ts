import type { TraceEvent } from '@quorate/shared/trace';
import { exampleOverwrittenValue } from '../../scenarios/stale-read/script.js';
import type { Nodes } from '../../stage/nodes.js';
import type { Challenge, ChallengeVerdict } from '../challenge.js';
import { findLastEvent } from '../common/find-events.js';
import { isolate, startWithLeader } from '../common/set-up.js';
import { text } from './text.js';

const { path } = exampleOverwrittenValue;
/**
 * A clock rate so slow that the leader still considers its lease valid after it has expired for all other
 * nodes.
 */
const slowRate = 0.01;

/** Multi-Paxos challenge: make the lease holder serve a stale read. */
export const staleReadChallenge: Challenge<Nodes<5>> = {
  text,
  nodeCount: 6,
  shows: 'leases',
  setUp: async (stage, { pizza }) => {
    const actors = await startWithLeader(stage, 'multi-paxos');
    const [leader] = actors;
    // This also opens the leader's session, which could not be committed during a partition.
    await stage.submit(leader, { op: 'put', path, value: pizza });
    await stage.sleep(1_000);
    return actors;
  },
  moves: [
    {
      name: 'slowClock',
      durationMs: 0,
      play: (stage, [leader]) => stage.addFaults([{ kind: 'clock', node: leader, rate: slowRate }]),
    },
    {
      name: 'isolate',
      durationMs: 1_500,
      play: (stage, [leader]) => isolate(stage, leader),
    },
    {
      name: 'write',
      durationMs: 500,
      play: (stage, [, writer], { bulgogi }) =>
        stage.beginSubmit(writer, { op: 'put', path, value: bulgogi }),
    },
    {
      name: 'read',
      durationMs: 500,
      play: (stage, [leader]) => stage.beginSubmit(leader, { op: 'get', path }),
    },
  ],
  evaluate: (stage, [leader, writer], { pizza: before, bulgogi: after }) => {
    const changed = stage.history(writer).find(({ type, value }) => type === 'ok' && value === after);
    const reads = stage.history(leader).filter(({ f }) => f === 'get');
    const request = reads.findLast(({ type }) => type === 'invoke');
    const response = reads.findLast(({ type }) => type !== 'invoke');
    if (request === undefined) return { state: 'open', reason: null };
    // A lease read produces no trace event, so point to the leader's last relevant event instead.
    const open = (reason: string, type: TraceEvent['type']): ChallengeVerdict => ({
      state: 'open',
      reason,
      decisiveEvent: findLastEvent(
        stage,
        (event) => event.node === leader && event.instance === 'server' && event.type === type,
      ),
    });
    if (response?.op !== request.op || response.type !== 'ok') return open('noReply', 'role');
    if (response.value !== before) return open('freshRead', 'applied');
    const wasChanged = changed !== undefined && changed.timeMs <= request.timeMs;
    return wasChanged ? { state: 'solved', reason: 'leaseAssumed' } : open('readBeforeWrite', 'delivered');
  },
};
