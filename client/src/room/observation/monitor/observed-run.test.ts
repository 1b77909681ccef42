import type { Observation } from '@quorate/protocols/core';
import type { TraceEvent, TraceEventBody } from '@quorate/runtime/trace';
import { beforeEach, describe, expect, test } from 'vitest';
import { ActiveRunObserver, emptyObservedStatus, ObservedRun } from './observed-run.js';

function event(node: string, body: TraceEventBody, run = 'r'): TraceEvent {
  return {
    ...body,
    node,
    incarnation: 1,
    seq: 1,
    count: 1,
    run,
    instance: 'server',
    clock: 1,
    atMs: 1,
    wallMs: 1,
  };
}

function state(role: string, epoch: number, leader: string | null, commitIndex: number) {
  const log = {
    firstIndex: 1,
    lastIndex: commitIndex,
    commitIndex,
    appliedIndex: commitIndex,
    logEpochs: [],
  };
  const observation: Observation = { role, epoch, leader, ...log, detail: {} };
  return { type: 'state', observation, timers: {} } as const;
}

const gone = new Set<string>();
const isUp = (node: string): boolean => !gone.has(node);
beforeEach(() => gone.clear());

describe('ObservedRun', () => {
  test("reports the local server's state, including the hash of its store", () => {
    const seen = new ObservedRun('r', 'me', isUp);
    seen.addEvent(event('me', { ...state('follower', 2, 'other', 3), applied: [3, 'abc'] }));
    seen.addEvent(event('me', state('leader', 9, 'me', 9), 'another run'));
    expect(seen.ownStatus()).toMatchObject({ role: 'follower', epoch: 2, commitIndex: 3, digest: 'abc' });
  });

  test('reports an empty status after its own node crashes', () => {
    const seen = new ObservedRun('r', 'me', isUp);
    seen.addEvent(event('me', state('leader', 2, 'me', 3)));
    seen.forgetOwn();
    expect(seen.ownStatus()).toEqual(emptyObservedStatus);
  });

  test('reports the successor of its own node, which has recovered an old view from disk', () => {
    const seen = new ObservedRun('r', 'me', isUp);
    seen.addEvent(event('me', state('primary', 0, 'me', 3)));
    seen.forgetOwn();
    seen.addEvent(event('other', state('primary', 1, 'other', 4)));
    seen.addEvent({ ...event('me', state('primary', 0, 'me', 3)), incarnation: 2 });
    expect(seen.ownStatus()).toMatchObject({ role: 'primary', epoch: 0, leader: 'other' });
    gone.add('other');
    expect(seen.ownStatus().leader).toBeNull();
  });

  test("reports the newest leader's state to a non-voter, ignoring followers and old leaders", () => {
    const seen = new ObservedRun('r', 'me', isUp);
    seen.addEvent(event('new', state('leader', 5, 'new', 7)));
    seen.addEvent(event('old', state('leader', 4, 'old', 99)));
    seen.addEvent(event('other', state('follower', 5, 'new', 1)));
    const expected = { role: 'client', epoch: 5, commitIndex: 7 };
    expect(seen.clusterStatus('client')).toMatchObject({ ...expected, leader: 'new' });
    gone.add('new');
    expect(seen.clusterStatus('client')).toMatchObject({ ...expected, leader: null });
  });

  test('reports no leader when the leader is down, even if this node still follows it', () => {
    const seen = new ObservedRun('r', 'me', isUp);
    seen.addEvent(event('me', state('follower', 2, 'other', 3)));
    expect(seen.ownStatus().leader).toBe('other');
    gone.add('other');
    expect(seen.ownStatus()).toMatchObject({ epoch: 2, leader: null });
  });
});

/** Returns a state event in which `node` leads `run`. */
function leads(run: string, node: string, epoch: number): TraceEvent {
  return {
    node,
    incarnation: 1,
    seq: 1,
    count: 1,
    run,
    instance: 'server',
    clock: 1,
    atMs: 1,
    wallMs: 1,
    type: 'state',
    observation: {
      role: 'leader',
      epoch,
      leader: node,
      firstIndex: 1,
      lastIndex: epoch,
      commitIndex: epoch,
      appliedIndex: epoch,
      logEpochs: [],
      detail: {},
    },
    timers: {},
  };
}

test('only the active run is observed, and its state is discarded when it stops', () => {
  const observed = new ActiveRunObserver('b', () => true);
  const events = [leads('one', 'a', 9), leads('two', 'b', 2)];
  observed.addEvents(events, 'one');
  expect(observed.of('one')?.clusterStatus(null)).toMatchObject({ leader: 'a', epoch: 9 });
  expect(observed.of('one')?.ownStatus().role).toBeNull();
  expect(observed.of('two')).toBeNull();
  observed.addEvents(events, 'two');
  expect(observed.of('one')).toBeNull();
  expect(observed.of('two')?.ownStatus().role).toBe('leader');
  observed.current?.forgetOwn();
  observed.addEvents([], 'two');
  expect(observed.of('two')?.ownStatus().role).toBeNull();
  expect(observed.of('two')?.clusterStatus(null)).toMatchObject({ leader: 'b', epoch: 2 });
  observed.addEvents([], undefined);
  expect(observed.of('two')).toBeNull();
});
