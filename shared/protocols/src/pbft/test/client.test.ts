import { describe, expect, it } from 'vitest';
import { encodeAnswer } from '../../commands/index.js';
import {
  createClientWithSession,
  getRequestOutcomes,
  getSentRequests,
  getSentSequenceNumbers,
  getSessionSequenceNumbers,
  requestNumber,
  TestClient,
  testReplicaIds,
} from './index.js';

describe('PBFT client (section 4.1)', () => {
  it('sends no request until its restart counter is on disk', () => {
    const client = new TestClient();
    const sends = client.write().filter((effect) => effect.type === 'send');
    expect(sends).toMatchObject([
      {
        to: 'r0',
        instance: 'server',
        after: 1,
        message: {
          request: { signer: 'z', instance: 'client', body: { number: requestNumber(1) } },
        },
      },
    ]);
  });

  it('uses a new range of request numbers after each restart', () => {
    const client = new TestClient({}, { incarnation: 6 });
    const ops = [{ kind: 'set', key: 'incarnation', value: 7 }];
    expect(client.startEffects).toEqual([{ type: 'persist', write: 1, ops }]);
    expect(getSentRequests(client.write())[0]?.request.body.number).toBe(requestNumber(1, 7));
  });

  it('accepts f + 1 matching replies from distinct replicas, and does not count repeats', () => {
    const client = createClientWithSession();
    client.write();
    for (let i = 0; i < 5; i++) expect(getRequestOutcomes(client.receiveReply('r3', 2, 9))).toEqual([]);
    expect(getRequestOutcomes(client.receiveReply('stranger', 2, 9))).toEqual([]);
    expect(getRequestOutcomes(client.receiveReply('r0', 2, 7))).toEqual([]);
    expect(getRequestOutcomes(client.receiveReply('r2', 2, 7))).toEqual([[2, [7]]]);
    expect(getRequestOutcomes(client.receiveReply('r1', 2, 7))).toEqual([]);
  });

  it('retransmits the same request to all replicas with increasing delays', () => {
    const client = createClientWithSession({ retryMinMs: 100, retryMaxMs: 300 });
    const [first] = getSentRequests(client.write());
    expect(first?.to).toBe('r0');
    const again = getSentRequests(client.fire('retry', 100));
    expect(again.map(({ to }) => to)).toEqual(testReplicaIds);
    expect(again.every(({ request }) => request === first?.request)).toBe(true);
    expect(getSentRequests(client.fire('retry', 150))).toEqual([]);
    expect(getSentRequests(client.fire('retry', 50))).toHaveLength(4);
  });

  it('switches to a new primary only when f + 1 replicas report its view', () => {
    const client = createClientWithSession();
    client.receiveReply('r3', 99, 0, { view: 7 });
    expect(getSentRequests(client.write())[0]?.to).toBe('r0');
    client.receiveReply(['r0', 'r1'], 2, 1);
    client.receiveReply('r2', 99, 0, { view: 2 });
    expect(getSentRequests(client.write())[0]?.to).toBe('r2');
  });

  it('sends to all replicas immediately when the link to the primary goes down', () => {
    const client = createClientWithSession();
    client.write();
    expect(getSentRequests(client.peerDown('r0')).map(({ to }) => to)).toEqual(testReplicaIds);
    client.receiveReply(['r1', 'r2'], 2, 1);
    expect(getSentRequests(client.write()).map(({ to }) => to)).toEqual(testReplicaIds);
  });

  it('keeps one request in flight and combines later commands into one signed request', () => {
    const client = createClientWithSession({ oneEntryPerCommand: false });
    expect(getSentRequests(client.write())).toHaveLength(1);
    for (let i = 0; i < 3; i++) expect(getSentRequests(client.write())).toEqual([]);
    client.receiveReply('r0', 2, 1);
    const [next, ...more] = getSentRequests(client.receiveReply('r1', 2, 1));
    // Each command carries the first unanswered sequence number, so that the store can discard earlier
    // results.
    expect(getSessionSequenceNumbers(next?.request)).toEqual([
      [3, 3],
      [4, 3],
      [5, 3],
    ]);
    expect(more).toEqual([]);
  });

  it('fails a command with `timeout` after its deadline', () => {
    const client = createClientWithSession({ requestTimeoutMs: 5_000 });
    client.write();
    expect(getRequestOutcomes(client.fire('retry', 5_000))).toEqual([[2, 'timeout']]);
    expect(client.state.inFlight).toBeNull();
  });

  it('fails the commands already sent when the session expires, and continues in the next session', () => {
    const client = createClientWithSession({ oneEntryPerCommand: false });
    for (let i = 0; i < 3; i++) client.write();
    client.receiveReply(['r0', 'r1'], 2, 1);
    client.write();
    const expired = encodeAnswer({ kind: 'session-expired', nextSession: 9 });
    client.receiveReply('r0', 3, expired);
    const effects = client.receiveReply('r1', 3, expired);
    // The fifth command was never sent, so it moves to the new session.
    expect(getRequestOutcomes(effects)).toEqual([
      [3, 'session-expired'],
      [4, 'session-expired'],
    ]);
    expect(getSentSequenceNumbers(effects)).toEqual([[1, 1]]);
    expect(client.state.session).toBe(9);
  });

  it('stops counting a command as pending once it is answered, even if its request is incomplete', () => {
    const client = new TestClient({ clientRequestsMax: 3 });
    for (let i = 0; i < 3; i++) client.write();
    for (const nth of [1, 2]) client.receiveReply(['r0', 'r1'], nth, 0);
    expect(getRequestOutcomes([...client.write(), ...client.write()])).toEqual([]);
    expect(getRequestOutcomes(client.write())).toEqual([[6, 'busy']]);
  });

  it('rejects oversized commands, commands beyond its queue limit, and administrative requests', () => {
    const client = new TestClient({ clientRequestsMax: 2, commandBytesMax: 1_024 });
    expect(
      getRequestOutcomes(
        client.step({ type: 'propose', now: 1_000, request: 9, operation: new Uint8Array(1_025) }),
      ),
    ).toEqual([[9, 'too-large']]);
    expect(getRequestOutcomes(client.write(new Uint8Array(1_024)))).toEqual([]);
    expect(getRequestOutcomes(client.write())).toEqual([]);
    expect(getRequestOutcomes(client.write())).toEqual([[3, 'busy']]);
    expect(
      getRequestOutcomes(
        client.step({
          type: 'control',
          now: 1_000,
          request: 8,
          action: { kind: 'transferLeadership', to: 'r1' },
        }),
      ),
    ).toEqual([[8, 'unsupported']]);
  });
});
