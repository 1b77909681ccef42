import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes } from '@noble/hashes/utils.js';
import type { NodeId } from '@quorate/protocols/core';
import type { Frame } from '../../wire/index.js';
import {
  maxSnapshotBytes,
  maxSnapshotRetries,
  partialSnapshotRetentionMs,
  snapshotAbandonTimeoutMs,
  snapshotChunkBytes,
  snapshotRetryMs,
} from '../limits.js';
import type { RunSpec } from '../run-spec.js';
import type { CancelCallback, ClusterClock } from '../time/cluster-clock.js';

type Address = { readonly run: string; readonly to: string };
type ChunkFrame = Extract<Frame, { kind: 'snapshotChunk' }>;
type AckFrame = Extract<Frame, { kind: 'snapshotAck' }>;

export type SnapshotSenderOptions = {
  readonly clock: ClusterClock;
  readonly address: Address;
  readonly transfer: number;
  readonly data: Uint8Array;
  /** The protocol's message. It is sent with the first chunk and delivered when the snapshot is complete. */
  readonly announcement: unknown;
  readonly send: (frame: ChunkFrame) => void;
  readonly done: (ok: boolean) => void;
};

/**
 * Sends one snapshot chunk by chunk. Retransmits each chunk until it is acknowledged, and continues from the
 * offset that the receiver reports.
 */
export class SnapshotSender {
  private readonly options: SnapshotSenderOptions;
  private offset = 0;
  private retries = 0;
  private restarts = 0;
  private cancel: CancelCallback | null = null;

  /** Starts the transfer. */
  constructor(options: SnapshotSenderOptions) {
    this.options = options;
    this.sendChunk();
  }

  handleAck({ ok, received }: AckFrame): void {
    if (!ok) return this.finish(false);
    // The receiver has nothing: it restarted, or discarded the transfer while the link was down. Start again.
    if (received === 0 && this.offset > 0) {
      this.offset = 0;
      this.restarts += 1;
      if (this.restarts > maxSnapshotRetries) this.finish(false);
      else this.sendChunk();
      return;
    }
    // Ignore an acknowledgement without progress. Answering each duplicate with a chunk would multiply the
    // traffic.
    if (received <= this.offset || received > this.options.data.length) return;
    this.retries = 0;
    this.offset = received;
    if (received === this.options.data.length) this.finish(true);
    else this.sendChunk();
  }

  close(): void {
    this.cancel?.();
    this.cancel = null;
  }

  private finish(ok: boolean): void {
    this.close();
    this.options.done(ok);
  }

  private sendChunk(): void {
    this.close();
    const { address, transfer, data, announcement, clock, send } = this.options;
    const chunk = data.subarray(this.offset, this.offset + snapshotChunkBytes);
    send({
      kind: 'snapshotChunk',
      ...address,
      transfer,
      offset: this.offset,
      total: data.length,
      data: chunk,
      announcement: this.offset === 0 ? announcement : null,
    });
    this.cancel = clock.schedule(snapshotRetryMs, () => this.retry());
  }

  private retry(): void {
    this.retries += 1;
    if (this.retries > maxSnapshotRetries) this.finish(false);
    else this.sendChunk();
  }
}

type IncomingTransfer = {
  readonly transfer: number;
  /**
   * The protocol message that most recently accompanied this snapshot. It can change, because a transfer may
   * be resumed in a later epoch.
   */
  announcement: unknown;
  readonly total: number;
  /**
   * The chunks received so far. The list is emptied once the snapshot is complete, after which this record
   * serves only to acknowledge retransmitted chunks.
   */
  chunks: Uint8Array[];
  received: number;
  /** Whether the snapshot is complete and waiting in the message inbox. */
  isWaiting: boolean;
  /** When the last new chunk arrived, in cluster ms. */
  lastChunkAtMs: number;
  /** Whether the link to the sender has gone down since the last chunk. */
  isDisconnected: boolean;
};

export type CompleteSnapshot = { readonly announcement: unknown; readonly data: Uint8Array };
export type ReceiveChunkResult = { readonly ack: AckFrame; readonly whole: CompleteSnapshot | null };

/**
 * Reassembles incoming snapshots, at most one per sender. A newer transfer replaces the sender's older one. A
 * transfer whose link went down is kept for a while, so that the sender can resume it under the same number.
 */
export class SnapshotReceiver {
  private readonly from = new Map<NodeId, IncomingTransfer>();
  private readonly slots: number;
  private readonly isVoter: (node: NodeId) => boolean;

  /**
   * Creates a receiver that holds at most `slots` snapshots at once, including those awaiting delivery.
   * Transfers from voters take priority over others.
   */
  constructor(slots: number, isVoter: (node: NodeId) => boolean) {
    this.slots = slots;
    this.isVoter = isVoter;
  }

  /**
   * Handles a received chunk. Returns the acknowledgement to send, and the whole snapshot if it is now
   * complete. Call `delivered` once that snapshot has been delivered or dropped.
   */
  handleChunk(from: NodeId, frame: ChunkFrame, nowMs: number): ReceiveChunkResult {
    this.removeAbandoned(nowMs);
    let receiving = this.from.get(from);
    if (receiving?.transfer !== frame.transfer) {
      // The previous snapshot is still waiting. The sender retransmits until it has been delivered.
      if (receiving?.isWaiting) return { ack: this.refuse(frame, true), whole: null };
      const { transfer, announcement, total, offset } = frame;
      const isAccepted = total > 0 && total <= maxSnapshotBytes && this.reserveSlot(from);
      if (offset !== 0 || !isAccepted) return { ack: this.refuse(frame, isAccepted), whole: null };
      const begun = { chunks: [], received: 0, isWaiting: false, isDisconnected: false };
      receiving = { transfer, announcement, total, lastChunkAtMs: nowMs, ...begun };
      this.from.set(from, receiving);
    }
    const { total, received } = receiving;
    receiving.isDisconnected = false;
    if (frame.offset === 0) receiving.announcement = frame.announcement;
    // Require full chunks, because one-byte chunks would take a hundred times their size in memory.
    const size = Math.min(snapshotChunkBytes, total - frame.offset);
    const fits = frame.total === total && size > 0 && frame.data.length === size;
    if (!fits || frame.offset !== received) return { ack: this.ack(frame, received, fits), whole: null };
    receiving.lastChunkAtMs = nowMs;
    // Copy the data, which is a view into a larger buffer.
    receiving.chunks.push(frame.data.slice());
    receiving.received += frame.data.length;
    const ack = this.ack(frame, receiving.received, true);
    if (receiving.received < total) return { ack, whole: null };
    const data = concatBytes(...receiving.chunks);
    receiving.chunks = [];
    receiving.isWaiting = true;
    return { ack, whole: { announcement: receiving.announcement, data } };
  }

  /** Marks the sender's complete snapshot as delivered or dropped. */
  delivered(from: NodeId): void {
    const receiving = this.from.get(from);
    if (receiving !== undefined) receiving.isWaiting = false;
  }

  /** Marks the link to `from` as down, so that its partial snapshot is evicted first. */
  markDisconnected(from: NodeId): void {
    const receiving = this.from.get(from);
    if (receiving !== undefined) receiving.isDisconnected = true;
  }

  /**
   * Removes transfers that have timed out, whether abandoned or finished. Returns whether any remain, in
   * which case it must be called again.
   */
  removeAbandoned(nowMs: number): boolean {
    for (const [from, { isDisconnected, isWaiting, lastChunkAtMs }] of this.from) {
      const timeoutMs = isDisconnected ? partialSnapshotRetentionMs : snapshotAbandonTimeoutMs;
      if (!isWaiting && nowMs - lastChunkAtMs >= timeoutMs) this.from.delete(from);
    }
    return this.from.size > 0;
  }

  /** Returns an acknowledgement of zero bytes. With `ok` false it also rejects the transfer. */
  refuse(frame: ChunkFrame, ok = false): AckFrame {
    return this.ack(frame, 0, ok);
  }

  /**
   * Reserves capacity for a transfer from `from`, and returns whether it succeeded. If the receiver is full,
   * it evicts a transfer whose link is down. Failing that, a voter may evict a non-voter's transfer, so that
   * non-voters cannot block the leader's snapshot.
   */
  private reserveSlot(from: NodeId): boolean {
    const others = [...this.from].filter(
      ([other, receiving]) => other !== from && (receiving.isWaiting || isIncomplete(receiving)),
    );
    if (others.length < this.slots) return true;
    const begun = others.filter(([, receiving]) => isIncomplete(receiving));
    const [evicted] =
      begun.find(([, { isDisconnected }]) => isDisconnected) ??
      (this.isVoter(from) ? begun.find(([other]) => !this.isVoter(other)) : undefined) ??
      [];
    return evicted !== undefined && this.from.delete(evicted);
  }

  private ack(frame: ChunkFrame, received: number, ok: boolean): AckFrame {
    return { kind: 'snapshotAck', run: frame.run, to: frame.to, transfer: frame.transfer, received, ok };
  }
}

function isIncomplete({ received, total }: IncomingTransfer): boolean {
  return received < total;
}

/** Returns the SHA-256 hash of a snapshot in hexadecimal, for protocols that certify snapshots. */
export function computeSnapshotDigest(snapshot: Uint8Array): string {
  return bytesToHex(sha256(snapshot));
}

/** Returns the `digest` field of a snapshot event, which is present only if the protocol certifies snapshots. */
export function digestField({ protocol }: RunSpec, snapshot: Uint8Array): { readonly digest?: string } {
  return protocol.signed?.provesSnapshots ? { digest: computeSnapshotDigest(snapshot) } : {};
}
