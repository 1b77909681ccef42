import { describe, expect, it } from 'vitest';
import { encodeAnswer } from '../../store/index.js';
import {
  createReadyClient,
  encodeTestResult,
  incarnationBase,
  outcomesIn,
  requestsIn,
  sessionOpenedResult,
  sessionSequencesIn,
  TestClient,
  testReplicaIds,
} from './testing/index.js';

const peerDown = (client: TestClient, peer: string): readonly string[] =>
  requestsIn(client.step({ type: 'peerDown', now: client.nowMs, peer })).map(({ to }) => to);
const peerUp = (client: TestClient, peer: string): unknown =>
  client.step({ type: 'peerUp', now: client.nowMs, peer });

describe('a client that receives no replies', () => {
  it('retransmits with exponential backoff up to the maximum delay', () => {
    const client = createReadyClient({ retryMinMs: 100, retryMaxMs: 300 });
    client.propose();
    const sent = Array.from({ length: 12 }, () => requestsIn(client.advanceTime(100)).length);
    expect(sent).toEqual([4, 0, 4, 0, 0, 4, 0, 0, 4, 0, 0, 4]);
  });

  it('times out each command at its own deadline, whether or not it was sent', () => {
    const client = createReadyClient({ requestTimeoutMs: 5_000 });
    client.propose();
    client.advanceTime(1_000);
    client.propose();
    expect(outcomesIn(client.advanceTime(3_999))).toEqual([]);
    const effects = client.advanceTime(1);
    expect(outcomesIn(effects)).toEqual([[2, 'timeout']]);
    // The second command is sent now.
    expect(sessionSequencesIn(requestsIn(effects)[0]?.request)).toEqual([[1, 3, 3]]);
    expect(outcomesIn(client.advanceTime(999))).toEqual([]);
    expect(outcomesIn(client.advanceTime(1))).toEqual([[3, 'timeout']]);
    expect(client.advanceTime(60_000)).toEqual([]);
  });

  it('times out a command that is queued behind another', () => {
    const client = createReadyClient({ requestTimeoutMs: 5_000 });
    client.propose();
    client.propose();
    client.receiveReply('r0', incarnationBase + 3, encodeTestResult(1));
    expect(outcomesIn(client.advanceTime(5_000))).toEqual([
      [3, 'timeout'],
      [2, 'timeout'],
    ]);
  });

  it('abandons opening a session when the last waiting command times out, and opens a new one for the next command', () => {
    const client = new TestClient({ requestTimeoutMs: 5_000 });
    const [first] = requestsIn(client.propose());
    expect(outcomesIn(client.advanceTime(5_000))).toEqual([[1, 'timeout']]);
    expect(client.advanceTime(60_000)).toEqual([]);
    const [second] = requestsIn(client.propose());
    expect(second?.request.body.number).toBe(incarnationBase + 2);
    expect(sessionSequencesIn(second?.request)).toEqual(['openSession']);
    expect(second?.request.body.operations).not.toEqual(first?.request.body.operations);
  });
});

it('keeps trying to open a session while any waiting command has not timed out', () => {
  const client = new TestClient({ requestTimeoutMs: 5_000 });
  client.propose();
  client.advanceTime(4_000);
  client.propose();
  expect(outcomesIn(client.advanceTime(1_000))).toEqual([[1, 'timeout']]);
  expect(outcomesIn(client.advanceTime(3_999))).toEqual([]);
  expect(client.state.isOpening).toBe(true);
  expect(outcomesIn(client.advanceTime(1))).toEqual([[2, 'timeout']]);
});

describe('client connections', () => {
  it('sends to all replicas while the link to the primary is down, and only to the primary once it is back', () => {
    const client = createReadyClient();
    client.propose();
    expect(peerDown(client, 'r2')).toEqual([]);
    expect(peerDown(client, 'r0')).toEqual(testReplicaIds);
    expect(peerDown(client, 'r0')).toEqual([]);
    for (const from of ['r1', 'r2']) client.receiveReply(from, incarnationBase + 3, encodeTestResult(1));
    peerUp(client, 'r0');
    peerUp(client, 'r0');
    expect(requestsIn(client.propose()).map(({ to }) => to)).toEqual(['r0']);
    expect(peerDown(client, 'r0')).toEqual(testReplicaIds);
    for (const from of ['r1', 'r2']) client.receiveReply(from, incarnationBase + 4, encodeTestResult(1));
    expect(requestsIn(client.propose()).map(({ to }) => to)).toEqual(testReplicaIds);
  });

  it('ignores a repeated disconnect from the same peer', () => {
    const client = createReadyClient();
    for (let i = 0; i < 2; i++) peerDown(client, 'r2');
    for (const from of ['r0', 'r1'])
      client.receiveReply(from, incarnationBase + 2, encodeTestResult(0), { view: 3 });
    expect(requestsIn(client.propose()).map(({ to }) => to)).toEqual(['r3']);
  });

  it('treats a primary on the client’s own node as reachable', () => {
    const client = new TestClient({}, { self: 'r0' });
    expect(requestsIn(client.propose()).map(({ to }) => to)).toEqual(['r0']);
  });

  it('does not retransmit a read-only request when the link to the primary goes down', () => {
    const client = createReadyClient({ readOnlyOptimisation: true });
    client.read();
    expect(client.step({ type: 'peerDown', now: client.nowMs, peer: 'r0' })).toEqual([]);
  });
});

describe('client requests', () => {
  /**
   * Answers each request in turn, and returns the operation sizes (in KiB) of the requests that follow the
   * first.
   */
  const following = (client: TestClient): readonly (readonly unknown[])[] => {
    const sizes: number[][] = [];
    for (let number = incarnationBase + 3; number < incarnationBase + 10; number++) {
      client.receiveReply('r0', number, encodeTestResult(1));
      const effects = client.receiveReply('r1', number, encodeTestResult(1));
      const { request } = requestsIn(effects)[0] ?? {};
      if (request === undefined) break;
      const { operations } = request.body;
      sizes.push(operations.map(({ length }) => Math.floor(length / 1_024)));
      // Answer the remaining commands of the request.
      for (let at = 1; at < operations.length; at++)
        for (const from of ['r0', 'r1']) client.receiveReply(from, number + 1, encodeTestResult(1), { at });
    }
    return sizes;
  };

  it('puts at most 256 commands into a request', () => {
    const client = createReadyClient();
    for (let i = 0; i < 300; i++) client.propose();
    expect(following(client).map(({ length }) => length)).toEqual([256, 43]);
  });

  it('puts at most 128 KB into a request, unless a single command is larger', () => {
    const client = createReadyClient({ commandBytesMax: 256 * 1024 });
    client.propose();
    for (const size of [64, 64, 1, 200, 1]) client.propose(new Uint8Array(size * 1024));
    expect(following(client)).toEqual([[64, 64], [1], [200], [1]]);
  });

  it('accepts partial replies and keeps a request in flight until every command has a result', () => {
    const client = createReadyClient();
    for (let i = 0; i < 3; i++) client.propose();
    for (const from of ['r0', 'r1']) client.receiveReply(from, incarnationBase + 3, encodeTestResult(1));
    const receive = (at: number): unknown =>
      outcomesIn(
        ['r0', 'r1'].flatMap((from) =>
          client.receiveReply(from, incarnationBase + 4, encodeTestResult(at), { at }),
        ),
      );
    expect(receive(1)).toEqual([[4, [1]]]);
    expect(receive(1)).toEqual([]);
    expect(receive(2)).toEqual([]);
    expect(client.state.inFlight).toHaveLength(1);
    expect(receive(0)).toEqual([[3, [0]]]);
    expect(client.state.inFlight).toEqual([]);
  });

  it('fails a command with bad-command when the agreed result is a rejection or cannot be decoded', () => {
    const client = createReadyClient();
    for (const [number, answer] of [
      [incarnationBase + 3, encodeAnswer({ kind: 'bad-command', why: 'so' })],
      [incarnationBase + 4, Uint8Array.of(255)],
    ] as const) {
      client.propose();
      client.receiveReply('r0', number, answer);
      expect(outcomesIn(client.receiveReply('r1', number, answer))).toEqual([
        [number - incarnationBase - 1, 'bad-command'],
      ]);
    }
  });
});

describe('client sessions', () => {
  it('tries again to open a session if the result is not a session', () => {
    const client = new TestClient();
    client.propose();
    client.receiveReply('r0', incarnationBase + 1, encodeTestResult(1));
    const [again] = requestsIn(client.receiveReply('r1', incarnationBase + 1, encodeTestResult(1)));
    expect(sessionSequencesIn(again?.request)).toEqual(['openSession']);
    expect(again?.request.body.number).toBe(incarnationBase + 2);
    client.receiveReply('r0', incarnationBase + 2, sessionOpenedResult);
    expect(
      sessionSequencesIn(
        requestsIn(client.receiveReply('r1', incarnationBase + 2, sessionOpenedResult))[0]?.request,
      ),
    ).toEqual([[1, 1, 1]]);
  });

  it('opens a new session for the next command after an expiry, and restarts sequence numbers at 1', () => {
    const client = createReadyClient();
    client.propose();
    const expired = encodeAnswer({ kind: 'session-expired' });
    client.receiveReply('r0', incarnationBase + 3, expired);
    const effects = client.receiveReply('r1', incarnationBase + 3, expired);
    expect([outcomesIn(effects), requestsIn(effects)]).toEqual([[[2, 'session-expired']], []]);
    expect(sessionSequencesIn(requestsIn(client.propose())[0]?.request)).toEqual(['openSession']);
    client.receiveReply('r0', incarnationBase + 4, sessionOpenedResult);
    expect(
      sessionSequencesIn(
        requestsIn(client.receiveReply('r1', incarnationBase + 4, sessionOpenedResult))[0]?.request,
      ),
    ).toEqual([[1, 1, 1]]);
  });
});

describe('read-only requests', () => {
  const reader = (): TestClient => createReadyClient({ readOnlyOptimisation: true, retryMinMs: 100 });
  const readsIn = (effects: ReturnType<TestClient['read']>): readonly number[] =>
    effects.flatMap((effect) =>
      effect.type === 'send' && effect.message.type === 'read' && effect.to === 'r0'
        ? [effect.message.number]
        : [],
    );

  it('sends a read-only request without opening a session or waiting for earlier commands', () => {
    const client = new TestClient({ readOnlyOptimisation: true });
    expect(readsIn(client.read())).toEqual([incarnationBase + 1]);
    expect(client.state).toMatchObject({ waiting: [], isOpening: false });
    client.propose();
    expect(readsIn(client.read())).toEqual([incarnationBase + 2]);
  });

  it('keeps at most 64 read-only requests in flight', () => {
    const client = reader();
    client.propose();
    const numbers = Array.from({ length: 66 }, () => readsIn(client.read())).flat();
    expect(numbers).toHaveLength(64);
    // The remaining reads stay queued, and none of them is ordered yet.
    for (const from of ['r0', 'r1']) client.receiveReply(from, incarnationBase + 3, encodeTestResult(1));
    expect(requestsIn(client.receiveReply('r2', incarnationBase + 3, encodeTestResult(1)))).toEqual([]);
    client.receiveReadReply('r0', incarnationBase + 5, encodeTestResult(1));
    client.receiveReadReply('r1', incarnationBase + 5, encodeTestResult(1));
    expect(readsIn(client.receiveReadReply('r2', incarnationBase + 5, encodeTestResult(1)))).toEqual([
      incarnationBase + 65,
    ]);
  });

  it('does not let a pending read-only request delay the discarding of cached results', () => {
    const client = reader();
    client.read();
    expect(sessionSequencesIn(requestsIn(client.propose())[0]?.request)).toEqual([[1, 2, 2]]);
  });

  it('does not confuse replies to a command with replies to a read that has the same number', () => {
    const client = reader();
    for (let i = 0; i < 3; i++) client.read();
    client.propose();
    const replicas = ['r0', 'r1', 'r2'];
    expect(
      outcomesIn(
        replicas.flatMap((from) => client.receiveReply(from, incarnationBase + 3, encodeTestResult(7))),
      ),
    ).toEqual([[5, [7]]]);
    expect(
      outcomesIn(
        replicas.flatMap((from) => client.receiveReply(from, incarnationBase + 3, encodeTestResult(7))),
      ),
    ).toEqual([]);
    expect(
      outcomesIn(
        replicas.flatMap((from) => client.receiveReadReply(from, incarnationBase + 3, encodeTestResult(8))),
      ),
    ).toEqual([[4, [...encodeTestResult(8)]]]);
  });

  it('opens a session when a read-only request has to be ordered', () => {
    const client = new TestClient({ readOnlyOptimisation: true, retryMinMs: 100 });
    client.read();
    expect(sessionSequencesIn(requestsIn(client.advanceTime(100))[0]?.request)).toEqual(['openSession']);
    client.receiveReply('r0', incarnationBase + 1, sessionOpenedResult);
    const effects = client.receiveReply('r1', incarnationBase + 1, sessionOpenedResult);
    expect(readsIn(effects)).toEqual([]);
    expect(sessionSequencesIn(requestsIn(effects)[0]?.request)).toEqual([[1, 1, 1]]);
  });

  it('orders reads like commands when the read-only optimisation is off', () => {
    const client = createReadyClient();
    expect(sessionSequencesIn(requestsIn(client.read())[0]?.request)).toEqual([[1, 2, 2]]);
    expect(sessionSequencesIn(requestsIn(new TestClient().read())[0]?.request)).toEqual(['openSession']);
  });
});

describe('reissuing a request that has too few replies', () => {
  it('reissues a request only once f + 1 replicas have answered all its remaining commands', () => {
    const client = createReadyClient({ readOnlyOptimisation: true, retryMinMs: 100, retryMaxMs: 100 });
    for (let i = 0; i < 3; i++) client.propose();
    for (const from of ['r0', 'r1', 'r2'])
      client.receiveReply(from, incarnationBase + 3, encodeTestResult(1));
    for (const from of ['r0', 'r1'])
      client.receiveReply(from, incarnationBase + 4, encodeTestResult(1), { at: 1 });
    const number = (): unknown => requestsIn(client.advanceTime(100))[0]?.request.body.number;
    expect([1, 2, 3, 4].map(number)).toEqual(Array(4).fill(incarnationBase + 4));
    for (const from of ['r0', 'r1']) client.receiveReply(from, incarnationBase + 4, encodeTestResult(1));
    expect(number()).toBe(incarnationBase + 5);
  });

  const seven = ['r0', 'r1', 'r2', 'r3', 'r4', 'r5', 'r6'];

  it('reissues only the unanswered commands, keeps their final replies, and reissues again after three more attempts', () => {
    const client = new TestClient(
      { readOnlyOptimisation: true, retryMinMs: 100, retryMaxMs: 100 },
      { replicaIds: seven },
    );
    for (let i = 0; i < 3; i++) client.propose();
    for (const from of seven) client.receiveReply(from, incarnationBase + 1, sessionOpenedResult);
    for (const from of seven) client.receiveReply(from, incarnationBase + 2, encodeTestResult(9), { at: 1 });
    for (const from of ['r0', 'r1', 'r2'])
      for (const at of [0, 2]) client.receiveReply(from, incarnationBase + 2, encodeTestResult(at), { at });
    client.receiveReply('r3', incarnationBase + 2, encodeTestResult(0), { tentative: true });
    const numbers = Array.from({ length: 7 }, () => requestsIn(client.advanceTime(100))[0]?.request.body);
    expect(numbers.map((body) => [body?.number, body?.operations.length])).toEqual([
      [incarnationBase + 2, 3],
      [incarnationBase + 2, 3],
      [incarnationBase + 3, 2],
      [incarnationBase + 3, 2],
      [incarnationBase + 3, 2],
      [incarnationBase + 4, 2],
      [incarnationBase + 4, 2],
    ]);
    expect(outcomesIn(client.receiveReply('r5', incarnationBase + 4, encodeTestResult(0)))).toEqual([]);
    expect(outcomesIn(client.receiveReply('r6', incarnationBase + 4, encodeTestResult(0)))).toEqual([
      [1, [0]],
    ]);
    client.receiveReply('r5', incarnationBase + 4, encodeTestResult(2), { at: 1 });
    expect(
      outcomesIn(client.receiveReply('r6', incarnationBase + 4, encodeTestResult(2), { at: 1 })),
    ).toEqual([[3, [2]]]);
  });
});
