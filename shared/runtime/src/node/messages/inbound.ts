import { type InstanceName, type NodeId, serverInstanceName } from '@quorate/protocols/core';
import { formatMessageId } from '../../trace/index.js';
import type { Frame } from '../../wire/index.js';
import type { EquivocationDetector } from '../evidence/equivocation-detector.js';
import { maxInboxBytes, maxInboxMessages, slowMotionTransitMs } from '../limits.js';
import type { RunServices } from '../run-services.js';
import type { ArrivedSnapshot, SnapshotExchange } from '../snapshots/snapshot-exchange.js';
import { digestField } from '../snapshots/snapshot-transfer.js';
import { type MessageStepKind, messageStepDelayMs } from '../time/message-steps.js';
import type { ManualStepError } from '../time/stepping.js';
import { Inbox } from './inbox.js';
import type { OutboundPipeline } from './outbound.js';

type MessageFrame = Extract<Frame, { kind: 'message' }>;
/** An item in an inbox: a message, or a snapshot with the message that announced it. */
type InboundItem =
  | { readonly message: unknown; readonly id: string; readonly snapshot: null }
  | { readonly message: unknown; readonly id: null; readonly snapshot: Uint8Array };

/**
 * Processes a run's incoming messages: parses and authorises them, delays them for faults and slow motion,
 * and verifies their signatures.
 */
export class InboundPipeline {
  private readonly run: RunServices;
  private readonly snapshots: SnapshotExchange;
  private readonly equivocationDetector: EquivocationDetector;
  private readonly outbound: OutboundPipeline;
  private readonly inboxes = new Map<InstanceName, Inbox<InboundItem>>();

  constructor(
    run: RunServices,
    snapshots: SnapshotExchange,
    equivocationDetector: EquivocationDetector,
    outbound: OutboundPipeline,
  ) {
    this.run = run;
    this.snapshots = snapshots;
    this.equivocationDetector = equivocationDetector;
    this.outbound = outbound;
  }

  open(name: InstanceName): void {
    const { node, tracer } = this.run;
    const limits = { messages: maxInboxMessages, bytes: maxInboxBytes };
    const inbox = new Inbox<InboundItem>(node.clock, limits, {
      deliver: (from, arrived) => this.deliver(name, from, arrived),
      refuse: (from, { id, snapshot }) => {
        if (snapshot !== null) this.snapshots.onDequeued(name, from);
        if (id !== null) tracer.lost(name, id, from, node.self, 'forged');
      },
    });
    this.inboxes.set(name, inbox);
  }

  close(): void {
    for (const inbox of this.inboxes.values()) inbox.close();
  }

  /**
   * Queues a received message. `bytes` is the size of its frame. Propagates errors from the protocol's
   * `parseMessage`.
   */
  receiveMessage(from: NodeId, frame: MessageFrame, bytes: number): void {
    const { node, spec, authorisation, links, signing, tracer } = this.run;
    const { self, clock, recorder } = node;
    const id = formatMessageId(from, frame);
    let message: unknown;
    try {
      message = spec.protocol.parseMessage(frame.body, frame.to);
    } catch (error) {
      tracer.lost(frame.to, id, from, self, 'invalid');
      throw error;
    }
    if (!authorisation.permitsMessage(from, frame.to, message))
      return tracer.lost(frame.to, id, from, self, 'unauthorised');
    recorder.merge(frame.clock);
    const delay = links.delay(from);
    tracer.faultHits(frame.to, id, delay.hits);
    const afterMs = delay.delayMs + this.run.transitMs(slowMotionTransitMs);
    const arrived: InboundItem = { message, id, snapshot: null };
    const inbox = this.inboxes.get(frame.to);
    if (afterMs > 0 || clock.paused)
      this.traceArrival(frame.to, from, arrived, inbox?.getDueMs(from, afterMs) ?? clock.nowMs());
    const isTaken = inbox?.add(from, arrived, bytes, afterMs, signing.check(message));
    if (isTaken !== true) tracer.lost(frame.to, id, from, self, 'overflow');
  }

  /**
   * Queues a complete snapshot in order with its sender's messages. Snapshots do not count towards the
   * inbox's byte limit.
   */
  receiveSnapshot(name: InstanceName, from: NodeId, { message, data }: ArrivedSnapshot): boolean {
    const { signing } = this.run;
    const arrived: InboundItem = { message, id: null, snapshot: data };
    const afterMs = this.run.transitMs(slowMotionTransitMs);
    return this.inboxes.get(name)?.add(from, arrived, 0, afterMs, signing.check(message)) ?? false;
  }

  /**
   * Returns the ids of the messages that can be delivered next: the oldest from each sender to each local
   * process.
   */
  nextMessageIds(): readonly string[] {
    return [...this.inboxes.values()].flatMap((inbox) => inbox.next().flatMap(({ id }) => id ?? []));
  }

  /**
   * Delivers or drops one message immediately, regardless of its due time. It overtakes earlier messages on its link,
   * unless the protocol assumes order. Returns null on success.
   */
  deliverOrDrop(message: string, kind: Exclude<MessageStepKind, 'delay'>): ManualStepError | null {
    const { node, spec, tracer } = this.run;
    let error: ManualStepError = 'not-pending';
    for (const [name, inbox] of this.inboxes) {
      const outcome = inbox.takeNow(
        ({ id }) => id === message,
        (from, arrived) => {
          if (kind === 'lose') return tracer.lost(name, message, from, node.self, 'drop');
          this.deliver(name, from, arrived);
          if (kind === 'duplicate') this.deliver(name, from, arrived);
        },
        spec.protocol.faultModel.assumesOrderedLinks !== true,
      );
      if (outcome === 'taken') return null;
      if (outcome === 'not-first') error = outcome;
    }
    return error;
  }

  /** Delays one message. Links are ordered, so later messages wait behind it. Returns null on success. */
  postpone(message: string): ManualStepError | null {
    for (const [name, inbox] of this.inboxes) {
      const postponed = inbox.postpone(({ id }) => id === message, messageStepDelayMs);
      if (postponed === null) continue;
      for (const item of postponed.items) this.traceArrival(name, postponed.from, item, postponed.dueMs);
      return null;
    }
    return 'not-pending';
  }

  /** Drops the waiting messages on links that are now cut, because they count as still in transit. */
  dropCutMessages(): void {
    const { node, links } = this.run;
    for (const [name, inbox] of this.inboxes) {
      for (const peer of inbox.senders()) {
        if (!links.isCut(peer, node.self)) continue;
        for (const arrived of inbox.drop(peer)) this.dropIfCut(name, peer, arrived);
      }
    }
  }

  private traceArrival(
    name: InstanceName,
    from: NodeId,
    { id, message }: InboundItem,
    dueAtMs: number,
  ): void {
    const { node, spec, tracer } = this.run;
    if (!node.tracing || id === null) return;
    tracer.trace(name, {
      type: 'arrived',
      message: id,
      from,
      info: spec.protocol.describe(message),
      dueAtMs,
    });
  }

  private deliver(name: InstanceName, from: NodeId, arrived: InboundItem): void {
    const { node, authorisation, tracer } = this.run;
    if (this.dropIfCut(name, from, arrived)) return;
    // The sender may have lost its permission while the message waited, for example during a pause.
    if (authorisation.permitsMessage(from, name, arrived.message))
      return node.runForPeer(from, () => this.dispatch(name, from, arrived));
    if (arrived.id !== null) tracer.lost(name, arrived.id, from, node.self, 'unauthorised');
  }

  private dispatch(name: InstanceName, from: NodeId, arrived: InboundItem): void {
    const { spec, loops } = this.run;
    const { message, snapshot } = arrived;
    const loop = loops.get(name);
    if (name === serverInstanceName) this.equivocationDetector.observe(from, message);
    if (snapshot !== null)
      return loop?.dispatch(
        { type: 'deliver', from, message, snapshot: digestField(spec, snapshot) },
        arrived,
      );
    if (name === serverInstanceName) this.outbound.observe(from, message);
    loop?.dispatch({ type: 'deliver', from, message }, arrived);
  }

  /**
   * Drops an item that has just left the inbox if an injected fault has cut the link from its sender. Returns
   * whether it was dropped.
   */
  private dropIfCut(name: InstanceName, from: NodeId, { id, snapshot }: InboundItem): boolean {
    const { node, links, tracer } = this.run;
    if (snapshot !== null) this.snapshots.onDequeued(name, from);
    const cut = links.cutOnArrival(from);
    if (cut === null) return false;
    if (id === null) return true;
    tracer.faultHits(name, id, [cut]);
    tracer.lost(name, id, from, node.self, 'cut');
    return true;
  }
}
