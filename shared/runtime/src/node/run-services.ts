import { type InstanceName, type NodeId, type RandomState, seedRandom } from '@quorate/protocols/core';
import { encodeFrame, type Frame } from '../wire/index.js';
import { maxSignaturesPerMessage } from './limits.js';
import { FaultyLinks } from './links/faulty-links.js';
import { SenderAuthorisation } from './messages/authorisation.js';
import { MessageSigner } from './messages/message-signer.js';
import type { NodeServices } from './node-services.js';
import type { ProcessLoop } from './process-loop.js';
import type { RunSpec } from './run-spec.js';
import { ClusterClock } from './time/cluster-clock.js';
import { RunTracer } from './tracing/run-tracer.js';

/** The state and services that all parts of one run share. */
export class RunServices {
  readonly node: NodeServices;
  readonly spec: RunSpec;
  /** The node's local clock in this run, used by its processes and their timers. Clock faults apply to it. */
  readonly localClock: ClusterClock;
  readonly random: RandomState;
  readonly authorisation: SenderAuthorisation;
  readonly links: FaultyLinks;
  readonly signing: MessageSigner;
  readonly tracer: RunTracer;
  readonly loops = new Map<InstanceName, ProcessLoop>();
  /** The factor by which the local clock is slowed, and so every timeout lengthened, to fit the network. */
  timeoutScale = 1;

  constructor(spec: RunSpec, node: NodeServices) {
    const { self, room = '', seed, ports } = node.options;
    const { run, protocol, voters, options } = spec;
    this.node = node;
    this.spec = spec;
    this.localClock = new ClusterClock(node.clock, node.clock.nowMs());
    this.random = seedRandom(seed, run);
    this.authorisation = new SenderAuthorisation(spec, node.options);
    this.links = new FaultyLinks(self, this.random);
    const maxParts = protocol.signed?.maxStatements?.(voters.length, options) ?? maxSignaturesPerMessage;
    this.signing = new MessageSigner({ crypto: ports.crypto, self, room, run, protocol, maxParts });
    this.tracer = new RunTracer(spec, node);
  }

  /**
   * Returns the artificial delay that makes a message visible in slow motion, in ms of cluster time. It is 0
   * at normal speed and approaches `fullMs` as the cluster slows down.
   */
  transitMs(fullMs: number): number {
    return fullMs * Math.max(0, 1 - this.node.clock.speed);
  }

  /** Sends a frame of a snapshot transfer or of evidence. Injected faults apply to it, but it is not traced. */
  sendBulk(to: NodeId, frame: Frame): void {
    const { copies } = this.links.applyOnSend(to);
    const bytes = encodeFrame(frame);
    if (frame.kind === 'snapshotChunk' && this.node.quotas?.admitSnapshotChunk(to, bytes.length) === false)
      return;
    for (let copy = 0; copy < copies; copy++) this.node.options.ports.network.send(to, bytes, 'bulk');
  }
}
