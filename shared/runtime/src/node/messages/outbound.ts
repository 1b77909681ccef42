import {
  clientInstanceName,
  type InstanceName,
  type NodeId,
  nextUint32,
  serverInstanceName,
} from '@quorate/protocols/core';
import {
  type AdversarySpec,
  ByzantineAdversary,
  type ChosenMessage,
  ManualAdversary,
  type ManualPlay,
  requireSupportedBehaviours,
} from '../../faults/index.js';
import { encodeFrame } from '../../wire/index.js';
import { maxOutboxMessages } from '../limits.js';
import type { RunServices } from '../run-services.js';
import { isUnbatched, listCurrentServers } from '../run-spec.js';
import { formatMessageId } from './message-id.js';
import { Outbox } from './outbox.js';

/** Processes a run's outgoing messages: mutates them if this node is Byzantine, signs them, and sends them subject to injected faults. */
export class OutboundPipeline {
  private readonly run: RunServices;
  private readonly outbox = new Outbox(maxOutboxMessages);
  private adversary: ByzantineAdversary | null = null;
  private manualAdversary: ManualAdversary | null = null;
  private readonly isHeld: (chosen: ChosenMessage) => boolean;
  private colludingSet: readonly NodeId[] = [];
  private closed = false;

  /** `isHeld` returns whether a breakpoint would withhold a message. */
  constructor(run: RunServices, isHeld: (chosen: ChosenMessage) => boolean) {
    this.run = run;
    this.isHeld = isHeld;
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
  setByzantine(spec: AdversarySpec | null): void {
    const { protocol, voters } = this.run.spec;
    const { self } = this.run.node;
    this.adversary = null;
    this.colludingSet = [];
    this.setManualPlay(spec?.strategies.includes('manual') === true ? spec.play : undefined);
    if (spec === null) return;
    const { mutator } = protocol;
    requireSupportedBehaviours(protocol, spec.strategies);
    this.adversary = new ByzantineAdversary({
      self,
      voters,
      spec,
      mutator,
      seed: nextUint32(this.run.random),
      isUnbatched: isUnbatched(this.run.spec),
    });
    this.colludingSet = [self, ...spec.colluders];
  }

  private setManualPlay(play: ManualPlay | undefined): void {
    const { node, spec } = this.run;
    const builder = spec.protocol.mutator?.manual;
    if (play === undefined || builder === undefined) {
      this.manualAdversary = null;
      return;
    }
    this.manualAdversary ??= new ManualAdversary(node.self, builder, play);
    this.manualAdversary.play = play;
    // A node that is starting receives its breakpoints after its Byzantine behaviour.
    node.clock.schedule(0, () => this.sendChosenMessages());
  }

  /** Sends the messages that this node's player has chosen, except for those that a breakpoint withholds. */
  sendChosenMessages(): void {
    for (const { to, message } of this.manualAdversary?.takeDueMessages(this.isHeld) ?? [])
      this.sign(serverInstanceName, to, serverInstanceName, message);
  }

  send(name: InstanceName, to: NodeId, target: InstanceName, message: unknown): void {
    for (const each of this.intercept(name, to, message)) this.sign(name, to, target, each);
  }

  /** Returns the messages that this node's Byzantine behaviour, if any, sends in place of a process's message. */
  intercept(name: InstanceName, to: NodeId, message: unknown): readonly unknown[] {
    // Only the server is Byzantine. The node's client submits its user's requests unchanged.
    if (this.adversary === null || name !== serverInstanceName) return [message];
    const { spec, node } = this.run;
    this.adversary.chooseTargets(listCurrentServers(spec, node.options.membershipOf?.(spec.run)));
    return this.adversary.interceptSend(to, message);
  }

  /** Passes a received message to this node's Byzantine behaviour, if any. */
  observe(from: NodeId, message: unknown): void {
    if (this.adversary === null) return;
    this.adversary.observe(message);
    this.manualAdversary?.onReceive(from, message);
    this.sendChosenMessages();
  }

  private sign(name: InstanceName, to: NodeId, target: InstanceName, message: unknown): void {
    if (this.closed) return;
    const { signing, tracer } = this.run;
    const transmitSigned = (signed: unknown): void => this.transmit(name, to, target, signed);
    if (!signing.needsSigning(message)) return transmitSigned(message);
    if (!this.outbox.add(to, (done) => signing.sign(message, done), transmitSigned))
      tracer.overflow(name, to);
  }

  /** Sends a message from the local process `name` to the process `target` on node `to`. */
  private transmit(name: InstanceName, to: NodeId, target: InstanceName, message: unknown): void {
    const { node, spec, links, tracer } = this.run;
    const { self, recorder, options } = node;
    const frame = {
      kind: 'message',
      run: spec.run,
      from: name,
      to: target,
      message: recorder.nextMessageNumber(),
      incarnation: options.incarnation,
      clock: recorder.tick(),
      body: message,
    } as const;
    const bytes = encodeFrame(frame);
    if (target === clientInstanceName) node.quotas?.chargeReply(to, bytes.length);
    const id = formatMessageId(self, frame);
    if (node.tracing) {
      const info = tracer.describeOutgoing(message);
      tracer.trace(name, { type: 'sent', message: id, to, info, bytes: bytes.length });
    }
    const { copies, hits, lostTo } = links.applyOnSend(to);
    tracer.faultHits(name, id, hits);
    if (lostTo === 'cut' || lostTo === 'drop') return tracer.lost(name, id, self, to, lostTo);
    for (let copy = 0; copy < copies; copy++) {
      if (!options.ports.network.send(to, bytes, 'protocol')) tracer.lost(name, id, self, to, 'no-link');
    }
  }
}
