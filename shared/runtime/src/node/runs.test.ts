import { decodeResult } from '@quorate/protocols/commands';
import {
  anyCommand,
  commitCommands,
  commitNoOps,
  encodePut,
  encodeSnapshotChunk,
  encodeTestMessageFrame,
  harnessRunId,
  RuntimeHarness,
  sendText,
} from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import { encodeOperation } from '../store/index.js';
import { maxFrameBytes } from '../wire/index.js';
import { maxPendingRequests } from './limits.js';

const say = (text: string): unknown => ({ type: 'say', text });
const get = (path: string): Uint8Array => encodeOperation({ op: 'get', path });

describe('starting a run', () => {
  it('calls the `ready` callback only after the disk is open and all processes have started', () => {
    const harness = new RuntimeHarness({ nodes: 1 });
    const node = harness.n1;
    node.boot();
    let isReady = false;
    harness.startRun(node, {}, () => {
      isReady = true;
    });
    expect(node.steps).toEqual([]);
    harness.run(10);
    expect(isReady).toBe(true);
    expect(node.eventsOfType('start')).toHaveLength(1);
    expect(node.eventsOfType('start', 'client')).toHaveLength(1);
  });

  it('passes the disk contents to the process and then reports connected peers', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    const ops = [
      { kind: 'set', key: 'term', value: { epoch: 3 } },
      { kind: 'append', index: 1, value: 'one' },
      { kind: 'append', index: 2, value: 'two' },
    ] as const;
    harness.n1.performEffects([{ type: 'persist', write: 1, ops }]);
    harness.run(20);
    harness.n1.steps = [];
    harness.n1.restart();
    harness.run(20);
    expect(harness.n1.eventsOfType('start')[0]?.disk).toEqual({
      values: { term: { epoch: 3 } },
      log: [
        { index: 1, value: 'one' },
        { index: 2, value: 'two' },
      ],
      snapshot: null,
    });
    expect(harness.n1.eventsOfType('peerUp').map(({ peer }) => peer)).toEqual(['n2']);
    expect(harness.n1.steps[0]?.event.type).toBe('start');
  });

  it('restores the store from the snapshot on disk and immediately traces the store’s hash', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.n1;
    node.performEffects([
      commitCommands([anyCommand]),
      { type: 'takeSnapshot', index: 1, meta: { epoch: 1 }, ops: [] },
    ]);
    harness.run(20);
    expect(node.eventsOfType('snapshotTaken')).toHaveLength(1);
    const digest = node.server?.digest;
    node.trace = [];
    node.restart();
    harness.run(20);
    expect(node.traced('applied')).toMatchObject([{ first: 1, last: 1, digest }]);
    expect(node.eventsOfType('start')[1]?.disk.snapshot).toEqual({ index: 1, meta: { epoch: 1 } });
    expect(node.server?.digest).toBe(digest);
    node.performEffects([{ type: 'query', query: 1, operation: get('/a'), atIndex: 1 }]);
    expect(node.eventsOfType('queried')).toHaveLength(1);
  });
});

describe('several protocol processes on one node', () => {
  it('exchange messages without the network', () => {
    const harness = new RuntimeHarness({ nodes: 1, passes: () => false }).start();
    const hello = { ...sendText('n1', 'hello'), instance: 'client' };
    harness.n1.performEffects([hello]);
    expect(harness.n1.eventsOfType('deliver', 'client')).toMatchObject([
      { from: 'n1', message: { text: 'hello' } },
    ]);
  });

  it('have separate disk storage', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.n1.performEffects([
      { type: 'persist', write: 1, ops: [{ kind: 'set', key: 'k', value: 'server' }] },
    ]);
    harness.n1.performEffects(
      [{ type: 'persist', write: 1, ops: [{ kind: 'set', key: 'k', value: 'client' }] }],
      'client',
    );
    harness.run(20);
    harness.n1.steps = [];
    harness.n1.restart();
    harness.run(20);
    expect(harness.n1.eventsOfType('start')[0]?.disk.values).toEqual({ k: 'server' });
    expect(harness.n1.eventsOfType('start', 'client')[0]?.disk.values).toEqual({ k: 'client' });
  });
});

describe('messages without a recipient', () => {
  it('drops frames of unknown and stopped runs', () => {
    const harness = new RuntimeHarness({ nodes: 2, transitMs: 20 }).start();
    harness.n2.sendText(harness.n1, 'of the old run');
    harness.n1.runtime.stopRun(harnessRunId);
    harness.startRun(harness.n1, { run: 'run2' });
    harness.run(15);
    harness.n1.injectMessage('n2', say('of no run'), 'server', 'run3');
    harness.n1.injectMessage('n2', say('of the new run'), 'server', 'run2');
    harness.run(50);
    expect(harness.n1.texts()).toEqual(['of the new run']);
    expect(harness.n1.violations).toEqual([]);
    expect(harness.n1.traced('lost').map(({ reason, run }) => `${run} ${reason}`)).toEqual([
      'run3 stale-run',
      'run1 stale-run',
    ]);
  });

  it('drops a message for a process that is not running', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.n1.injectMessage('n2', say('x'), 'detector');
    harness.run(20);
    expect(harness.n1.traced('lost')).toMatchObject([{ reason: 'no-instance', from: 'n2' }]);
    expect(harness.n1.violations).toEqual([]);
  });

  it('does not send messages that were waiting for a disk write once the run has stopped', () => {
    const harness = new RuntimeHarness({ nodes: 2, flushMs: 50 }).start();
    harness.n1.performEffects([{ type: 'persist', write: 1, ops: [] }, sendText('n2', 'promise', 1)]);
    harness.n1.runtime.stopRun(harnessRunId);
    harness.run(200);
    expect(harness.n2.texts()).toEqual([]);
  });
});

describe('invalid frames', () => {
  const wrongVersion = encodeTestMessageFrame(say('x'));
  wrongVersion[0] = 99;

  it.each([
    ['is malformed', Uint8Array.of(1, 255, 255)],
    ['is empty', new Uint8Array()],
    ['has another version', wrongVersion],
    ['is oversized', new Uint8Array(maxFrameBytes + 1).fill(1)],
    ['is not a message of the protocol', encodeTestMessageFrame({ type: 'nonsense' })],
    ['has an invalid snapshot announcement', encodeSnapshotChunk({ announcement: 'nonsense' })],
  ])('reports a frame that %s as a violation by its sender and keeps running', (_why, frame) => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.n1.receive('n2', frame);
    harness.n2.sendText(harness.n1, 'good');
    harness.run(20);
    expect(harness.n1.violations).toEqual([expect.stringMatching(/^n2: ./)]);
    expect(harness.n1.failures).toEqual([]);
    expect(harness.n1.texts()).toEqual(['good']);
  });
});

describe('user requests', () => {
  it('a write is applied to the store, answered once and visible to a later read', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const written = harness.n1.request('propose', encodePut('/a', 5));
    const read = harness.n1.request('read', get('/a'));
    harness.run(50);
    expect(written).toHaveLength(1);
    expect(read.map((answer) => (answer.ok ? decodeResult(answer.result) : answer))).toMatchObject([
      { ok: true, value: 5, version: 1 },
    ]);
  });

  it('only the first answer is used if the process answers a request twice', () => {
    const on = {
      propose: [
        { type: 'refuse', request: 1, error: 'timeout' },
        { type: 'reply', request: 1, result: new Uint8Array() },
      ],
    } as const;
    const harness = new RuntimeHarness({ nodes: 1, toy: { on } }).start();
    expect(harness.n1.request('propose', anyCommand)).toEqual([{ ok: false, error: 'timeout' }]);
  });

  it('defers a request until the disk is open', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.n1;
    harness.startRun(node, {});
    const answers = node.request('propose', anyCommand);
    expect(answers).toEqual([]);
    harness.run(50);
    expect(answers).toMatchObject([{ ok: true }]);
  });

  const startClientOnly = (harness: RuntimeHarness): ReturnType<RuntimeHarness['node']> => {
    const node = harness.start().node(1);
    // Without a server the client never gets an answer.
    harness.startRun(node, { instances: ['client'] });
    harness.run(10);
    return node;
  };

  it.each(['stopRun', 'close'] as const)('a pending request fails with a `stopped` error on %s', (how) => {
    const node = startClientOnly(new RuntimeHarness({ nodes: 1 }));
    const answers = node.request('propose', anyCommand);
    expect(answers).toEqual([]);
    if (how === 'close') node.runtime.close();
    else node.runtime.stopRun(harnessRunId);
    expect(answers).toEqual([{ ok: false, error: 'stopped' }]);
    expect(node.request('read', anyCommand)).toEqual([{ ok: false, error: 'stopped' }]);
  });

  it('a pending request fails with a `stopped` error when the node crashes', () => {
    const node = startClientOnly(new RuntimeHarness({ nodes: 1 }));
    const answers = node.request('propose', anyCommand);
    node.injectMessage('n2', { type: 'break', rule: 'x' }, 'client');
    expect(answers).toEqual([{ ok: false, error: 'stopped' }]);
  });

  it('a request fails immediately with a `busy` error if too many are pending', () => {
    const node = startClientOnly(new RuntimeHarness({ nodes: 1 }));
    const open = Array.from({ length: maxPendingRequests }, () => node.request('read', anyCommand));
    expect(node.request('read', anyCommand)).toEqual([{ ok: false, error: 'busy' }]);
    expect(open.flat()).toEqual([]);
  });
});

describe('the store', () => {
  it('responds to a `commit` effect with one result per entry and the store’s hash after the last entry', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    for (const node of harness.nodes) node.performEffects([commitNoOps(1, 2), commitNoOps(3)]);
    const [first, second] = harness.n1.eventsOfType('executed');
    expect(first?.outcomes.map(({ index }) => index)).toEqual([1, 2]);
    expect(second?.outcomes.map(({ index }) => index)).toEqual([3]);
    expect(first?.digest).not.toBe(second?.digest);
    expect(harness.n2.eventsOfType('executed')[1]?.digest).toBe(second?.digest);
  });

  it('answers a query only after it has applied the log index that the query specifies', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([
      { type: 'query', query: 1, operation: get('/a'), atIndex: 2 },
      commitNoOps(1),
    ]);
    expect(harness.n1.eventsOfType('queried')).toEqual([]);
    harness.n1.performEffects([commitNoOps(2)]);
    expect(harness.n1.eventsOfType('queried')).toMatchObject([{ query: 1, index: 2 }]);
    expect(
      harness.n1.steps.filter(({ event }) => event.type !== 'deliver').map(({ event }) => event.type),
    ).toEqual([...['start', 'start', 'executed', 'executed', 'queried']]);
  });
});
