import { describe, expect, it } from 'vitest';
import type { AnyProtocol, Delivery } from '../core/index.js';
import { parseFault } from '../faults/index.js';
import { Lab, type LabNode, labRun, type ToyEffect, toyProtocol, withProcess } from '../sim/testing/index.js';
import { everything, type TraceEvent } from '../trace/index.js';
import { encodeFrame } from '../wire/index.js';

const say = (to: string, text: string): ToyEffect => ({ type: 'send', to, message: { type: 'say', text } });
const note: ToyEffect = { type: 'note', code: 'a-note', data: {} };
const started = (node: LabNode, instance: string): number => node.seen('start', instance).length;

describe('a closed runtime', () => {
  it('starts no runs, ignores frames and can be closed twice', () => {
    const lab = new Lab({ nodes: 1 }).start();
    const { host } = lab.node(1);
    host.close();
    host.close();
    lab.startRun(lab.node(1), { run: 'run2' });
    expect(host.run('run2')).toBeUndefined();
    host.receive('n2', new Uint8Array());
    expect(lab.node(1).violations).toEqual([]);
  });

  it('fails a request with stopped, even when it is retried from the callback', () => {
    const lab = new Lab({ nodes: 1 }).start();
    const { host } = lab.node(1);
    lab.startRun(lab.node(1), { instances: ['client'] });
    lab.run(10);
    const answers: unknown[] = [];
    const ask = (): void => {
      host.request(labRun, 'read', new Uint8Array(), (answer) => {
        answers.push(answer);
        if (answers.length < 3) ask();
      });
    };
    ask();
    host.close();
    expect(answers).toEqual(Array(3).fill({ ok: false, error: 'stopped' }));
  });
});

describe('runs', () => {
  it('ignores calls for an unknown run', () => {
    const lab = new Lab({ nodes: 1 }).start();
    const { host } = lab.node(1);
    host.stopRun('none');
    host.extendRun('none', ['server']);
    host.setFaults('none', []);
    host.lie('none', null);
    host.pauseAt('none', { milestone: 'commit', committed: 0 }, () => undefined);
    expect([lab.node(1).failures, host.run('none')]).toEqual([[], undefined]);
  });

  it('adds instances to a running run and reports connected peers to them without restarting the others', () => {
    const lab = new Lab({ nodes: 3 }).start();
    const node = lab.node(1);
    lab.startRun(node, { run: 'run2', instances: ['client'] });
    lab.run(10);
    node.steps = [];
    const cut = (from: string, to: string) => ({ id: from, fault: parseFault({ kind: 'cut', from, to }) });
    node.host.setFaults('run2', [cut('n1', 'n3'), cut('n3', 'n1')]);
    node.host.extendRun('run2', ['client', 'server']);
    lab.run(10);
    expect([started(node, 'client'), started(node, 'server')]).toEqual([0, 1]);
    // The process sees a link that is partitioned in both directions as down.
    expect(node.seen('peerUp').map(({ peer }) => peer)).toEqual(['n2']);
  });

  it('calls ready once, after the last instance has started', () => {
    const lab = new Lab({ nodes: 1 });
    const node = lab.node(1);
    node.boot();
    const startedBy: unknown[] = [];
    lab.startRun(node, {}, () => startedBy.push([started(node, 'server'), started(node, 'client')]));
    lab.run(20);
    expect(startedBy).toEqual([[1, 1]]);
  });

  it('rejects requests and steps in a run without a server or client', () => {
    const lab = new Lab({ nodes: 1 });
    const node = lab.node(1);
    node.boot();
    lab.startRun(node, { instances: [] });
    expect(node.request('read', new Uint8Array())).toEqual([{ ok: false, error: 'stopped' }]);
    node.host.pauseAt(labRun, { milestone: 'commit', committed: 0 }, () => undefined);
    node.host.setPace(1, true);
    const fire = { kind: 'fire', instance: 'server', timer: 't' } as const;
    expect(node.host.step(labRun, fire)).toBe('nothing-waits');
  });

  it("passes an administrator's request to the client if the protocol supports changing voters", () => {
    const lab = new Lab({ nodes: 1 }).start();
    const protocol = { ...toyProtocol, voters: { ...toyProtocol.voters, canChange: true } };
    lab.startRun(lab.node(1), { protocol });
    lab.run(10);
    const action = { kind: 'transferLeadership', to: 'n2' } as const;
    lab.node(1).host.control(labRun, action, () => undefined);
    expect(lab.node(1).seen('control', 'client')).toMatchObject([{ action }]);
  });
});

describe('fatal node failures', () => {
  it('traces the crash with an empty run id when no run is active', () => {
    const lab: Lab = new Lab({
      nodes: 1,
      host: {
        onIndicate: () => {
          lab.node(1).host.stopRun(labRun);
          throw new Error('the page has failed');
        },
      },
    }).start();
    lab.node(1).do([{ type: 'indicate', output: 'x' }]);
    expect(lab.node(1).failures).toEqual([expect.stringContaining('the page has failed')]);
    expect(lab.node(1).traced('crashed')).toMatchObject([{ run: '' }]);
  });

  it('dispatches no further events after a failure while handling clockJumped', () => {
    const broken: ToyEffect = { type: 'takeSnapshot', index: 9, meta: null, ops: [] };
    const lab = new Lab({ nodes: 1, toy: { on: { clockJumped: [broken] } } }).start();
    const node = lab.node(1);
    lab.startRun(node, { run: 'run2' });
    lab.sleep(5_000);
    node.steps = [];
    node.hear('n2', { type: 'say', text: 'late' });
    lab.run(50);
    expect(node.failures).toEqual([expect.stringContaining('a snapshot is taken of what has been applied')]);
    expect(node.steps.map(({ event }) => event.type)).toEqual(['clockJumped']);
  });

  it('does not start a process whose disk was still opening at the failure', () => {
    const broken: ToyEffect = { type: 'takeSnapshot', index: 9, meta: null, ops: [] };
    const lab = new Lab({ nodes: 1, toy: { on: { clockJumped: [broken] } } }).start();
    const node = lab.node(1);
    node.steps = [];
    lab.startRun(node, { run: 'run2' });
    lab.sleep(5_000);
    lab.run(50);
    expect(node.steps.map(({ event }) => event.type)).toEqual(['clockJumped']);
  });

  it('fails when the disk cannot be opened or cannot write a snapshot', () => {
    const lab = new Lab({ nodes: 2 }).start();
    const [opening, writing] = [lab.node(1), lab.node(2)];
    for (const { disk } of lab.nodes) disk.failNext();
    opening.disk.open('elsewhere', () => undefined);
    opening.disk.write('elsewhere', [{ kind: 'compactTo', index: 1 }], () => undefined);
    lab.run(20);
    expect(opening.failures).toEqual([]);
    lab.startRun(opening, { run: 'run2' });
    writing.do([{ type: 'takeSnapshot', index: 0, meta: null, ops: [] }]);
    lab.run(20);
    expect([opening.failures, writing.failures]).toEqual([
      [expect.stringContaining('its disk could not be opened')],
      [expect.stringContaining('its disk could not write a snapshot')],
    ]);
  });

  it.each<[string, ToyEffect]>([
    ['write', { type: 'persist', write: 1, ops: [] }],
    ['snapshot', { type: 'takeSnapshot', index: 0, meta: null, ops: [] }],
  ])('ignores the failure of a %s that a stopped run had started', (_what, effect) => {
    const lab = new Lab({ nodes: 1 }).start();
    lab.node(1).disk.failNext();
    lab.node(1).do([effect]);
    lab.node(1).host.stopRun(labRun);
    lab.run(50);
    expect(lab.node(1).failures).toEqual([]);
  });

  it('fails at the next trace flush when the state cannot be observed', () => {
    const protocol = withProcess(toyProtocol, 'server', ({ observe }) => ({
      standing: () => ({ role: 'toy', reign: 1, leader: null }),
      observe,
    }));
    const lab = new Lab({ nodes: 1 }).start();
    lab.startRun(lab.node(1), { protocol });
    lab.run(20);
    lab.node(1).hear('n2', { type: 'say', text: 'be unshowable' });
    expect(lab.node(1).failures).toEqual([]);
    lab.run(20);
    expect(lab.node(1).failures).toEqual([expect.stringContaining('its state could not be observed')]);
  });
});

describe('tracing', () => {
  /** Creates a harness that collects the first node's trace batches. */
  function batching(protocol: AnyProtocol = toyProtocol) {
    const batches: (readonly TraceEvent[])[] = [];
    const lab = new Lab({ nodes: 2, host: { onTrace: (batch) => batches.push(batch) } });
    const node = lab.node(1);
    node.boot();
    lab.startRun(node, { protocol });
    lab.run(50);
    batches.length = 0;
    const told = <Type extends TraceEvent['type']>(type: Type): Extract<TraceEvent, { type: Type }>[] =>
      batches.flat().filter((event) => event.type === type) as Extract<TraceEvent, { type: Type }>[];
    return { lab, node, batches, told };
  }

  it('flushes one batch per interval and none while idle', () => {
    const { lab, node, batches } = batching();
    node.do([note, note]);
    node.do([note]);
    lab.run(9);
    expect(batches).toEqual([]);
    lab.run(200);
    expect(batches).toHaveLength(1);
    node.host.traceEvery(40, everything);
    node.do([note]);
    lab.run(39);
    expect(batches).toHaveLength(1);
    lab.run(1);
    expect(batches).toHaveLength(2);
  });

  it('applies changed trace rate limits', () => {
    const { lab, node, told } = batching();
    node.host.traceEvery(10, { ...everything, eventsBurst: 3, eventsPerSecond: 0 });
    for (let i = 0; i < 9; i++) node.do([note]);
    lab.run(20);
    expect(told('note').length).toBeLessThanOrEqual(3);
  });

  it('emits a state event only for instances whose state changed', () => {
    const { lab, node, told } = batching();
    node.do([note], 'client');
    lab.run(50);
    expect(told('state').map(({ instance }) => instance)).toEqual(['client']);
  });

  it('emits keyframes only for instances that have started', () => {
    const { lab, node, told } = batching();
    lab.startRun(node, { run: 'run2' });
    node.host.keyframe();
    lab.run(50);
    expect(told('keyframe').map(({ run, instance }) => `${run} ${instance}`)).toEqual([
      `${labRun} server`,
      `${labRun} client`,
    ]);
  });

  it('traces link changes and messages lost to a drop or a missing link', () => {
    const { lab, node, told } = batching();
    node.host.peerDown('n2');
    node.host.setFaults(labRun, [{ id: 'f', fault: parseFault({ kind: 'drop', from: 'n1', to: 'n2' }) }]);
    node.do([say('n2', 'dropped'), say('n9', 'no such node')]);
    lab.run(20);
    expect(told('peer')).toMatchObject(
      ['server', 'client'].map((instance) => ({ instance, peer: 'n2', up: false })),
    );
    expect(told('lost')).toMatchObject([
      { to: 'n2', reason: 'drop' },
      { to: 'n9', reason: 'no-link' },
    ]);
  });

  it('traces both new and recovered broadcast deliveries', () => {
    const { lab, node, told } = batching();
    const delivery = (sequence: number): Delivery => ({
      type: 'delivery',
      origin: 'n2',
      incarnation: 3,
      sequence,
      payload: Uint8Array.of(7),
    });
    node.do([
      { type: 'indicate', output: delivery(1) },
      { type: 'indicate', output: { type: 'recovery', deliveries: [delivery(2)] } },
      { type: 'indicate', output: 'something else' },
    ]);
    lab.run(20);
    const id = { origin: 'n2', originIncarnation: 3, bytes: 1 };
    expect(told('delivery')).toMatchObject([
      { ...id, sequence: 1, isRecovered: false },
      { ...id, sequence: 2, isRecovered: true },
    ]);
  });

  it('traces the unsigned claims received by the server once', () => {
    const rules = {
      ...toyProtocol.rules,
      sayings: (message: unknown, self: string) => [
        { slot: `vote ${self}` as const, what: () => JSON.stringify(message) },
      ],
    };
    const { lab, node, told } = batching({ ...toyProtocol, rules });
    const message = { type: 'say', text: 'x' };
    for (const instance of ['server', 'client']) node.hear(`n2 to ${instance}`, message, instance);
    lab.run(50);
    expect(told('told')).toMatchObject([
      { from: 'n2 to server', sayings: [['vote n1', JSON.stringify(message)]] },
    ]);
  });

  it('does not trace a stale non-message frame as a lost message', () => {
    const { lab, node, told } = batching();
    const ack = {
      kind: 'snapshotAck',
      run: 'none',
      to: 'server',
      transfer: 1,
      received: 0,
      ok: true,
    } as const;
    node.receive('n2', encodeFrame(ack));
    node.do([note]);
    lab.run(20);
    expect([told('note').length, told('lost')]).toEqual([1, []]);
  });
});
