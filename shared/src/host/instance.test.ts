import { describe, expect, it } from 'vitest';
import { Lab, type LabNode, labRun, type ToyEffect, toyStack } from '../sim/testing/index.js';
import { encodeEnvelope, encodeOpenSession, encodeOperation, encodeSaid } from '../store/index.js';
import { earlyEventsMax, heldSendsMax } from './limits.js';

const openSession = encodeOpenSession('client', 'a client');
const commit = (index: number, command: Uint8Array | null = null, isTentative = false): ToyEffect => ({
  type: 'commit',
  entries: [{ index, reign: 1, command }],
  ...(isTentative ? { isTentative } : {}),
});
const digest = (node: LabNode): string | undefined => node.host.run(labRun)?.instance('server')?.digest;

describe('executing entries', () => {
  it('flags tentative execution and leaves the committed store unchanged until the commit', () => {
    const lab = new Lab({ nodes: 1 }).start();
    const node = lab.node(1);
    const before = digest(node);
    node.do([commit(1, openSession, true)]);
    expect(digest(node)).toBe(before);
    node.do([commit(1, openSession)]);
    const [tentative, final] = node.seen('executed');
    expect(tentative).toMatchObject({ isTentative: true, outcomes: final?.outcomes, digest: final?.digest });
    expect([final?.isTentative, digest(node)]).toEqual([undefined, final?.digest]);
  });

  it('rolls back a tentative entry so that another can replace it', () => {
    const lab = new Lab({ nodes: 1 }).start();
    lab.node(1).do([commit(1, openSession, true), { type: 'rollback' }, commit(1)]);
    expect(lab.node(1).seen('executed')).toHaveLength(2);
    expect(lab.node(1).failures).toEqual([]);
  });

  it('emits no executed event for an empty commit', () => {
    const lab = new Lab({ nodes: 1 }).start();
    lab.node(1).do([{ type: 'commit', entries: [] }]);
    expect([lab.node(1).seen('executed'), lab.node(1).failures]).toEqual([[], []]);
  });

  it('traces a committed broadcast command as a delivery', () => {
    const lab = new Lab({ nodes: 1 }).start();
    const operation = encodeSaid('client', 'hello');
    const envelope = encodeEnvelope({
      client: 'client',
      session: 1,
      sequence: 1,
      firstUnanswered: 1,
      operation,
    });
    lab.node(1).do([commit(1, openSession), commit(2, envelope)]);
    lab.run(20);
    expect(lab.node(1).traced('delivery')).toMatchObject([
      { origin: 'client', sequence: 2, isRecovered: true },
    ]);
  });
});

it('answers a query once, as soon as the store has applied its index', () => {
  const lab = new Lab({ nodes: 1 }).start();
  const operation = encodeOperation({ op: 'get', path: '/a' });
  const query = (atIndex: number): ToyEffect => ({ type: 'query', query: atIndex, operation, atIndex });
  lab.node(1).do([query(0), query(1), query(3), query(2)]);
  const answered = (): string[] =>
    lab
      .node(1)
      .seen('queried')
      .map(({ query: at, index }) => `${at} at ${index}`);
  expect(answered()).toEqual(['0 at 0']);
  for (const index of [1, 2, 3, 4]) lab.node(1).do([commit(index)]);
  expect(answered()).toEqual(['0 at 0', '1 at 1', '2 at 2', '3 at 3']);
});

describe('starting an instance', () => {
  it.each<[string, ToyEffect]>([
    ['a log', { type: 'persist', write: 1, ops: [{ kind: 'append', index: 1, value: 'one' }] }],
    ['a snapshot', { type: 'takeSnapshot', index: 0, meta: null, ops: [] }],
  ])('reports recovery when the disk holds only %s', (_what, effect) => {
    const lab = new Lab({ nodes: 1 }).start();
    lab.node(1).do([effect]);
    lab.run(20);
    lab.startRun(lab.node(1));
    lab.run(20);
    const servers = lab
      .node(1)
      .traced('started')
      .filter(({ instance }) => instance === 'server');
    expect(servers.map(({ recovered }) => recovered)).toEqual([false, true]);
  });

  it('while paused, dispatches events from other instances but defers user requests until resumed', () => {
    const lab = new Lab({ nodes: 2 });
    const node = lab.node(1);
    node.boot();
    lab.startRun(node, { protocol: toyStack, instances: ['detector', 'server', 'client'] });
    node.host.setPace(1, true);
    for (const kind of ['propose', 'read'] as const) node.request(kind, new Uint8Array());
    lab.run(20);
    const heard = (instance: string): string[] =>
      node.steps.flatMap((step) => (step.instance === instance ? [step.event.type] : []));
    expect(heard('server')).toContain('suspect');
    expect(heard('client')).not.toContain('propose');
    node.host.setPace(1, false);
    lab.run(20);
    expect(heard('client').slice(-4)).toEqual(expect.arrayContaining(['propose', 'read']));
  });

  it.each([
    [0, 0],
    [1, 1],
  ])(
    'queues early events up to the limit, and fails the node only beyond it (%i extra)',
    (more, failures) => {
      const hello: ToyEffect = {
        type: 'send',
        to: 'n1',
        instance: 'client',
        message: { type: 'say', text: '' },
      };
      const start = Array.from({ length: earlyEventsMax + more }, () => hello);
      const lab = new Lab({ nodes: 1 });
      lab.node(1).boot();
      lab.startRun(lab.node(1), { options: { on: { start } }, instances: ['server', 'client'] });
      // The server's disk area opens first.
      while (lab.node(1).steps.length === 0) lab.scheduler.runNext(Number.POSITIVE_INFINITY);
      expect(lab.node(1).failures).toHaveLength(failures);
    },
  );
});

it('drops and traces held messages that exceed the limit while the disk is slow', () => {
  const lab = new Lab({ nodes: 2, flushMs: 1_000 });
  const node = lab.node(1);
  node.boot();
  lab.startRun(node);
  lab.run(10);
  const promise: ToyEffect = { type: 'send', to: 'n2', message: { type: 'say', text: '' }, after: 1 };
  const promises = Array.from({ length: heldSendsMax / 2 + 1 }, () => promise);
  node.do([{ type: 'persist', write: 1, ops: [] }, ...promises]);
  lab.run(20);
  expect(node.traced('lost')).toMatchObject([{ to: 'n2', reason: 'overflow' }]);
  expect(node.traced('lost')[0]?.message).toMatch(/^n1:\d+:\d+$/);
  expect(node.traced('sent')).toEqual([]);
});

it('fails on sendSnapshot before any snapshot was taken, and skips the remaining effects', () => {
  const lab = new Lab({ nodes: 1 }).start();
  const message = { type: 'say', text: 's' } as const;
  lab.node(1).do([
    { type: 'sendSnapshot', to: 'n2', message },
    { type: 'indicate', output: 'more' },
  ]);
  expect(lab.node(1).failures).toEqual([expect.stringContaining('only after one was taken')]);
  expect(lab.node(1).indications).toEqual([]);
});
