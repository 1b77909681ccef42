import {
  type AnyProtocol,
  maxClaimLength,
  type NodeId,
  type Signed,
  type SignedClaim,
} from '@quorate/protocols/core';
import { createIdealisedCrypto } from '@quorate/simulator/cluster/crypto.js';
import { toyProtocol } from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import { encodeStatement } from '../../evidence/index.js';
import { maxEvidenceSignatureBytes } from '../../trace/index.js';
import { Scheduler } from '../../util/index.js';
import { maxSignedStatementsPerFrame } from '../../wire/index.js';
import { ClusterClock } from '../time/cluster-clock.js';
import { EvidenceCollector, type EvidenceFrame } from './evidence.js';
import type { EquivocationProof } from './statements.js';

type TestStatement = Signed<SignedClaim & { readonly more?: string }>;
/**
 * A test protocol whose messages are lists of signed statements. Each statement names its own subject (slot).
 */
const protocol: AnyProtocol = {
  ...toyProtocol,
  signed: {
    statementsIn: (message) => message as TestStatement[],
    claimOf: ({ body }) => body as SignedClaim,
  },
};
const voters = ['me', 'a', 'b', 'c'];

function signedClaim(
  signer: NodeId,
  slot: string,
  what: string,
  on?: readonly [NodeId, string, string],
): TestStatement {
  const basis = on && { signer: on[0], slot: on[1], what: on[2] };
  const body = { slot, what, ...(basis && { basis }) };
  return { signer, instance: 'server', statement: 'said', body, signature: Uint8Array.of(1) };
}

/** One evidence collector, with a record of the frames it sends and the signatures it verifies. */
class CollectorFixture {
  readonly #scheduler = new Scheduler();
  readonly sent: (readonly [to: NodeId, frame: EvidenceFrame])[] = [];
  readonly found: EquivocationProof[] = [];
  readonly checked: NodeId[] = [];
  readonly evidence = new EvidenceCollector({
    self: 'me',
    room: 'room',
    run: 'run1',
    voters,
    protocol,
    crypto: {
      ...createIdealisedCrypto('me'),
      verify: (signer, bytes, signature, done) => {
        this.checked.push(signer);
        createIdealisedCrypto('me').verify(signer, bytes, signature, done);
      },
    },
    clock: new ClusterClock(this.#scheduler.clock(() => true)),
    send: (to, frame) => this.sent.push([to, frame]),
    onEvidence: (contradiction) => this.found.push(contradiction),
  });

  deliver(...statements: readonly TestStatement[]): void {
    this.evidence.observe('b', statements);
  }

  /**
   * Delivers a peer's reply that contains the given signed statements. If `by` is set, that node forges the
   * signatures.
   */
  replyFrom(from: NodeId, statements: readonly TestStatement[], by?: NodeId, room = 'room'): void {
    const encoded = statements.map((statement) => {
      const bytes = encodeStatement(room, 'run1', statement);
      let signature = new Uint8Array();
      createIdealisedCrypto(by ?? statement.signer).sign(bytes, (made) => {
        signature = new Uint8Array(made);
      });
      return [bytes, signature] as const;
    });
    this.evidence.receive(from, { kind: 'statements', run: 'run1', statements: encoded });
  }

  /** Returns what each request for evidence has asked for since the last call. */
  takeRequests(): string[] {
    return this.sent.splice(0).flatMap(([to, frame]) => {
      if (to !== 'a' || frame.kind !== 'statementRequest') return [];
      return [frame.slots.map(([node, slot]) => `${node} ${slot}`).join()];
    });
  }

  wait(ms: number): void {
    this.#scheduler.schedule(ms, () => undefined);
    while (this.#scheduler.runNext(Number.POSITIVE_INFINITY));
  }
}

/**
 * Creates an evidence collector that holds two statements: one signed by `a`, and one signed by `b` that
 * cites a conflicting statement of `a`.
 */
function fixtureWithConflict(): CollectorFixture {
  const fixture = new CollectorFixture();
  fixture.deliver(signedClaim('a', 'one', 'x'), signedClaim('b', 'vote', 'y', ['a', 'one', 'y']));
  return fixture;
}

describe('asking peers for signed evidence of equivocation', () => {
  it('asks all other voters when one signed message cites a conflicting version of another', () => {
    const fixture = fixtureWithConflict();
    const slots = [
      ['a', 'one'],
      ['b', 'vote'],
    ];
    expect(fixture.sent).toEqual(
      ['a', 'b', 'c'].map((to) => [to, { kind: 'statementRequest', run: 'run1', slots }]),
    );
  });

  it('asks for a vote that arrives after the proposal that it cites has been proven to conflict', () => {
    const fixture = fixtureWithConflict();
    fixture.replyFrom('b', [signedClaim('a', 'one', 'y')]);
    fixture.takeRequests();
    fixture.deliver(signedClaim('c', 'vote', 'x', ['a', 'one', 'x']));
    expect(fixture.takeRequests()).toEqual(['c vote']);
  });

  it('ignores messages that are unsigned, malformed, from a non-voter or from the node itself', () => {
    const fixture = new CollectorFixture();
    fixture.deliver(
      signedClaim('a', 'v', 'x', ['me', 'one', 'x']),
      signedClaim('b', 'v', 'y', ['me', 'one', 'y']),
    );
    fixture.deliver(signedClaim('stranger', 'one', 'x'), signedClaim('stranger', 'one', 'y'));
    fixture.deliver({ ...signedClaim('a', 'one', 'x'), signature: null }, signedClaim('a', 'one', 'y'));
    const long = 's'.repeat(maxClaimLength + 1);
    fixture.deliver(signedClaim('a', long, 'x'), signedClaim('a', long, 'y'));
    expect([fixture.takeRequests(), fixture.found]).toEqual([[], []]);
    const fits = long.slice(1);
    fixture.deliver(signedClaim('a', fits, 'x'), signedClaim('a', fits, 'y'));
    expect(fixture.found).toMatchObject([{ signer: 'a', slot: fits }]);
  });

  it('repeats a request after 500 ms until the equivocation is proven', () => {
    const fixture = fixtureWithConflict();
    const again = (ms: number): string[] => {
      fixture.takeRequests();
      fixture.wait(ms);
      fixture.deliver(signedClaim('b', 'vote', 'y', ['a', 'one', 'y']));
      return fixture.takeRequests();
    };
    expect([again(499), again(1)]).toEqual([[], ['a one,b vote']]);
    fixture.deliver(signedClaim('a', 'one', 'y'));
    expect(fixture.found).toHaveLength(1);
    expect(again(600)).toEqual(['b vote']);
  });

  it('sends at most eight requests per second for each voter that triggers them', () => {
    const fixture = new CollectorFixture();
    for (let i = 0; i < 9; i++) fixture.deliver(signedClaim('a', `${i}`, 'x'));
    for (let i = 0; i < 9; i++) fixture.deliver(signedClaim('b', `v${i}`, 'y', ['a', `${i}`, 'y']));
    expect(fixture.takeRequests()).toHaveLength(8);
    fixture.deliver(signedClaim('c', 'v', 'y', ['a', '8', 'y']));
    expect(fixture.takeRequests()).toEqual(['a 8,c v']);
  });
});

describe('replying to requests for signed evidence', () => {
  const ask = (
    fixture: CollectorFixture,
    from: NodeId,
    ...slots: readonly (readonly [NodeId, string])[]
  ): number[] => {
    fixture.sent.length = 0;
    fixture.evidence.receive(from, { kind: 'statementRequest', run: 'run1', slots });
    return fixture.sent.map(([, frame]) => (frame.kind === 'statements' ? frame.statements.length : 0));
  };

  it('replies only to requests from voters', () => {
    const fixture = new CollectorFixture();
    const slots = Array.from({ length: maxSignedStatementsPerFrame + 1 }, (_, i) => ['a', `${i}`] as const);
    expect(ask(fixture, 'b', ...slots)).toEqual([]);
    for (const [signer, slot] of slots) fixture.deliver(signedClaim(signer, slot, 'x'));
    expect(ask(fixture, 'b', ['a', '0'], ['c', '0'])).toEqual([1]);
    expect(ask(fixture, 'b', ...slots)).toEqual([maxSignedStatementsPerFrame]);
    for (const nonVoter of ['stranger', 'me']) expect(ask(fixture, nonVoter, ['a', '0'])).toEqual([]);
  });

  it('replies to each voter at most eight times per second', () => {
    const fixture = new CollectorFixture();
    fixture.deliver(signedClaim('a', 'one', 'x'));
    const answers = (from: NodeId): number =>
      Array.from({ length: 20 }, () => ask(fixture, from, ['a', 'one']).length).filter((sent) => sent > 0)
        .length;
    expect([answers('b'), answers('c')]).toEqual([8, 8]);
    fixture.wait(500);
    expect(answers('b')).toBe(4);
  });
});

describe('signed statements that a peer sends as evidence', () => {
  it('are accepted only if they were requested and have a valid signature', () => {
    const fixture = fixtureWithConflict();
    fixture.replyFrom('c', [signedClaim('a', 'one', 'x'), signedClaim('a', 'other', 'y')]);
    fixture.replyFrom('c', [signedClaim('a', 'one', 'y')], undefined, 'another room');
    expect(fixture.checked).toEqual([]);
    fixture.replyFrom('c', [signedClaim('a', 'one', 'y')], 'c');
    expect([fixture.checked, fixture.found]).toEqual([['a'], []]);
    fixture.replyFrom('c', [signedClaim('a', 'one', 'y')]);
    expect(fixture.found).toMatchObject([{ signer: 'a', statements: [{ from: 'b' }, { from: 'c' }] }]);
    fixture.replyFrom('c', [signedClaim('a', 'one', 'z')]);
    expect(fixture.checked).toEqual(['a', 'a']);
  });

  it('are verified at most eight times per second for each sender', () => {
    const fixture = fixtureWithConflict();
    for (let i = 0; i < 20; i++) fixture.replyFrom('c', [signedClaim('a', 'one', `${i}`)], 'c');
    expect(fixture.checked).toHaveLength(8);
    fixture.replyFrom('b', [signedClaim('a', 'one', 'y')]);
    expect(fixture.found).toHaveLength(1);
  });

  it('are ignored if the statement or signature is too large', () => {
    const fixture = fixtureWithConflict();
    const large = signedClaim('a', 'one', 'y');
    fixture.replyFrom('c', [{ ...large, body: { ...large.body, more: 'x'.repeat(2_048) } }]);
    const bytes = encodeStatement('room', 'run1', large);
    const signature = new Uint8Array(maxEvidenceSignatureBytes + 1);
    fixture.evidence.receive('c', { kind: 'statements', run: 'run1', statements: [[bytes, signature]] });
    expect(fixture.checked).toEqual([]);
  });
});
