import { chooseSessionId, encodeChatCommand, encodeEnvelope } from '@quorate/protocols/commands';
import {
  layeredToyProtocol,
  RuntimeHarness,
  sendText,
  type ToyEffect,
} from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import { encodeOperation } from '../store/index.js';
import { maxEventsBeforeStart, maxMessagesAwaitingDiskWrite } from './limits.js';

const commit = (index: number, command: Uint8Array | null = null): ToyEffect => ({
  type: 'commit',
  entries: [{ index, epoch: 1, command }],
});

describe('executing entries', () => {
  it('emits no `executed` event for a commit without entries', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([{ type: 'commit', entries: [] }]);
    expect([harness.n1.eventsOfType('executed'), harness.n1.failures]).toEqual([[], []]);
  });

  it('records a `delivery` trace event when a broadcast command is committed', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const operation = encodeChatCommand('client', 'hello');
    const envelope = encodeEnvelope({
      client: 'client',
      session: chooseSessionId(1, 1),
      sequence: 1,
      firstUnanswered: 1,
      operation,
    });
    harness.n1.performEffects([commit(1, envelope)]);
    harness.run(20);
    expect(harness.n1.traced('delivery')).toMatchObject([
      { origin: 'client', sequence: 1, isRecovered: true },
    ]);
  });
});

it('answers a query once, as soon as the store has applied its index', () => {
  const harness = new RuntimeHarness({ nodes: 1 }).start();
  const operation = encodeOperation({ op: 'get', path: '/a' });
  const query = (atIndex: number): ToyEffect => ({ type: 'query', query: atIndex, operation, atIndex });
  harness.n1.performEffects([query(0), query(1), query(3), query(2)]);
  const answered = (): string[] =>
    harness.n1.eventsOfType('queried').map(({ query: at, index }) => `${at} at ${index}`);
  expect(answered()).toEqual(['0 at 0']);
  for (const index of [1, 2, 3, 4]) harness.n1.performEffects([commit(index)]);
  expect(answered()).toEqual(['0 at 0', '1 at 1', '2 at 2', '3 at 3']);
});

describe('the runner of one protocol process', () => {
  it.each<[string, ToyEffect]>([
    ['a log', { type: 'persist', write: 1, ops: [{ kind: 'append', index: 1, value: 'one' }] }],
    ['a snapshot', { type: 'takeSnapshot', index: 0, meta: null, ops: [] }],
  ])('reports the process as recovered when its disk holds only %s', (_what, effect) => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([effect]);
    harness.run(20);
    harness.startRun(harness.n1);
    harness.run(20);
    const servers = harness.n1.traced('started').filter(({ instance }) => instance === 'server');
    expect(servers.map(({ recovered }) => recovered)).toEqual([false, true]);
  });

  it('defers user requests while the cluster is paused', () => {
    const harness = new RuntimeHarness({ nodes: 2 });
    const node = harness.n1;
    node.boot();
    harness.startRun(node, { protocol: layeredToyProtocol, instances: ['detector', 'server', 'client'] });
    node.runtime.setSpeed(1, true);
    for (const kind of ['propose', 'read'] as const) node.request(kind, new Uint8Array());
    harness.run(20);
    const received = (instance: string): string[] =>
      node.steps.flatMap((step) => (step.instance === instance ? [step.event.type] : []));
    expect(received('server')).toContain('suspect');
    expect(received('client')).not.toContain('propose');
    node.runtime.setSpeed(1, false);
    harness.run(20);
    expect(received('client').slice(-4)).toEqual(expect.arrayContaining(['propose', 'read']));
  });

  it.each([
    [0, 0],
    [1, 1],
  ])(
    'fails the node only if too many events arrive before the process starts (%i over the limit)',
    (more, failures) => {
      const hello = { ...sendText('n1', ''), instance: 'client' };
      const start = Array.from({ length: maxEventsBeforeStart + more }, () => hello);
      const harness = new RuntimeHarness({ nodes: 1 });
      harness.n1.boot();
      harness.startRun(harness.n1, { options: { on: { start } }, instances: ['server', 'client'] });
      // The server's disk area opens first.
      while (harness.n1.steps.length === 0) harness.scheduler.runNext(Number.POSITIVE_INFINITY);
      expect(harness.n1.failures).toHaveLength(failures);
    },
  );
});

it('drops outgoing messages when too many are waiting for a slow disk write', () => {
  const harness = new RuntimeHarness({ nodes: 2, flushMs: 1_000 });
  const node = harness.n1;
  node.boot();
  harness.startRun(node);
  harness.run(10);
  const promise: ToyEffect = sendText('n2', '', 1);
  const promises = Array.from({ length: maxMessagesAwaitingDiskWrite / 2 + 1 }, () => promise);
  node.performEffects([{ type: 'persist', write: 1, ops: [] }, ...promises]);
  harness.run(20);
  expect(node.traced('lost')).toMatchObject([{ to: 'n2', reason: 'overflow' }]);
  expect(node.traced('lost')[0]?.message).toMatch(/^n1:\d+:\d+$/);
  expect(node.traced('sent')).toEqual([]);
});

it('fails the node on a `sendSnapshot` effect if no snapshot has been taken yet', () => {
  const harness = new RuntimeHarness({ nodes: 1 }).start();
  const message = { type: 'say', text: 's' } as const;
  harness.n1.performEffects([
    { type: 'sendSnapshot', to: 'n2', message },
    { type: 'indicate', output: 'more' },
  ]);
  expect(harness.n1.failures).toEqual([expect.stringContaining('only after one was taken')]);
  expect(harness.n1.indications).toEqual([]);
});
