import type { InstanceName, NodeId } from '../../core/index.js';
import type { Frame } from '../../wire/index.js';
import { maxInboxBytes, maxInboxMessages, slowMotionTransitMs } from '../limits.js';
import type { RunServices } from '../run-services.js';
import type { ArrivedSnapshot } from '../snapshots/snapshot-exchange.js';
import { type MessageStepKind, messageStepDelayMs } from '../time/message-steps.js';
import type { ManualStepError } from '../time/stepping.js';
import type { SenderAuthorisation } from './authorisation.js';
import { Inbox } from './inbox.js';
import { formatMessageId } from './message-id.js';

export type MessageFrame = Extract<Frame, { kind: 'message' }>;
/** An item in an inbox: a message, or a snapshot with the message that announced it. */
export type InboundItem =
  | { readonly message: unknown; readonly id: string; readonly snapshot: null }
  | { readonly message: unknown; readonly id: null; readonly snapshot: Uint8Array };

type InboundPipelineDependencies = RunServices & {
  readonly authorisation: SenderAuthorisation;
  readonly deliver: (name: InstanceName, from: NodeId, arrived: InboundItem) => void;
  /** Called when a snapshot leaves the inbox, whether it was delivered or dropped. */
  readonly onSnapshotDequeued: (name: InstanceName, from: NodeId) => void;
};

/**
 * Processes a run's incoming messages: parses and authorises them, delays them for faults and slow motion,
 * and verifies their signatures.
 */
export class InboundPipeline {
  private readonly context: InboundPipelineDependencies;
  private readonly inboxes = new Map<InstanceName, Inbox<InboundItem>>();

  constructor(context: InboundPipelineDependencies) {
    this.context = context;
  }

  open(name: InstanceName): void {
    const { runtime, lost, onSnapshotDequeued } = this.context;
    const limits = { messages: maxInboxMessages, bytes: maxInboxBytes };
    const inbox = new Inbox<InboundItem>(runtime.clock, limits, {
      deliver: (from, arrived) => this.deliver(name, from, arrived),
      refuse: (from, { id, snapshot }) => {
        if (snapshot !== null) onSnapshotDequeued(name, from);
        if (id !== null) lost(name, id, from, runtime.self, 'forged');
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
    const { runtime, spec, authorisation, links, signing, onFaultHits, lost, transitMs } = this.context;
    const { self, clock, recorder } = runtime;
    const id = formatMessageId(from, frame);
    let message: unknown;
    try {
      message = spec.protocol.parseMessage(frame.body, frame.to);
    } catch (error) {
      lost(frame.to, id, from, self, 'invalid');
      throw error;
    }
    if (!authorisation.permitsMessage(from, frame.to, message))
      return lost(frame.to, id, from, self, 'unauthorised');
    recorder.merge(frame.clock);
    const delay = links.delay(from);
    onFaultHits(frame.to, id, delay.hits);
    const afterMs = delay.delayMs + transitMs(slowMotionTransitMs);
    const arrived: InboundItem = { message, id, snapshot: null };
    const inbox = this.inboxes.get(frame.to);
    if (afterMs > 0 || clock.paused)
      this.traceArrival(frame.to, from, arrived, inbox?.getDueMs(from, afterMs) ?? clock.nowMs());
    const isTaken = inbox?.add(from, arrived, bytes, afterMs, signing.check(message));
    if (isTaken !== true) lost(frame.to, id, from, self, 'overflow');
  }

  /**
   * Queues a complete snapshot in order with its sender's messages. Snapshots do not count towards the
   * inbox's byte limit.
   */
  receiveSnapshot(name: InstanceName, from: NodeId, { message, data }: ArrivedSnapshot): boolean {
    const { signing, transitMs } = this.context;
    const arrived: InboundItem = { message, id: null, snapshot: data };
    const afterMs = transitMs(slowMotionTransitMs);
    return this.inboxes.get(name)?.add(from, arrived, 0, afterMs, signing.check(message)) ?? false;
  }

  /**
   * Returns the ids of the messages that can be delivered next: the oldest from each sender to each local
   * process.
   */
  nextMessageIds(): readonly string[] {
    return [...this.inboxes.values()].flatMap((inbox) => inbox.next().flatMap(({ id }) => id ?? []));
  }

  /** Delivers or drops one message immediately, regardless of its due time. Returns null on success. */
  deliverOrDrop(message: string, kind: Exclude<MessageStepKind, 'delay'>): ManualStepError | null {
    const { runtime, lost } = this.context;
    let error: ManualStepError = 'not-pending';
    for (const [name, inbox] of this.inboxes) {
      const outcome = inbox.takeNow(
        ({ id }) => id === message,
        (from, arrived) => {
          if (kind === 'lose') return lost(name, message, from, runtime.self, 'drop');
          this.deliver(name, from, arrived);
          if (kind === 'duplicate') this.deliver(name, from, arrived);
        },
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
    const { runtime, links } = this.context;
    for (const [name, inbox] of this.inboxes) {
      for (const peer of inbox.senders()) {
        if (!links.isCut(peer, runtime.self)) continue;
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
    const { runtime, spec, trace } = this.context;
    if (!runtime.tracing || id === null) return;
    trace(name, { type: 'arrived', message: id, from, info: spec.protocol.describe(message), dueAtMs });
  }

  private deliver(name: InstanceName, from: NodeId, arrived: InboundItem): void {
    const { runtime, authorisation, lost, deliver } = this.context;
    if (this.dropIfCut(name, from, arrived)) return;
    // The sender may have lost its permission while the message waited, for example during a pause.
    if (authorisation.permitsMessage(from, name, arrived.message)) return deliver(name, from, arrived);
    if (arrived.id !== null) lost(name, arrived.id, from, runtime.self, 'unauthorised');
  }

  /**
   * Drops an item that has just left the inbox if an injected fault has cut the link from its sender. Returns
   * whether it was dropped.
   */
  private dropIfCut(name: InstanceName, from: NodeId, { id, snapshot }: InboundItem): boolean {
    const { runtime, links, onFaultHits, lost, onSnapshotDequeued } = this.context;
    if (snapshot !== null) onSnapshotDequeued(name, from);
    const cut = links.cutOnArrival(from);
    if (cut === null) return false;
    if (id === null) return true;
    onFaultHits(name, id, [cut]);
    lost(name, id, from, runtime.self, 'cut');
    return true;
  }
}
