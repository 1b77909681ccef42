import {
  clientInstanceName,
  type Effect,
  type InstanceName,
  type NodeId,
  nextUint32,
  type Reason,
  serverInstanceName,
  truncateText,
} from '@quorate/protocols/core';
import {
  type AdversarySpec,
  ByzantineAdversary,
  type ChosenMessage,
  ManualAdversary,
  type ManualPlay,
  requestKnownNote,
  requireSupportedBehaviours,
} from '../../faults/index.js';
import { formatMessageId, maxCommandTextLength } from '../../trace/index.js';
import { encodeFrame } from '../../wire/index.js';
import { maxOutboxMessages } from '../limits.js';
import type { RunServices } from '../run-services.js';
import { isUnbatched, listCurrentServers } from '../run-spec.js';

/** Maximum number of messages that a node keeps for when its player stops. Older ones are retransmitted on request. */
const maxWithheldMessages = 48;

/** Processes a run's outgoing messages: mutates them if this node is Byzantine, signs them, and sends them subject to injected faults. */
export class OutboundPipeline {
  private readonly run: RunServices;
  private readonly outbox = new Outbox(maxOutboxMessages);
  private adversary: ByzantineAdversary | null = null;
  private manualAdversary: ManualAdversary | null = null;
  /** The latest messages of the node's correct code that its player's choices have replaced. */
  private readonly withheld: ChosenMessage[] = [];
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

  private get serverState(): unknown {
    return this.run.loops.get(serverInstanceName)?.state;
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
      // The backups would replace a primary before they have asked it for its proposals again.
      for (const { to, message } of this.withheld.splice(0))
        this.sign(serverInstanceName, to, serverInstanceName, message);
      return;
    }
    this.manualAdversary ??= new ManualAdversary(node.self, builder, play);
    this.manualAdversary.play = play;
    this.collectRequests(undefined);
    // A node that is starting receives its breakpoints after its Byzantine behaviour.
    node.clock.schedule(0, () => this.sendChosenMessages());
  }

  /** Stores the requests that this node's player can choose from. A player without a dealt slot finds them in the trace. */
  private collectRequests(message: unknown): void {
    const adversary = this.manualAdversary;
    if (adversary?.play.holdsAll !== true) return void adversary?.collectRequests(message, undefined);
    for (const { digest, client, value } of adversary.collectRequests(message, this.serverState)) {
      if (value === null) continue;
      const data = { digest, client, value: truncateText(value, maxCommandTextLength) };
      this.run.tracer.trace(serverInstanceName, { type: 'note', code: requestKnownNote, data });
    }
  }

  /** Returns whether this node's player withholds every message of this type. */
  isWithheldByPlayer(message: unknown): boolean {
    const play = this.manualAdversary?.play;
    return (
      play?.holdsAll === true && this.run.spec.protocol.mutator?.manual?.isWithheld(message, play) === true
    );
  }

  /** Sends the messages that this node's player has chosen, except for those that a breakpoint withholds. */
  sendChosenMessages(): void {
    for (const { to, message } of this.manualAdversary?.takeDueMessages(this.serverState, this.isHeld) ?? [])
      this.sign(serverInstanceName, to, serverInstanceName, message);
  }

  /** Sends a process's message. `reasons` are those of the step that handled the request, if it answers one. */
  send(
    name: InstanceName,
    to: NodeId,
    target: InstanceName,
    message: unknown,
    reasons?: readonly Reason[],
  ): void {
    for (const each of this.intercept(name, to, message)) this.sign(name, to, target, each, reasons);
    if (this.manualAdversary?.play.holdsAll !== true) return;
    if (this.isWithheldByPlayer(message) && this.withheld.push({ to, message }) > maxWithheldMessages)
      this.withheld.shift();
    // The step may have taken a request from this node's own client, or completed what a NEW-VIEW needs.
    this.collectRequests(message);
    this.sendChosenMessages();
  }

  /** Returns the messages that this node's Byzantine behaviour, if any, sends in place of a process's message. */
  intercept(name: InstanceName, to: NodeId, message: unknown): readonly unknown[] {
    // Only the server is Byzantine. The node's client submits its user's requests unchanged.
    if (this.adversary === null || name !== serverInstanceName) return [message];
    const { spec, node } = this.run;
    this.adversary.chooseTargets(listCurrentServers(spec, node.options.membershipOf?.(spec.run)));
    return this.adversary.interceptSend(to, message, this.serverState);
  }

  /** Passes a received message to this node's Byzantine behaviour, if any. */
  observe(from: NodeId, message: unknown): void {
    if (this.adversary === null) return;
    this.adversary.observe(message, this.serverState);
    this.collectRequests(message);
    this.manualAdversary?.onReceive(from, message);
    this.sendChosenMessages();
  }

  private sign(
    name: InstanceName,
    to: NodeId,
    target: InstanceName,
    message: unknown,
    reasons?: readonly Reason[],
  ): void {
    if (this.closed) return;
    const { signing, tracer } = this.run;
    const transmitSigned = (signed: unknown): void => this.transmit(name, to, target, signed, reasons);
    if (!signing.needsSigning(message)) return transmitSigned(message);
    if (!this.outbox.add(to, (done) => signing.sign(message, done), transmitSigned))
      tracer.overflow(name, to);
  }

  /** Sends a message from the local process `name` to the process `target` on node `to`. */
  private transmit(
    name: InstanceName,
    to: NodeId,
    target: InstanceName,
    message: unknown,
    reasons?: readonly Reason[],
  ): void {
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
      // No approval has reasons. A forged one would contradict them, or stand out by lacking them.
      const refusal = info.answer === 'no' && reasons !== undefined && { reasons };
      tracer.trace(name, { type: 'sent', message: id, to, info, bytes: bytes.length, ...refusal });
    }
    const { copies, hits, lostTo } = links.applyOnSend(to);
    tracer.faultHits(name, id, hits);
    if (lostTo === 'cut' || lostTo === 'drop') return tracer.lost(name, id, self, to, lostTo);
    for (let copy = 0; copy < copies; copy++) {
      if (!options.ports.network.send(to, bytes, 'protocol')) tracer.lost(name, id, self, to, 'no-link');
    }
  }
}

/**
 * Returns the delay, in cluster ms, of each effect of one step that sends a copy of this node's own broadcast. In slow
 * motion the copies leave one by one, so that a person can crash the sender between two of them. Returns null if
 * nothing is delayed.
 */
export function staggerCopies(
  run: RunServices,
  effects: readonly Effect<unknown>[],
): ReadonlyMap<Effect<unknown>, number> | null {
  const { node, spec } = run;
  const totalMs = run.transitMs(spec.protocol.staggerMs?.(spec.options) ?? 0);
  // A single step can deliver only a message that has been sent.
  if (totalMs === 0 || node.clock.paused) return null;
  const copies = effects
    .filter((effect) => effect.type === 'send')
    .filter(({ message }) =>
      spec.protocol.broadcastsIn?.(message, node.self).some(({ origin }) => origin === node.self),
    );
  if (copies.length < 2) return null;
  // Spares come last. One that runs in the sender's tab crashes with it, and could not relay its copy.
  const spares = node.options.membershipOf?.(spec.run)?.spares ?? [];
  const rank = (receiver: NodeId): number => Number(spares.some((spare) => spare.node === receiver));
  const receivers = [...new Set(copies.map(({ to }) => to))].sort((a, b) => rank(a) - rank(b));
  const intervalMs = totalMs / Math.max(1, receivers.length - 1);
  return new Map(copies.map((copy) => [copy, receivers.indexOf(copy.to) * intervalMs]));
}

type PendingMessage = { ready: boolean; message: unknown; readonly send: (message: unknown) => void };

/**
 * Keeps outgoing messages in order per peer while they are signed asynchronously. The messages to one peer
 * can fill at most half of the outbox.
 */
export class Outbox {
  private readonly max: number;
  private readonly peers = new Map<NodeId, PendingMessage[]>();
  private count = 0;

  constructor(max: number) {
    this.max = max;
  }

  /**
   * Queues a message. `prepare` produces its final form, synchronously or later, and `send` is called with it
   * in queue order. Returns false if the outbox is full and the message is dropped.
   */
  add(
    to: NodeId,
    prepare: (done: (message: unknown) => void) => void,
    send: (message: unknown) => void,
  ): boolean {
    const queue = this.peers.get(to);
    if ((queue?.length ?? 0) + 1 > this.max - this.count) return false;
    const pending: PendingMessage = { ready: false, message: null, send };
    if (queue === undefined) this.peers.set(to, [pending]);
    else queue.push(pending);
    this.count += 1;
    prepare((message) => {
      pending.message = message;
      pending.ready = true;
      this.drain(to);
    });
    return true;
  }

  /** Discards all pending messages. */
  close(): void {
    this.peers.clear();
    this.count = 0;
  }

  private drain(to: NodeId): void {
    for (;;) {
      const queue = this.peers.get(to);
      const first = queue?.[0];
      if (queue === undefined || first?.ready !== true) return;
      queue.shift();
      this.count -= 1;
      if (queue.length === 0) this.peers.delete(to);
      first.send(first.message);
    }
  }
}
