import {
  type AnyProtocol,
  type Exclusive,
  forgetOldest,
  type NodeId,
  type RunId,
  type Signed,
  sayingLengthMax,
} from '../../core/index.js';
import { readStatement, statementBytes } from '../../evidence/index.js';
import { evidenceSignatureBytesMax } from '../../trace/index.js';
import { type Frame, statementsPerFrameMax } from '../../wire/index.js';
import type { LabClock } from '../lab/lab-clock.js';
import type { Crypto } from '../ports.js';
import {
  type Contradiction,
  type Statement,
  Statements,
  type StatementsImage,
  statementBytesMax,
} from './statements.js';
import { type TokensImage, TokensOfEach } from './tokens.js';

export type EvidenceFrame = Extract<Frame, { kind: 'statementsWanted' | 'statements' }>;

export type EvidenceContext = {
  readonly self: NodeId;
  readonly room: string;
  readonly run: RunId;
  readonly voters: readonly NodeId[];
  readonly protocol: AnyProtocol;
  readonly crypto: Crypto;
  readonly clock: LabClock;
  readonly send: (to: NodeId, frame: EvidenceFrame) => void;
  readonly found: (contradiction: Contradiction) => void;
};

/**
 * Rate limits, per voter so that a Byzantine node cannot use up the budget of the others. One second of
 * equivocation yields more than enough evidence.
 */
const questionsPerSecond = 8;
const answersPerSecond = 8;
const checksPerSecond = 8;
/** Maximum number of dependencies remembered per voter. The oldest are evicted. */
const restsMax = 1_024;
/**
 * Maximum number of recently requested slots that are remembered: what all voters can trigger in one second.
 */
const askedMax = 1_024;
/**
 * Interval after which a slot may be requested again, because the request or all replies may have been lost.
 * In cluster ms.
 */
const askAgainMs = 500;

/** Records that the statement by `by` in `slot` depends on another node having signed `what`. */
type Resting = { readonly what: string; readonly by: NodeId; readonly slot: string };
/** A signer and a slot, in which that signer may make only one statement. */
type Slot = readonly [NodeId, string];

export type EvidenceImage = {
  readonly statements: StatementsImage;
  readonly rests: readonly (readonly [by: NodeId, slots: readonly (readonly [key: string, Resting])[]])[];
  readonly asked: readonly (readonly [key: string, atMs: number])[];
  readonly questions: TokensImage;
  readonly answers: TokensImage;
  readonly checks: TokensImage;
};

/**
 * Searches the signed messages that a run's server receives for equivocation: two conflicting statements by
 * one signer.
 *
 * A node that sends different statements to two halves of the cluster shows both to no single node. It is
 * exposed when other nodes' statements depend on different versions, at which point this runtime requests the
 * originals from its peers. No requests are sent while all nodes are correct, and no `Process` is involved.
 */
export class Evidence {
  readonly #context: EvidenceContext;
  readonly #statements = new Statements();
  /** The first dependency that each voter declared, by voter and then by the slot it depends on. */
  readonly #rests = new Map<NodeId, Map<string, Resting>>();
  /** The time at which each slot was last requested. */
  readonly #asked = new Map<string, number>();
  readonly #questions = new TokensOfEach(questionsPerSecond);
  readonly #answers = new TokensOfEach(answersPerSecond);
  readonly #checks = new TokensOfEach(checksPerSecond);

  constructor(context: EvidenceContext) {
    this.#context = context;
  }

  image(): EvidenceImage {
    return {
      statements: this.#statements.image(),
      rests: [...this.#rests].map(([by, slots]) => [by, [...slots]] as const),
      asked: [...this.#asked],
      questions: this.#questions.image(),
      answers: this.#answers.image(),
      checks: this.#checks.image(),
    };
  }

  restore({ statements, rests, asked, questions, answers, checks }: EvidenceImage): void {
    this.#statements.restore(statements);
    for (const [by, slots] of rests) this.#rests.set(by, new Map(slots));
    for (const [key, atMs] of asked) this.#asked.set(key, atMs);
    this.#questions.restore(questions);
    this.#answers.restore(answers);
    this.#checks.restore(checks);
  }

  /** Records the statements in a delivered message whose signatures have been verified. */
  heard(from: NodeId, message: unknown): void {
    for (const part of this.#context.protocol.signed?.partsOf(message) ?? []) {
      const said = this.#exclusive(part);
      if (said === null) continue;
      this.#hold(part.signer, said, () => this.#statementOf(part, from));
      if (said.rests !== undefined) this.#rest(part.signer, said, said.rests);
    }
  }

  /**
   * Handles a statement request or reply. `colluders` is non-empty if this node is Byzantine. It then
   * withholds its colluders' statements but otherwise replies normally, because silence would expose it.
   */
  receive(from: NodeId, frame: EvidenceFrame, club: readonly NodeId[] = []): void {
    const { voters, self } = this.#context;
    if (!voters.includes(from) || from === self) return;
    if (frame.kind === 'statementsWanted') this.#answer(from, frame, club);
    else if (club.length === 0)
      for (const [bytes, signature] of frame.statements) this.#check({ bytes, signature, from });
  }

  #exclusive(part: Signed<unknown>): Exclusive | null {
    const { protocol, voters } = this.#context;
    if (part.signature === null || !voters.includes(part.signer)) return null;
    const said = protocol.signed?.exclusive?.(part, voters) ?? null;
    return said === null || said.slot.length > sayingLengthMax ? null : said;
  }

  #statementOf(part: Signed<unknown>, from: NodeId): Statement {
    const { room, run } = this.#context;
    // Copy the signature, which is a view into a possibly large frame.
    return {
      bytes: statementBytes(room, run, part),
      signature: (part.signature ?? new Uint8Array()).slice(),
      from,
    };
  }

  #hold(signer: NodeId, said: Exclusive, make: () => Statement): void {
    const isNews = this.#statements.held(signer, said.slot) === undefined;
    const contradiction = this.#statements.hold(signer, said, make);
    const resting = this.#restingOn(keyOf(signer, said.slot));
    if (contradiction !== null) {
      this.#context.found(contradiction);
      // A colluder will have endorsed both versions, each to the nodes that received it, so request those
      // statements too.
      this.#ask(signer, resting.map(slotOf));
    }
    const other = resting.find(({ what }) => what !== said.what);
    if (isNews && other !== undefined) this.#ask(signer, [[signer, said.slot], slotOf(other)]);
  }

  /**
   * Records that a statement by `by` depends on another signer's statement, which may conflict with what this
   * or a third node received.
   */
  #rest(by: NodeId, { slot }: Exclusive, on: NonNullable<Exclusive['rests']>): void {
    if (on.signer === this.#context.self) return;
    const key = keyOf(on.signer, on.slot);
    const [first] = this.#restingOn(key);
    const resting = { what: on.what, by, slot };
    const own = this.#rests.get(by) ?? new Map<string, Resting>();
    this.#rests.set(by, own);
    if (!own.has(key)) remember(own, key, resting, restsMax);
    const before = this.#statements.held(on.signer, on.slot) ?? first;
    // Either the signer equivocated or `by` cites a statement that was never made. Request both.
    if (before !== undefined && before.what !== on.what)
      this.#ask(by, [[on.signer, on.slot], slotOf(resting)]);
  }

  #restingOn(key: string): readonly Resting[] {
    return [...this.#rests.values()].flatMap((slots) => slots.get(key) ?? []);
  }

  /**
   * Requests slots from all other voters. The request counts against the rate limit of `cause`, whose
   * statement triggered it.
   */
  #ask(because: NodeId, slots: readonly Slot[]): void {
    const { voters, self, run, clock, send } = this.#context;
    const nowMs = clock.nowMs();
    const isOpen = ([node, name]: Slot): boolean => {
      const lastMs = this.#asked.get(keyOf(node, name));
      return (
        node !== self &&
        !this.#statements.isProven(node, name) &&
        (lastMs === undefined || nowMs - lastMs >= askAgainMs)
      );
    };
    const open = slots.filter(isOpen).slice(0, statementsPerFrameMax);
    if (open.length === 0 || !this.#questions.spend(because, nowMs)) return;
    for (const [node, name] of open) {
      this.#asked.delete(keyOf(node, name));
      remember(this.#asked, keyOf(node, name), nowMs, askedMax);
    }
    for (const to of voters) if (to !== self) send(to, { kind: 'statementsWanted', run, slots: open });
  }

  #answer(
    to: NodeId,
    { slots }: Extract<EvidenceFrame, { kind: 'statementsWanted' }>,
    club: readonly NodeId[],
  ): void {
    const { run, clock, send } = this.#context;
    const statements = slots.flatMap(([signer, slot]) => {
      const held = club.includes(signer) ? undefined : this.#statements.held(signer, slot);
      return held === undefined ? [] : [[held.statement.bytes, held.statement.signature] as const];
    });
    if (statements.length === 0 || !this.#answers.spend(to, clock.nowMs())) return;
    send(to, { kind: 'statements', run, statements: statements.slice(0, statementsPerFrameMax) });
  }

  /** Records a statement from a peer's reply if it was requested, is new and has a valid signature. */
  #check(statement: Statement): void {
    const { crypto, clock } = this.#context;
    const read = this.#read(statement);
    if (read === null) return;
    const { signer, said } = read;
    if (!this.#asked.has(keyOf(signer, said.slot)) || this.#statements.isProven(signer, said.slot)) return;
    if (this.#statements.held(signer, said.slot)?.what === said.what) return;
    if (!this.#checks.spend(statement.from, clock.nowMs())) return;
    const copy = { ...statement, bytes: statement.bytes.slice(), signature: statement.signature.slice() };
    crypto.verify(signer, copy.bytes, copy.signature, (holds) => {
      if (holds) this.#hold(signer, said, () => copy);
    });
  }

  #read({ bytes, signature }: Statement): { readonly signer: NodeId; readonly said: Exclusive } | null {
    if (bytes.length > statementBytesMax || signature.length > evidenceSignatureBytesMax) return null;
    const part = readStatement(bytes, this.#context.room, this.#context.run);
    const said = part === null ? null : this.#exclusive({ ...part, signature });
    return part === null || said === null ? null : { signer: part.signer, said };
  }
}

function slotOf({ by, slot }: Resting): Slot {
  return [by, slot];
}

function keyOf(signer: NodeId, slot: string): string {
  return `${signer} ${slot}`;
}

function remember<Value>(map: Map<string, Value>, key: string, value: Value, most: number): void {
  map.set(key, value);
  forgetOldest(map, most);
}
