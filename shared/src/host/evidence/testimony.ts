import { bytesToHex } from '@noble/hashes/utils.js';
import { assert, type NodeId } from '../../core/index.js';
import type { SignedBytes, TraceBody } from '../../trace/index.js';
import { decodeFrame, encodeFrame } from '../../wire/index.js';
import type { HostContext } from '../context.js';
import { evidenceFrameBytesMax, evidenceFramesMax, slowMotionBulkTransitMs } from '../limits.js';
import type { FaultyLinks } from '../links/faulty-links.js';
import { Inbox, type InboxImage } from '../messages/inbox.js';
import type { RunSpec } from '../run-spec.js';
import { Evidence, type EvidenceFrame, type EvidenceImage } from './evidence.js';
import { Hearsay, type HearsayImage } from './hearsay.js';
import type { Contradiction, Statement } from './statements.js';

export type TestimonyContext = {
  readonly host: HostContext;
  readonly spec: RunSpec;
  readonly links: FaultyLinks;
  /** Returns the nodes with which this node colludes, including itself. Empty if it is correct. */
  readonly club: () => readonly NodeId[];
  readonly trace: (body: TraceBody) => void;
  /** Returns the part of `fullMs` that slow motion adds as transit time, in cluster ms. */
  readonly transitMs: (fullMs: number) => number;
};

/** The checkpoint of an `EquivocationDetector`. A part is null if the protocol lacks it or tracing is off. */
export type TestimonyImage = {
  readonly evidence: EvidenceImage | null;
  readonly hearsay: HearsayImage | null;
  readonly inbox: InboxImage;
};

/**
 * Detects equivocation in the messages that a run's server receives. Conflicting signed statements become
 * evidence. Unsigned claims go to the trace, where they are compared with those of other nodes.
 */
export class Testimony {
  readonly #context: TestimonyContext;
  readonly #evidence: Evidence | null;
  readonly #hearsay: Hearsay | null;
  /** Statement requests and replies from other runtimes. Pause and slow motion delay them like messages. */
  readonly #inbox: Inbox<EvidenceFrame>;

  constructor(context: TestimonyContext) {
    this.#context = context;
    const { host, spec } = context;
    const { protocol, voters, run } = spec;
    const { self, room, clock, ports } = host;
    this.#evidence =
      protocol.signed?.exclusive === undefined
        ? null
        : new Evidence({
            self,
            room,
            run,
            voters,
            protocol,
            crypto: ports.crypto,
            clock,
            send: (to, frame) => this.#send(to, frame),
            found: (contradiction) => this.#found(contradiction),
          });
    this.#hearsay = protocol.rules.sayings === undefined || !host.tracing ? null : new Hearsay();
    this.#inbox = new Inbox(
      clock,
      { messages: evidenceFramesMax, bytes: evidenceFramesMax * evidenceFrameBytesMax },
      {
        deliver: (from, frame) => {
          if (context.links.isCut(from, self)) return;
          host.heed(from, () => this.#evidence?.receive(from, frame, context.club()));
        },
        // The inbox does not verify these frames. `EvidenceCollector` checks each statement's signature.
        refuse: () => undefined,
      },
    );
  }

  image(): TestimonyImage {
    return {
      evidence: this.#evidence?.image() ?? null,
      hearsay: this.#hearsay?.image() ?? null,
      inbox: this.#inbox.image((frame) => ({ frame: encodeFrame(frame), snapshot: null })),
    };
  }

  restore({ evidence, hearsay, inbox }: TestimonyImage): void {
    if (evidence !== null) this.#evidence?.restore(evidence);
    if (hearsay !== null) this.#hearsay?.restore(hearsay);
    this.#inbox.restore(inbox, ({ frame }) => {
      const read = decodeFrame(frame);
      assert(
        read.kind === 'statements' || read.kind === 'statementsWanted',
        'this inbox holds only statement requests and replies',
      );
      return read;
    });
  }

  /** Inspects a message that was delivered to the server. */
  heard(from: NodeId, message: unknown): void {
    const { host, spec } = this.#context;
    this.#evidence?.heard(from, message);
    if (this.#hearsay === null) return;
    this.#hearsay.heard(from, spec.protocol.rules.sayings?.(message, host.self) ?? []);
  }

  /** Queues a frame of the given size, or drops it if the inbox is full. */
  receive(from: NodeId, frame: EvidenceFrame, bytes: number): void {
    const { links, transitMs } = this.#context;
    if (this.#evidence === null) return;
    const { delayMs } = links.delay(from);
    this.#inbox.add(from, frame, bytes, delayMs + transitMs(slowMotionBulkTransitMs));
  }

  /** Emits the unsigned claims received since the last call to the trace. */
  tell(): void {
    for (const body of this.#hearsay?.take() ?? []) this.#context.trace(body);
  }

  close(): void {
    this.#inbox.close();
  }

  #found(contradiction: Contradiction): void {
    const { host, spec, trace } = this.#context;
    const { signer, slot, statements } = contradiction;
    const [first, second] = statements;
    const publicKey = bytesToHex(host.ports.crypto.publicKey?.(signer) ?? new Uint8Array());
    trace({ type: 'evidence', signer, publicKey, slot, statements: [told(first), told(second)] });
    host.onEvidence(spec.run, contradiction);
  }

  /** Sends a frame subject to injected network faults, without tracing it. */
  #send(to: NodeId, frame: EvidenceFrame): void {
    const { host, links } = this.#context;
    const { copies } = links.depart(to);
    const bytes = host.encode(frame);
    for (let copy = 0; copy < copies; copy++) host.ports.network.send(to, bytes, 'bulk');
  }
}

function told({ bytes, signature, from }: Statement): SignedBytes {
  return { bytes: bytesToHex(bytes), signature: bytesToHex(signature), from };
}
