import { describe, expect, it } from 'vitest';
import {
  type AnyProtocol,
  type Exclusive,
  type NodeId,
  type Signed,
  sayingLengthMax,
} from '../../core/index.js';
import { statementBytes } from '../../evidence/index.js';
import { oracle } from '../../sim/oracle.js';
import { Scheduler } from '../../sim/scheduler.js';
import { toyProtocol } from '../../sim/testing/index.js';
import { evidenceSignatureBytesMax } from '../../trace/index.js';
import { statementsPerFrameMax } from '../../wire/index.js';
import { LabClock } from '../lab/lab-clock.js';
import { Evidence, type EvidenceFrame } from './evidence.js';
import type { Contradiction } from './statements.js';

type Said = Signed<Exclusive & { readonly more?: string }>;
/** A protocol whose messages are lists of statements that name their own slots. */
const protocol: AnyProtocol = {
  ...toyProtocol,
  signed: { partsOf: (message) => message as Said[], exclusive: ({ body }) => body as Exclusive },
};
const voters = ['me', 'a', 'b', 'c'];

function said(signer: NodeId, slot: string, what: string, on?: readonly [NodeId, string, string]): Said {
  const rests = on && { signer: on[0], slot: on[1], what: on[2] };
  const body = { slot, what, ...(rests && { rests }) };
  return { signer, instance: 'server', statement: 'said', body, signature: Uint8Array.of(1) };
}

/** One evidence collector, with a record of the frames it sends and the signatures it verifies. */
class Desk {
  readonly #scheduler = new Scheduler();
  readonly sent: (readonly [to: NodeId, frame: EvidenceFrame])[] = [];
  readonly found: Contradiction[] = [];
  readonly checked: NodeId[] = [];
  readonly evidence = new Evidence({
    self: 'me',
    room: 'room',
    run: 'run1',
    voters,
    protocol,
    crypto: {
      ...oracle('me'),
      verify: (signer, bytes, signature, done) => {
        this.checked.push(signer);
        oracle('me').verify(signer, bytes, signature, done);
      },
    },
    clock: new LabClock(this.#scheduler.clock(() => true)),
    send: (to, frame) => this.sent.push([to, frame]),
    found: (contradiction) => this.found.push(contradiction),
  });

  hear(...statements: readonly Said[]): void {
    this.evidence.heard('b', statements);
  }

  /** Delivers statements from another runtime, each signed by its signer unless `by` forges it. */
  tell(from: NodeId, statements: readonly Said[], by?: NodeId, room = 'room'): void {
    const told = statements.map((statement) => {
      const bytes = statementBytes(room, 'run1', statement);
      let signature = new Uint8Array();
      oracle(by ?? statement.signer).sign(bytes, (made) => {
        signature = new Uint8Array(made);
      });
      return [bytes, signature] as const;
    });
    this.evidence.receive(from, { kind: 'statements', run: 'run1', statements: told });
  }

  /** Returns the slots of each request sent since the last call. */
  asked(): string[] {
    return this.sent.splice(0).flatMap(([to, frame]) => {
      if (to !== 'a' || frame.kind !== 'statementsWanted') return [];
      return [frame.slots.map(([node, slot]) => `${node} ${slot}`).join()];
    });
  }

  wait(ms: number): void {
    this.#scheduler.schedule(ms, () => undefined);
    while (this.#scheduler.runNext(Number.POSITIVE_INFINITY));
  }
}

/**
 * Creates a collector that holds a statement by `a` and one by `b` that depends on a different version of it.
 */
function asking(): Desk {
  const desk = new Desk();
  desk.hear(said('a', 'one', 'x'), said('b', 'vote', 'y', ['a', 'one', 'y']));
  return desk;
}

describe('requesting statements', () => {
  it('asks all other voters for both a statement and the one that depends on a different version', () => {
    const desk = asking();
    const slots = [
      ['a', 'one'],
      ['b', 'vote'],
    ];
    expect(desk.sent).toEqual(
      ['a', 'b', 'c'].map((to) => [to, { kind: 'statementsWanted', run: 'run1', slots }]),
    );
  });

  it('ignores its own statements, unsigned statements, non-voters and overlong slots', () => {
    const desk = new Desk();
    desk.hear(said('a', 'v', 'x', ['me', 'one', 'x']), said('b', 'v', 'y', ['me', 'one', 'y']));
    desk.hear(said('stranger', 'one', 'x'), said('stranger', 'one', 'y'));
    desk.hear({ ...said('a', 'one', 'x'), signature: null }, said('a', 'one', 'y'));
    const long = 's'.repeat(sayingLengthMax + 1);
    desk.hear(said('a', long, 'x'), said('a', long, 'y'));
    expect([desk.asked(), desk.found]).toEqual([[], []]);
    const fits = long.slice(1);
    desk.hear(said('a', fits, 'x'), said('a', fits, 'y'));
    expect(desk.found).toMatchObject([{ signer: 'a', slot: fits }]);
  });

  it('repeats a request after 500 ms until the equivocation is proven', () => {
    const desk = asking();
    const again = (ms: number): string[] => {
      desk.asked();
      desk.wait(ms);
      desk.hear(said('b', 'vote', 'y', ['a', 'one', 'y']));
      return desk.asked();
    };
    expect([again(499), again(1)]).toEqual([[], ['a one,b vote']]);
    desk.hear(said('a', 'one', 'y'));
    expect(desk.found).toHaveLength(1);
    expect(again(600)).toEqual(['b vote']);
  });

  it('sends at most eight requests per second for each voter that triggers them', () => {
    const desk = new Desk();
    for (let i = 0; i < 9; i++) desk.hear(said('a', `${i}`, 'x'));
    for (let i = 0; i < 9; i++) desk.hear(said('b', `v${i}`, 'y', ['a', `${i}`, 'y']));
    expect(desk.asked()).toHaveLength(8);
    desk.hear(said('c', 'v', 'y', ['a', '8', 'y']));
    expect(desk.asked()).toEqual(['a 8,c v']);
  });
});

describe('replying to statement requests', () => {
  const ask = (desk: Desk, from: NodeId, ...slots: readonly (readonly [NodeId, string])[]): number[] => {
    desk.sent.length = 0;
    desk.evidence.receive(from, { kind: 'statementsWanted', run: 'run1', slots });
    return desk.sent.map(([, frame]) => (frame.kind === 'statements' ? frame.statements.length : 0));
  };

  it('replies only to voters, with as many stored statements as fit in one frame', () => {
    const desk = new Desk();
    const slots = Array.from({ length: statementsPerFrameMax + 1 }, (_, i) => ['a', `${i}`] as const);
    expect(ask(desk, 'b', ...slots)).toEqual([]);
    for (const [signer, slot] of slots) desk.hear(said(signer, slot, 'x'));
    expect(ask(desk, 'b', ['a', '0'], ['c', '0'])).toEqual([1]);
    expect(ask(desk, 'b', ...slots)).toEqual([statementsPerFrameMax]);
    for (const nobody of ['stranger', 'me']) expect(ask(desk, nobody, ['a', '0'])).toEqual([]);
  });

  it('replies to each voter at most eight times per second', () => {
    const desk = new Desk();
    desk.hear(said('a', 'one', 'x'));
    const answers = (from: NodeId): number =>
      Array.from({ length: 20 }, () => ask(desk, from, ['a', 'one']).length).filter((sent) => sent > 0)
        .length;
    expect([answers('b'), answers('c')]).toEqual([8, 8]);
    desk.wait(500);
    expect(answers('b')).toBe(4);
  });
});

describe('statements received from another runtime', () => {
  it('are verified only if new and requested, and accepted only with a valid signature', () => {
    const desk = asking();
    desk.tell('c', [said('a', 'one', 'x'), said('a', 'other', 'y')]);
    desk.tell('c', [said('a', 'one', 'y')], undefined, 'another room');
    expect(desk.checked).toEqual([]);
    desk.tell('c', [said('a', 'one', 'y')], 'c');
    expect([desk.checked, desk.found]).toEqual([['a'], []]);
    desk.tell('c', [said('a', 'one', 'y')]);
    expect(desk.found).toMatchObject([{ signer: 'a', statements: [{ from: 'b' }, { from: 'c' }] }]);
    desk.tell('c', [said('a', 'one', 'z')]);
    expect(desk.checked).toEqual(['a', 'a']);
  });

  it('are verified at most eight times per second for each sender', () => {
    const desk = asking();
    for (let i = 0; i < 20; i++) desk.tell('c', [said('a', 'one', `${i}`)], 'c');
    expect(desk.checked).toHaveLength(8);
    desk.tell('b', [said('a', 'one', 'y')]);
    expect(desk.found).toHaveLength(1);
  });

  it('are ignored if the statement or signature is too large', () => {
    const desk = asking();
    const large = said('a', 'one', 'y');
    desk.tell('c', [{ ...large, body: { ...large.body, more: 'x'.repeat(2_048) } }]);
    const bytes = statementBytes('room', 'run1', large);
    const signature = new Uint8Array(evidenceSignatureBytesMax + 1);
    desk.evidence.receive('c', { kind: 'statements', run: 'run1', statements: [[bytes, signature]] });
    expect(desk.checked).toEqual([]);
  });
});
