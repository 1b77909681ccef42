import { describe, expect, it } from 'vitest';
import { encodeAnswer, encodeClaim } from '../../store/index.js';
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

describe('PBFT client (section 4.1)', () => {
  it('opens a session first, and sends nothing until its incarnation number is durable', () => {
    const client = new Client();
    const sends = client.propose().filter((effect) => effect.type === 'send');
    expect(sends).toMatchObject([
      {
        to: 'r0',
        instance: 'server',
        after: 1,
        message: { request: { signer: 'z', instance: 'client', body: { number: life + 1 } } },
      },
    ]);
    expect(client.hear('r0', life + 1, opened).filter(({ type }) => type === 'send')).toEqual([]);
    expect(sequencesIn(requestsIn(client.hear('r1', life + 1, opened))[0]?.request)).toEqual([[1, 1, 1]]);
  });

  it('opens a session when given an empty operation', () => {
    const client = new Client();
    const effects = client.propose(new Uint8Array());
    expect(sequencesIn(requestsIn(effects)[0]?.request)).toEqual(['openSession']);
    expect(effects).toContainEqual({ type: 'reply', request: 1, result: new Uint8Array() });
    client.hear('r0', life + 1, opened);
    client.hear('r1', life + 1, opened);
    expect(requestsIn(client.propose(new Uint8Array()))).toEqual([]);
    expect(sequencesIn(requestsIn(client.propose())[0]?.request)).toEqual([[1, 1, 1]]);
  });

  it('keeps opening a session for a later command after the first command times out', () => {
    const client = new Client({ requestTimeoutMs: 5_000 });
    client.propose();
    client.later(4_000);
    client.propose();
    expect(answers(client.later(1_000))).toEqual([[1, 'timeout']]);
    client.hear('r0', life + 1, opened);
    expect(sequencesIn(requestsIn(client.hear('r1', life + 1, opened))[0]?.request)).toEqual([[1, 1, 1]]);
  });

  it('uses a new range of request numbers in each incarnation', () => {
    const client = new Client({}, { incarnation: 6 });
    const ops = [{ kind: 'set', key: 'incarnation', value: 7 }];
    expect(client.begun).toEqual([{ type: 'persist', write: 1, ops }]);
    expect(requestsIn(client.propose())[0]?.request.body.number).toBe(7 * life + 1);
  });

  it('accepts f + 1 matching replies from distinct replicas, and does not count repeats', () => {
    const client = ready();
    client.propose();
    for (let i = 0; i < 5; i++) expect(answers(client.hear('r3', life + 3, answered(9)))).toEqual([]);
    expect(answers(client.hear('stranger', life + 3, answered(9)))).toEqual([]);
    expect(answers(client.hear('r0', life + 3, answered(7)))).toEqual([]);
    expect(answers(client.hear('r2', life + 3, answered(7)))).toEqual([[2, [7]]]);
    expect(answers(client.hear('r1', life + 3, answered(7)))).toEqual([]);
  });

  it('accepts tentative replies only from a quorum', () => {
    const client = ready();
    client.propose();
    expect(answers(client.hear('r0', life + 3, answered(7), { tentative: true }))).toEqual([]);
    expect(answers(client.hear('r1', life + 3, answered(7), { tentative: true }))).toEqual([]);
    expect(answers(client.hear('r2', life + 3, answered(7)))).toEqual([[2, [7]]]);
  });

  it('counts tentative replies together only if they come from the same view', () => {
    const client = ready();
    client.propose();
    client.hear('r0', life + 3, answered(7), { tentative: true, view: 0 });
    client.hear('r1', life + 3, answered(7), { tentative: true, view: 1 });
    expect(answers(client.hear('r2', life + 3, answered(7), { tentative: true, view: 1 }))).toEqual([]);
    expect(answers(client.hear('r3', life + 3, answered(7), { tentative: true, view: 1 }))).toEqual([
      [2, [7]],
    ]);
  });

  it('retransmits the same request to all replicas with increasing delays', () => {
    const client = ready({ retryMinMs: 100, retryMaxMs: 300 });
    const [first] = requestsIn(client.propose());
    expect(first?.to).toBe('r0');
    const again = requestsIn(client.later(100));
    expect(again.map(({ to }) => to)).toEqual(voters);
    expect(again.every(({ request }) => request === first?.request)).toBe(true);
    expect(requestsIn(client.later(150))).toEqual([]);
    expect(requestsIn(client.later(50))).toHaveLength(4);
  });

  it('switches to a new primary only when f + 1 replicas report its view', () => {
    const client = ready();
    client.hear('r3', life + 99, answered(0), { view: 7 });
    expect(requestsIn(client.propose())[0]?.to).toBe('r0');
    for (const from of ['r0', 'r1']) client.hear(from, life + 3, answered(1));
    client.hear('r2', life + 99, answered(0), { view: 2 });
    expect(requestsIn(client.propose())[0]?.to).toBe('r2');
  });

  it('sends to all replicas immediately when the link to the primary goes down', () => {
    const client = ready();
    client.propose();
    expect(
      requestsIn(client.step({ type: 'peerDown', now: client.nowMs, peer: 'r0' })).map(({ to }) => to),
    ).toEqual(voters);
    for (const from of ['r1', 'r2']) client.hear(from, life + 3, answered(1));
    expect(requestsIn(client.propose()).map(({ to }) => to)).toEqual(voters);
  });

  it('keeps one request in flight and combines later commands into one signed request', () => {
    const client = ready();
    expect(requestsIn(client.propose())).toHaveLength(1);
    for (let i = 0; i < 3; i++) expect(requestsIn(client.propose())).toEqual([]);
    client.hear('r0', life + 3, answered(1));
    const [next, ...more] = requestsIn(client.hear('r1', life + 3, answered(1)));
    // Each command carries the first unanswered sequence number, so that the store can discard earlier
    // results.
    expect(sequencesIn(next?.request)).toEqual([
      [1, 3, 3],
      [1, 4, 3],
      [1, 5, 3],
    ]);
    expect(more).toEqual([]);
  });

  it('fails a command with `timeout` after its deadline', () => {
    const client = ready({ requestTimeoutMs: 5_000 });
    client.propose();
    expect(answers(client.later(5_000))).toEqual([[2, 'timeout']]);
    expect(client.state.sent).toEqual([]);
  });

  it('fails the commands already sent when the session expires, and opens a new session', () => {
    const client = ready();
    for (let i = 0; i < 3; i++) client.propose();
    for (const from of ['r0', 'r1']) client.hear(from, life + 3, answered(1));
    client.propose();
    const expired = encodeAnswer({ kind: 'session-expired' });
    client.hear('r0', life + 4, expired);
    const effects = client.hear('r1', life + 4, expired);
    // The fifth command was never sent, so it moves to the new session.
    expect(answers(effects)).toEqual([
      [3, 'session-expired'],
      [4, 'session-expired'],
    ]);
    expect(sequencesIn(requestsIn(effects)[0]?.request)).toEqual(['openSession']);
  });

  it('does not count the answered commands of a partly answered request against its limit', () => {
    const client = new Client({ clientRequestsMax: 2 });
    client.propose();
    client.propose();
    for (const from of ['r0', 'r1']) client.hear(from, life + 1, opened);
    for (const from of ['r0', 'r1']) client.hear(from, life + 2, answered(0));
    expect(answers(client.propose())).toEqual([]);
    expect(answers(client.propose())).toEqual([[4, 'busy']]);
  });

  it('counts session expiry claims separately from commands', () => {
    const client = ready({ clientRequestsMax: 1 });
    const claim = encodeClaim({ session: 7, lastUse: 9 });
    const effects = [client.propose(), client.propose(claim), client.propose(claim), client.propose()];
    expect(answers(effects.flat())).toEqual([
      [4, 'busy'],
      [5, 'busy'],
    ]);
  });

  it('rejects oversized commands, commands beyond its queue limit, and control actions', () => {
    const client = new Client({ clientRequestsMax: 2, commandBytesMax: 1_024 });
    expect(
      answers(client.step({ type: 'propose', now: 1_000, request: 9, operation: new Uint8Array(1_025) })),
    ).toEqual([[9, 'too-large']]);
    expect(answers(client.propose(new Uint8Array(1_024)))).toEqual([]);
    expect(answers(client.propose())).toEqual([]);
    expect(answers(client.propose())).toEqual([[3, 'busy']]);
    expect(
      answers(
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
  const reader = (): Client => ready({ readOnlyOptimisation: true, retryMinMs: 100 });

  it('sends a read to all replicas and waits for a quorum of matching replies', () => {
    const client = reader();
    const sends = client
      .read()
      .flatMap((effect) => (effect.type === 'send' ? [[effect.to, effect.message.type]] : []));
    expect(sends).toEqual(voters.map((to) => [to, 'read']));
    expect(answers(client.hearRead('r0', life + 1, answered(5)))).toEqual([]);
    expect(answers(client.hearRead('r1', life + 1, answered(4)))).toEqual([]);
    expect(answers(client.hearRead('r2', life + 1, answered(5)))).toEqual([]);
    expect(answers(client.hearRead('r3', life + 1, answered(5)))).toEqual([[2, [...answered(5)]]]);
  });

  it('completes a read-only request even if the session expires meanwhile', () => {
    const client = reader();
    client.propose();
    client.read();
    const expired = encodeAnswer({ kind: 'session-expired' });
    for (const replica of ['r0', 'r1', 'r2']) client.hear(replica, life + 3, expired);
    client.hearRead('r0', life + 1, answered(5));
    client.hearRead('r1', life + 1, answered(5));
    expect(answers(client.hearRead('r2', life + 1, answered(5)))).toEqual([[3, [...answered(5)]]]);
  });

  it('orders a read like a write when it gets no quorum of matching replies in time', () => {
    const client = reader();
    client.read();
    const [ordered] = requestsIn(client.later(100));
    expect(sequencesIn(ordered?.request)).toEqual([[1, 2, 2]]);
  });

  it('requires a quorum of replies for writes as well', () => {
    const client = reader();
    client.propose();
    client.hear('r0', life + 3, answered(7));
    expect(answers(client.hear('r1', life + 3, answered(7)))).toEqual([]);
    expect(answers(client.hear('r2', life + 3, answered(7)))).toEqual([[2, [7]]]);
  });

  it('reissues a write that only f + 1 replicas answered, and counts old and new replies together', () => {
    const client = reader();
    client.propose();
    client.hear('r0', life + 3, answered(7));
    const again = requestsIn(client.later(100));
    client.hear('r1', life + 3, answered(7));
    expect(requestsIn(client.later(200))[0]?.request).toBe(again[0]?.request);
    const renewed = requestsIn(client.later(400));
    expect(renewed.map(({ to, request }) => [to, request.body.number])).toEqual(
      voters.map((to) => [to, life + 4]),
    );
    expect(sequencesIn(renewed[0]?.request)).toEqual(sequencesIn(again[0]?.request));
    expect(answers(client.hear('r3', life + 4, answered(7)))).toEqual([[2, [7]]]);
    expect(client.state.sent).toEqual([]);
  });

  it('does not reissue a write while fewer than f + 1 replies match', () => {
    const client = reader();
    client.propose();
    client.hear('r0', life + 3, answered(7));
    client.hear('r1', life + 3, answered(8));
    const numbers = [100, 200, 400, 800].map((ms) => requestsIn(client.later(ms))[0]?.request.body.number);
    expect(numbers).toEqual([life + 3, life + 3, life + 3, life + 3]);
  });
});
