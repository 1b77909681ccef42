import { bytesToHex } from '@noble/hashes/utils.js';
import { type AnyFacts, forgetOldest, type NodeId, type RunId, serverInstance } from '@quorate/shared/core';
import {
  type ClaimedEvidence,
  Contradictions,
  type ReadStatement,
  readEvidence,
} from '@quorate/shared/evidence';
import type { Json } from '@quorate/shared/store';
import type { TraceEvent } from '@quorate/shared/trace';
import type { Evidence, SignedStatement } from '../../api/evidence.js';
import { nodeIdOf } from '../../node/index.js';
import type { Verify } from '../document/signed.js';
import { proofsMax } from '../news/messages.js';

type EvidenceEvent = Extract<TraceEvent, { type: 'evidence' }>;
/**
 * A piece of unverified evidence. `by` is the tab that sent it here, which may not be the node that found it.
 */
type Claim = { readonly event: EvidenceEvent; readonly by: NodeId };

/** Maximum number of signed entries per node and run. More would prove nothing further. */
const perSenderMax = 8;
const entriesMax = 128;
/** Maximum number of runs whose proven Byzantine nodes are remembered. The newest are kept. */
const runsMax = 64;
/** Maximum number of claims per sender that are waiting for verification or for their run to become known. */
const waitingMax = 32;

export type EvidenceLogContext = {
  /** The room's code, which is part of every signed statement. */
  readonly room: string;
  readonly verify: Verify;
  /** Returns a run's protocol and voters, or null if the room document does not list the run yet. */
  readonly runOf: (run: RunId) => { readonly protocol: AnyFacts; readonly voters: readonly NodeId[] } | null;
};

/**
 * Collects evidence of equivocation from nodes' reports. This tab verifies the key, signatures and contents
 * of signed statements itself, so fabricated evidence is rejected. Unsigned evidence is only its reporters'
 * claim.
 */
export class EvidenceLog {
  readonly #context: EvidenceLogContext;
  readonly #contradictions = new Contradictions();
  #waiting: readonly Claim[] = [];
  #entries: readonly Evidence[] = [];
  #proofs: readonly EvidenceEvent[] = [];
  /** The proven Byzantine nodes of each run. They are remembered even after their entries are evicted. */
  readonly #proved = new Map<RunId, ReadonlySet<NodeId>>();
  #isAtWork = false;

  constructor(context: EvidenceLogContext) {
    this.#context = context;
  }

  /** The evidence in order of arrival. The array is replaced whenever it changes. */
  get entries(): readonly Evidence[] {
    return this.#entries;
  }

  /** The newest signed evidence, as the events to send to a tab that has not seen them. */
  get proofs(): readonly TraceEvent[] {
    return this.#proofs;
  }

  /**
   * Returns the nodes whose equivocation in this run has been proven by signatures that this tab verified.
   */
  provedLiars(run: RunId): ReadonlySet<NodeId> {
    return this.#proved.get(run) ?? nobody;
  }

  takeEvents(events: readonly TraceEvent[]): void {
    for (const { hearings, ...rest } of this.#contradictions.take(
      events.filter((event) => this.#isHearsay(event)),
    ))
      this.#add({ kind: 'unsigned', ...rest, hearings, atMs: events.at(-1)?.wallMs ?? 0 });
    this.takeClaims(events);
  }

  /**
   * Queues evidence events for verification. `by` is the tab that forwarded them, if it is not the node that
   * found them.
   */
  takeClaims(events: readonly TraceEvent[], by?: NodeId): void {
    const claims = events.flatMap((event) =>
      event.type === 'evidence' ? [{ event, by: by ?? event.node }] : [],
    );
    if (claims.length === 0 && this.#waiting.length === 0) return;
    this.#waiting = newestOfEach([...this.#waiting, ...claims]);
    if (!this.#isAtWork) this.#judgeNext();
  }

  /**
   * Returns true for a server's report of an unsigned message, in a protocol whose unsigned messages can be
   * checked for equivocation.
   */
  #isHearsay({ type, run, instance }: TraceEvent): boolean {
    if (type !== 'told' || instance !== serverInstance) return false;
    return this.#context.runOf(run)?.protocol.rules.sayings !== undefined;
  }

  /** Verifies claims one at a time, because signature checks may run on the page's thread. */
  #judgeNext(): void {
    const next = this.#next();
    this.#isAtWork = next !== undefined;
    if (next === undefined) return;
    const [event, claimed] = next;
    holds(claimed, this.#context.verify, (proved) => {
      this.#judged(event, proved);
      this.#judgeNext();
    });
  }

  /** Removes and returns the first claim whose run is known. */
  #next(): readonly [EvidenceEvent, ClaimedEvidence | null] | undefined {
    this.#waiting = this.#waiting.filter(({ event }) => !this.#isKnown(event));
    for (const claim of this.#waiting) {
      const { event } = claim;
      const run = this.#context.runOf(event.run);
      if (run === null) continue;
      this.#waiting = this.#waiting.filter((other) => other !== claim);
      return [event, readEvidence(event, { room: this.#context.room, run: event.run, ...run })];
    }
    return undefined;
  }

  /**
   * Returns true if the evidence would add nothing new. Only signed entries count, or unsigned ones could
   * block a real proof.
   */
  #isKnown({ run, signer, slot }: EvidenceEvent): boolean {
    const same = this.#entries.filter(
      (entry) => entry.kind === 'signed' && entry.run === run && entry.sender === signer,
    );
    return same.length >= perSenderMax || same.some((entry) => entry.slot === slot);
  }

  #judged(event: EvidenceEvent, claimed: ClaimedEvidence | null): void {
    if (claimed === null) {
      // The forwarding tab may have fabricated it in that node's name, so the node is not penalised.
      console.warn(
        `${event.node} reported invalid evidence against ${event.signer} (${event.slot})`,
      );
      return;
    }
    const [first, second] = claimed.statements;
    this.#prove(event.run, claimed.signer);
    this.#proofs = [...this.#proofs, event].slice(-proofsMax);
    this.#add({
      kind: 'signed',
      run: event.run,
      slot: claimed.slot,
      sender: claimed.signer,
      publicKey: event.publicKey,
      statements: [shown(first), shown(second)],
      foundBy: event.node,
      atMs: event.wallMs,
    });
  }

  #prove(run: RunId, liar: NodeId): void {
    this.#proved.set(run, new Set([...this.provedLiars(run), liar]));
    forgetOldest(this.#proved, runsMax);
  }

  #add(entry: Evidence): void {
    const entries = [...this.#entries, entry];
    // Evict unsigned entries first. Any node can fabricate them, so they must not displace proofs.
    const unsigned = entries.findIndex(({ kind }) => kind === 'unsigned');
    if (entries.length > entriesMax) entries.splice(Math.max(unsigned, 0), 1);
    this.#entries = entries;
  }
}

/**
 * Keeps the newest claims of each sender separately, so that a Byzantine node cannot displace evidence
 * against it by flooding.
 */
function newestOfEach(claims: readonly Claim[]): readonly Claim[] {
  const counts = new Map<NodeId, number>();
  const isKept = ({ by }: Claim): boolean => {
    const count = (counts.get(by) ?? 0) + 1;
    counts.set(by, count);
    return count <= waitingMax;
  };
  return [...claims].reverse().filter(isKept).reverse();
}

const nobody: ReadonlySet<NodeId> = new Set();

/**
 * Calls `done` with the claim if the signer's id matches the key and the key signed both statements, and with
 * null otherwise.
 */
function holds(
  claimed: ClaimedEvidence | null,
  verify: Verify,
  done: (proved: ClaimedEvidence | null) => void,
): void {
  if (claimed === null || nodeIdOf(claimed.publicKey) !== claimed.signer) return done(null);
  const [first, second] = claimed.statements;
  verify(claimed.publicKey, first.bytes, first.signature, (isFirst) => {
    if (!isFirst) return done(null);
    verify(claimed.publicKey, second.bytes, second.signature, (isSecond) => done(isSecond ? claimed : null));
  });
}

function shown({ bytes, signature, from, says }: ReadStatement): SignedStatement {
  const { instance, statement, body } = says;
  return {
    bytes: bytesToHex(bytes),
    signature: bytesToHex(signature),
    says: { instance, statement, body: readable(body) },
    from,
  };
}

/** Converts plain data to JSON, encoding binary values as hex. */
function readable(value: unknown): Json {
  if (value instanceof Uint8Array) return bytesToHex(value);
  if (Array.isArray(value)) return value.map(readable);
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, readable(field)]));
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? value : null;
}
