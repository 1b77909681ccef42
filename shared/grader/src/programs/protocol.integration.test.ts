import { emptyDisk } from '@quorate/protocols/core';
import { maxSourceLength } from '@quorate/protocols/custom';
import { encodeValue } from '@quorate/protocols/encoding';
import { ClusterHistory, createSimulatedIdentity, withoutVerification } from '@quorate/simulator';
import { describe, expect, it } from 'vitest';
import { loadEngine, readExample } from '../../testing/programs.js';
import { listAssignments } from '../assignments/index.js';
import { programLimits } from '../sdk/index.js';
import { AssignmentMonitor, createCustomProtocol } from './index.js';

const identities = ['Ada', 'Jun', 'Minji', 'Sam'].map(createSimulatedIdentity);
const voters = identities.map(({ id }) => id);
const [first = ''] = voters;
const define = (handlers: string) => `export default defineProtocol({\n${handlers}\n});`;
const appendEntries = (command: object | null) => ({
  type: 'AppendEntries',
  term: 1,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [{ term: 1, command }],
  leaderCommit: 1,
});

async function start(assignment: string, source: string | null) {
  const engine = await loadEngine();
  const protocol = createCustomProtocol(
    assignment,
    source,
    await Promise.all(voters.map(engine.instantiate)),
  );
  const history = new ClusterHistory({
    room: 'room',
    run: 'run',
    protocol: withoutVerification(protocol),
    protocolOptions: {},
    identities,
    voters,
    seed: 1,
  });
  const notes = () => history.trace.all.filter((event) => event.type === 'note');
  return {
    history,
    notes,
    dataOf: (code: string) =>
      notes()
        .filter((note) => note.code === code)
        .map(({ data }) => data),
    request: (node: string, body: object) =>
      history.perform({ type: 'propose', node, operation: encodeValue(body) }),
    restart: (node: string) => {
      history.perform({ type: 'crash', node });
      history.perform({ type: 'restart', node });
    },
    up: () => history.cluster.nodes.map(({ up }) => up),
  };
}

it('has the same limit on source length as the SDK', () => {
  expect(maxSourceLength).toBe(programLimits.sourceLength);
});

it.each(listAssignments('en'))(
  'runs the reference solution of $id through restarts without blaming it',
  async ({ id, sampleRequests }) => {
    const { history, notes, request, restart, up } = await start(id, readExample(`${id}.ts`));
    for (const [i, restarted] of voters.entries()) {
      history.advance(500);
      for (const node of voters) for (const sample of sampleRequests) request(node, sample);
      history.advance(4 + 3 * i);
      restart(restarted);
    }
    history.advance(1_000);
    const monitor = new AssignmentMonitor(id, voters);
    for (const note of notes()) monitor.add(note);
    expect(monitor.verdicts().filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
    expect(up()).not.toContain(false);
    expect(history.cluster.violation).toBeNull();
  },
);

it('replaces the primary of the reference PBFT, whose replicas verify each other’s certificates', async () => {
  const { history, dataOf, request } = await start('pbft', readExample('pbft.ts'));
  request(first, { type: 'submit', operation: 'pizza' });
  history.advance(500);
  history.perform({ type: 'crash', node: first });
  request(voters[2] ?? '', { type: 'submit', operation: 'sushi' });
  history.advance(2_000);
  expect(dataOf('reply')).toMatchObject([{ value: '{"seq":1}' }, { value: '{"seq":2}' }]);
  expect(dataOf('rule-violated')).toEqual([]);
});

it('holds messages, outputs and replies until the state that precedes them is durable', async () => {
  const source = define(`onRequest(node, { id, type }) {
    if (type === 'put') return void (node.durable.x = 1);
    node.send('n2', { type: 'RequestVoteReply', term: 0, voteGranted: false });
    node.output({ type: 'committed', index: 1, term: 1, command: null });
    node.reply(id, 1);
  }`);
  const { process } = createCustomProtocol('raft', source, [await (await loadEngine()).instantiate()])
    .instances.server;
  const state = process.create({
    self: first,
    run: 'run',
    voters,
    options: { assignment: 'raft', source },
    seed: 1,
  });
  const request = (request: number, type: string) =>
    process.step(state, {
      type: 'propose',
      now: 0,
      request,
      operation: encodeValue({ type, key: 'k', value: 1 }),
    });
  process.step(state, { type: 'start', now: 0, disk: emptyDisk });
  expect(request(1, 'put')).toMatchObject([{ type: 'persist', write: 2 }]);
  expect(request(2, 'get')).toMatchObject([{ type: 'send', to: voters[1], after: 2 }]);
  expect(process.step(state, { type: 'persisted', now: 1, write: 1 })).toMatchObject([{ code: 'request' }]);
  expect(process.step(state, { type: 'persisted', now: 2, write: 2 })).toMatchObject([
    { code: 'request' },
    { code: 'output' },
    { type: 'reply', request: 2 },
    { code: 'reply' },
  ]);
});

it('keeps only durable state across a restart, and never repeats a request id', async () => {
  const handlers =
    'durable: () => ({ n: 0 }), onRequest: (node, { id }) => node.log(id, ++node.durable.n, ++n)';
  const { history, dataOf, request, restart } = await start('ping', `let n = 0; ${define(handlers)}`);
  for (let i = 0; i < 2; i++) {
    request(first, { type: 'ping', to: 'n2' });
    request(first, { type: 'ping', to: 2 });
    history.advance(50);
    restart(first);
  }
  expect(dataOf('log')).toEqual([{ value: 'n1.1.1 1 1' }, { value: 'n1.2.1 2 1' }]);
});

it.each([
  null,
  { json: 1 },
  { json: '{' },
  { json: '{"type":"Other"}' },
  { json: '{"type":"Ping","id":1}' },
  { json: `{"type":"Ping","id":"${'x'.repeat(programLimits.valueLength)}"}` },
  { json: `{"type":"Ping","id":"","x":${'['.repeat(9_000)}${']'.repeat(9_000)}}` },
])('rejects invalid message %# from a peer', (body) => {
  expect(() => createCustomProtocol('ping', null, []).parseMessage(body, 'server')).toThrow('not a message');
});

it('rejects a message with a number that overflows to Infinity, which JSON would turn into null', () => {
  const parse = (value: string) =>
    createCustomProtocol('raft', null, []).parseMessage(
      { json: JSON.stringify(appendEntries({ type: 'put', id: '', key: '', value: 7 })).replace('7', value) },
      'server',
    );
  expect(parse('8').json).toContain('"value":8');
  expect(() => parse('1e999')).toThrow('not a message');
});

it.each([
  ['election', 'the highest term', { type: 'Heartbeat', term: Number.MAX_SAFE_INTEGER }],
  ['election', 'the highest accepted term', { type: 'Heartbeat', term: 2 ** 52 }],
  ['raft', 'the highest index', { ...appendEntries(null), prevLogIndex: Number.MAX_SAFE_INTEGER }],
  ['raft', 'a long id', appendEntries({ type: 'get', key: '', id: 'x'.repeat(65) })],
  ['ping', 'a long id', { type: 'Pong', id: 'x'.repeat(65) }],
  ['ping', 'a Pong for another node’s Ping', { type: 'Pong', id: 'n1.1.1' }],
])('neither stops nor blames the reference of %s if a peer sends %s', async (id, _, message) => {
  const source = `${readExample(`${id}.ts`).replace('export default', 'const reference =')}
    ${define(`...reference,
      onStart: (node) => node.id === 'n4' ? node.setTimer('election', 50) : reference.onStart?.(node),
      onTimer: (node, name) => node.id === 'n4' ? node.send('n1', ${JSON.stringify(message)}) : reference.onTimer(node, name),
      onMessage: (node, from, message) => node.id === 'n1' && reference.onMessage(node, from, message)`)}`;
  const { history, notes, request } = await start(id, source);
  if (id === 'ping') request(first, { type: 'ping', to: 'n2' });
  history.advance(500);
  const problems = notes().filter(({ code }) => code === 'rule-violated' || code === 'program-failed');
  expect(problems.filter(({ node }) => node === first)).toEqual([]);
});

it('elects a leader after a peer has sent the highest accepted term', async () => {
  const source = `${readExample('election.ts').replace('export default', 'const reference =')}
    ${define(`...reference,
      onStart: (node) => node.id === 'n4' ? node.setTimer('election', 50) : reference.onStart(node),
      onTimer: (node, name) => node.id === 'n4' ? node.broadcast({ type: 'RequestVote', term: 2 ** 52 }) : reference.onTimer(node, name),
      onMessage: (node, from, message) => node.id !== 'n4' && reference.onMessage(node, from, message)`)}`;
  const { history } = await start('election', source);
  history.advance(3_000);
  expect(history.trace.all).toContainEqual(expect.objectContaining({ type: 'role', role: 'leader' }));
});

describe('a failing program', () => {
  const ping = "{ type: 'Ping', id: '' }";
  const answer =
    "onMessage: (node, from, { type }) => type === 'Ping' && node.broadcast({ type: 'Pong', id: '' })";
  it.each([
    ['Uncaught exception', 'onTimer() { missing(); }'],
    ['Wrong format', "onTimer: (node) => node.broadcast({ type: 'Ping' })"],
    [
      'Too much work',
      `onTimer: (node) => node.send('n1', ${ping}), onMessage: (node) => node.send('n1', ${ping})`,
    ],
    [
      'Too much work',
      `onTimer(node) { for (let i = 0; i < 900; i++) node.send('n2', ${ping}); node.setTimer('t', 9); }, ${answer}`,
    ],
    [
      'Time limit exceeded',
      "onTimer(node) { node.volatile.toJSON = () => { for (;;); }; node.setTimer('t', 100); }",
    ],
  ])('stops only its own node, and reports the line: %s', async (title, handlers) => {
    const { history, dataOf, up } = await start(
      'ping',
      define(`${handlers},\nonStart: (node) => node.id === 'n1' && node.setTimer('t', 9)`),
    );
    history.advance(500);
    expect(up()).toEqual([false, true, true, true]);
    expect(dataOf('program-failed')).toMatchObject([{ 'title.en': title, line: 2 }]);
  });

  it.each([
    ['Syntax error', 'const = 1'],
    ['No code to run', null],
  ])('reports why it cannot start, also after a restart: %s', async (title, source) => {
    const { history, dataOf, restart } = await start('ping', source);
    history.advance(10);
    restart(first);
    history.advance(10);
    expect(dataOf('program-failed').map((data) => data['title.en'])).toEqual(
      Array(voters.length + 1).fill(title),
    );
  });
});

it('rewinds by replaying from the start', async () => {
  const { history, restart } = await start('election', readExample('election.ts'));
  history.advance(1_100);
  const earlier = history.branch;
  restart(history.cluster.leader?.id ?? '');
  history.advance(1_000);
  const [later, trace] = [history.branch, JSON.stringify(history.trace.all)];
  history.seek(earlier);
  history.advance(100);
  history.seek(later);
  expect(JSON.stringify(history.trace.all)).toBe(trace);
  expect(history.checkpointCount).toBe(1);
});

it('abbreviates long arrays and outputs in the displayed state', async () => {
  const { history } = await start(
    'election',
    define(
      "durable: () => ({ log: Array(99).fill('a') }), onStart: (node) => node.output({ type: 'leader', term: 3 })",
    ),
  );
  history.advance(10);
  expect(history.cluster.observed(first)?.detail).toEqual({
    'durable.log': '[…, 98: "a"]',
    outputs: 'leader(3)',
    outputCount: 1,
  });
});

it.each(['reliable-broadcast', 'gossip'])(
  'keeps the reference solution of %s running while a peer stays down',
  async (id) => {
    const { history, request, dataOf } = await start(id, readExample(`${id}.ts`));
    for (const node of voters.slice(1)) history.perform({ type: 'crash', node });
    history.advance(100);
    const [count, value] = id === 'gossip' ? [170, 'x'.repeat(190)] : [80, 'x'];
    for (let i = 0; i < count; i++) request(first, { type: 'broadcast', value });
    history.advance(4_000);
    expect(dataOf('program-failed')).toEqual([]);
    expect(dataOf('output')).toHaveLength(count);
  },
);

it("rejects a peer's value that is too large to relay in a batch", () => {
  const { parseMessage } = createCustomProtocol('gossip', null, []);
  const parse = (value: string) =>
    parseMessage({ json: JSON.stringify({ type: 'Gossip', items: [{ id: 'a', value }] }) }, 'server');
  expect(() => parse('pizza')).not.toThrow();
  expect(() => parse('x'.repeat(17_000))).toThrow('not a message');
});
