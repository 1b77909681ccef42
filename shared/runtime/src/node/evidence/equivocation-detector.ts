import { bytesToHex } from '@noble/hashes/utils.js';
import { type NodeId, serverInstanceName } from '@quorate/protocols/core';
import type { SignedBytes } from '../../trace/index.js';
import { maxEvidenceFrameBytes, maxQueuedEvidenceFrames, slowMotionBulkTransitMs } from '../limits.js';
import { Inbox } from '../messages/inbox.js';
import type { OutboundPipeline } from '../messages/outbound.js';
import type { RunServices } from '../run-services.js';
import { EvidenceCollector, type EvidenceFrame } from './evidence.js';
import type { EquivocationProof, SignedStatement } from './statements.js';
import { UnsignedClaimSampler } from './unsigned-claims.js';

/**
 * Detects equivocation in the protocol messages that this node receives. Two conflicting signed messages are
 * kept as proof. Values from unsigned messages are written to the node's event trace, so that they can be
 * compared with what other nodes received.
 */
export class EquivocationDetector {
  private readonly run: RunServices;
  private readonly evidence: EvidenceCollector | null;
  private readonly unsignedClaims: UnsignedClaimSampler | null;
  /**
   * Queues other nodes' requests for signed statements, and their replies. Pausing and slow motion delay them
   * like protocol messages.
   */
  private readonly inbox: Inbox<EvidenceFrame>;

  constructor(services: RunServices, outbound: OutboundPipeline) {
    this.run = services;
    const { node, spec } = this.run;
    const { protocol, voters, run } = spec;
    const { self, clock } = node;
    const { room = '', ports } = node.options;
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
            send: (to, frame) => services.sendBulk(to, frame),
            onEvidence: (contradiction) => this.reportEvidence(contradiction),
          });
    this.unsignedClaims =
      protocol.invariants.claims === undefined || !node.tracing ? null : new UnsignedClaimSampler();
    this.inbox = new Inbox(
      clock,
      { messages: maxQueuedEvidenceFrames, bytes: maxQueuedEvidenceFrames * maxEvidenceFrameBytes },
      {
        deliver: (from, frame) => {
          if (services.links.isCut(from, self)) return;
          node.runForPeer(from, () => this.evidence?.receive(from, frame, outbound.colluders));
        },
        // The inbox does not verify these frames. `EvidenceCollector` checks each statement's signature.
        refuse: () => undefined,
      },
    );
  }

  /** Checks a delivered protocol message for equivocation. */
  observe(from: NodeId, message: unknown): void {
    const { node, spec } = this.run;
    this.evidence?.observe(from, message);
    if (this.unsignedClaims === null) return;
    this.unsignedClaims.add(from, spec.protocol.invariants.claims?.(message, node.self) ?? []);
  }

  /** Queues a frame of the given size, or drops it if the inbox is full. */
  receive(from: NodeId, frame: EvidenceFrame, bytes: number): void {
    const { links } = this.run;
    if (this.evidence === null) return;
    const { delayMs } = links.delay(from);
    this.inbox.add(from, frame, bytes, delayMs + this.run.transitMs(slowMotionBulkTransitMs));
  }

  /**
   * Writes to the trace the values that peers have asserted in unsigned messages since the last call, so that
   * they can be compared with what other nodes received.
   */
  flushClaims(): void {
    for (const body of this.unsignedClaims?.drain() ?? []) this.run.tracer.trace(serverInstanceName, body);
  }

  close(): void {
    this.inbox.close();
  }

  private reportEvidence(contradiction: EquivocationProof): void {
    const { node, spec, tracer } = this.run;
    const { signer, slot, statements } = contradiction;
    const unpack = (statement: SignedStatement) => ({
      ...statement,
      ...node.options.ports.crypto.unpack?.(signer, statement.signature),
    });
    const [first, second] = [unpack(statements[0]), unpack(statements[1])];
    const publicKey = bytesToHex(first.publicKey ?? new Uint8Array());
    tracer.trace(serverInstanceName, {
      type: 'evidence',
      signer,
      publicKey,
      slot,
      statements: [toSignedBytes(first), toSignedBytes(second)],
    });
    node.options.onEvidence?.(spec.run, contradiction);
  }
}

function toSignedBytes({ bytes, signature, from }: SignedStatement): SignedBytes {
  return { bytes: bytesToHex(bytes), signature: bytesToHex(signature), from };
}
