import type { AnyProtocol, DeliveredBroadcast } from '@quorate/protocols/core';
import {
  type HarnessNode,
  harnessRunId,
  RuntimeHarness,
  sendText,
  type ToyEffect,
  toyProtocol,
  withPatchedProtocolRole,
} from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import { parseFault } from '../faults/index.js';
import { type TraceEvent, unlimitedTraceLimits } from '../trace/index.js';
import { encodeFrame } from '../wire/index.js';

const note: ToyEffect = { type: 'note', code: 'a-note', data: {} };
const started = (node: HarnessNode, instance: string): number => node.eventsOfType('start', instance).length;

describe('a closed runtime', () => {
  it('starts no runs, ignores frames and can be closed twice', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const { runtime } = harness.n1;
    runtime.close();
    runtime.close();
    harness.startRun(harness.n1, { run: 'run2' });
    expect(runtime.run('run2')).toBeUndefined();
    runtime.receive('n2', new Uint8Array());
    expect(harness.n1.violations).toEqual([]);
  });

  it('fails a request with a `stopped` error, even when the request is retried from its callback', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const { runtime } = harness.n1;
    harness.startRun(harness.n1, { instances: ['client'] });
    harness.run(10);
    const answers: unknown[] = [];
    const ask = (): void => {
      runtime.request(harnessRunId, 'read', new Uint8Array(), (answer) => {
        answers.push(answer);
        if (answers.length < 3) ask();
      });
    };
    ask();
    runtime.close();
    expect(answers).toEqual(Array(3).fill({ ok: false, error: 'stopped' }));
  });
});

describe('managing protocol runs', () => {
  it('ignores calls for an unknown run', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const { runtime } = harness.n1;
    runtime.stopRun('none');
    runtime.extendRun('none', ['server']);
    runtime.setFaults('none', []);
    runtime.setByzantine('none', null);
    runtime.setBreakpoints('none', []);
    expect([harness.n1.failures, runtime.run('none')]).toEqual([[], undefined]);
  });

  it('adds processes to a run in progress without restarting the existing ones', () => {
    const harness = new RuntimeHarness({ nodes: 3 }).start();
    const node = harness.n1;
    harness.startRun(node, { run: 'run2', instances: ['client'] });
    harness.run(10);
    node.steps = [];
    const cut = (from: string, to: string) => ({ id: from, fault: parseFault({ kind: 'cut', from, to }) });
    node.runtime.setFaults('run2', [cut('n1', 'n3'), cut('n3', 'n1')]);
    node.runtime.extendRun('run2', ['client', 'server']);
    harness.run(10);
    expect([started(node, 'client'), started(node, 'server')]).toEqual([0, 1]);
    // The process sees a link that is partitioned in both directions as down.
    expect(node.eventsOfType('peerUp').map(({ peer }) => peer)).toEqual(['n2']);
  });

  it('calls the `ready` callback once, after the last process has started', () => {
    const harness = new RuntimeHarness({ nodes: 1 });
    const node = harness.n1;
    node.boot();
    const startedBy: unknown[] = [];
    harness.startRun(node, {}, () => startedBy.push([started(node, 'server'), started(node, 'client')]));
    harness.run(20);
    expect(startedBy).toEqual([[1, 1]]);
  });

  it('rejects user requests if the node runs no process that can handle them', () => {
    const harness = new RuntimeHarness({ nodes: 1 });
    const node = harness.n1;
    node.boot();
    harness.startRun(node, { instances: [] });
    expect(node.request('read', new Uint8Array())).toEqual([{ ok: false, error: 'stopped' }]);
    node.runtime.setBreakpoints(harnessRunId, [
      { id: 'b', breakpoint: { action: 'pause', on: { event: 'commit' } } },
    ]);
    node.runtime.setSpeed(1, true);
    const fire = { kind: 'fire', instance: 'server', timer: 't' } as const;
    expect(node.runtime.step(harnessRunId, fire)).toBe('not-pending');
  });

  it("passes an administrator's request to the client if the protocol supports changing voters", () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const protocol = { ...toyProtocol, voters: { ...toyProtocol.voters, canChange: true } };
    harness.startRun(harness.n1, { protocol });
    harness.run(10);
    const action = { kind: 'transferLeadership', to: 'n2' } as const;
    harness.n1.runtime.control(harnessRunId, action, () => undefined);
    expect(harness.n1.eventsOfType('control', 'client')).toMatchObject([{ action }]);
  });
});

describe('fatal node failures', () => {
  it('traces the crash with an empty run id when no run is active', () => {
    const harness: RuntimeHarness = new RuntimeHarness({
      nodes: 1,
      runtime: {
        onIndicate: () => {
          harness.n1.runtime.stopRun(harnessRunId);
          throw new Error('the page has failed');
        },
      },
    }).start();
    harness.n1.performEffects([{ type: 'indicate', output: 'x' }]);
    expect(harness.n1.failures).toEqual([expect.stringContaining('the page has failed')]);
    expect(harness.n1.traced('crashed')).toMatchObject([{ run: '' }]);
  });

  it('the runtime dispatches no further events after a process fails on a `clockJumped` event', () => {
    const broken: ToyEffect = { type: 'takeSnapshot', index: 9, meta: null, ops: [] };
    const harness = new RuntimeHarness({ nodes: 1, toy: { on: { clockJumped: [broken] } } }).start();
    const node = harness.n1;
    harness.startRun(node, { run: 'run2' });
    harness.sleep(5_000);
    node.steps = [];
    node.injectMessage('n2', { type: 'say', text: 'late' });
    harness.run(50);
    expect(node.failures).toEqual([expect.stringContaining('a snapshot is taken of what has been applied')]);
    expect(node.steps.map(({ event }) => event.type)).toEqual(['clockJumped']);
  });

  it('a process whose disk was still opening when the node failed is never started', () => {
    const broken: ToyEffect = { type: 'takeSnapshot', index: 9, meta: null, ops: [] };
    const harness = new RuntimeHarness({ nodes: 1, toy: { on: { clockJumped: [broken] } } }).start();
    const node = harness.n1;
    node.steps = [];
    harness.startRun(node, { run: 'run2' });
    harness.sleep(5_000);
    harness.run(50);
    expect(node.steps.map(({ event }) => event.type)).toEqual(['clockJumped']);
  });

  it('the node fails when the disk cannot be opened or cannot write a snapshot', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    const [opening, writing] = [harness.n1, harness.n2];
    for (const { disk } of harness.nodes) disk.failNext();
    opening.disk.open('elsewhere', () => undefined);
    opening.disk.write('elsewhere', [{ kind: 'compactTo', index: 1 }], () => undefined);
    harness.run(20);
    expect(opening.failures).toEqual([]);
    harness.startRun(opening, { run: 'run2' });
    writing.performEffects([{ type: 'takeSnapshot', index: 0, meta: null, ops: [] }]);
    harness.run(20);
    expect([opening.failures, writing.failures]).toEqual([
      [expect.stringContaining('its disk could not be opened')],
      [expect.stringContaining('its disk could not write a snapshot')],
    ]);
  });

  it.each<[string, ToyEffect]>([
    ['write', { type: 'persist', write: 1, ops: [] }],
    ['snapshot', { type: 'takeSnapshot', index: 0, meta: null, ops: [] }],
  ])('ignores the failure of a %s that a stopped run had started', (_what, effect) => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.disk.failNext();
    harness.n1.performEffects([effect]);
    harness.n1.runtime.stopRun(harnessRunId);
    harness.run(50);
    expect(harness.n1.failures).toEqual([]);
  });

  it('the node fails at the next trace flush if the process’s `observe` method throws', () => {
    const protocol = withPatchedProtocolRole(toyProtocol, 'server', ({ observe }) => ({
      leadershipStatus: () => ({ role: 'toy', epoch: 1, leader: null }),
      observe,
    }));
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.startRun(harness.n1, { protocol });
    harness.run(20);
    harness.n1.injectMessage('n2', { type: 'say', text: 'be unshowable' });
    expect(harness.n1.failures).toEqual([]);
    harness.run(20);
    expect(harness.n1.failures).toEqual([expect.stringContaining('its state could not be observed')]);
  });
});

describe('tracing', () => {
  /** Creates a harness that collects the first node's trace batches. */
  function batching(protocol: AnyProtocol = toyProtocol) {
    const batches: (readonly TraceEvent[])[] = [];
    const harness = new RuntimeHarness({ nodes: 2, runtime: { onTrace: (batch) => batches.push(batch) } });
    const node = harness.n1;
    node.boot();
    harness.startRun(node, { protocol });
    harness.run(50);
    batches.length = 0;
    const traced = <Type extends TraceEvent['type']>(type: Type): Extract<TraceEvent, { type: Type }>[] =>
      batches.flat().filter((event) => event.type === type) as Extract<TraceEvent, { type: Type }>[];
    return { harness, node, batches, traced };
  }

  it('flushes one batch per interval and none while idle', () => {
    const { harness, node, batches } = batching();
    node.performEffects([note, note]);
    node.performEffects([note]);
    harness.run(9);
    expect(batches).toEqual([]);
    harness.run(200);
    expect(batches).toHaveLength(1);
    node.runtime.configureTrace(40, unlimitedTraceLimits);
    node.performEffects([note]);
    harness.run(39);
    expect(batches).toHaveLength(1);
    harness.run(1);
    expect(batches).toHaveLength(2);
  });

  it('applies changed trace rate limits', () => {
    const { harness, node, traced } = batching();
    node.runtime.configureTrace(10, { ...unlimitedTraceLimits, eventsBurst: 3, eventsPerSecond: 0 });
    for (let i = 0; i < 9; i++) node.performEffects([note]);
    harness.run(20);
    expect(traced('note').length).toBeLessThanOrEqual(3);
  });

  it('emits a `state` event only for processes whose state has changed', () => {
    const { harness, node, traced } = batching();
    node.performEffects([note], 'client');
    harness.run(50);
    expect(traced('state').map(({ instance }) => instance)).toEqual(['client']);
  });

  it('emits full-state (keyframe) events only for processes that have started', () => {
    const { harness, node, traced } = batching();
    harness.startRun(node, { run: 'run2' });
    node.runtime.emitKeyframes();
    harness.run(50);
    expect(traced('keyframe').map(({ run, instance }) => `${run} ${instance}`)).toEqual([
      `${harnessRunId} server`,
      `${harnessRunId} client`,
    ]);
  });

  it('traces link changes, and messages that are lost to an injected fault or a missing link', () => {
    const { harness, node, traced } = batching();
    node.runtime.peerDown('n2');
    node.setFaults({ kind: 'drop', from: 'n1', to: 'n2' });
    node.performEffects([sendText('n2', 'dropped'), sendText('n9', 'no such node')]);
    harness.run(20);
    expect(traced('peer')).toMatchObject(
      ['server', 'client'].map((instance) => ({ instance, peer: 'n2', up: false })),
    );
    expect(traced('lost')).toMatchObject([
      { to: 'n2', reason: 'drop' },
      { to: 'n9', reason: 'no-link' },
    ]);
  });

  it('traces both new broadcast deliveries and those recovered from disk after a restart', () => {
    const { harness, node, traced } = batching();
    const delivery = (sequence: number): DeliveredBroadcast => ({
      type: 'delivery',
      origin: 'n2',
      originIncarnation: 3,
      sequence,
      payload: Uint8Array.of(7),
    });
    node.performEffects([
      { type: 'indicate', output: delivery(1) },
      { type: 'indicate', output: { type: 'recovery', deliveries: [delivery(2)] } },
      { type: 'indicate', output: 'something else' },
    ]);
    harness.run(20);
    const id = { origin: 'n2', originIncarnation: 3, bytes: 1 };
    expect(traced('delivery')).toMatchObject([
      { ...id, sequence: 1, isRecovered: false },
      { ...id, sequence: 2, isRecovered: true },
    ]);
  });

  it('traces a value from a peer’s unsigned message only once, even if the peer repeats it', () => {
    const invariants = {
      ...toyProtocol.invariants,
      claims: (message: unknown, self: string) => [
        { slot: `vote ${self}` as const, what: () => JSON.stringify(message) },
      ],
    };
    const { harness, node, traced } = batching({ ...toyProtocol, invariants });
    const message = { type: 'say', text: 'x' };
    for (const instance of ['server', 'client']) node.injectMessage(`n2 to ${instance}`, message, instance);
    harness.run(50);
    expect(traced('claims')).toMatchObject([
      { from: 'n2 to server', claims: [['vote n1', JSON.stringify(message)]] },
    ]);
  });

  it('does not trace a snapshot acknowledgement for an unknown run as a lost message', () => {
    const { harness, node, traced } = batching();
    const ack = {
      kind: 'snapshotAck',
      run: 'none',
      to: 'server',
      transfer: 1,
      received: 0,
      ok: true,
    } as const;
    node.receive('n2', encodeFrame(ack));
    node.performEffects([note]);
    harness.run(20);
    expect([traced('note').length, traced('lost')]).toEqual([1, []]);
  });
});
