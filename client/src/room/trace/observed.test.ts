import type { Observation } from '@quorate/shared/core';
import type { TraceBody, TraceEvent } from '@quorate/shared/trace';
import { beforeEach, describe, expect, test } from 'vitest';
import { nothingSeen, Observed } from './observed.js';

function event(node: string, body: TraceBody, run = 'r'): TraceEvent {
  return { ...body, node, life: 1, seq: 1, count: 1, run, instance: 'server', clock: 1, atMs: 1, wallMs: 1 };
}

function state(role: string, reign: number, leader: string | null, commitIndex: number) {
  const log = {
    firstIndex: 1,
    lastIndex: commitIndex,
    commitIndex,
    appliedIndex: commitIndex,
    logReigns: [],
  };
  const observation: Observation = { role, reign, leader, ...log, detail: {} };
  return { type: 'state', observation, timers: {} } as const;
}

const gone = new Set<string>();
const isUp = (node: string): boolean => !gone.has(node);
beforeEach(() => gone.clear());

describe('ObservedRun', () => {
  test("reports its own server's state with the latest applied digest", () => {
    const seen = new Observed('r', 'me', isUp);
    seen.takeEvent(event('me', { ...state('follower', 2, 'other', 3), applied: [3, 'abc'] }));
    seen.takeEvent(event('me', state('leader', 9, 'me', 9), 'another run'));
    expect(seen.own()).toMatchObject({ role: 'follower', reign: 2, commitIndex: 3, digest: 'abc' });
  });

  test('reports an empty status after its own node crashes', () => {
    const seen = new Observed('r', 'me', isUp);
    seen.takeEvent(event('me', state('leader', 2, 'me', 3)));
    seen.forgetOwn();
    expect(seen.own()).toEqual(nothingSeen);
  });

  test("reports the newest leader's state to a non-voter, ignoring followers and old leaders", () => {
    const seen = new Observed('r', 'me', isUp);
    seen.takeEvent(event('new', state('leader', 5, 'new', 7)));
    seen.takeEvent(event('old', state('leader', 4, 'old', 99)));
    seen.takeEvent(event('other', state('follower', 5, 'new', 1)));
    const told = { role: 'client', reign: 5, commitIndex: 7 };
    expect(seen.fromOutside('client')).toMatchObject({ ...told, leader: 'new' });
    gone.add('new');
    expect(seen.fromOutside('client')).toMatchObject({ ...told, leader: null });
  });

  test('reports no leader when the leader is down, even if this node still follows it', () => {
    const seen = new Observed('r', 'me', isUp);
    seen.takeEvent(event('me', state('follower', 2, 'other', 3)));
    expect(seen.own().leader).toBe('other');
    gone.add('other');
    expect(seen.own()).toMatchObject({ reign: 2, leader: null });
  });
});
