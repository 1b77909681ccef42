import { describe, expect, it } from 'vitest';
import { encodeAnswer } from '../../store/index.js';
import {
  answered,
  answers,
  Client,
  life,
  opened,
  ready,
  requestsIn,
  sequencesIn,
  voters,
} from './testing/index.js';

const peerDown = (client: Client, peer: string): readonly string[] =>
  requestsIn(client.step({ type: 'peerDown', now: client.nowMs, peer })).map(({ to }) => to);
const peerUp = (client: Client, peer: string): unknown =>
  client.step({ type: 'peerUp', now: client.nowMs, peer });

describe('a client that receives no replies', () => {
  it('retransmits with exponential backoff up to the maximum delay', () => {
    const client = ready({ retryMinMs: 100, retryMaxMs: 300 });
    client.propose();
    const sent = Array.from({ length: 12 }, () => requestsIn(client.pass(100)).length);
    expect(sent).toEqual([4, 0, 4, 0, 0, 4, 0, 0, 4, 0, 0, 4]);
  });

  it('times out each command at its own deadline, whether or not it was sent', () => {
    const client = ready({ requestTimeoutMs: 5_000 });
    client.propose();
    client.pass(1_000);
    client.propose();
    expect(answers(client.pass(3_999))).toEqual([]);
    const effects = client.pass(1);
    expect(answers(effects)).toEqual([[2, 'timeout']]);
    // The second command is sent now.
    expect(sequencesIn(requestsIn(effects)[0]?.request)).toEqual([[1, 3, 3]]);
    expect(answers(client.pass(999))).toEqual([]);
    expect(answers(client.pass(1))).toEqual([[3, 'timeout']]);
    expect(client.pass(60_000)).toEqual([]);
  });

  it('times out a command that is queued behind another', () => {
    const client = ready({ requestTimeoutMs: 5_000 });
    client.propose();
    client.propose();
    client.hear('r0', life + 3, answered(1));
    expect(answers(client.pass(5_000))).toEqual([
      [3, 'timeout'],
      [2, 'timeout'],
    ]);
  });

  it('abandons opening a session when the last waiting command times out, and opens a new one for the next command', () => {
    const client = new Client({ requestTimeoutMs: 5_000 });
    const [first] = requestsIn(client.propose());
    expect(answers(client.pass(5_000))).toEqual([[1, 'timeout']]);
    expect(client.pass(60_000)).toEqual([]);
    const [second] = requestsIn(client.propose());
    expect(second?.request.body.number).toBe(life + 2);
    expect(sequencesIn(second?.request)).toEqual(['openSession']);
    expect(second?.request.body.operations).not.toEqual(first?.request.body.operations);
  });
});

it('keeps trying to open a session while any waiting command has not timed out', () => {
  const client = new Client({ requestTimeoutMs: 5_000 });
  client.propose();
  client.pass(4_000);
  client.propose();
  expect(answers(client.pass(1_000))).toEqual([[1, 'timeout']]);
  expect(answers(client.pass(3_999))).toEqual([]);
  expect(client.state.isOpening).toBe(true);
  expect(answers(client.pass(1))).toEqual([[2, 'timeout']]);
});

describe('client connections', () => {
  it('sends to all replicas while the link to the primary is down, and only to the primary once it is back', () => {
    const client = ready();
    client.propose();
    expect(peerDown(client, 'r2')).toEqual([]);
    expect(peerDown(client, 'r0')).toEqual(voters);
    expect(peerDown(client, 'r0')).toEqual([]);
    for (const from of ['r1', 'r2']) client.hear(from, life + 3, answered(1));
    peerUp(client, 'r0');
    peerUp(client, 'r0');
    expect(requestsIn(client.propose()).map(({ to }) => to)).toEqual(['r0']);
    expect(peerDown(client, 'r0')).toEqual(voters);
    for (const from of ['r1', 'r2']) client.hear(from, life + 4, answered(1));
    expect(requestsIn(client.propose()).map(({ to }) => to)).toEqual(voters);
  });

  it('ignores a repeated disconnect from the same peer', () => {
    const client = ready();
    for (let i = 0; i < 2; i++) peerDown(client, 'r2');
    for (const from of ['r0', 'r1']) client.hear(from, life + 2, answered(0), { view: 3 });
    expect(requestsIn(client.propose()).map(({ to }) => to)).toEqual(['r3']);
  });

  it('treats a primary on the client’s own node as reachable', () => {
    const client = new Client({}, { self: 'r0' });
    expect(requestsIn(client.propose()).map(({ to }) => to)).toEqual(['r0']);
  });

  it('does not retransmit a read-only request when the link to the primary goes down', () => {
    const client = ready({ readOnlyOptimisation: true });
    client.read();
    expect(client.step({ type: 'peerDown', now: client.nowMs, peer: 'r0' })).toEqual([]);
  });
});

describe('client requests', () => {
  /**
   * Answers each request in turn, and returns the operation sizes (in KiB) of the requests that follow the
   * first.
   */
  const following = (client: Client): readonly (readonly unknown[])[] => {
    const sizes: number[][] = [];
    for (let number = life + 3; number < life + 10; number++) {
      client.hear('r0', number, answered(1));
      const effects = client.hear('r1', number, answered(1));
      const { request } = requestsIn(effects)[0] ?? {};
      if (request === undefined) break;
      const { operations } = request.body;
      sizes.push(operations.map(({ length }) => Math.floor(length / 1_024)));
      // Answer the remaining commands of the request.
      for (let at = 1; at < operations.length; at++)
        for (const from of ['r0', 'r1']) client.hear(from, number + 1, answered(1), { at });
    }
    return sizes;
  };

  it('puts at most 256 commands into a request', () => {
    const client = ready();
    for (let i = 0; i < 300; i++) client.propose();
    expect(following(client).map(({ length }) => length)).toEqual([256, 43]);
  });

  it('puts at most 128 KB into a request, unless a single command is larger', () => {
    const client = ready({ commandBytesMax: 256 * 1024 });
    client.propose();
    for (const size of [64, 64, 1, 200, 1]) client.propose(new Uint8Array(size * 1024));
    expect(following(client)).toEqual([[64, 64], [1], [200], [1]]);
  });

  it('accepts partial replies and keeps a request in flight until every command has a result', () => {
    const client = ready();
    for (let i = 0; i < 3; i++) client.propose();
    for (const from of ['r0', 'r1']) client.hear(from, life + 3, answered(1));
    const hear = (at: number): unknown =>
      answers(['r0', 'r1'].flatMap((from) => client.hear(from, life + 4, answered(at), { at })));
    expect(hear(1)).toEqual([[4, [1]]]);
    expect(hear(1)).toEqual([]);
    expect(hear(2)).toEqual([]);
    expect(client.state.sent).toHaveLength(1);
    expect(hear(0)).toEqual([[3, [0]]]);
    expect(client.state.sent).toEqual([]);
  });

  it('fails a command with bad-command when the agreed result is a rejection or cannot be decoded', () => {
    const client = ready();
    for (const [number, answer] of [
      [life + 3, encodeAnswer({ kind: 'bad-command', why: 'so' })],
      [life + 4, Uint8Array.of(255)],
    ] as const) {
      client.propose();
      client.hear('r0', number, answer);
      expect(answers(client.hear('r1', number, answer))).toEqual([[number - life - 1, 'bad-command']]);
    }
  });
});

describe('client sessions', () => {
  it('tries again to open a session if the result is not a session', () => {
    const client = new Client();
    client.propose();
    client.hear('r0', life + 1, answered(1));
    const [again] = requestsIn(client.hear('r1', life + 1, answered(1)));
    expect(sequencesIn(again?.request)).toEqual(['openSession']);
    expect(again?.request.body.number).toBe(life + 2);
    client.hear('r0', life + 2, opened);
    expect(sequencesIn(requestsIn(client.hear('r1', life + 2, opened))[0]?.request)).toEqual([[1, 1, 1]]);
  });

  it('opens a new session for the next command after an expiry, and restarts sequence numbers at 1', () => {
    const client = ready();
    client.propose();
    const expired = encodeAnswer({ kind: 'session-expired' });
    client.hear('r0', life + 3, expired);
    const effects = client.hear('r1', life + 3, expired);
    expect([answers(effects), requestsIn(effects)]).toEqual([[[2, 'session-expired']], []]);
    expect(sequencesIn(requestsIn(client.propose())[0]?.request)).toEqual(['openSession']);
    client.hear('r0', life + 4, opened);
    expect(sequencesIn(requestsIn(client.hear('r1', life + 4, opened))[0]?.request)).toEqual([[1, 1, 1]]);
  });
});

describe('read-only requests', () => {
  const reader = (): Client => ready({ readOnlyOptimisation: true, retryMinMs: 100 });
  const readsIn = (effects: ReturnType<Client['read']>): readonly number[] =>
    effects.flatMap((effect) =>
      effect.type === 'send' && effect.message.type === 'read' && effect.to === 'r0'
        ? [effect.message.number]
        : [],
    );

  it('sends a read-only request without opening a session or waiting for earlier commands', () => {
    const client = new Client({ readOnlyOptimisation: true });
    expect(readsIn(client.read())).toEqual([life + 1]);
    expect(client.state).toMatchObject({ waiting: [], isOpening: false });
    client.propose();
    expect(readsIn(client.read())).toEqual([life + 2]);
  });

  it('keeps at most 64 read-only requests in flight', () => {
    const client = reader();
    client.propose();
    const numbers = Array.from({ length: 66 }, () => readsIn(client.read())).flat();
    expect(numbers).toHaveLength(64);
    // The remaining reads stay queued, and none of them is ordered yet.
    for (const from of ['r0', 'r1']) client.hear(from, life + 3, answered(1));
    expect(requestsIn(client.hear('r2', life + 3, answered(1)))).toEqual([]);
    client.hearRead('r0', life + 5, answered(1));
    client.hearRead('r1', life + 5, answered(1));
    expect(readsIn(client.hearRead('r2', life + 5, answered(1)))).toEqual([life + 65]);
  });

  it('does not let a pending read-only request delay the discarding of cached results', () => {
    const client = reader();
    client.read();
    expect(sequencesIn(requestsIn(client.propose())[0]?.request)).toEqual([[1, 2, 2]]);
  });

  it('does not confuse replies to a command with replies to a read that has the same number', () => {
    const client = reader();
    for (let i = 0; i < 3; i++) client.read();
    client.propose();
    const replicas = ['r0', 'r1', 'r2'];
    expect(answers(replicas.flatMap((from) => client.hear(from, life + 3, answered(7))))).toEqual([[5, [7]]]);
    expect(answers(replicas.flatMap((from) => client.hear(from, life + 3, answered(7))))).toEqual([]);
    expect(answers(replicas.flatMap((from) => client.hearRead(from, life + 3, answered(8))))).toEqual([
      [4, [...answered(8)]],
    ]);
  });

  it('opens a session when a read-only request has to be ordered', () => {
    const client = new Client({ readOnlyOptimisation: true, retryMinMs: 100 });
    client.read();
    expect(sequencesIn(requestsIn(client.pass(100))[0]?.request)).toEqual(['openSession']);
    client.hear('r0', life + 1, opened);
    const effects = client.hear('r1', life + 1, opened);
    expect(readsIn(effects)).toEqual([]);
    expect(sequencesIn(requestsIn(effects)[0]?.request)).toEqual([[1, 1, 1]]);
  });

  it('orders reads like commands when the read-only optimisation is off', () => {
    const client = ready();
    expect(sequencesIn(requestsIn(client.read())[0]?.request)).toEqual([[1, 2, 2]]);
    expect(sequencesIn(requestsIn(new Client().read())[0]?.request)).toEqual(['openSession']);
  });
});

describe('reissuing a request that has too few replies', () => {
  it('reissues a request only once f + 1 replicas have answered all its remaining commands', () => {
    const client = ready({ readOnlyOptimisation: true, retryMinMs: 100, retryMaxMs: 100 });
    for (let i = 0; i < 3; i++) client.propose();
    for (const from of ['r0', 'r1', 'r2']) client.hear(from, life + 3, answered(1));
    for (const from of ['r0', 'r1']) client.hear(from, life + 4, answered(1), { at: 1 });
    const number = (): unknown => requestsIn(client.pass(100))[0]?.request.body.number;
    expect([1, 2, 3, 4].map(number)).toEqual(Array(4).fill(life + 4));
    for (const from of ['r0', 'r1']) client.hear(from, life + 4, answered(1));
    expect(number()).toBe(life + 5);
  });

  const seven = ['r0', 'r1', 'r2', 'r3', 'r4', 'r5', 'r6'];

  it('reissues only the unanswered commands, keeps their final replies, and reissues again after three more attempts', () => {
    const client = new Client(
      { readOnlyOptimisation: true, retryMinMs: 100, retryMaxMs: 100 },
      { voters: seven },
    );
    for (let i = 0; i < 3; i++) client.propose();
    for (const from of seven) client.hear(from, life + 1, opened);
    for (const from of seven) client.hear(from, life + 2, answered(9), { at: 1 });
    for (const from of ['r0', 'r1', 'r2'])
      for (const at of [0, 2]) client.hear(from, life + 2, answered(at), { at });
    client.hear('r3', life + 2, answered(0), { tentative: true });
    const numbers = Array.from({ length: 7 }, () => requestsIn(client.pass(100))[0]?.request.body);
    expect(numbers.map((body) => [body?.number, body?.operations.length])).toEqual([
      [life + 2, 3],
      [life + 2, 3],
      [life + 3, 2],
      [life + 3, 2],
      [life + 3, 2],
      [life + 4, 2],
      [life + 4, 2],
    ]);
    expect(answers(client.hear('r5', life + 4, answered(0)))).toEqual([]);
    expect(answers(client.hear('r6', life + 4, answered(0)))).toEqual([[1, [0]]]);
    client.hear('r5', life + 4, answered(2), { at: 1 });
    expect(answers(client.hear('r6', life + 4, answered(2), { at: 1 }))).toEqual([[3, [2]]]);
  });
});
