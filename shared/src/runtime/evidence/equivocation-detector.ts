import { bytesToHex } from '@noble/hashes/utils.js';
import { type NodeId, serverInstanceName } from '../../core/index.js';
import type { SignedBytes } from '../../trace/index.js';
import { maxEvidenceFrameBytes, maxQueuedEvidenceFrames, slowMotionBulkTransitMs } from '../limits.js';
import { Inbox } from '../messages/inbox.js';
import type { RunServices } from '../run-services.js';
import { EvidenceCollector, type EvidenceFrame } from './evidence.js';
import type { EquivocationProof, SignedStatement } from './statements.js';
import { UnsignedClaimSampler } from './unsigned-claims.js';

type EquivocationDetectorDependencies = RunServices & {
  /** Returns the nodes with which this node colludes, including itself. Empty if it is correct. */
  readonly colluders: () => readonly NodeId[];
};

/**
 * Detects equivocation in the protocol messages that this node receives. Two conflicting signed messages are
 * kept as proof. Values from unsigned messages are written to the node's event trace, so that they can be
 * compared with what other nodes received.
 */
export class EquivocationDetector {
  private readonly context: EquivocationDetectorDependencies;
  private readonly evidence: EvidenceCollector | null;
  private readonly unsignedClaims: UnsignedClaimSampler | null;
  /**
   * Queues other nodes' requests for signed statements, and their replies. Pausing and slow motion delay them
   * like protocol messages.
   */
  private readonly inbox: Inbox<EvidenceFrame>;

  constructor(context: EquivocationDetectorDependencies) {
    this.context = context;
    const { runtime, spec } = context;
    const { protocol, voters, run } = spec;
    const { self, room, clock, ports } = runtime;
    this.evidence =
      protocol.signed?.claimOf === undefined
        ? null
        : new EvidenceCollector({
            self,
            room,
            run,
            voters,
            protocol,
            crypto: ports.crypto,
            clock,
            send: (to, frame) => this.send(to, frame),
            onEvidence: (contradiction) => this.reportEvidence(contradiction),
          });
    this.unsignedClaims =
      protocol.invariants.claims === undefined || !runtime.tracing ? null : new UnsignedClaimSampler();
    this.inbox = new Inbox(
      clock,
      { messages: maxQueuedEvidenceFrames, bytes: maxQueuedEvidenceFrames * maxEvidenceFrameBytes },
      {
        deliver: (from, frame) => {
          if (context.links.isCut(from, self)) return;
          runtime.runForPeer(from, () => this.evidence?.receive(from, frame, context.colluders()));
        },
        // The inbox does not verify these frames. `EvidenceCollector` checks each statement's signature.
        refuse: () => undefined,
      },
    );
  }

  /** Checks a delivered protocol message for equivocation. */
  observe(from: NodeId, message: unknown): void {
    const { runtime, spec } = this.context;
    this.evidence?.observe(from, message);
    if (this.unsignedClaims === null) return;
    this.unsignedClaims.add(from, spec.protocol.invariants.claims?.(message, runtime.self) ?? []);
  }

  /** Queues a frame of the given size, or drops it if the inbox is full. */
  receive(from: NodeId, frame: EvidenceFrame, bytes: number): void {
    const { links, transitMs } = this.context;
    if (this.evidence === null) return;
    const { delayMs } = links.delay(from);
    this.inbox.add(from, frame, bytes, delayMs + transitMs(slowMotionBulkTransitMs));
  }

  /**
   * Writes to the trace the values that peers have asserted in unsigned messages since the last call, so that
   * they can be compared with what other nodes received.
   */
  flushClaims(): void {
    for (const body of this.unsignedClaims?.drain() ?? []) this.context.trace(serverInstanceName, body);
  }

  close(): void {
    this.inbox.close();
  }

  private reportEvidence(contradiction: EquivocationProof): void {
    const { runtime, spec, trace } = this.context;
    const { signer, slot, statements } = contradiction;
    const [first, second] = statements;
    const publicKey = bytesToHex(runtime.ports.crypto.publicKey?.(signer) ?? new Uint8Array());
    trace(serverInstanceName, {
      type: 'evidence',
      signer,
      publicKey,
      slot,
      statements: [toSignedBytes(first), toSignedBytes(second)],
    });
    runtime.onEvidence(spec.run, contradiction);
  }

  /**
   * Sends a request for signed evidence, or a reply to one. Injected network faults apply to it, but it does
   * not appear in the trace.
   */
  private send(to: NodeId, frame: EvidenceFrame): void {
    const { runtime, links } = this.context;
    const { copies } = links.applyOnSend(to);
    const bytes = runtime.encode(frame);
    for (let copy = 0; copy < copies; copy++) runtime.ports.network.send(to, bytes, 'bulk');
  }
}

function toSignedBytes({ bytes, signature, from }: SignedStatement): SignedBytes {
  return { bytes: bytesToHex(bytes), signature: bytesToHex(signature), from };
}
