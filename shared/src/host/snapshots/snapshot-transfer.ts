import { assert, type NodeId, type Place } from '../../core/index.js';
import type { Frame } from '../../wire/index.js';
import type { Cancel, LabClock } from '../lab/lab-clock.js';
import {
  snapshotAbandonedMs,
  snapshotBytesMax,
  snapshotChunkBytes,
  snapshotKeptMs,
  snapshotRetriesMax,
  snapshotRetryMs,
} from '../limits.js';

type Address = { readonly run: string; readonly to: string };
type ChunkFrame = Extract<Frame, { kind: 'snapshotChunk' }>;
type AckFrame = Extract<Frame, { kind: 'snapshotAck' }>;

/** How far it has come; `repeats` is when it sends its last chunk again. */
export type SendingImage = {
  readonly offset: number;
  readonly retries: number;
  readonly restarts: number;
  readonly repeats: Place;
};

export type SendingOptions = {
  readonly clock: LabClock;
  readonly address: Address;
  readonly transfer: number;
  readonly data: Uint8Array;
  /** The protocol's message; it goes with the first chunk and is delivered once all is there. */
  readonly announcement: unknown;
  readonly send: (frame: ChunkFrame) => void;
  readonly done: (ok: boolean) => void;
};

/** One snapshot on its way out: a chunk at a time, repeated until acknowledged, resumed where the receiver stands. */
export class SnapshotSending {
  readonly #options: SendingOptions;
  #offset = 0;
  #retries = 0;
  #restarts = 0;
  #cancel: Cancel | null = null;

  /** Begins, or goes on from an image. */
  constructor(options: SendingOptions, image: SendingImage | null = null) {
    this.#options = options;
    if (image === null) this.#sendChunk();
    else {
      this.#offset = image.offset;
      this.#retries = image.retries;
      this.#restarts = image.restarts;
      this.#cancel = options.clock.resume(image.repeats, () => this.#repeat());
    }
  }

  image(): SendingImage {
    const repeats = this.#options.clock.placeOf(this.#cancel);
    assert(repeats !== null, 'a transfer that has not ended waits to repeat itself');
    return { offset: this.#offset, retries: this.#retries, restarts: this.#restarts, repeats };
  }

  acknowledged({ ok, received }: AckFrame): void {
    if (!ok) return this.#finish(false);
    // A receiver that has none of it has restarted, or forgot this node while the link was down: begin anew.
    if (received === 0 && this.#offset > 0) {
      this.#offset = 0;
      this.#restarts += 1;
      if (this.#restarts > snapshotRetriesMax) this.#finish(false);
      else this.#sendChunk();
      return;
    }
    // What tells nothing new is a copy. Answering it with a chunk would double the traffic with every copy.
    if (received <= this.#offset || received > this.#options.data.length) return;
    this.#retries = 0;
    this.#offset = received;
    if (received === this.#options.data.length) this.#finish(true);
    else this.#sendChunk();
  }

  close(): void {
    this.#cancel?.();
    this.#cancel = null;
  }

  #finish(ok: boolean): void {
    this.close();
    this.#options.done(ok);
  }

  #sendChunk(): void {
    this.close();
    const { address, transfer, data, announcement, clock, send } = this.#options;
    const chunk = data.subarray(this.#offset, this.#offset + snapshotChunkBytes);
    send({
      kind: 'snapshotChunk',
      ...address,
      transfer,
      offset: this.#offset,
      total: data.length,
      data: chunk,
      announcement: this.#offset === 0 ? announcement : null,
    });
    this.#cancel = clock.schedule(snapshotRetryMs, () => this.#repeat());
  }

  #repeat(): void {
    this.#retries += 1;
    if (this.#retries > snapshotRetriesMax) this.#finish(false);
    else this.#sendChunk();
  }
}

export type ReceiverImage = readonly (readonly [from: NodeId, Receiving])[];

type Receiving = {
  readonly transfer: number;
  /** The newest: a transfer that is taken up again may be announced under another reign. */
  announcement: unknown;
  readonly total: number;
  /** Emptied once the snapshot was handed on: what stays only answers repeated chunks. */
  chunks: Uint8Array[];
  received: number;
  /** All of it is here, and waits among the messages of its sender. */
  isWaiting: boolean;
  /** When the newest chunk came, in lab ms. */
  heardAtMs: number;
  /** The link to its sender has ended since. */
  isCutOff: boolean;
};

export type Received = { readonly announcement: unknown; readonly data: Uint8Array };
export type Taken = { readonly ack: AckFrame; readonly whole: Received | null };

/**
 * Snapshots on their way in, one a sender at most; a newer transfer of the same sender replaces the older. One whose link
 * ended is kept for a while: its sender goes on, under the same number, where this node stands.
 */
export class SnapshotReceiver {
  readonly #from = new Map<NodeId, Receiving>();
  readonly #rooms: number;
  readonly #votes: (node: NodeId) => boolean;

  /**
   * `rooms`: so many snapshots are here at once, those that wait to be delivered included. `votes`: whether a node has a vote; the others
   * give way to those.
   */
  constructor(rooms: number, votes: (node: NodeId) => boolean) {
    this.#rooms = rooms;
    this.#votes = votes;
  }

  image(): ReceiverImage {
    return [...this.#from];
  }

  restore(image: ReceiverImage): void {
    for (const [from, receiving] of image) this.#from.set(from, receiving);
  }

  /**
   * Takes a chunk. Answers with the acknowledgement to send, and with the whole snapshot when this chunk completed it; `delivered` says
   * when that one waits no more. A chunk that does not continue what is there is acknowledged with where the sender should go on.
   */
  take(from: NodeId, frame: ChunkFrame, nowMs: number): Taken {
    this.forgetSilent(nowMs);
    let receiving = this.#from.get(from);
    if (receiving?.transfer !== frame.transfer) {
      // Its sender repeats the chunk until there is room for a second one.
      if (receiving?.isWaiting) return { ack: this.refuse(frame, true), whole: null };
      const { transfer, announcement, total, offset } = frame;
      const welcome = total > 0 && total <= snapshotBytesMax && this.#makeRoom(from);
      if (offset !== 0 || !welcome) return { ack: this.refuse(frame, welcome), whole: null };
      const begun = { chunks: [], received: 0, isWaiting: false, isCutOff: false };
      receiving = { transfer, announcement, total, heardAtMs: nowMs, ...begun };
      this.#from.set(from, receiving);
    }
    const { total, received } = receiving;
    receiving.isCutOff = false;
    if (frame.offset === 0) receiving.announcement = frame.announcement;
    // Chunks of a byte each would cost a hundred times what they hold.
    const size = Math.min(snapshotChunkBytes, total - frame.offset);
    const fits = frame.total === total && size > 0 && frame.data.length === size;
    if (!fits || frame.offset !== received) return { ack: this.#ack(frame, received, fits), whole: null };
    receiving.heardAtMs = nowMs;
    // A copy: the frame's bytes are a view of a buffer that holds more.
    receiving.chunks.push(frame.data.slice());
    receiving.received += frame.data.length;
    const ack = this.#ack(frame, receiving.received, true);
    if (receiving.received < total) return { ack, whole: null };
    const data = concat(receiving.chunks, total);
    receiving.chunks = [];
    receiving.isWaiting = true;
    return { ack, whole: { announcement: receiving.announcement, data } };
  }

  /** The whole snapshot of this sender waits no more: it was delivered, or lost. */
  delivered(from: NodeId): void {
    const receiving = this.#from.get(from);
    if (receiving !== undefined) receiving.isWaiting = false;
  }

  /** The link to `from` has ended: what it had begun to send gives way to others first. */
  cutOff(from: NodeId): void {
    const receiving = this.#from.get(from);
    if (receiving !== undefined) receiving.isCutOff = true;
  }

  /**
   * Forgets those whose senders have given them up, or can't have missed that all of it is here. Answers whether any is left, so that this
   * must be asked again.
   */
  forgetSilent(nowMs: number): boolean {
    for (const [from, { isCutOff, isWaiting, heardAtMs }] of this.#from) {
      const patienceMs = isCutOff ? snapshotKeptMs : snapshotAbandonedMs;
      if (!isWaiting && nowMs - heardAtMs >= patienceMs) this.#from.delete(from);
    }
    return this.#from.size > 0;
  }

  /** Says that nothing of it is here; `ok` false, that nothing of it will be taken. */
  refuse(frame: ChunkFrame, ok = false): AckFrame {
    return this.#ack(frame, 0, ok);
  }

  /**
   * Whether `from` may begin one beside those of others; an older one of its own gives way to it. Where there is no room, one that is
   * cut off makes it, or one of a node without a vote for a voter: former voters could keep the leader's out otherwise.
   */
  #makeRoom(from: NodeId): boolean {
    const others = [...this.#from].filter(
      ([other, receiving]) => other !== from && (receiving.isWaiting || isUnderWay(receiving)),
    );
    if (others.length < this.#rooms) return true;
    const begun = others.filter(([, receiving]) => isUnderWay(receiving));
    const [leaving] =
      begun.find(([, { isCutOff }]) => isCutOff) ??
      (this.#votes(from) ? begun.find(([other]) => !this.#votes(other)) : undefined) ??
      [];
    return leaving !== undefined && this.#from.delete(leaving);
  }

  #ack(frame: ChunkFrame, received: number, ok: boolean): AckFrame {
    return { kind: 'snapshotAck', run: frame.run, to: frame.to, transfer: frame.transfer, received, ok };
  }
}

function isUnderWay({ received, total }: Receiving): boolean {
  return received < total;
}

function concat(chunks: readonly Uint8Array[], total: number): Uint8Array {
  const data = new Uint8Array(total);
  let offset = 0;
  for (const chunk of chunks) {
    data.set(chunk, offset);
    offset += chunk.length;
  }
  return data;
}
