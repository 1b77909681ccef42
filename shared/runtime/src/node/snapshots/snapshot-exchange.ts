import {
  type Index,
  type InstanceName,
  type NodeId,
  nextUint32,
  type RandomState,
  seedRandom,
  serverInstanceName,
} from '@quorate/protocols/core';
import type { Frame } from '../../wire/index.js';
import {
  maxQueuedSnapshotBytes,
  maxQueuedSnapshotFrames,
  minConcurrentIncomingSnapshots,
  slowMotionBulkTransitMs,
  snapshotAbandonTimeoutMs,
  snapshotRetryMs,
} from '../limits.js';
import { Inbox } from '../messages/inbox.js';
import type { RunServices } from '../run-services.js';
import type { CancelCallback } from '../time/cluster-clock.js';
import { SnapshotReceiver, SnapshotSender } from './snapshot-transfer.js';

/** The latest snapshot of a process's store. `serial` distinguishes the snapshots taken since the node last started. */
export type LocalSnapshot = { readonly serial: number; readonly index: Index; readonly data: Uint8Array };
/** A chunk or acknowledgement of a snapshot transfer. */
export type SnapshotTransferFrame = Extract<Frame, { kind: 'snapshotChunk' | 'snapshotAck' }>;
type ChunkFrame = Extract<SnapshotTransferFrame, { kind: 'snapshotChunk' }>;
/** A snapshot to be sent to another node, with the message that announces it. */
type OutgoingSnapshot = {
  readonly name: InstanceName;
  readonly to: NodeId;
  readonly announcement: unknown;
  readonly snapshot: LocalSnapshot;
};
type Outgoing = { readonly outgoingSnapshot: OutgoingSnapshot; readonly sending: SnapshotSender };
/** A transfer that did not complete. The receiver may still hold part of it. */
type UnfinishedTransfer = { readonly transfer: number; readonly serial: number };

/** A completely received snapshot, with the message that announced it. */
export type ArrivedSnapshot = { readonly message: unknown; readonly data: Uint8Array };

/** Queues a complete snapshot behind its sender's messages. Returns false if the inbox is full. */
type OnArrive = (name: InstanceName, from: NodeId, snapshot: ArrivedSnapshot) => boolean;

/**
 * Sends and receives snapshots in chunks for one protocol run, separately from ordinary protocol messages.
 */
export class SnapshotExchange {
  private readonly run: RunServices;
  private readonly onArrive: OnArrive;
  /** The queue of incoming snapshot chunks and acknowledgements. */
  private readonly inbox: Inbox<SnapshotTransferFrame>;
  private readonly receivers = new Map<InstanceName, SnapshotReceiver>();
  private readonly transfers = new Map<number, Outgoing>();
  /** The last unfinished transfer from each local process to each receiving node. */
  private readonly unfinished = new Map<string, UnfinishedTransfer>();
  /**
   * The number of the next outgoing transfer. It starts at a different value after each restart, so that a
   * receiver cannot mistake a new transfer for an earlier one.
   */
  private nextTransfer: number;
  private cancelCleanup: CancelCallback | null = null;
  private closed = false;

  constructor(run: RunServices, onArrive: OnArrive) {
    this.run = run;
    this.onArrive = onArrive;
    const { node, spec } = this.run;
    const random: RandomState = seedRandom(
      node.options.seed,
      `${node.options.incarnation} ${spec.run} transfer`,
    );
    this.nextTransfer = nextUint32(random);
    this.inbox = new Inbox(
      node.clock,
      { messages: maxQueuedSnapshotFrames, bytes: maxQueuedSnapshotBytes },
      {
        deliver: (from, frame) => this.deliver(from, frame),
        // Only the announcement is signed, and it is verified when the snapshot is complete.
        refuse: () => undefined,
      },
    );
  }

  /** Starts sending a snapshot, replacing any transfer in progress to the same process on that node. */
  send(name: InstanceName, to: NodeId, message: unknown, snapshot: LocalSnapshot): void {
    const { node, signing } = this.run;
    signing.sign(message, (announcement) => {
      if (this.closed) return;
      const outgoingSnapshot = { name, to, announcement, snapshot };
      if (!node.clock.paused) return this.begin(outgoingSnapshot);
      node.clock.schedule(0, () => {
        if (!this.closed) this.begin(outgoingSnapshot);
      });
    });
  }

  /**
   * Queues a received snapshot chunk or acknowledgement. An injected delay is capped at the retry interval,
   * because a longer one could make every transfer time out. Propagates errors from the protocol's
   * `parseMessage`.
   */
  receive(from: NodeId, frame: SnapshotTransferFrame, bytes: number): void {
    const { links } = this.run;
    const parsed = this.parse(frame);
    const delayMs = Math.min(links.delay(from).delayMs, snapshotRetryMs);
    // If the inbox is full, the sender retransmits later.
    this.inbox.add(from, parsed, bytes, delayMs + this.run.transitMs(slowMotionBulkTransitMs));
  }

  private parse(frame: SnapshotTransferFrame): SnapshotTransferFrame {
    if (frame.kind === 'snapshotAck') return frame;
    const { protocol } = this.run.spec;
    const announcement = frame.offset === 0 ? protocol.parseMessage(frame.announcement, frame.to) : null;
    return { ...frame, announcement };
  }

  /** Called when a complete snapshot leaves the message inbox, whether delivered or dropped. */
  onDequeued(name: InstanceName, from: NodeId): void {
    this.receivers.get(name)?.delivered(from);
  }

  /** Drops the waiting frames on links that are now cut. */
  dropCutFrames(): void {
    const { node, links } = this.run;
    for (const peer of this.inbox.senders()) if (links.isCut(peer, node.self)) this.inbox.drop(peer);
  }

  /**
   * Handles the loss of a link. A partial snapshot from that peer is kept for a while, so that the transfer
   * can resume.
   */
  peerDown(peer: NodeId): void {
    this.inbox.drop(peer);
    for (const receiver of this.receivers.values()) receiver.markDisconnected(peer);
  }

  close(): void {
    this.closed = true;
    this.cancelCleanup?.();
    for (const { sending } of this.transfers.values()) sending.close();
    this.inbox.close();
  }

  /**
   * Starts a transfer and cancels any older one to the same receiver. If the same snapshot is sent again, the
   * transfer keeps its number, so that the receiver can resume it.
   */
  private begin(outgoingSnapshot: OutgoingSnapshot): void {
    const { name, to, announcement, snapshot } = outgoingSnapshot;
    const { serial, index, data } = snapshot;
    const key = keyOf(outgoingSnapshot);
    for (const [older, outgoing] of this.transfers) {
      if (keyOf(outgoing.outgoingSnapshot) !== key) continue;
      outgoing.sending.close();
      this.transfers.delete(older);
      this.unfinished.set(key, { transfer: older, serial: outgoing.outgoingSnapshot.snapshot.serial });
    }
    const unfinished = this.unfinished.get(key);
    this.unfinished.delete(key);
    const transfer = unfinished?.serial === serial ? unfinished.transfer : this.nextTransfer++;
    this.run.tracer.trace(name, { type: 'snapshot', phase: 'sending', index, peer: to, bytes: data.length });
    const { node, spec } = this.run;
    const sending = new SnapshotSender({
      clock: node.clock,
      address: { run: spec.run, to: name },
      transfer,
      data,
      announcement,
      send: (frame) => this.run.sendBulk(to, frame),
      done: (ok) => this.ended(transfer, outgoingSnapshot, ok),
    });
    this.transfers.set(transfer, { outgoingSnapshot, sending });
  }

  private ended(transfer: number, outgoingSnapshot: OutgoingSnapshot, ok: boolean): void {
    const { tracer, loops } = this.run;
    const { name, to, snapshot } = outgoingSnapshot;
    const { serial, index, data } = snapshot;
    this.transfers.delete(transfer);
    if (ok) tracer.trace(name, { type: 'snapshot', phase: 'sent', index, peer: to, bytes: data.length });
    else this.unfinished.set(keyOf(outgoingSnapshot), { transfer, serial });
    loops.get(name)?.dispatch({ type: 'snapshotSent', to, ok });
  }

  private deliver(from: NodeId, frame: SnapshotTransferFrame): void {
    const { node, links } = this.run;
    if (links.isCut(from, node.self)) return;
    if (frame.kind === 'snapshotChunk') return this.receiveChunk(from, frame);
    const outgoing = this.transfers.get(frame.transfer);
    if (outgoing?.outgoingSnapshot.to === from) outgoing.sending.handleAck(frame);
  }

  private receiveChunk(from: NodeId, frame: ChunkFrame): void {
    const { node, tracer } = this.run;
    if (this.run.loops.get(frame.to)?.running !== true) return;
    const receiver = this.receiver(frame.to);
    // Only the server has a store.
    if (frame.to !== serverInstanceName) return this.run.sendBulk(from, receiver.refuse(frame));
    const { ack, whole } = receiver.handleChunk(from, frame, node.clock.nowMs());
    this.run.sendBulk(from, ack);
    this.scheduleCleanup();
    if (whole === null) return;
    const { announcement: message, data } = whole;
    tracer.trace(frame.to, {
      type: 'snapshot',
      phase: 'receiving',
      index: 0,
      peer: from,
      bytes: data.length,
    });
    if (!this.onArrive(frame.to, from, { message, data })) receiver.delivered(from);
  }

  /** Schedules the removal of abandoned transfers, even if no further frame arrives. */
  private scheduleCleanup(): void {
    const { clock } = this.run.node;
    this.cancelCleanup ??= clock.schedule(snapshotAbandonTimeoutMs, () => this.cleanUp());
  }

  private cleanUp(): void {
    const { clock } = this.run.node;
    this.cancelCleanup = null;
    const remaining = [...this.receivers.values()].filter((receiver) =>
      receiver.removeAbandoned(clock.nowMs()),
    );
    if (remaining.length > 0) this.scheduleCleanup();
  }

  private receiver(name: InstanceName): SnapshotReceiver {
    let receiver = this.receivers.get(name);
    if (receiver === undefined) {
      const { spec, loops } = this.run;
      const { protocol, voters } = spec;
      // Keep one slot free even if every Byzantine node occupies one.
      const maxByzantine = protocol.faultModel.maxByzantineNodes?.(voters.length) ?? 0;
      const isVoter = (node: NodeId): boolean => (loops.get(name)?.observe().voters ?? voters).includes(node);
      receiver = new SnapshotReceiver(Math.max(minConcurrentIncomingSnapshots, maxByzantine + 1), isVoter);
      this.receivers.set(name, receiver);
    }
    return receiver;
  }
}

/**
 * Returns the map key for a snapshot's destination (process and node). Only one transfer to a destination
 * runs at a time.
 */
function keyOf({ name, to }: OutgoingSnapshot): string {
  return `${name} ${to}`;
}
