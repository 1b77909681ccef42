import {
  type AnyProtocol,
  evictOldest,
  KeyedTokenBuckets,
  maxClaimLength,
  type NodeId,
  type RunId,
  type Signed,
  type SignedClaim,
} from '@quorate/protocols/core';
import { decodeStatement, encodeStatement } from '../../evidence/index.js';
import { maxEvidenceSignatureBytes } from '../../trace/index.js';
import { type Frame, maxSignedStatementsPerFrame } from '../../wire/index.js';
import type { Crypto } from '../ports.js';
import type { ClusterClock } from '../time/cluster-clock.js';
import {
  type EquivocationProof,
  maxStatementBytes,
  type SignedStatement,
  StatementStore,
} from './statements.js';

export type EvidenceFrame = Extract<Frame, { kind: 'statementRequest' | 'statements' }>;

export type EvidenceCollectorDependencies = {
  readonly self: NodeId;
  readonly room: string;
  readonly run: RunId;
  readonly voters: readonly NodeId[];
  readonly protocol: AnyProtocol;
  readonly crypto: Crypto;
  readonly clock: ClusterClock;
  readonly send: (to: NodeId, frame: EvidenceFrame) => void;
  readonly onEvidence: (contradiction: EquivocationProof) => void;
};

/**
 * Maximum number of requests for evidence of equivocation that one voter's messages can trigger per second.
 * The limit is per voter, so that a Byzantine node cannot use up the budget of the others.
 */
const requestsPerSecond = 8;
const repliesPerSecond = 8;
const verificationsPerSecond = 8;
/**
 * Maximum number of dependencies (references from one signed statement to another) remembered per voter. The
 * oldest are evicted.
 */
const maxDependencies = 1_024;
/**
 * Maximum number of recently requested statements that are remembered in order to avoid repeated requests. It
 * equals the number that all voters together can trigger in one second.
 */
const maxRequestedSlots = 1_024;
/**
 * Time after which a signed statement may be requested again, in cluster ms, because the request or all
 * replies may have been lost.
 */
const requestRetryMs = 500;

/**
 * A reference from one signed message to another, such as from a vote to the proposal that it supports. Node
 * `by` made the reference in its message on the subject `slot`. `what` is the value that it cited.
 */
type Dependency = { readonly what: string; readonly by: NodeId; readonly slot: string };
/**
 * A signer and the name of a subject (slot), such as its vote in one view, for which it may sign only one
 * statement.
 */
type Slot = readonly [NodeId, string];

/**
 * Collects proof of equivocation: two conflicting messages signed by the same node.
 *
 * An equivocating leader may send each version to a different half of the cluster, so that no node receives
 * both. The other nodes' votes then cite different versions. When the collector sees this, it asks its peers
 * for the signed originals.
 */
export class EvidenceCollector {
  private readonly context: EvidenceCollectorDependencies;
  private readonly statements = new StatementStore();
  /**
   * The signed messages that each voter has cited, such as the proposals that it voted for. Only the first
   * citation of each is kept.
   */
  private readonly dependencies = new Map<NodeId, Map<string, Dependency>>();
  /**
   * The time at which this node last asked its peers for each signed statement, keyed by its signer and
   * subject.
   */
  private readonly requestedAtMs = new Map<string, number>();
  private readonly requestLimiter = new KeyedTokenBuckets({
    burst: requestsPerSecond,
    perSecond: requestsPerSecond,
  });
  private readonly replyLimiter = new KeyedTokenBuckets({
    burst: repliesPerSecond,
    perSecond: repliesPerSecond,
  });
  private readonly verificationLimiter = new KeyedTokenBuckets({
    burst: verificationsPerSecond,
    perSecond: verificationsPerSecond,
  });

  constructor(context: EvidenceCollectorDependencies) {
    this.context = context;
  }

  /** Records the statements in a delivered message whose signatures have been verified. */
  observe(from: NodeId, message: unknown): void {
    for (const part of this.context.protocol.signed?.statementsIn(message) ?? []) {
      const claim = this.exclusive(part);
      if (claim === null) continue;
      this.record(part.signer, claim, () => this.statementOf(part, from));
      if (claim.basis !== undefined) this.recordDependency(part.signer, claim, claim.basis);
    }
  }

  /**
   * Handles a peer's request for signed evidence, or its reply. If this node is Byzantine, it withholds
   * evidence against the nodes in `colluders`.
   */
  receive(from: NodeId, frame: EvidenceFrame, colluders: readonly NodeId[] = []): void {
    const { voters, self } = this.context;
    if (!voters.includes(from) || from === self) return;
    if (frame.kind === 'statementRequest') this.reply(from, frame, colluders);
    else if (colluders.length === 0)
      for (const [bytes, signature] of frame.statements) this.verifyAndRecord({ bytes, signature, from });
  }

  private exclusive(part: Signed<unknown>): SignedClaim | null {
    const { protocol, voters } = this.context;
    if (part.signature === null || !voters.includes(part.signer)) return null;
    const claim = protocol.signed?.claimOf?.(part, voters) ?? null;
    return claim === null || claim.slot.length > maxClaimLength ? null : claim;
  }

  private statementOf(part: Signed<unknown>, from: NodeId): SignedStatement {
    const { room, run } = this.context;
    // Copy the signature, which is a view into a possibly large frame.
    return {
      bytes: encodeStatement(room, run, part),
      signature: (part.signature ?? new Uint8Array()).slice(),
      from,
    };
  }

  private record(signer: NodeId, claim: SignedClaim, make: () => SignedStatement): void {
    const isNew = this.statements.get(signer, claim.slot) === undefined;
    const contradiction = this.statements.add(signer, claim, make);
    const dependents = this.dependentsOf(keyOf(signer, claim.slot));
    if (contradiction !== null) {
      this.context.onEvidence(contradiction);
      // A colluder will have endorsed both versions, each to the nodes that received it, so request those
      // statements too.
      this.requestStatements(signer, dependents.map(slotOf));
    }
    const other = dependents.find(({ what }) => what !== claim.what);
    if (isNew && other !== undefined) this.requestStatements(signer, [[signer, claim.slot], slotOf(other)]);
  }

  /**
   * Records that node `by` has cited another node's signed statement, and checks the cited value for
   * conflicts.
   */
  private recordDependency(by: NodeId, { slot }: SignedClaim, on: NonNullable<SignedClaim['basis']>): void {
    if (on.signer === this.context.self) return;
    const key = keyOf(on.signer, on.slot);
    const [first] = this.dependentsOf(key);
    const dependents = { what: on.what, by, slot };
    const own = this.dependencies.get(by) ?? new Map<string, Dependency>();
    this.dependencies.set(by, own);
    if (!own.has(key)) remember(own, key, dependents, maxDependencies);
    const cited = this.statements.get(on.signer, on.slot);
    const before = cited ?? first;
    // Either the signer equivocated or `by` cites a statement that was never made. Request both.
    if (before !== undefined && before.what !== on.what)
      this.requestStatements(by, [[on.signer, on.slot], slotOf(dependents)]);
    // A colluder's vote can arrive after the proof against the signer.
    else if (cited?.isProven) this.requestStatements(by, [slotOf(dependents)]);
  }

  private dependentsOf(key: string): readonly Dependency[] {
    return [...this.dependencies.values()].flatMap((slots) => slots.get(key) ?? []);
  }

  /**
   * Asks all other voters for their copies of the given signed statements. The request counts against the
   * rate limit of the node that triggered it, `cause`.
   */
  private requestStatements(cause: NodeId, slots: readonly Slot[]): void {
    const { voters, self, run, clock, send } = this.context;
    const nowMs = clock.nowMs();
    const isOpen = ([node, name]: Slot): boolean => {
      const lastMs = this.requestedAtMs.get(keyOf(node, name));
      return (
        node !== self &&
        !this.statements.isProven(node, name) &&
        (lastMs === undefined || nowMs - lastMs >= requestRetryMs)
      );
    };
    const open = slots.filter(isOpen).slice(0, maxSignedStatementsPerFrame);
    if (open.length === 0 || !this.requestLimiter.tryConsume(cause, nowMs)) return;
    for (const [node, name] of open) {
      this.requestedAtMs.delete(keyOf(node, name));
      remember(this.requestedAtMs, keyOf(node, name), nowMs, maxRequestedSlots);
    }
    for (const to of voters) if (to !== self) send(to, { kind: 'statementRequest', run, slots: open });
  }

  private reply(
    to: NodeId,
    { slots }: Extract<EvidenceFrame, { kind: 'statementRequest' }>,
    colluders: readonly NodeId[],
  ): void {
    const { run, clock, send } = this.context;
    const statements = slots.flatMap(([signer, slot]) => {
      const held = colluders.includes(signer) ? undefined : this.statements.get(signer, slot);
      return held === undefined ? [] : [[held.statement.bytes, held.statement.signature] as const];
    });
    if (statements.length === 0 || !this.replyLimiter.tryConsume(to, clock.nowMs())) return;
    send(to, { kind: 'statements', run, statements: statements.slice(0, maxSignedStatementsPerFrame) });
  }

  /** Records a statement from a peer's reply if it was requested, is new and has a valid signature. */
  private verifyAndRecord(statement: SignedStatement): void {
    const { crypto, clock } = this.context;
    const read = this.read(statement);
    if (read === null) return;
    const { signer, claim } = read;
    if (!this.requestedAtMs.has(keyOf(signer, claim.slot)) || this.statements.isProven(signer, claim.slot))
      return;
    if (this.statements.get(signer, claim.slot)?.what === claim.what) return;
    if (!this.verificationLimiter.tryConsume(statement.from, clock.nowMs())) return;
    const copy = { ...statement, bytes: statement.bytes.slice(), signature: statement.signature.slice() };
    crypto.verify(signer, copy.bytes, copy.signature, (isValid) => {
      if (isValid) this.record(signer, claim, () => copy);
    });
  }

  private read({
    bytes,
    signature,
  }: SignedStatement): { readonly signer: NodeId; readonly claim: SignedClaim } | null {
    if (bytes.length > maxStatementBytes || signature.length > maxEvidenceSignatureBytes) return null;
    const part = decodeStatement(bytes, this.context.room, this.context.run);
    const claim = part === null ? null : this.exclusive({ ...part, signature });
    return part === null || claim === null ? null : { signer: part.signer, claim };
  }
}

function slotOf({ by, slot }: Dependency): Slot {
  return [by, slot];
}

function keyOf(signer: NodeId, slot: string): string {
  return `${signer} ${slot}`;
}

function remember<Value>(map: Map<string, Value>, key: string, value: Value, maxSize: number): void {
  map.set(key, value);
  evictOldest(map, maxSize);
}
