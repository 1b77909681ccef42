import {
  type AnyProtocol,
  type InstanceName,
  type NodeId,
  nextUint32,
  type RandomState,
  serverInstanceName,
} from '../../core/index.js';
import {
  ByzantineAdversary,
  type ByzantineSpec,
  type DelayedMessage,
  getSupportedStrategies,
} from '../../faults/index.js';
import { maxOutboxMessages } from '../limits.js';
import type { MessageSigner } from './message-signer.js';
import { Outbox } from './outbox.js';

export type OutboundOptions = {
  readonly self: NodeId;
  readonly protocol: AnyProtocol;
  readonly voters: readonly NodeId[];
  readonly random: RandomState;
  readonly signing: MessageSigner;
  /** Schedules a callback after a delay in cluster ms. */
  readonly schedule: (afterMs: number, then: () => void) => void;
  /** Sends a message that has been signed, if necessary. */
  readonly transmit: (name: InstanceName, to: NodeId, target: InstanceName, message: unknown) => void;
  /** Called when a message is dropped because too many are waiting to be signed. */
  readonly overflow: (name: InstanceName, to: NodeId) => void;
};

/** Processes a run's outgoing messages: mutates them if this node is Byzantine, then signs them. */
export class OutboundPipeline {
  private readonly options: OutboundOptions;
  private readonly outbox = new Outbox(maxOutboxMessages);
  private adversary: ByzantineAdversary | null = null;
  private colludingSet: readonly NodeId[] = [];
  private closed = false;

  constructor(options: OutboundOptions) {
    this.options = options;
  }

  /** The nodes with which this node colludes, including itself. Empty if it is correct. */
  get colluders(): readonly NodeId[] {
    return this.colludingSet;
  }

  close(): void {
    this.closed = true;
    this.outbox.close();
  }

  /**
   * Sets or clears Byzantine behaviour. Messages are mutated before signing, so they carry this node's valid
   * signature.
   */
  setByzantine(spec: ByzantineSpec | null): void {
    const { protocol, voters, self, random } = this.options;
    this.adversary = null;
    this.colludingSet = [];
    if (spec === null) return;
    const { mutator } = protocol;
    const known = getSupportedStrategies(mutator);
    const unsupported = spec.strategies.find((strategy) => !known.includes(strategy));
    if (unsupported !== undefined)
      throw new RangeError(`${protocol.name} does not support the Byzantine behaviour ${unsupported}`);
    this.adversary = new ByzantineAdversary({
      self,
      voters,
      spec,
      mutator: mutator ?? null,
      seed: nextUint32(random),
    });
    this.colludingSet = [self, ...spec.colluders];
  }

  send(name: InstanceName, to: NodeId, target: InstanceName, message: unknown): void {
    // Only the server is Byzantine. The node's client submits its user's requests unchanged.
    if (this.adversary === null || name !== serverInstanceName) return this.sign(name, to, target, message);
    for (const mutated of this.adversary.interceptSend(to, target, message))
      this.sendMutated(name, to, target, mutated);
  }

  /**
   * Applies this node's Byzantine behaviour, if any, to the message that accompanies an outgoing snapshot.
   * Returns the message and its delay, or null to withhold the snapshot.
   */
  mutateAnnouncement(name: InstanceName, to: NodeId, announcement: unknown): DelayedMessage | null {
    return this.adversary === null
      ? { message: announcement, afterMs: 0 }
      : this.adversary.interceptSnapshot(to, name, announcement);
  }

  /** Lets this node, if it is Byzantine, react to a received message by sending extra messages. */
  observe(message: unknown): void {
    for (const injected of this.adversary?.onReceive(message) ?? [])
      this.sendMutated(serverInstanceName, injected.to, serverInstanceName, injected);
  }

  private sendMutated(
    name: InstanceName,
    to: NodeId,
    target: InstanceName,
    { message, afterMs }: DelayedMessage,
  ): void {
    if (afterMs === 0) this.sign(name, to, target, message);
    else this.options.schedule(afterMs, () => this.sign(name, to, target, message));
  }

  private sign(name: InstanceName, to: NodeId, target: InstanceName, message: unknown): void {
    if (this.closed) return;
    const { signing, transmit, overflow } = this.options;
    const transmitSigned = (signed: unknown): void => transmit(name, to, target, signed);
    if (!signing.needsSigning(message)) return transmitSigned(message);
    if (!this.outbox.add(to, (done) => signing.sign(message, done), transmitSigned)) overflow(name, to);
  }
}
