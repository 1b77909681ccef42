import type { Effect } from '@quorate/protocols/core';
import { Checkpoint } from '@quorate/simulator';
import {
  commitNoOps,
  harnessRunId,
  RuntimeHarness,
  sendText,
  toyProtocol,
} from '@quorate/simulator/testing/runtime';
import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { maxHeldMessages } from '../limits.js';
import { type Breakpoint, type BreakpointEvent, type BreakpointHit, breakpointSchema } from './breakpoint.js';

/** Starts three nodes and sets the same breakpoints on all of them. Their ids are `b0`, `b1` and so on. */
function startWith(...breakpoints: readonly Breakpoint[]) {
  const hits: BreakpointHit[] = [];
  const harness = new RuntimeHarness({
    nodes: 3,
    runtime: { onBreakpoint: (_run, hit) => hits.push(hit) },
  }).start({ protocol: { ...toyProtocol, kind: 'decision' } });
  const set = (next: readonly Breakpoint[]): void => {
    const entries = next.map((breakpoint, i) => ({ id: `b${i}`, breakpoint }));
    for (const { runtime } of harness.nodes) runtime.setBreakpoints(harnessRunId, entries);
  };
  set(breakpoints);
  return { harness, hits, set, one: harness.n1, two: harness.n2, three: harness.n3 };
}

const setTimer = { type: 'setTimer', timer: 't', afterMs: 100 } as const;
const holdTimer = { action: 'hold', on: { event: 'timeout', timer: 't' } } as const;
const holdAllMessages = { action: 'hold', on: { event: 'send' } } as const;

describe('a hold breakpoint', () => {
  it('withholds matching messages, and sends them in order when it is removed', () => {
    const { harness, set, one, two, three } = startWith({
      action: 'hold',
      on: { event: 'send', to: ['n2'] },
    });
    one.performEffects([sendText('n2', 'a'), sendText('n3', 'b'), sendText('n2', 'c')]);
    harness.run(10_000);
    expect([two.texts(), three.texts()]).toEqual([[], ['b']]);
    expect(one.traced('breakpoint')).toMatchObject([{ breakpoint: 'b0' }, { breakpoint: 'b0' }]);
    set([]);
    harness.run(10);
    expect(two.texts()).toEqual(['a', 'c']);
  });

  it.each<Breakpoint>([
    { action: 'hold', on: { event: 'send', kind: 'echo' } },
    { action: 'hold', on: { event: 'send', minEntries: 1 } },
    { action: 'hold', on: { event: 'send', exceptTo: ['n2'] } },
    { action: 'hold', on: { event: 'send' }, nodes: ['n3'] },
  ])('lets other messages pass: %j', (breakpoint) => {
    const { harness, one, two } = startWith(breakpoint);
    one.sendText(two, 'a');
    harness.run(10);
    expect(two.texts()).toEqual(['a']);
  });

  it('keeps a message that another breakpoint also holds', () => {
    const { harness, set, one, two } = startWith(holdAllMessages, holdAllMessages);
    one.sendText(two, 'a');
    set([holdAllMessages]);
    harness.run(10);
    expect(two.texts()).toEqual([]);
  });

  it('drops messages beyond its limit and traces the loss', () => {
    const { harness, set, one, two } = startWith(holdAllMessages);
    for (let i = 0; i <= maxHeldMessages; i++) one.sendText(two, 'a');
    set([]);
    harness.run(20);
    expect(two.texts()).toHaveLength(maxHeldMessages);
    expect(one.traced('lost')).toMatchObject([{ reason: 'overflow' }]);
  });

  it('withholds a timeout, and starts the timer again when it is removed', () => {
    const { harness, set, one } = startWith(holdTimer);
    one.performEffects([setTimer]);
    harness.run(500);
    set([]);
    harness.run(99);
    expect(one.eventsOfType('timeout')).toEqual([]);
    harness.run(2);
    expect(one.eventsOfType('timeout')).toHaveLength(1);
  });

  it('discards a held timeout when the process cancels the timer', () => {
    const { harness, set, one } = startWith(holdTimer);
    one.performEffects([setTimer]);
    harness.run(500);
    one.performEffects([{ type: 'cancelTimer', timer: 't' }]);
    set([]);
    harness.run(500);
    expect(one.eventsOfType('timeout')).toEqual([]);
  });

  it.each([50, 500])('lets a manual step fire the timer after %i ms', (ms) => {
    const { harness, one } = startWith(holdTimer);
    one.performEffects([setTimer]);
    harness.run(ms);
    one.runtime.setSpeed(1, true);
    expect(one.runtime.step(harnessRunId, { kind: 'fire', instance: 'server', timer: 't' })).toBeNull();
    expect(one.eventsOfType('timeout')).toHaveLength(1);
  });

  it('still holds its messages and timeouts after a checkpoint is restored', () => {
    const { harness, set, one, two } = startWith(holdAllMessages, holdTimer);
    one.performEffects([sendText('n2', 'a'), setTimer]);
    harness.run(500);
    const checkpoint = new Checkpoint(harness);
    set([]);
    harness.run(500);
    checkpoint.restore();
    one.sendText(two, 'b');
    harness.run(500);
    expect([two.texts(), one.eventsOfType('timeout')]).toEqual([[], []]);
    set([]);
    harness.run(500);
    expect([two.texts(), one.eventsOfType('timeout').length]).toEqual([['a', 'b'], 1]);
  });
});

describe('a pause breakpoint', () => {
  it.each<BreakpointEvent>([
    { event: 'send', kind: 'say' },
    { event: 'receive', kind: 'do', from: ['puppeteer'] },
    { event: 'note', code: 'here' },
    { event: 'commit' },
  ])('pauses only the node at which %j occurs, in the same step', (on) => {
    const { hits, one, two } = startWith({ action: 'pause', on });
    one.injectMessage('n3', { type: 'say', text: 'unrelated' });
    expect(one.runtime.paused).toBe(false);
    one.performEffects([sendText('n2', 'a'), { type: 'note', code: 'here', data: {} }, commitNoOps(1)]);
    expect([one.runtime.paused, two.runtime.paused]).toEqual([true, false]);
    expect(hits).toEqual([{ id: 'b0', action: 'pause' }]);
  });

  it('pauses the node after the matching timer fires, before another timer that is due at the same time', () => {
    const { harness, one } = startWith({ ...holdTimer, action: 'pause' });
    one.performEffects([setTimer, { ...setTimer, timer: 'u' }]);
    harness.run(500);
    expect(one.eventsOfType('timeout')).toMatchObject([{ timer: 't' }]);
  });

  it('is hit only once, even if the same breakpoints are set again', () => {
    const breakpoint = { action: 'pause', on: { event: 'commit' } } as const;
    const { hits, set, one } = startWith(breakpoint);
    one.performEffects([commitNoOps(1)]);
    set([breakpoint]);
    one.runtime.setSpeed(1, false);
    one.performEffects([commitNoOps(2)]);
    expect([one.runtime.paused, hits.length]).toEqual([false, 1]);
  });

  it('has no effect once it is removed', () => {
    const { set, one } = startWith({ action: 'pause', on: { event: 'commit' } });
    set([]);
    one.performEffects([commitNoOps(1)]);
    expect(one.runtime.paused).toBe(false);
  });
});

describe('a crash breakpoint', () => {
  it('stops the node after it has sent only the messages that do not match', () => {
    const { harness, hits, one, two, three } = startWith({
      action: 'crash',
      on: { event: 'send', to: ['n2'] },
    });
    one.performEffects([sendText('n2', 'a'), sendText('n3', 'a'), setTimer]);
    harness.run(500);
    expect([two.texts(), three.texts(), one.eventsOfType('timeout')]).toEqual([[], ['a'], []]);
    expect(hits).toEqual([{ id: 'b0', action: 'crash' }]);
    expect(one.traced('breakpoint')).toHaveLength(1);
  });
});

it.each([
  { action: 'hold', on: { event: 'commit' } },
  { action: 'explode', on: { event: 'commit' } },
  { action: 'pause', on: { event: 'send', too: ['n1'] } },
  { action: 'pause', on: { event: 'note', code: 'x'.repeat(65) } },
  { action: 'crash', on: { event: 'lead' }, nodes: Array.from({ length: 17 }, () => 'n1') },
])('rejects the invalid breakpoint %#', (given) => {
  expect(v.is(breakpointSchema, given)).toBe(false);
});

describe('matching and replacing breakpoints', () => {
  const note = (code: string) => ({ type: 'note', code, data: {} }) as const;

  it('sends a held message once the last breakpoint that holds it is removed', () => {
    const { harness, set, one, two } = startWith(holdAllMessages, holdAllMessages);
    one.sendText(two, 'a');
    set([holdAllMessages]);
    set([]);
    harness.run(10);
    expect(two.texts()).toEqual(['a']);
  });

  it('holds only the named timer, traces that, and keeps holding it when other breakpoints change', () => {
    const { harness, set, one, two } = startWith(holdTimer);
    one.performEffects([setTimer, { ...setTimer, timer: 'other' }, sendText('n2', 'a')]);
    harness.run(500);
    set([holdTimer, holdAllMessages]);
    harness.run(500);
    expect(two.texts()).toEqual(['a']);
    expect(one.eventsOfType('timeout')).toMatchObject([{ timer: 'other' }]);
    expect(one.traced('breakpoint')).toHaveLength(1);
  });

  it('releases a held timer only once', () => {
    const { harness, set, one } = startWith(holdTimer);
    one.performEffects([setTimer]);
    for (let i = 0; i < 3; i++) {
      harness.run(200);
      set([]);
    }
    expect(one.eventsOfType('timeout')).toHaveLength(1);
  });

  it.each<[BreakpointEvent, Effect<never>, Effect<never>]>([
    [{ event: 'note', code: 'lunch' }, note('dinner'), note('lunch')],
    [{ event: 'timeout', timer: 't' }, { ...setTimer, timer: 'other' }, setTimer],
  ])('pauses at %j and at no other event of that kind', (on, other, matching) => {
    const { harness, hits, one } = startWith({ action: 'pause', on });
    const counts = [other, matching].map((effect) => {
      one.performEffects([effect]);
      harness.run(200);
      return hits.length;
    });
    expect(counts).toEqual([0, 1]);
  });

  it('pauses on receiving a message only from the listed nodes', () => {
    const on = { event: 'receive', from: ['n3'] } as const;
    const { harness, hits, one, two, three } = startWith({ action: 'pause', on, nodes: ['n1'] });
    const counts = [two, three].map((sender) => {
      sender.sendText(one, 'a');
      harness.run(10);
      return hits.length;
    });
    expect(counts).toEqual([0, 1]);
  });
});
