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
  /** With whom this node lies, itself included; empty where it tells the truth. */
  readonly club: () => readonly NodeId[];
  readonly trace: (body: TraceBody) => void;
  /** What slow motion adds to a way that takes so long, in lab ms. */
  readonly transitMs: (fullMs: number) => number;
};

/** Null for what this protocol has not, or nobody reads. */
export type TestimonyImage = {
  readonly evidence: EvidenceImage | null;
  readonly hearsay: HearsayImage | null;
  readonly inbox: InboxImage;
};

/** The word of others to one run's server, held against what it and others were told: signed, it is evidence; unsigned, hearsay. */
export class Testimony {
  readonly #context: TestimonyContext;
  readonly #evidence: Evidence | null;
  readonly #hearsay: Hearsay | null;
  /** Questions and answers of other hosts, which pause and slow motion hold as they hold messages. */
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
        // Nothing in these frames is checked on the way in: whose signature does not hold is no statement.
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
        'only words about words wait here',
      );
      return read;
    });
  }

  /** A message has been delivered to the server. */
  heard(from: NodeId, message: unknown): void {
    const { host, spec } = this.#context;
    this.#evidence?.heard(from, message);
    if (this.#hearsay === null) return;
    this.#hearsay.heard(from, spec.protocol.rules.sayings?.(message, host.self) ?? []);
  }

  /** Takes a frame of so many bytes; one that finds no room is lost. */
  receive(from: NodeId, frame: EvidenceFrame, bytes: number): void {
    const { links, transitMs } = this.#context;
    if (this.#evidence === null) return;
    const { delayMs } = links.delay(from);
    this.#inbox.add(from, frame, bytes, delayMs + transitMs(slowMotionBulkTransitMs));
  }

  /** Puts into the trace what was told to this node since the last time. */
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

  /** They meet the lab's faults too, unseen. */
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
