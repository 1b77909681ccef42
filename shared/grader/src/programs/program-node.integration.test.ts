import { type Effect, emptyDisk, type ProcessEvent } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { expect, it } from 'vitest';
import { loadEngine, readExample } from '../../testing/programs.js';
import { createCustomProtocol } from './index.js';
import type { CustomMessage } from './program-node.js';

/**
 * Starts n1 in a cluster of three nodes. The test acts as n2. `isShared` configures the run as one in which
 * all nodes have the same source code.
 */
async function startNode(assignment: string, source = readExample(`${assignment}.ts`), isShared = false) {
  const protocol = createCustomProtocol(assignment, source, [await (await loadEngine()).instantiate()]);
  const { process } = protocol.instances.server;
  const options = { assignment, source: isShared ? source : null };
  const state = process.create({ self: 'a', run: 'run', voters: ['a', 'b', 'c'], options, seed: 1 });
  const effects: Effect<CustomMessage>[] = [];
  let now = 0;
  const step = (event: ProcessEvent<CustomMessage>): void => {
    for (const effect of process.step(state, event)) {
      effects.push(effect);
      if (effect.type === 'persist') step({ type: 'persisted', now, write: effect.write });
    }
    now += 1_000;
  };
  step({ type: 'start', now, disk: emptyDisk });
  return {
    effects,
    dataOf: (code: string) =>
      effects.flatMap((effect) => (effect.type === 'note' && effect.code === code ? [effect.data] : [])),
    receive(body: object) {
      const message = protocol.parseMessage({ json: JSON.stringify(body) }, 'server');
      step({ type: 'deliver', now, from: 'b', message });
    },
    fireTimer: (timer: string) => step({ type: 'timeout', now, timer }),
    request: (body: object) => step({ type: 'propose', now, request: 1, operation: encodeValue(body) }),
  };
}

const appendEntries = (prevLogIndex: number, entries: readonly object[]) => ({
  type: 'AppendEntries',
  term: 1,
  prevLogIndex,
  prevLogTerm: Math.min(prevLogIndex, 1),
  entries,
  leaderCommit: prevLogIndex + entries.length,
});
const gossip = (count: number, getId: (i: number) => string) => ({
  type: 'Gossip',
  items: Array.from({ length: count }, (_, i) => ({ id: getId(i), value: '' })),
});

it('keeps the reference Raft solution running if a peer adds large extra fields to its entries', async () => {
  const { receive, dataOf } = await startNode('raft');
  const command = { type: 'get', id: '', key: '', padding: 'x'.repeat(30_000) };
  for (let i = 0; i < 10; i++) receive(appendEntries(i, [{ term: 1, command }]));
  expect(dataOf('output')).toHaveLength(10);
});

it('delivers extra fields if all nodes run the same code', async () => {
  const source = 'export default { onMessage: (node, from, { hint }) => node.log(hint) };';
  const { receive, dataOf } = await startNode('ping', source, true);
  receive({ type: 'Ping', id: '', hint: 7 });
  expect(dataOf('log')).toEqual([{ value: '7' }]);
});

it('keeps the reference Raft running if many entries are committed at once', async () => {
  const { receive, dataOf } = await startNode('raft');
  receive(appendEntries(0, Array(1_100).fill({ term: 1, command: null })));
  for (let i = 0; i < 5; i++) receive(appendEntries(1_100, []));
  expect(dataOf('output')).toHaveLength(1_100);
});

it('keeps the reference gossip running if its ids do not fit in a digest', async () => {
  const { receive, fireTimer, dataOf } = await startNode('gossip');
  for (const padding of 'ab') receive(gossip(300, (i) => String(i).padEnd(62, padding)));
  fireTimer('pull');
  expect(dataOf('program-failed')).toEqual([]);
});

it.each([
  ['gossip', 'more items than a handler can deliver', gossip(1_100, String)],
  ['gossip', 'an id that is long as JSON', gossip(1, () => '\0'.repeat(60))],
  ['bracha', 'a long origin', { type: 'Echo', origin: 'n'.padEnd(5_000, '1'), id: '', value: '' }],
])('rejects a %s message with %s', async (assignment, _, message) => {
  const { receive } = await startNode(assignment);
  expect(() => receive(message)).toThrow('not a message');
});

it.each([
  ['election', 'term', { type: 'Heartbeat' }],
  ['paxos', 'ballot', { type: 'Prepare' }],
  ['paxos', 'promised', { type: 'Nack', ballot: 1 }],
])(
  'drops a message for %s whose `%s` is far ahead of all earlier ones',
  async (assignment, field, message) => {
    const source = `export default { onMessage: (node, from, message) => node.log(message.${field}) };`;
    const { receive, dataOf } = await startNode(assignment, source);
    for (const value of [2 ** 51, 2 ** 32, 2 ** 33]) receive({ ...message, [field]: value });
    expect(dataOf('log')).toEqual([{ value: String(2 ** 32) }, { value: String(2 ** 33) }]);
  },
);

it('reports no rule violation when a node fails because a peer has filled its disk', async () => {
  const { receive, dataOf } = await startNode('raft');
  const entries = Array(100).fill({ term: 1, command: { type: 'get', id: '', key: 'x'.repeat(190) } });
  for (let i = 0; i < 11; i++) receive(appendEntries(100 * i, entries));
  expect(dataOf('program-failed')[0]?.['explanation.en']).toMatch(/node\.durable.*The cause may be a peer/);
  expect(dataOf('rule-violated')).toEqual([]);
});

it('does not blame a peer for an exception if no message has been received', async () => {
  const { dataOf } = await startNode('ping', 'export default { onStart: () => missing };');
  expect(dataOf('program-failed')[0]?.['explanation.en']).toMatch(/^n1 threw(?!.*peer)/);
});

it.each(['missing', "node.output({ type: 'unknown' })"])(
  'keeps the log of a handler that fails at %s',
  async (code) => {
    const { dataOf } = await startNode(
      'ping',
      `export default { onStart(node) { console.log('before'); ${code}; } };`,
    );
    expect(dataOf('log')).toEqual([{ value: 'before' }]);
  },
);

it('refuses a request to ping an unknown node', async () => {
  const { request, effects } = await startNode('ping');
  request({ type: 'ping', to: 'n4' });
  expect(effects.at(-1)).toEqual({ type: 'refuse', request: 1, error: 'bad-command' });
});

it('strips large extra fields from an output before recording it', async () => {
  const output = "{ padding: 'x'.repeat(5000), type: 'leader', term: 1 }";
  const { dataOf } = await startNode(
    'election',
    `export default { onStart: (node) => node.output(${output}) };`,
  );
  expect(dataOf('output')).toEqual([{ value: '{"type":"leader","term":1}' }]);
});
