import { commitNoOps, harnessRunId, RuntimeHarness, sendText } from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import { unlimitedTraceLimits } from '../../trace/index.js';

/** Trace rate limits that allow only ten rate-limited events in total. */
const tenAtOnce = { ...unlimitedTraceLimits, eventsBurst: 10, eventsPerSecond: 0 };

describe('runtime tracing', () => {
  it('numbers a node’s trace events consecutively and in time order until it restarts', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    for (let i = 0; i < 20; i++) harness.n1.sendText(harness.n2, `${i}`);
    harness.run(100);
    const { trace } = harness.n2;
    expect(trace.map(({ seq }) => seq)).toEqual(trace.map((_, i) => i + 1));
    expect(trace.map(({ atMs }) => atMs)).toEqual(trace.map(({ atMs }) => atMs).toSorted((a, b) => a - b));
    expect(new Set(trace.map(({ incarnation }) => incarnation))).toEqual(new Set([1]));
  });

  it('gives a message’s `sent` and `delivered` events the same message id and increasing Lamport clocks', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.n1.sendText(harness.n2, 'a');
    harness.run(50);
    const [sent] = harness.n1.traced('sent');
    const [delivered] = harness.n2.traced('delivered');
    expect(sent).toMatchObject({
      to: 'n2',
      info: { kind: 'say', summary: { text: 'a' } },
      run: harnessRunId,
      instance: 'server',
    });
    expect(sent?.bytes).toBeGreaterThan(10);
    expect(delivered).toMatchObject({ message: sent?.message, from: 'n1', info: sent?.info });
    expect(delivered?.clock).toBeGreaterThan(sent?.clock ?? Number.POSITIVE_INFINITY);
  });

  it('never reuses a message id across processes, runs or restarts', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    const node = harness.n1;
    const send = sendText('n2', 'x');
    node.performEffects([send]);
    node.performEffects([send], 'client');
    harness.startRun(node, { run: 'run2' });
    harness.run(20);
    node.injectMessage('puppeteer', { type: 'do', effects: [send] }, 'server', 'run2');
    harness.run(20);
    node.restart();
    harness.run(20);
    node.performEffects([send]);
    harness.run(20);
    const ids = node.traced('sent').map(({ message }) => message);
    expect(ids).toHaveLength(4);
    expect(new Set(ids).size).toBe(4);
  });

  it('traces when a process starts, whether it recovered state from disk, and when it stops', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.n1;
    node.performEffects([{ type: 'persist', write: 1, ops: [{ kind: 'set', key: 'k', value: 1 }] }]);
    harness.run(20);
    node.runtime.stopRun(harnessRunId);
    harness.startRun(node);
    harness.run(20);
    const started = node.traced('started').map(({ instance, recovered }) => `${instance} ${recovered}`);
    expect(started).toEqual(['server false', 'client false', 'server true', 'client false']);
    expect(node.traced('stopped').map(({ instance }) => instance)).toEqual(['server', 'client']);
  });

  it('traces a role change once, at the time it happens', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.n1;
    node.trace = [];
    const atMs = harness.scheduler.nowMs;
    for (const text of ['be leader', 'hello', 'be leader']) node.injectMessage('n2', { type: 'say', text });
    harness.run(50);
    expect(node.traced('role')).toMatchObject([{ role: 'leader', epoch: 1, leader: null, atMs }]);
  });

  it('ends each batch of trace events with every process’s current state and timers', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.n1;
    const setAtMs = harness.scheduler.nowMs;
    node.performEffects([{ type: 'setTimer', timer: 't', afterMs: 500 }]);
    harness.run(20);
    const state = node.traced('state').findLast(({ instance }) => instance === 'server');
    expect(state?.timers).toEqual({ t: { setAtMs, dueAtMs: setAtMs + 500 } });
    expect(state?.observation.detail).toEqual({
      events: node.steps.filter((step) => step.instance === 'server').length,
    });
  });

  it('includes everything that the UI shows of a node in a full-state (keyframe) event', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.n1;
    node.performEffects([commitNoOps(1), { type: 'setTimer', timer: 't', afterMs: 500 }]);
    node.runtime.setSpeed(1 / 2, true);
    node.runtime.emitKeyframes();
    harness.run(20);
    expect(node.traced('keyframe').find(({ instance }) => instance === 'server')).toMatchObject({
      observation: { role: 'toy', lastIndex: 1 },
      digest: node.server?.digest,
      timers: { t: { dueAtMs: expect.any(Number) } },
      speed: 1 / 2,
      paused: true,
    });
    expect(node.traced('speed').at(-1)).toMatchObject({ speed: 1 / 2, paused: true, run: harnessRunId });
  });

  it('traces the speed of a run that starts in slow motion', () => {
    const harness = new RuntimeHarness({ nodes: 1 });
    const node = harness.n1;
    node.boot();
    node.runtime.setSpeed(1 / 20, false);
    harness.startRun(node);
    harness.run(20);
    expect(node.traced('speed')).toMatchObject([{ speed: 1 / 20, paused: false, run: harnessRunId }]);
  });

  it('still traces every applied log entry when the rate limit drops other events', () => {
    const harness = new RuntimeHarness({ nodes: 1, runtime: { traceLimits: tenAtOnce } }).start();
    const node = harness.n1;
    node.trace = [];
    node.runtime.configureTrace(10, tenAtOnce);
    for (let i = 1; i <= 50; i++) node.performEffects([commitNoOps(i)]);
    harness.run(50);
    expect(node.traced('applied').map(({ last }) => last)).toEqual(
      Array.from({ length: 50 }, (_, i) => i + 1),
    );
    expect(node.traced('gap')).toMatchObject([{ missing: 40, reports: 0, run: harnessRunId }]);
    expect(node.traced('delivered')).toHaveLength(10);
  });

  it('never drops a diagnostic event that the protocol marks as proof of an invariant violation', () => {
    const harness = new RuntimeHarness({ nodes: 1, runtime: { traceLimits: tenAtOnce } }).start();
    const node = harness.n1;
    for (let i = 0; i < 40; i++) {
      node.performEffects([
        { type: 'note', code: 'a-note', data: { i } },
        { type: 'note', code: 'a-vote', data: { i } },
      ]);
    }
    harness.run(50);
    const votes = node.traced('note').filter(({ code }) => code === 'a-vote');
    expect(votes.map(({ data, isReport }) => [data['i'], isReport])).toEqual(
      Array.from({ length: 40 }, (_, i) => [i, true]),
    );
    expect(node.traced('note').length).toBeLessThan(80);
  });

  it('sends leftover trace events in later batches even while the node is idle', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.n1;
    for (let i = 0; i < 3_000; i++) node.performEffects([{ type: 'note', code: 'a-vote', data: { i } }]);
    harness.run(200);
    expect(node.traced('note').map(({ data }) => data['i'])).toEqual(
      Array.from({ length: 3_000 }, (_, i) => i),
    );
  });

  it('traces the crash reason as the last event of every run', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.startRun(harness.n1, { run: 'run2' });
    harness.run(20);
    harness.n1.injectMessage('n2', { type: 'break', rule: 'toys never break' });
    const why = expect.stringContaining('toys never break');
    expect(harness.n1.trace.slice(-2)).toMatchObject([
      { type: 'crashed', why, run: harnessRunId },
      { type: 'crashed', why, run: 'run2' },
    ]);
  });

  it('traces nothing when tracing is off', () => {
    const harness = new RuntimeHarness({ nodes: 2, runtime: { onTrace: null } }).start();
    harness.n1.sendText(harness.n2, 'a');
    harness.n1.runtime.emitKeyframes();
    harness.run(50);
    expect(harness.n2.texts()).toEqual(['a']);
    expect(harness.n1.trace).toEqual([]);
  });

  it('traces a process’s diagnostic notes, disk writes and timers', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([
      { type: 'note', code: 'a-note', data: { why: 1 } },
      { type: 'persist', write: 1, ops: [{ kind: 'set', key: 'k', value: 1 }] },
      { type: 'setTimer', timer: 't', afterMs: 5 },
    ]);
    harness.run(50);
    expect(harness.n1.traced('note')).toMatchObject([{ code: 'a-note', data: { why: 1 } }]);
    expect(harness.n1.traced('persisted')).toMatchObject([{ write: 1, ops: 1 }]);
    expect(harness.n1.traced('timerFired')).toMatchObject([{ timer: 't' }]);
  });
});
