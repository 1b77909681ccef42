import { bytesToHex } from '@noble/hashes/utils.js';
import type { Json } from '@quorate/protocols/commands';
import {
  type AnyProtocolManifest,
  evictOldest,
  type NodeId,
  type RunId,
  serverInstanceName,
} from '@quorate/protocols/core';
import {
  type DecodedStatement,
  parseEvidence,
  UnsignedEquivocationDetector,
  type UnverifiedEvidence,
} from '@quorate/runtime/evidence';
import type { TraceEvent } from '@quorate/runtime/trace';
import { deriveNodeId } from '@quorate/runtime/wire';
import type { EquivocationEvidence, SignedStatement } from '../../../api/evidence.js';
import type { SignatureVerifier } from '../../../net/index.js';
import { maxEvidencePerMessage } from '../../transport/index.js';

type EvidenceEvent = Extract<TraceEvent, { type: 'evidence' }>;

/**
 * Maximum number of pieces of signed evidence kept against one node in one run. More would prove nothing
 * further.
 */
const maxEntriesPerSender = 8;
const maxEntries = 128;
/** Maximum number of runs whose proven Byzantine nodes are remembered. The newest are kept. */
const maxRuns = 64;
/** Maximum number of unverified pieces of evidence that are queued from one tab. */
const maxPendingClaims = 32;

type EvidenceLogDependencies = {
  /** The room's code, which is part of every signed statement. */
  readonly room: string;
  readonly verify: SignatureVerifier;
  /** Returns a run's protocol and voters, or null if the room document does not list the run yet. */
  readonly runOf: (
    run: RunId,
  ) => { readonly protocol: AnyProtocolManifest; readonly voters: readonly NodeId[] } | null;
};

/**
 * Collects the evidence of equivocation that nodes report. This tab verifies signed evidence itself, so
 * fabricated evidence is rejected. Evidence about unsigned messages cannot be verified, and is only as
 * trustworthy as the nodes that reported it.
 */
export class EvidenceLog {
  readonly #context: EvidenceLogDependencies;
  readonly #contradictions = new UnsignedEquivocationDetector();
  /**
   * The unverified evidence from each tab, which may not be the node that found it. The tabs take turns, so that a
   * Byzantine node cannot displace or delay evidence against itself by flooding.
   */
  readonly #waiting = new Map<NodeId, readonly EvidenceEvent[]>();
  #entries: readonly EquivocationEvidence[] = [];
  #proofs: readonly EvidenceEvent[] = [];
  /** The proven Byzantine nodes of each run. They are remembered even after their entries are evicted. */
  readonly #proved = new Map<RunId, ReadonlySet<NodeId>>();
  #isVerifying = false;

  constructor(context: EvidenceLogDependencies) {
    this.#context = context;
  }

  /** The evidence in order of arrival. The array is replaced whenever it changes. */
  get entries(): readonly EquivocationEvidence[] {
    return this.#entries;
  }

  /** The newest signed evidence of equivocation, as trace events that can be sent to a newly linked tab. */
  get proofs(): readonly TraceEvent[] {
    return this.#proofs;
  }

  /**
   * Returns the nodes whose equivocation in this run has been proven by signatures that this tab verified.
   */
  provenByzantineNodes(run: RunId): ReadonlySet<NodeId> {
    return this.#proved.get(run) ?? new Set();
  }

  addEvents(events: readonly TraceEvent[]): void {
    const claims = events.filter((event) => this.#isUnsignedClaim(event));
    for (const conflict of this.#contradictions.addEvents(claims))
      this.#add({ kind: 'unsigned', ...conflict, atMs: events.at(-1)?.wallMs ?? 0 });
    this.addClaims(events);
  }

  /**
   * Queues evidence events for verification. `by` is the tab that forwarded them, if it is not the node that
   * found them.
   */
  addClaims(events: readonly TraceEvent[], by?: NodeId): void {
    for (const event of events.filter((each) => each.type === 'evidence')) {
      const sender = by ?? event.node;
      this.#waiting.set(sender, [...(this.#waiting.get(sender) ?? []), event].slice(-maxPendingClaims));
    }
    if (!this.#isVerifying) this.#verifyNext();
  }

  /**
   * Returns true if the event is a server's report of an unsigned message that it received. Such reports
   * count only in protocols that compare them to detect equivocation.
   */
  #isUnsignedClaim({ type, run, instance }: TraceEvent): boolean {
    if (type !== 'claims' || instance !== serverInstanceName) return false;
    return this.#context.runOf(run)?.protocol.invariants.claims !== undefined;
  }

  /**
   * Verifies the next piece of queued evidence. Only one is verified at a time, because signature checks may
   * run on the page's thread.
   */
  #verifyNext(): void {
    const { room, runOf, verify } = this.#context;
    this.#isVerifying = false;
    for (const [sender, queue] of [...this.#waiting]) {
      // Evidence waits until the room document lists its run.
      const event = queue.find((each) => runOf(each.run) !== null && !this.#isKnown(each));
      const rest = queue.filter((each) => each !== event && !this.#isKnown(each));
      this.#waiting.delete(sender);
      if (rest.length > 0) this.#waiting.set(sender, rest);
      const run = event && runOf(event.run);
      if (event === undefined || run == null) continue;
      this.#isVerifying = true;
      return verifyClaim(parseEvidence(event, { room, run: event.run, ...run }), verify, (proved) => {
        this.#onVerified(event, proved);
        this.#verifyNext();
      });
    }
  }

  /**
   * Returns true if the stored signed evidence already makes this evidence of equivocation redundant. Stored
   * unsigned evidence is ignored, so that it cannot block a real proof.
   */
  #isKnown({ run, signer, slot }: EvidenceEvent): boolean {
    const same = this.#entries.filter(
      (entry) => entry.kind === 'signed' && entry.run === run && entry.sender === signer,
    );
    return same.length >= maxEntriesPerSender || same.some((entry) => entry.slot === slot);
  }

  #onVerified(event: EvidenceEvent, claimed: UnverifiedEvidence | null): void {
    if (claimed === null) {
      // The forwarding tab may have fabricated it in that node's name, so the node is not penalised.
      console.warn(`${event.node} reported invalid evidence against ${event.signer} (${event.slot})`);
      return;
    }
    const [first, second] = claimed.statements;
    this.#proved.set(event.run, new Set(this.provenByzantineNodes(event.run)).add(claimed.signer));
    evictOldest(this.#proved, maxRuns);
    this.#proofs = [...this.#proofs, event].slice(-maxEvidencePerMessage);
    this.#add({
      kind: 'signed',
      run: event.run,
      slot: claimed.slot,
      sender: claimed.signer,
      publicKey: event.publicKey,
      statements: [toSignedStatement(first), toSignedStatement(second)],
      foundBy: event.node,
      atMs: event.wallMs,
    });
  }

  #add(entry: EquivocationEvidence): void {
    const entries = [...this.#entries, entry];
    // Evict unsigned entries first. Any node can fabricate them, so they must not displace proofs.
    const unsigned = entries.findIndex(({ kind }) => kind === 'unsigned');
    if (entries.length > maxEntries) entries.splice(Math.max(unsigned, 0), 1);
    this.#entries = entries;
  }
}

/**
 * Verifies that the accused node really signed both conflicting messages. Calls `done` with the evidence if
 * so, and with null otherwise.
 */
function verifyClaim(
  claimed: UnverifiedEvidence | null,
  verify: SignatureVerifier,
  done: (proved: UnverifiedEvidence | null) => void,
): void {
  if (claimed === null || deriveNodeId(claimed.publicKey) !== claimed.signer) return done(null);
  const [first, second] = claimed.statements;
  verify(claimed.publicKey, first.bytes, first.signature, (isFirst) => {
    if (!isFirst) return done(null);
    verify(claimed.publicKey, second.bytes, second.signature, (isSecond) => done(isSecond ? claimed : null));
  });
}

function toSignedStatement({ bytes, signature, from, decoded }: DecodedStatement): SignedStatement {
  const { instance, statement, body } = decoded;
  return {
    bytes: bytesToHex(bytes),
    signature: bytesToHex(signature),
    decoded: { instance, statement, body: toJson(body) },
    from,
  };
}

/** Converts plain data to JSON, encoding binary values as hex. */
function toJson(value: unknown): Json {
  if (value instanceof Uint8Array) return bytesToHex(value);
  if (Array.isArray(value)) return value.map(toJson);
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, toJson(field)]));
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? value : null;
}
