import { decodeResult } from '@quorate/protocols/commands';
import {
  commitCommands,
  encodePut,
  RuntimeHarness,
  sendText,
  type ToyEffect,
} from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import { encodeOperation } from '../store/index.js';

const persist = (write: number): ToyEffect => ({
  type: 'persist',
  write,
  ops: [{ kind: 'set', key: 'k', value: write }],
});

describe('performing effects', () => {
  it('performs effects in order', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.n1.performEffects([
      sendText('n2', 'a'),
      { type: 'indicate', output: 'x' },
      sendText('n2', 'b'),
      { type: 'indicate', output: 'y' },
    ]);
    harness.run(10);
    expect(harness.n2.texts()).toEqual(['a', 'b']);
    expect(harness.n1.indications).toEqual(['x', 'y']);
  });

  it('stamps events with monotonic cluster time', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    for (let i = 0; i < 5; i++) {
      harness.n1.sendText(harness.n2, `${i}`);
      harness.run(3);
    }
    const times = harness.n2.steps.map(({ event }) => event.now);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(times.at(-1)).toBeGreaterThan(times[0] ?? 0);
  });

  it('delivers a message that a process sends to itself only after the other effects of the same step', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([sendText('n1', 'to myself'), { type: 'indicate', output: 'same step' }]);
    const [step, next] = harness.n1.steps.slice(-2);
    expect(step?.effects).toHaveLength(2);
    expect(next?.event).toMatchObject({ type: 'deliver', from: 'n1', message: { text: 'to myself' } });
    expect(harness.n1.indications).toEqual(['same step']);
  });
});

it("a local query reads the store as of the node's applied index", () => {
  const harness = new RuntimeHarness({ nodes: 1 }).start();

  const held = () => {
    const result = harness.n1.server?.store.queryLocal(get);
    return result === undefined ? undefined : decodeResult(result);
  };
  const get = encodeOperation({ op: 'get', path: '/x' });
  expect(held()).toMatchObject({ ok: true, value: null, version: 0 });
  harness.n1.performEffects([commitCommands([encodePut('/x', 7)])]);
  expect(held()).toMatchObject({ ok: true, value: 7, version: 1 });
});

describe('a send that depends on a write', () => {
  it('is sent only once the write is durable', () => {
    const harness = new RuntimeHarness({ nodes: 2, flushMs: 50 }).start();
    harness.n1.performEffects([persist(1), sendText('n2', 'promise', 1), sendText('n2', 'no promise')]);
    harness.run(45);
    expect(harness.n2.texts()).toEqual(['no promise']);
    harness.run(10);
    expect(harness.n2.texts()).toEqual(['no promise', 'promise']);
  });

  it('is sent immediately if the write is already durable', () => {
    const harness = new RuntimeHarness({ nodes: 2, flushMs: 5 }).start();
    harness.n1.performEffects([persist(1)]);
    harness.run(20);
    harness.n1.performEffects([sendText('n2', 'late promise', 1)]);
    harness.run(2);
    expect(harness.n2.texts()).toEqual(['late promise']);
  });

  it('is sent before any messages that the completion of the write triggers', () => {
    const harness = new RuntimeHarness({
      nodes: 2,
      toy: { on: { persisted: [sendText('n2', 'second')] } },
    }).start();
    harness.n1.performEffects([persist(1), sendText('n2', 'first', 1)]);
    harness.run(20);
    expect(harness.n2.texts()).toEqual(['first', 'second']);
  });

  it('is never sent if the node crashes first', () => {
    const harness = new RuntimeHarness({ nodes: 2, flushMs: 50 }).start();
    harness.n1.performEffects([persist(1), sendText('n2', 'promise', 1)]);
    harness.run(20);
    harness.n1.crash(1);
    harness.run(500);
    expect(harness.n2.texts()).toEqual([]);
  });

  it('waits only for its own disk write, not for later ones', () => {
    const harness = new RuntimeHarness({ nodes: 2, flushMs: 10 }).start();
    harness.n1.performEffects([
      persist(1),
      persist(2),
      sendText('n2', 'after 2', 2),
      sendText('n2', 'after 1', 1),
    ]);
    harness.run(100);
    expect(harness.n2.texts()).toEqual(['after 1', 'after 2']);
    expect(harness.n1.eventsOfType('persisted').map(({ write }) => write)).toEqual([1, 2]);
  });
});

describe('fatal node failures', () => {
  it('the node crashes without sending its waiting messages when a disk write fails', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.n1.disk.failNext();
    harness.n1.performEffects([persist(1), persist(2), sendText('n2', 'promise', 1)]);
    harness.run(100);
    expect(harness.n1.failures).toEqual([expect.stringContaining('its disk could not write')]);
    expect(harness.n2.texts()).toEqual([]);
    expect(harness.n1.traced('crashed')).toHaveLength(1);
  });

  it('the node crashes and handles no more events when an assertion in the process fails', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.n1.injectMessage('n2', { type: 'break', rule: 'toys never break' });
    const steps = harness.n1.steps.length;
    harness.n2.sendText(harness.n1, 'anyone there?');
    harness.run(100);
    expect(harness.n1.failures).toEqual([expect.stringContaining('toys never break')]);
    expect(harness.n1.violations).toEqual([]);
    expect(harness.n1.steps.length).toBe(steps);
  });

  it('the node crashes once when the process’s `observe` method throws', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.injectMessage('puppeteer', { type: 'say', text: 'be unshowable' });
    harness.run(50);
    expect(harness.n1.failures).toEqual([expect.stringContaining('a toy can be shown')]);
  });

  it('the node crashes when a process reuses the id of a disk write', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([persist(3)]);
    harness.run(10);
    harness.n1.performEffects([persist(3)]);
    expect(harness.n1.failures).toEqual([expect.stringContaining('write ids increase')]);
  });

  it('the node performs no further effects after one that crashes it', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    const to = 'n2';
    harness.n1.performEffects([
      { type: 'sendSnapshot', to, message: { type: 'say', text: 's' } },
      sendText(to, 'after the end'),
    ]);
    harness.run(20);
    expect(harness.n1.failures).toHaveLength(1);
    expect(harness.n2.texts()).toEqual([]);
  });
});

describe('timers', () => {
  const set = (timer: string, afterMs: number): ToyEffect => ({ type: 'setTimer', timer, afterMs });
  const fired = (harness: RuntimeHarness): string[] =>
    harness.n1.eventsOfType('timeout').map(({ timer }) => timer);

  it('fires a timer once, at its due time', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const setAtMs = harness.scheduler.nowMs;
    harness.n1.performEffects([set('t', 30)]);
    harness.run(200);
    expect(harness.n1.eventsOfType('timeout')).toEqual([{ type: 'timeout', timer: 't', now: setAtMs + 30 }]);
  });

  it('replaces a timer that is set again', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([set('t', 30)]);
    harness.run(20);
    harness.n1.performEffects([set('t', 30)]);
    harness.run(20);
    expect(fired(harness)).toEqual([]);
    harness.run(10);
    expect(fired(harness)).toEqual(['t']);
  });

  it('does not fire a cancelled timer', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([set('t', 30), set('u', 30), { type: 'cancelTimer', timer: 't' }]);
    harness.run(100);
    expect(fired(harness)).toEqual(['u']);
  });

  it('fires timers with the same due time in the order they were set', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([set('b', 30), set('a', 30), set('c', 10)]);
    harness.run(100);
    expect(fired(harness)).toEqual(['c', 'b', 'a']);
  });

  it('fires a timer early on request, and only once', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([set('t', 30), set('u', 40)]);
    const server = harness.n1.server;
    expect(server?.fireTimer('t')).toBe(true);
    expect(fired(harness)).toEqual(['t']);
    expect(server?.fireTimer('t')).toBe(false);
    harness.run(100);
    expect(fired(harness)).toEqual(['t', 'u']);
  });

  it('cancels timers when the run stops', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([set('t', 30)]);
    harness.n1.runtime.stopRun('run1');
    harness.run(100);
    expect([fired(harness), harness.n1.traced('timerFired')]).toEqual([[], []]);
  });
});
