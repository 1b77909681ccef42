import { describe, expect, it } from 'vitest';
import { encodeAnswer, encodeExpiryClaim } from '../../store/index.js';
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

describe('PBFT client (section 4.1)', () => {
  it('opens a session first, and sends nothing until its incarnation number is durable', () => {
    const client = new TestClient();
    const sends = client.propose().filter((effect) => effect.type === 'send');
    expect(sends).toMatchObject([
      {
        to: 'r0',
        instance: 'server',
        after: 1,
        message: { request: { signer: 'z', instance: 'client', body: { number: incarnationBase + 1 } } },
      },
    ]);
    expect(
      client
        .receiveReply('r0', incarnationBase + 1, sessionOpenedResult)
        .filter(({ type }) => type === 'send'),
    ).toEqual([]);
    expect(
      sessionSequencesIn(
        requestsIn(client.receiveReply('r1', incarnationBase + 1, sessionOpenedResult))[0]?.request,
      ),
    ).toEqual([[1, 1, 1]]);
  });

  it('opens a session when given an empty operation', () => {
    const client = new TestClient();
    const effects = client.propose(new Uint8Array());
    expect(sessionSequencesIn(requestsIn(effects)[0]?.request)).toEqual(['openSession']);
    expect(effects).toContainEqual({ type: 'reply', request: 1, result: new Uint8Array() });
    client.receiveReply('r0', incarnationBase + 1, sessionOpenedResult);
    client.receiveReply('r1', incarnationBase + 1, sessionOpenedResult);
    expect(requestsIn(client.propose(new Uint8Array()))).toEqual([]);
    expect(sessionSequencesIn(requestsIn(client.propose())[0]?.request)).toEqual([[1, 1, 1]]);
  });

  it('keeps opening a session for a later command after the first command times out', () => {
    const client = new TestClient({ requestTimeoutMs: 5_000 });
    client.propose();
    client.fireTimerAfter(4_000);
    client.propose();
    expect(outcomesIn(client.fireTimerAfter(1_000))).toEqual([[1, 'timeout']]);
    client.receiveReply('r0', incarnationBase + 1, sessionOpenedResult);
    expect(
      sessionSequencesIn(
        requestsIn(client.receiveReply('r1', incarnationBase + 1, sessionOpenedResult))[0]?.request,
      ),
    ).toEqual([[1, 1, 1]]);
  });

  it('uses a new range of request numbers in each incarnation', () => {
    const client = new TestClient({}, { incarnation: 6 });
    const ops = [{ kind: 'set', key: 'incarnation', value: 7 }];
    expect(client.startEffects).toEqual([{ type: 'persist', write: 1, ops }]);
    expect(requestsIn(client.propose())[0]?.request.body.number).toBe(7 * incarnationBase + 1);
  });

  it('accepts f + 1 matching replies from distinct replicas, and does not count repeats', () => {
    const client = createReadyClient();
    client.propose();
    for (let i = 0; i < 5; i++)
      expect(outcomesIn(client.receiveReply('r3', incarnationBase + 3, encodeTestResult(9)))).toEqual([]);
    expect(outcomesIn(client.receiveReply('stranger', incarnationBase + 3, encodeTestResult(9)))).toEqual([]);
    expect(outcomesIn(client.receiveReply('r0', incarnationBase + 3, encodeTestResult(7)))).toEqual([]);
    expect(outcomesIn(client.receiveReply('r2', incarnationBase + 3, encodeTestResult(7)))).toEqual([
      [2, [7]],
    ]);
    expect(outcomesIn(client.receiveReply('r1', incarnationBase + 3, encodeTestResult(7)))).toEqual([]);
  });

  it('accepts tentative replies only from a quorum', () => {
    const client = createReadyClient();
    client.propose();
    expect(
      outcomesIn(client.receiveReply('r0', incarnationBase + 3, encodeTestResult(7), { tentative: true })),
    ).toEqual([]);
    expect(
      outcomesIn(client.receiveReply('r1', incarnationBase + 3, encodeTestResult(7), { tentative: true })),
    ).toEqual([]);
    expect(outcomesIn(client.receiveReply('r2', incarnationBase + 3, encodeTestResult(7)))).toEqual([
      [2, [7]],
    ]);
  });

  it('counts tentative replies together only if they come from the same view', () => {
    const client = createReadyClient();
    client.propose();
    client.receiveReply('r0', incarnationBase + 3, encodeTestResult(7), { tentative: true, view: 0 });
    client.receiveReply('r1', incarnationBase + 3, encodeTestResult(7), { tentative: true, view: 1 });
    expect(
      outcomesIn(
        client.receiveReply('r2', incarnationBase + 3, encodeTestResult(7), { tentative: true, view: 1 }),
      ),
    ).toEqual([]);
    expect(
      outcomesIn(
        client.receiveReply('r3', incarnationBase + 3, encodeTestResult(7), { tentative: true, view: 1 }),
      ),
    ).toEqual([[2, [7]]]);
  });

  it('retransmits the same request to all replicas with increasing delays', () => {
    const client = createReadyClient({ retryMinMs: 100, retryMaxMs: 300 });
    const [first] = requestsIn(client.propose());
    expect(first?.to).toBe('r0');
    const again = requestsIn(client.fireTimerAfter(100));
    expect(again.map(({ to }) => to)).toEqual(testReplicaIds);
    expect(again.every(({ request }) => request === first?.request)).toBe(true);
    expect(requestsIn(client.fireTimerAfter(150))).toEqual([]);
    expect(requestsIn(client.fireTimerAfter(50))).toHaveLength(4);
  });

  it('switches to a new primary only when f + 1 replicas report its view', () => {
    const client = createReadyClient();
    client.receiveReply('r3', incarnationBase + 99, encodeTestResult(0), { view: 7 });
    expect(requestsIn(client.propose())[0]?.to).toBe('r0');
    for (const from of ['r0', 'r1']) client.receiveReply(from, incarnationBase + 3, encodeTestResult(1));
    client.receiveReply('r2', incarnationBase + 99, encodeTestResult(0), { view: 2 });
    expect(requestsIn(client.propose())[0]?.to).toBe('r2');
  });

  it('sends to all replicas immediately when the link to the primary goes down', () => {
    const client = createReadyClient();
    client.propose();
    expect(
      requestsIn(client.step({ type: 'peerDown', now: client.nowMs, peer: 'r0' })).map(({ to }) => to),
    ).toEqual(testReplicaIds);
    for (const from of ['r1', 'r2']) client.receiveReply(from, incarnationBase + 3, encodeTestResult(1));
    expect(requestsIn(client.propose()).map(({ to }) => to)).toEqual(testReplicaIds);
  });

  it('keeps one request in flight and combines later commands into one signed request', () => {
    const client = createReadyClient();
    expect(requestsIn(client.propose())).toHaveLength(1);
    for (let i = 0; i < 3; i++) expect(requestsIn(client.propose())).toEqual([]);
    client.receiveReply('r0', incarnationBase + 3, encodeTestResult(1));
    const [next, ...more] = requestsIn(client.receiveReply('r1', incarnationBase + 3, encodeTestResult(1)));
    // Each command carries the first unanswered sequence number, so that the store can discard earlier
    // results.
    expect(sessionSequencesIn(next?.request)).toEqual([
      [1, 3, 3],
      [1, 4, 3],
      [1, 5, 3],
    ]);
    expect(more).toEqual([]);
  });

  it('fails a command with `timeout` after its deadline', () => {
    const client = createReadyClient({ requestTimeoutMs: 5_000 });
    client.propose();
    expect(outcomesIn(client.fireTimerAfter(5_000))).toEqual([[2, 'timeout']]);
    expect(client.state.inFlight).toEqual([]);
  });

  it('fails the commands already sent when the session expires, and opens a new session', () => {
    const client = createReadyClient();
    for (let i = 0; i < 3; i++) client.propose();
    for (const from of ['r0', 'r1']) client.receiveReply(from, incarnationBase + 3, encodeTestResult(1));
    client.propose();
    const expired = encodeAnswer({ kind: 'session-expired' });
    client.receiveReply('r0', incarnationBase + 4, expired);
    const effects = client.receiveReply('r1', incarnationBase + 4, expired);
    // The fifth command was never sent, so it moves to the new session.
    expect(outcomesIn(effects)).toEqual([
      [3, 'session-expired'],
      [4, 'session-expired'],
    ]);
    expect(sessionSequencesIn(requestsIn(effects)[0]?.request)).toEqual(['openSession']);
  });

  it('does not count the answered commands of a partly answered request against its limit', () => {
    const client = new TestClient({ clientRequestsMax: 2 });
    client.propose();
    client.propose();
    for (const from of ['r0', 'r1']) client.receiveReply(from, incarnationBase + 1, sessionOpenedResult);
    for (const from of ['r0', 'r1']) client.receiveReply(from, incarnationBase + 2, encodeTestResult(0));
    expect(outcomesIn(client.propose())).toEqual([]);
    expect(outcomesIn(client.propose())).toEqual([[4, 'busy']]);
  });

  it('counts session expiry claims separately from commands', () => {
    const client = createReadyClient({ clientRequestsMax: 1 });
    const claim = encodeExpiryClaim({ session: 7, lastUse: 9 });
    const effects = [client.propose(), client.propose(claim), client.propose(claim), client.propose()];
    expect(outcomesIn(effects.flat())).toEqual([
      [4, 'busy'],
      [5, 'busy'],
    ]);
  });

  it('rejects oversized commands, commands beyond its queue limit, and control actions', () => {
    const client = new TestClient({ clientRequestsMax: 2, commandBytesMax: 1_024 });
    expect(
      outcomesIn(client.step({ type: 'propose', now: 1_000, request: 9, operation: new Uint8Array(1_025) })),
    ).toEqual([[9, 'too-large']]);
    expect(outcomesIn(client.propose(new Uint8Array(1_024)))).toEqual([]);
    expect(outcomesIn(client.propose())).toEqual([]);
    expect(outcomesIn(client.propose())).toEqual([[3, 'busy']]);
    expect(
      outcomesIn(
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

describe('read-only optimisation (section 5.1.3)', () => {
  const reader = (): TestClient => createReadyClient({ readOnlyOptimisation: true, retryMinMs: 100 });

  it('sends a read to all replicas and waits for a quorum of matching replies', () => {
    const client = reader();
    const sends = client
      .read()
      .flatMap((effect) => (effect.type === 'send' ? [[effect.to, effect.message.type]] : []));
    expect(sends).toEqual(testReplicaIds.map((to) => [to, 'read']));
    expect(outcomesIn(client.receiveReadReply('r0', incarnationBase + 1, encodeTestResult(5)))).toEqual([]);
    expect(outcomesIn(client.receiveReadReply('r1', incarnationBase + 1, encodeTestResult(4)))).toEqual([]);
    expect(outcomesIn(client.receiveReadReply('r2', incarnationBase + 1, encodeTestResult(5)))).toEqual([]);
    expect(outcomesIn(client.receiveReadReply('r3', incarnationBase + 1, encodeTestResult(5)))).toEqual([
      [2, [...encodeTestResult(5)]],
    ]);
  });

  it('completes a read-only request even if the session expires meanwhile', () => {
    const client = reader();
    client.propose();
    client.read();
    const expired = encodeAnswer({ kind: 'session-expired' });
    for (const replica of ['r0', 'r1', 'r2']) client.receiveReply(replica, incarnationBase + 3, expired);
    client.receiveReadReply('r0', incarnationBase + 1, encodeTestResult(5));
    client.receiveReadReply('r1', incarnationBase + 1, encodeTestResult(5));
    expect(outcomesIn(client.receiveReadReply('r2', incarnationBase + 1, encodeTestResult(5)))).toEqual([
      [3, [...encodeTestResult(5)]],
    ]);
  });

  it('orders a read like a write when it gets no quorum of matching replies in time', () => {
    const client = reader();
    client.read();
    const [ordered] = requestsIn(client.fireTimerAfter(100));
    expect(sessionSequencesIn(ordered?.request)).toEqual([[1, 2, 2]]);
  });

  it('requires a quorum of replies for writes as well', () => {
    const client = reader();
    client.propose();
    client.receiveReply('r0', incarnationBase + 3, encodeTestResult(7));
    expect(outcomesIn(client.receiveReply('r1', incarnationBase + 3, encodeTestResult(7)))).toEqual([]);
    expect(outcomesIn(client.receiveReply('r2', incarnationBase + 3, encodeTestResult(7)))).toEqual([
      [2, [7]],
    ]);
  });

  it('reissues a write that only f + 1 replicas answered, and counts old and new replies together', () => {
    const client = reader();
    client.propose();
    client.receiveReply('r0', incarnationBase + 3, encodeTestResult(7));
    const again = requestsIn(client.fireTimerAfter(100));
    client.receiveReply('r1', incarnationBase + 3, encodeTestResult(7));
    expect(requestsIn(client.fireTimerAfter(200))[0]?.request).toBe(again[0]?.request);
    const renewed = requestsIn(client.fireTimerAfter(400));
    expect(renewed.map(({ to, request }) => [to, request.body.number])).toEqual(
      testReplicaIds.map((to) => [to, incarnationBase + 4]),
    );
    expect(sessionSequencesIn(renewed[0]?.request)).toEqual(sessionSequencesIn(again[0]?.request));
    expect(outcomesIn(client.receiveReply('r3', incarnationBase + 4, encodeTestResult(7)))).toEqual([
      [2, [7]],
    ]);
    expect(client.state.inFlight).toEqual([]);
  });

  it('does not reissue a write while fewer than f + 1 replies match', () => {
    const client = reader();
    client.propose();
    client.receiveReply('r0', incarnationBase + 3, encodeTestResult(7));
    client.receiveReply('r1', incarnationBase + 3, encodeTestResult(8));
    const numbers = [100, 200, 400, 800].map(
      (ms) => requestsIn(client.fireTimerAfter(ms))[0]?.request.body.number,
    );
    expect(numbers).toEqual([
      incarnationBase + 3,
      incarnationBase + 3,
      incarnationBase + 3,
      incarnationBase + 3,
    ]);
  });
});
