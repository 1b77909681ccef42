import { encodeEnvelope } from '@quorate/protocols/commands';
import { emptyLogObservation, type Observation, type ProtocolKind } from '@quorate/protocols/core';
import { harnessRunId, RuntimeHarness } from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import { encodeOperation } from '../../store/index.js';
import type { PauseTrigger } from '../breakpoints/breakpoint.js';
import { messageStepDelayMs } from './message-steps.js';
import { PauseTriggerDetector } from './stepping.js';

const fire = (timer: string) => ({ kind: 'fire', instance: 'server', timer }) as const;

function paused(): RuntimeHarness {
  const harness = new RuntimeHarness({ nodes: 3 }).start();
  harness.setSpeed(1, true);
  return harness;
}

/** Returns the ids of the messages waiting at the second node, in arrival order. */
function waiting(harness: RuntimeHarness): string[] {
  harness.run(20);
  return harness.n2.traced('arrived').map(({ message }) => message);
}

describe('stepping a paused cluster', () => {
  it('delivers only the chosen message', () => {
    const harness = paused();
    harness.n2.injectMessage('n1', { type: 'say', text: 'a' });
    harness.n2.injectMessage('n3', { type: 'say', text: 'b' });
    const [, second] = waiting(harness);
    expect(harness.n2.runtime.step(harnessRunId, { kind: 'deliver', message: second ?? '' })).toBeNull();
    harness.run(1_000);
    expect(harness.n2.texts()).toEqual(['b']);
  });

  it('drops only the chosen message and traces the loss', () => {
    const harness = paused();
    harness.n2.injectMessage('n1', { type: 'say', text: 'a' });
    harness.n2.injectMessage('n3', { type: 'say', text: 'b' });
    const [message = ''] = waiting(harness);
    expect(harness.n2.runtime.step(harnessRunId, { kind: 'lose', message })).toBeNull();
    harness.n2.runtime.setSpeed(1, false);
    harness.run(1_000);
    expect(harness.n2.texts()).toEqual(['b']);
    expect(harness.n2.traced('lost')).toMatchObject([{ message, from: 'n1', reason: 'drop' }]);
  });

  it('duplicates only the chosen message', () => {
    const harness = paused();
    for (const text of ['a', 'b']) harness.n2.injectMessage('n1', { type: 'say', text });
    const [message = ''] = waiting(harness);
    expect(harness.n2.runtime.step(harnessRunId, { kind: 'duplicate', message })).toBeNull();
    harness.n2.runtime.setSpeed(1, false);
    harness.run(1_000);
    expect(harness.n2.texts()).toEqual(['a', 'a', 'b']);
  });

  it('delays the chosen message without reordering its link, and traces the new due times', () => {
    const harness = paused();
    const { n2 } = harness;
    for (const text of ['a', 'b', 'c']) n2.injectMessage('n1', { type: 'say', text });
    n2.injectMessage('n3', { type: 'say', text: 'other' });
    const [, message = ''] = waiting(harness);
    expect(n2.runtime.step(harnessRunId, { kind: 'delay', message })).toBeNull();
    n2.injectMessage('n1', { type: 'say', text: 'd' });
    n2.runtime.setSpeed(1, false);
    harness.run(messageStepDelayMs - 10);
    expect(n2.texts().toSorted()).toEqual(['a', 'other']);
    harness.run(20);
    expect(n2.texts().slice(2)).toEqual(['b', 'c', 'd']);
    const waits = n2.traced('arrived').map(({ atMs, dueAtMs }) => Math.round(dueAtMs - atMs));
    expect(waits.slice(4)).toEqual(Array(3).fill(messageStepDelayMs));
  });

  it('lets a message overtake an earlier one from the same sender', () => {
    const harness = paused();
    harness.n2.injectMessage('n1', { type: 'say', text: 'a' });
    harness.n2.injectMessage('n1', { type: 'say', text: 'b' });
    const [first, second] = waiting(harness);
    const deliver = (message = '') => harness.n2.runtime.step(harnessRunId, { kind: 'deliver', message });
    expect(deliver(second)).toBeNull();
    expect(deliver(second)).toBe('not-pending');
    expect(deliver(first)).toBeNull();
    expect(harness.n2.texts()).toEqual(['b', 'a']);
  });

  it('fires the chosen timer exactly once', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([
      { type: 'setTimer', timer: 's', afterMs: 10 },
      { type: 'setTimer', timer: 't', afterMs: 5_000 },
    ]);
    harness.n1.runtime.setSpeed(1, true);
    expect(harness.n1.runtime.step(harnessRunId, fire('t'))).toBeNull();
    expect(harness.n1.runtime.step(harnessRunId, fire('t'))).toBe('not-pending');
    harness.run(9_000);
    expect(harness.n1.eventsOfType('timeout')).toMatchObject([{ timer: 't' }]);
  });

  it('rejects a manual step if the cluster is not paused or the run id is unknown', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([{ type: 'setTimer', timer: 't', afterMs: 5_000 }]);
    expect(harness.n1.runtime.step(harnessRunId, fire('t'))).toBe('not-paused');
    harness.n1.runtime.setSpeed(1, true);
    expect(harness.n1.runtime.step('another', fire('t'))).toBe('not-pending');
    expect(harness.n1.eventsOfType('timeout')).toEqual([]);
  });

  it('delivers the remaining messages in order on resume', () => {
    const harness = paused();
    for (const text of ['a', 'b', 'c']) harness.n2.injectMessage('n1', { type: 'say', text });
    const [first] = waiting(harness);
    harness.n2.runtime.step(harnessRunId, { kind: 'deliver', message: first ?? '' });
    harness.setSpeed(1, false);
    harness.run(100);
    expect(harness.n2.texts()).toEqual(['a', 'b', 'c']);
  });
});

describe('pausing automatically at a protocol event', () => {
  const observation = (change: Partial<Observation>): Observation => ({
    role: 'toy',
    leader: null,
    firstIndex: 1,
    lastIndex: 9,
    appliedIndex: 3,
    logEpochs: [],
    detail: {},
    epoch: 1,
    commitIndex: 3,
    ...change,
  });

  const detectorFor = (milestone: PauseTrigger, now: Observation, kind: ProtocolKind = 'log') =>
    new PauseTriggerDetector({ milestone, committed: 0 }, 'a', now, { kind });

  it('detects a commit when a node first learns the chosen value', () => {
    const watch = detectorFor('commit', observation({}), 'decision');
    expect(watch.isReached(observation({ epoch: 2, votes: { a: 'yes' } }))).toBe(false);
    expect(watch.isReached(observation({ commitIndex: 4 }))).toBe(true);
  });

  it('detects each new vote, whether granted or refused', () => {
    const now = observation({ votes: { a: 'yes' } });
    const watch = detectorFor('vote', now);
    expect(watch.isReached(now)).toBe(false);
    expect(watch.isReached(observation({ commitIndex: 9, leader: 'b' }))).toBe(false);
    expect(watch.isReached(observation({ votes: { a: 'yes', b: 'no' } }))).toBe(true);
    expect(watch.isReached(observation({ epoch: 2, votes: { a: 'yes' } }))).toBe(true);
  });

  it('detects the vote that completes a quorum', () => {
    const candidate = observation({ votes: { a: 'yes' } });
    for (const after of [observation({ leader: 'a' }), observation({ commitIndex: 4 })]) {
      const watch = detectorFor('vote', candidate);
      expect(watch.isReached(after)).toBe(true);
      expect(watch.isReached(after)).toBe(false);
    }
  });

  it('detects a new candidacy but not a pre-vote', () => {
    const watch = detectorFor('candidacy', observation({ votes: { b: 'yes' } }));
    expect(watch.isReached(observation({ epoch: 2, role: 'pre-candidate', votes: {} }))).toBe(false);
    expect(watch.isReached(observation({ epoch: 2, role: 'candidate', votes: {} }))).toBe(true);
    expect(watch.isReached(observation({ epoch: 2, role: 'candidate', votes: { b: 'yes' } }))).toBe(false);
    expect(watch.isReached(observation({ epoch: 3, role: 'candidate', votes: {} }))).toBe(true);
  });

  it('detects that this node has become leader of a new epoch', () => {
    const watch = detectorFor('lead', observation({ leader: 'b' }));
    expect(watch.isReached(observation({ leader: 'a', epoch: 2, votesNeeded: 3 }))).toBe(false);
    expect(watch.isReached(observation({ leader: 'a', epoch: 2 }))).toBe(true);
    expect(watch.isReached(observation({ leader: 'a', epoch: 2, commitIndex: 9 }))).toBe(false);
  });

  it('detects no new vote when the same votes are listed in another order', () => {
    const candidate = observation({ votes: { a: 'yes', b: 'no' } });
    const watch = detectorFor('vote', candidate);
    expect(watch.isReached(observation({ votes: { b: 'no', a: 'yes' }, leader: 'a' }))).toBe(false);
    expect(watch.isReached(observation({ votes: {} }))).toBe(false);
    expect(detectorFor('vote', candidate).isReached(observation({ votes: { a: 'yes', b: 'yes' } }))).toBe(
      true,
    );
  });

  // The toy protocol has no leaders or user commands, so treat it as a single-decree protocol.
});

describe('a pause trigger in a replicated log', () => {
  const follower: Observation = {
    ...emptyLogObservation,
    role: 'follower',
    epoch: 1,
    leader: null,
    detail: {},
  };
  const candidate: Observation = { ...follower, role: 'candidate', votes: { a: 'yes' } };
  const createDetector = (milestone: PauseTrigger, initial = follower) =>
    new PauseTriggerDetector({ milestone, committed: 5 }, 'a', initial, { kind: 'log' });

  it('counts only the commit of a user’s command that was not committed before', () => {
    const operation = encodeOperation({ op: 'put', path: '/lunch', value: 'pizza' });
    const put = encodeEnvelope({ client: 'z', session: 1, sequence: 1, firstUnanswered: 1, operation });
    const isReachedBy = (index: number, command: Uint8Array | null): boolean =>
      createDetector('commit').isReached(follower, [
        { type: 'cancelTimer', timer: 't' },
        { type: 'commit', entries: [{ index, epoch: 1, command }] },
      ]);
    expect(isReachedBy(6, put)).toBe(true);
    expect(isReachedBy(5, put)).toBe(false);
    expect(isReachedBy(6, null)).toBe(false);
  });

  it('counts neither a PreVote nor a candidacy that had already begun', () => {
    expect(createDetector('candidacy').isReached(candidate)).toBe(true);
    expect(createDetector('candidacy').isReached({ ...candidate, role: 'pre-candidate' })).toBe(false);
    expect(createDetector('candidacy', candidate).isReached(candidate)).toBe(false);
  });

  it('counts neither another node’s leadership nor one that had already begun', () => {
    const leader = { ...follower, role: 'leader', leader: 'a' };
    expect(createDetector('lead').isReached(leader)).toBe(true);
    expect(createDetector('lead').isReached({ ...follower, leader: 'b' })).toBe(false);
    expect(createDetector('lead', leader).isReached(leader)).toBe(false);
  });
});
