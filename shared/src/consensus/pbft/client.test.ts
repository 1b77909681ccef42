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

describe('the client (4.1)', () => {
  it('opens a session first, and says nothing before this life’s number is durable', () => {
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

  it('opens one, too, where it is asked for nothing else', () => {
    const client = new Client();
    const effects = client.propose(new Uint8Array());
    expect(sequencesIn(requestsIn(effects)[0]?.request)).toEqual(['openSession']);
    expect(effects).toContainEqual({ type: 'reply', request: 1, result: new Uint8Array() });
    client.hear('r0', life + 1, opened);
    client.hear('r1', life + 1, opened);
    expect(requestsIn(client.propose(new Uint8Array()))).toEqual([]);
    expect(sequencesIn(requestsIn(client.propose())[0]?.request)).toEqual([[1, 1, 1]]);
  });

  it('keeps to the opening of its session while commands wait for it, though its answer takes longer than a command has', () => {
    const client = new Client({ requestTimeoutMs: 5_000 });
    client.propose();
    client.later(4_000);
    client.propose();
    expect(answers(client.later(1_000))).toEqual([[1, 'timeout']]);
    client.hear('r0', life + 1, opened);
    expect(sequencesIn(requestsIn(client.hear('r1', life + 1, opened))[0]?.request)).toEqual([[1, 1, 1]]);
  });

  it('numbers its requests anew in each life, so that no late answer is taken for one of this', () => {
    const client = new Client({}, { incarnation: 6 });
    const ops = [{ kind: 'set', key: 'incarnation', value: 7 }];
    expect(client.begun).toEqual([{ type: 'persist', write: 1, ops }]);
    expect(requestsIn(client.propose())[0]?.request.body.number).toBe(7 * life + 1);
  });

  it('believes f + 1 equal answers of replicas, and none that one of them alone repeats', () => {
    const client = ready();
    client.propose();
    for (let i = 0; i < 5; i++) expect(answers(client.hear('r3', life + 3, answered(9)))).toEqual([]);
    expect(answers(client.hear('stranger', life + 3, answered(9)))).toEqual([]);
    expect(answers(client.hear('r0', life + 3, answered(7)))).toEqual([]);
    expect(answers(client.hear('r2', life + 3, answered(7)))).toEqual([[2, [7]]]);
    expect(answers(client.hear('r1', life + 3, answered(7)))).toEqual([]);
  });

  it('believes tentative answers once a quorum gives them', () => {
    const client = ready();
    client.propose();
    expect(answers(client.hear('r0', life + 3, answered(7), { tentative: true }))).toEqual([]);
    expect(answers(client.hear('r1', life + 3, answered(7), { tentative: true }))).toEqual([]);
    expect(answers(client.hear('r2', life + 3, answered(7)))).toEqual([[2, [7]]]);
  });

  it('counts tentative answers of one view: only there a batch has prepared at a quorum', () => {
    const client = ready();
    client.propose();
    client.hear('r0', life + 3, answered(7), { tentative: true, view: 0 });
    client.hear('r1', life + 3, answered(7), { tentative: true, view: 1 });
    expect(answers(client.hear('r2', life + 3, answered(7), { tentative: true, view: 1 }))).toEqual([]);
    expect(answers(client.hear('r3', life + 3, answered(7), { tentative: true, view: 1 }))).toEqual([
      [2, [7]],
    ]);
  });

  it('asks all replicas the very same again when no answer comes, less and less often', () => {
    const client = ready({ retryMinMs: 100, retryMaxMs: 300 });
    const [first] = requestsIn(client.propose());
    expect(first?.to).toBe('r0');
    const again = requestsIn(client.later(100));
    expect(again.map(({ to }) => to)).toEqual(voters);
    expect(again.every(({ request }) => request === first?.request)).toBe(true);
    expect(requestsIn(client.later(150))).toEqual([]);
    expect(requestsIn(client.later(50))).toHaveLength(4);
  });

  it('turns to the primary of the view that f + 1 have reached, whatever one says', () => {
    const client = ready();
    client.hear('r3', life + 99, answered(0), { view: 7 });
    expect(requestsIn(client.propose())[0]?.to).toBe('r0');
    for (const from of ['r0', 'r1']) client.hear(from, life + 3, answered(1));
    client.hear('r2', life + 99, answered(0), { view: 2 });
    expect(requestsIn(client.propose())[0]?.to).toBe('r2');
  });

  it('asks all at once where its link to the primary is gone', () => {
    const client = ready();
    client.propose();
    expect(
      requestsIn(client.step({ type: 'peerDown', now: client.nowMs, peer: 'r0' })).map(({ to }) => to),
    ).toEqual(voters);
    for (const from of ['r1', 'r2']) client.hear(from, life + 3, answered(1));
    expect(requestsIn(client.propose()).map(({ to }) => to)).toEqual(voters);
  });

  it('has one request on its way, and what comes meanwhile goes together, under one signature', () => {
    const client = ready();
    expect(requestsIn(client.propose())).toHaveLength(1);
    for (let i = 0; i < 3; i++) expect(requestsIn(client.propose())).toEqual([]);
    client.hear('r0', life + 3, answered(1));
    const [next, ...more] = requestsIn(client.hear('r1', life + 3, answered(1)));
    // Each says which answers are still waited for, so that the store may forget the others.
    expect(sequencesIn(next?.request)).toEqual([
      [1, 3, 3],
      [1, 4, 3],
      [1, 5, 3],
    ]);
    expect(more).toEqual([]);
  });

  it('gives up after its deadline, with a `timeout`, since it may still be carried out', () => {
    const client = ready({ requestTimeoutMs: 5_000 });
    client.propose();
    expect(answers(client.later(5_000))).toEqual([[2, 'timeout']]);
    expect(client.state.sent).toEqual([]);
  });

  it('refuses what its session’s end leaves unknown, and opens another', () => {
    const client = ready();
    for (let i = 0; i < 3; i++) client.propose();
    for (const from of ['r0', 'r1']) client.hear(from, life + 3, answered(1));
    client.propose();
    const expired = encodeAnswer({ kind: 'session-expired' });
    client.hear('r0', life + 4, expired);
    const effects = client.hear('r1', life + 4, expired);
    // The fifth was never sent: it goes into the new session.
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

  it('refuses more than its bounds', () => {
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

describe('reads of the stores (5.1.3)', () => {
  const reader = (): Client => ready({ readOnlyOptimisation: true, retryMinMs: 100 });

  it('go to all replicas, and take a quorum of equal answers', () => {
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

  it('go on where a session has expired meanwhile', () => {
    const client = reader();
    client.propose();
    client.read();
    const expired = encodeAnswer({ kind: 'session-expired' });
    for (const replica of ['r0', 'r1', 'r2']) client.hear(replica, life + 3, expired);
    client.hearRead('r0', life + 1, answered(5));
    client.hearRead('r1', life + 1, answered(5));
    expect(answers(client.hearRead('r2', life + 1, answered(5)))).toEqual([[3, [...answered(5)]]]);
  });

  it('are ordered like writes where the stores do not agree', () => {
    const client = reader();
    client.read();
    const [ordered] = requestsIn(client.later(100));
    expect(sequencesIn(ordered?.request)).toEqual([[1, 2, 2]]);
  });

  it('make writes wait for a quorum, too: f + 1 may be all that have carried one out', () => {
    const client = reader();
    client.propose();
    client.hear('r0', life + 3, answered(7));
    expect(answers(client.hear('r1', life + 3, answered(7)))).toEqual([]);
    expect(answers(client.hear('r2', life + 3, answered(7)))).toEqual([[2, [7]]]);
  });

  it('make a write that only f + 1 answer a new request, whose answers count with theirs: who is missing may have left the view', () => {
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

  it('leave a write its number while fewer than f + 1 answer, who would not wait for a new one any more than they do', () => {
    const client = reader();
    client.propose();
    client.hear('r0', life + 3, answered(7));
    client.hear('r1', life + 3, answered(8));
    const numbers = [100, 200, 400, 800].map((ms) => requestsIn(client.later(ms))[0]?.request.body.number);
    expect(numbers).toEqual([life + 3, life + 3, life + 3, life + 3]);
  });
});
