import { describe, expect, it } from 'vitest';
import { encodeAnswer } from '../../commands/index.js';
import {
  createClientWithSession,
  getRequestOutcomes,
  getSentRequests,
  getSentSequenceNumbers,
  TestClient,
  testReplicaIds,
} from './index.js';

const peerDown = (client: TestClient, peer: string): readonly string[] =>
  getSentRequests(client.peerDown(peer)).map(({ to }) => to);

describe('a client that receives no replies', () => {
  it('retransmits with exponential backoff up to the maximum delay', () => {
    const client = createClientWithSession({ retryMinMs: 100, retryMaxMs: 300 });
    client.write();
    const sent = Array.from({ length: 12 }, () => getSentRequests(client.advanceTime(100)).length);
    expect(sent).toEqual([4, 0, 4, 0, 0, 4, 0, 0, 4, 0, 0, 4]);
  });

  it('times out each command at its own deadline, whether or not it was sent', () => {
    const client = createClientWithSession({ requestTimeoutMs: 5_000 });
    client.write();
    client.advanceTime(1_000);
    client.write();
    expect(getRequestOutcomes(client.advanceTime(3_999))).toEqual([]);
    const effects = client.advanceTime(1);
    expect(getRequestOutcomes(effects)).toEqual([[2, 'timeout']]);
    // The second command is sent now.
    expect(getSentSequenceNumbers(effects)).toEqual([[3, 3]]);
    expect(getRequestOutcomes(client.advanceTime(999))).toEqual([]);
    expect(getRequestOutcomes(client.advanceTime(1))).toEqual([[3, 'timeout']]);
    expect(client.advanceTime(60_000)).toEqual([]);
  });

  it('times out a command that is queued behind another', () => {
    const client = createClientWithSession({ requestTimeoutMs: 5_000 });
    client.write();
    client.write();
    client.receiveReply('r0', 2, 1);
    expect(getRequestOutcomes(client.advanceTime(5_000))).toEqual([
      [2, 'timeout'],
      [3, 'timeout'],
    ]);
  });
});

describe('a PBFT client whose connections change', () => {
  it('sends to all replicas while the link to the primary is down, and only to the primary once it is back', () => {
    const client = createClientWithSession();
    client.write();
    expect(peerDown(client, 'r2')).toEqual([]);
    expect(peerDown(client, 'r0')).toEqual(testReplicaIds);
    expect(peerDown(client, 'r0')).toEqual([]);
    client.receiveReply(['r1', 'r2'], 2, 1);
    client.peerUp('r0');
    client.peerUp('r0');
    expect(getSentRequests(client.write()).map(({ to }) => to)).toEqual(['r0']);
    expect(peerDown(client, 'r0')).toEqual(testReplicaIds);
    client.receiveReply(['r1', 'r2'], 3, 1);
    expect(getSentRequests(client.write()).map(({ to }) => to)).toEqual(testReplicaIds);
  });

  it('ignores a repeated disconnect from the same peer', () => {
    const client = createClientWithSession();
    for (let i = 0; i < 2; i++) peerDown(client, 'r2');
    client.receiveReply(['r0', 'r1'], 1, 0, { view: 3 });
    expect(getSentRequests(client.write()).map(({ to }) => to)).toEqual(['r3']);
  });

  it('treats a primary on the client’s own node as reachable', () => {
    const client = new TestClient({}, { self: 'r0' });
    expect(getSentRequests(client.write()).map(({ to }) => to)).toEqual(['r0']);
  });
});

describe('a PBFT client that builds requests', () => {
  /**
   * Answers each request that the client sends. Returns the operation sizes in KiB, with one list for each
   * request after the first.
   */
  const following = (client: TestClient): readonly (readonly unknown[])[] => {
    const sizes: number[][] = [];
    for (let number = 2; number < 10; number++) {
      client.receiveReply('r0', number, 1);
      const effects = client.receiveReply('r1', number, 1);
      const { request } = getSentRequests(effects)[0] ?? {};
      if (request === undefined) break;
      const { operations } = request.body;
      sizes.push(operations.map(({ length }) => Math.floor(length / 1_024)));
      // Answer the remaining commands of the request.
      for (let at = 1; at < operations.length; at++) client.receiveReply(['r0', 'r1'], number + 1, 1, { at });
    }
    return sizes;
  };

  it('puts at most 256 commands into a request', () => {
    const client = createClientWithSession({ oneEntryPerCommand: false });
    for (let i = 0; i < 300; i++) client.write();
    expect(following(client).map(({ length }) => length)).toEqual([256, 43]);
  });

  it('puts at most 128 KB into a request, unless a single command is larger', () => {
    const client = createClientWithSession({ commandBytesMax: 256 * 1024, oneEntryPerCommand: false });
    client.write();
    for (const size of [64, 64, 1, 200, 1]) client.write(new Uint8Array(size * 1024));
    expect(following(client)).toEqual([[64, 64], [1], [200], [1]]);
  });

  it('accepts partial replies and keeps a request in flight until every command has a result', () => {
    const client = createClientWithSession({ oneEntryPerCommand: false });
    for (let i = 0; i < 3; i++) client.write();
    client.receiveReply(['r0', 'r1'], 2, 1);
    const receive = (at: number): unknown =>
      getRequestOutcomes(client.receiveReply(['r0', 'r1'], 3, at, { at }));
    expect(receive(1)).toEqual([[4, [1]]]);
    expect(receive(1)).toEqual([]);
    expect(receive(2)).toEqual([]);
    expect(client.state.inFlight).not.toBeNull();
    expect(receive(0)).toEqual([[3, [0]]]);
    expect(client.state.inFlight).toBeNull();
  });

  it('fails a command with a `bad-command` error when the agreed result is a rejection or cannot be decoded', () => {
    const client = createClientWithSession();
    for (const [number, answer] of [
      [2, encodeAnswer({ kind: 'bad-command', why: 'so' })],
      [3, Uint8Array.of(255)],
    ] as const) {
      client.write();
      client.receiveReply('r0', number, answer);
      expect(getRequestOutcomes(client.receiveReply('r1', number, answer))).toEqual([
        [number, 'bad-command'],
      ]);
    }
  });
});

describe('a PBFT client that manages its session', () => {
  it('uses the next session after an expiry, and restarts sequence numbers at 1', () => {
    const client = createClientWithSession();
    client.write();
    const expired = encodeAnswer({ kind: 'session-expired', nextSession: 9 });
    client.receiveReply('r0', 2, expired);
    const effects = client.receiveReply('r1', 2, expired);
    expect([getRequestOutcomes(effects), getSentRequests(effects)]).toEqual([[[2, 'session-expired']], []]);
    expect(getSentSequenceNumbers(client.write())).toEqual([[1, 1]]);
  });
});

describe('a PBFT client that reads', () => {
  it('sends reads through consensus, like writes', () => {
    const client = createClientWithSession();
    expect(getSentSequenceNumbers(client.read())).toEqual([[2, 2]]);
    expect(getSentSequenceNumbers(new TestClient().read())).toEqual([[1, 1]]);
  });
});

it('a PBFT client does not lower a replica’s view when an old reply arrives late', () => {
  const client = createClientWithSession();
  for (const view of [1, 0]) client.receiveReply(['r2', 'r3'], 1, 0, { view });
  expect(getSentRequests(client.write()).map(({ to }) => to)).toEqual(['r1']);
});

it('a PBFT client retransmits on time after an earlier wake-up for another request', () => {
  const client = createClientWithSession();
  const { retryMinMs } = client.state.options;
  client.advanceTime(1);
  client.write();
  expect(getSentRequests(client.advanceTime(retryMinMs - 1))).toEqual([]);
  expect(getSentRequests(client.advanceTime(1))).toHaveLength(4);
});
