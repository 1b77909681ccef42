import { describe, expect, it } from 'vitest';
import {
  encodeTestMessageFrame,
  harnessRunId,
  RuntimeHarness,
  type ToyEffect,
} from '../../testing/runtime/index.js';
import { decodeResult, encodeEnvelope, encodeOpenSession, encodeOperation } from '../store/index.js';
import { encodeFrame, maxFrameBytes } from '../wire/index.js';
import { maxPendingRequests } from './limits.js';

const say = (text: string): unknown => ({ type: 'say', text });
const get = (path: string): Uint8Array => encodeOperation({ op: 'get', path });

describe('starting a run', () => {
  it('calls the `ready` callback only after the disk is open and all processes have started', () => {
    const harness = new RuntimeHarness({ nodes: 1 });
    const node = harness.node(1);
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
    harness.node(1).performEffects([{ type: 'persist', write: 1, ops }]);
    harness.run(20);
    harness.node(1).crash();
    harness.node(1).steps = [];
    harness.node(1).boot();
    harness.startRun(harness.node(1));
    harness.run(20);
    expect(harness.node(1).eventsOfType('start')[0]?.disk).toEqual({
      values: { term: { epoch: 3 } },
      log: [
        { index: 1, value: 'one' },
        { index: 2, value: 'two' },
      ],
      snapshot: null,
    });
    expect(
      harness
        .node(1)
        .eventsOfType('peerUp')
        .map(({ peer }) => peer),
    ).toEqual(['n2']);
    expect(harness.node(1).steps[0]?.event.type).toBe('start');
  });

  it('restores the store from the snapshot on disk and immediately traces the store’s hash', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.node(1);
    node.performEffects([
      { type: 'commit', entries: [{ index: 1, epoch: 1, command: encodeOpenSession('client', 'a client') }] },
      { type: 'takeSnapshot', index: 1, meta: { epoch: 1 }, ops: [] },
    ]);
    harness.run(20);
    expect(node.eventsOfType('snapshotTaken')).toHaveLength(1);
    const digest = node.runtime.run(harnessRunId)?.instance('server')?.digest;
    node.crash();
    node.trace = [];
    node.boot();
    harness.startRun(node);
    harness.run(20);
    expect(node.traced('applied')).toMatchObject([{ first: 1, last: 1, digest }]);
    expect(node.eventsOfType('start')[1]?.disk.snapshot).toEqual({ index: 1, meta: { epoch: 1 } });
    expect(node.runtime.run(harnessRunId)?.instance('server')?.digest).toBe(digest);
    node.performEffects([{ type: 'query', query: 1, operation: get('/a'), atIndex: 1 }]);
    expect(node.eventsOfType('queried')).toHaveLength(1);
  });
});

describe('several protocol processes on one node', () => {
  it('exchange messages without the network', () => {
    const harness = new RuntimeHarness({ nodes: 1, passes: () => false }).start();
    const hello: ToyEffect = {
      type: 'send',
      to: 'n1',
      instance: 'client',
      message: { type: 'say', text: 'hello' },
    };
    harness.node(1).performEffects([hello]);
    expect(harness.node(1).eventsOfType('deliver', 'client')).toMatchObject([
      { from: 'n1', message: { text: 'hello' } },
    ]);
  });

  it('have separate disk storage', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness
      .node(1)
      .performEffects([{ type: 'persist', write: 1, ops: [{ kind: 'set', key: 'k', value: 'server' }] }]);
    harness
      .node(1)
      .performEffects(
        [{ type: 'persist', write: 1, ops: [{ kind: 'set', key: 'k', value: 'client' }] }],
        'client',
      );
    harness.run(20);
    harness.node(1).crash();
    harness.node(1).steps = [];
    harness.node(1).boot();
    harness.startRun(harness.node(1));
    harness.run(20);
    expect(harness.node(1).eventsOfType('start')[0]?.disk.values).toEqual({ k: 'server' });
    expect(harness.node(1).eventsOfType('start', 'client')[0]?.disk.values).toEqual({ k: 'client' });
  });
});

describe('messages without a recipient', () => {
  it('drops frames of unknown and stopped runs', () => {
    const harness = new RuntimeHarness({ nodes: 2, transitMs: 20 }).start();
    harness.node(2).sendText(harness.node(1), 'of the old run');
    harness.node(1).runtime.stopRun(harnessRunId);
    harness.startRun(harness.node(1), { run: 'run2' });
    harness.run(15);
    harness.node(1).injectMessage('n2', say('of no run'), 'server', 'run3');
    harness.node(1).injectMessage('n2', say('of the new run'), 'server', 'run2');
    harness.run(50);
    expect(harness.node(1).texts()).toEqual(['of the new run']);
    expect(harness.node(1).violations).toEqual([]);
    expect(
      harness
        .node(1)
        .traced('lost')
        .map(({ reason, run }) => `${run} ${reason}`),
    ).toEqual(['run3 stale-run', 'run1 stale-run']);
  });

  it('drops a message for a process that is not running', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.node(1).injectMessage('n2', say('x'), 'detector');
    harness.run(20);
    expect(harness.node(1).traced('lost')).toMatchObject([{ reason: 'no-instance', from: 'n2' }]);
    expect(harness.node(1).violations).toEqual([]);
  });

  it('does not send messages that were waiting for a disk write once the run has stopped', () => {
    const harness = new RuntimeHarness({ nodes: 2, flushMs: 50 }).start();
    harness.node(1).performEffects([
      { type: 'persist', write: 1, ops: [] },
      { type: 'send', to: 'n2', message: { type: 'say', text: 'promise' }, after: 1 },
    ]);
    harness.node(1).runtime.stopRun(harnessRunId);
    harness.run(200);
    expect(harness.node(2).texts()).toEqual([]);
  });
});

describe('invalid frames', () => {
  const wrongVersion = encodeTestMessageFrame(say('x'));
  wrongVersion[0] = 99;
  const chunk = {
    kind: 'snapshotChunk',
    run: harnessRunId,
    to: 'server',
    transfer: 1,
    offset: 0,
    total: 1,
  } as const;
  it.each([
    ['is malformed', Uint8Array.of(1, 255, 255)],
    ['is empty', new Uint8Array()],
    ['has another version', wrongVersion],
    ['is oversized', new Uint8Array(maxFrameBytes + 1).fill(1)],
    ['is not a message of the protocol', encodeTestMessageFrame({ type: 'nonsense' })],
    [
      'has an invalid snapshot announcement',
      encodeFrame({ ...chunk, data: Uint8Array.of(1), announcement: 'nonsense' }),
    ],
  ])('reports a frame that %s as a violation by its sender and keeps running', (_why, frame) => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.node(1).receive('n2', frame);
    harness.node(2).sendText(harness.node(1), 'good');
    harness.run(20);
    expect(harness.node(1).violations).toEqual([expect.stringMatching(/^n2: ./)]);
    expect(harness.node(1).failures).toEqual([]);
    expect(harness.node(1).texts()).toEqual(['good']);
  });
});

describe('user requests', () => {
  const openSession = encodeOpenSession('client', 'a client');
  const put = (session: number): Uint8Array =>
    encodeEnvelope({
      client: 'client',
      session,
      sequence: 1,
      firstUnanswered: 1,
      operation: encodeOperation({ op: 'put', path: '/a', value: 5 }),
    });

  it('a write is applied to the store, answered once and visible to a later read', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const opened = harness.node(1).request('propose', openSession);
    const written = harness.node(1).request('propose', put(1));
    const read = harness.node(1).request('read', get('/a'));
    harness.run(50);
    expect([opened.length, written.length]).toEqual([1, 1]);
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
    expect(harness.node(1).request('propose', openSession)).toEqual([{ ok: false, error: 'timeout' }]);
  });

  it('defers a request until the disk is open', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.node(1);
    harness.startRun(node, {});
    const opened = node.request('propose', openSession);
    expect(opened).toEqual([]);
    harness.run(50);
    expect(opened).toMatchObject([{ ok: true }]);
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
    const answers = node.request('propose', openSession);
    expect(answers).toEqual([]);
    if (how === 'close') node.runtime.close();
    else node.runtime.stopRun(harnessRunId);
    expect(answers).toEqual([{ ok: false, error: 'stopped' }]);
    expect(node.request('read', openSession)).toEqual([{ ok: false, error: 'stopped' }]);
  });

  it('a pending request fails with a `stopped` error when the node crashes', () => {
    const node = startClientOnly(new RuntimeHarness({ nodes: 1 }));
    const answers = node.request('propose', openSession);
    node.injectMessage('n2', { type: 'break', rule: 'x' }, 'client');
    expect(answers).toEqual([{ ok: false, error: 'stopped' }]);
  });

  it('a request fails immediately with a `busy` error if too many are pending', () => {
    const node = startClientOnly(new RuntimeHarness({ nodes: 1 }));
    const open = Array.from({ length: maxPendingRequests }, () => node.request('read', openSession));
    expect(node.request('read', openSession)).toEqual([{ ok: false, error: 'busy' }]);
    expect(open.flat()).toEqual([]);
  });
});

describe('the store', () => {
  const commit = (...indexes: number[]): ToyEffect => ({
    type: 'commit',
    entries: indexes.map((index) => ({ index, epoch: 1, command: null })),
  });

  it('responds to a `commit` effect with one result per entry and the store’s hash after the last entry', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    for (const node of harness.nodes) node.performEffects([commit(1, 2), commit(3)]);
    const [first, second] = harness.node(1).eventsOfType('executed');
    expect(first?.outcomes.map(({ index }) => index)).toEqual([1, 2]);
    expect(second?.outcomes.map(({ index }) => index)).toEqual([3]);
    expect(first?.digest).not.toBe(second?.digest);
    expect(harness.node(2).eventsOfType('executed')[1]?.digest).toBe(second?.digest);
  });

  it('answers a query only after it has applied the log index that the query specifies', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness
      .node(1)
      .performEffects([{ type: 'query', query: 1, operation: get('/a'), atIndex: 2 }, commit(1)]);
    expect(harness.node(1).eventsOfType('queried')).toEqual([]);
    harness.node(1).performEffects([commit(2)]);
    expect(harness.node(1).eventsOfType('queried')).toMatchObject([{ query: 1, index: 2 }]);
    expect(
      harness
        .node(1)
        .steps.filter(({ event }) => event.type !== 'deliver')
        .map(({ event }) => event.type),
    ).toEqual([...['start', 'start', 'executed', 'executed', 'queried']]);
  });
});
