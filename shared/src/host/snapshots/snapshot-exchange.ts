import {
  assert,
  type InstanceName,
  type NodeId,
  nextUint32,
  type Place,
  type RandomState,
  seedRandom,
  serverInstance,
} from '../../core/index.js';
import type { TraceBody } from '../../trace/index.js';
import { decodeFrame, encodeFrame, type Frame } from '../../wire/index.js';
import type { HostContext } from '../context.js';
import type { Instance } from '../instance.js';
import type { HeldSnapshot } from '../instance-context.js';
import type { Cancel } from '../lab/lab-clock.js';
import {
  bulkBytesMax,
  bulkFramesMax,
  slowMotionBulkTransitMs,
  snapshotAbandonedMs,
  snapshotRetryMs,
  snapshotRoomsMin,
} from '../limits.js';
import type { FaultyLinks } from '../links/faulty-links.js';
import { Inbox, type InboxImage } from '../messages/inbox.js';
import type { Signing } from '../messages/signing.js';
import type { RunSpec } from '../run-spec.js';
import {
  type ReceiverImage,
  type SendingImage,
  SnapshotReceiver,
  SnapshotSending,
} from './snapshot-transfer.js';

/** A chunk or acknowledgement of a snapshot transfer. */
export type BulkFrame = Extract<Frame, { kind: 'snapshotChunk' | 'snapshotAck' }>;
type ChunkFrame = Extract<BulkFrame, { kind: 'snapshotChunk' }>;
/** A snapshot to be sent to another node, with the message that announces it. */
export type Parcel = {
  readonly name: InstanceName;
  readonly to: NodeId;
  readonly announcement: unknown;
  readonly snapshot: HeldSnapshot;
};
type Outgoing = { readonly parcel: Parcel; readonly sending: SnapshotSending };
/** A transfer that did not complete. The receiver may still hold part of it. */
type Unfinished = { readonly transfer: number; readonly serial: number };

/** A completely received snapshot, with the message that announced it. */
export type ArrivedSnapshot = { readonly message: unknown; readonly data: Uint8Array };

export type ExchangeImage = {
  readonly inbox: InboxImage;
  readonly receivers: readonly (readonly [name: InstanceName, receiver: ReceiverImage])[];
  readonly transfers: readonly (readonly [transfer: number, parcel: Parcel, sending: SendingImage])[];
  readonly unfinished: readonly (readonly [key: string, unfinished: Unfinished])[];
  /** Transfers that start when the cluster resumes. */
  readonly waiting: readonly (readonly [parcel: Parcel, at: Place])[];
  readonly nextTransfer: number;
  readonly forgets: Place | null;
};

/** The services that a `SnapshotExchange` needs from its run. */
export type SnapshotExchangeContext = {
  readonly host: HostContext;
  readonly spec: RunSpec;
  readonly links: FaultyLinks;
  readonly signing: Signing;
  readonly instance: (name: InstanceName) => Instance | undefined;
  readonly trace: (name: InstanceName, body: TraceBody) => void;
  /** Returns the part of `fullMs` that slow motion adds as transit time, in cluster ms. */
  readonly transitMs: (fullMs: number) => number;
  /** Queues a complete snapshot behind its sender's messages. Returns false if the inbox is full. */
  readonly onArrive: (name: InstanceName, from: NodeId, snapshot: ArrivedSnapshot) => boolean;
};

/** Sends and receives the snapshots of one run's instances in chunks, separately from protocol messages. */
export class SnapshotExchange {
  readonly #context: SnapshotExchangeContext;
  /** Incoming chunks and acknowledgements, with announcements already parsed. */
  readonly #inbox: Inbox<BulkFrame>;
  readonly #receivers = new Map<InstanceName, SnapshotReceiver>();
  readonly #transfers = new Map<number, Outgoing>();
  /** The last unfinished transfer, by instance and receiver. */
  readonly #unfinished = new Map<string, Unfinished>();
  /**
   * Starts at a different value in each incarnation, so that a receiver cannot mistake a new transfer for one
   * from before a restart.
   */
  #nextTransfer: number;
  #forgetting: Cancel | null = null;
  /** Transfers whose announcement was signed while the cluster was paused. */
  readonly #waiting = new Map<Parcel, Cancel>();
  #closed = false;

  constructor(context: SnapshotExchangeContext) {
    this.#context = context;
    const { host, spec } = context;
    const random: RandomState = seedRandom(host.seed, `${host.life} ${spec.run} transfer`);
    this.#nextTransfer = nextUint32(random);
    this.#inbox = new Inbox(
      host.clock,
      { messages: bulkFramesMax, bytes: bulkBytesMax },
      {
        deliver: (from, frame) => this.#deliver(from, frame),
        // Only the announcement is signed, and it is verified when the snapshot is complete.
        refuse: () => undefined,
      },
    );
  }

  /** Starts sending a snapshot, replacing any transfer in progress to the same instance on that node. */
  send(name: InstanceName, to: NodeId, message: unknown, snapshot: HeldSnapshot): void {
    const { host, signing } = this.#context;
    signing.sign(message, (announcement) => {
      if (this.#closed) return;
      const parcel = { name, to, announcement, snapshot };
      if (!host.clock.paused) return this.#begin(parcel);
      this.#waiting.set(
        parcel,
        host.clock.schedule(0, () => this.#goOn(parcel)),
      );
    });
  }

  image(): ExchangeImage {
    const { clock } = this.#context.host;
    return {
      inbox: this.#inbox.image((frame) => ({ frame: encodeFrame(frame), snapshot: null })),
      receivers: [...this.#receivers].map(([name, receiver]) => [name, receiver.image()] as const),
      transfers: [...this.#transfers].map(
        ([transfer, { parcel, sending }]) => [transfer, parcel, sending.image()] as const,
      ),
      unfinished: [...this.#unfinished],
      waiting: [...this.#waiting].flatMap(([parcel, cancel]) => {
        const at = clock.placeOf(cancel);
        return at === null ? [] : [[parcel, at] as const];
      }),
      nextTransfer: this.#nextTransfer,
      forgets: clock.placeOf(this.#forgetting),
    };
  }

  restore({ inbox, receivers, transfers, unfinished, waiting, nextTransfer, forgets }: ExchangeImage): void {
    const { clock } = this.#context.host;
    this.#inbox.restore(inbox, ({ frame }) => this.#parse(decodeFrame(frame)));
    for (const [name, receiver] of receivers) this.#receiver(name).restore(receiver);
    for (const [transfer, parcel, sending] of transfers) this.#transfer(transfer, parcel, sending);
    for (const [key, last] of unfinished) this.#unfinished.set(key, last);
    for (const [parcel, at] of waiting)
      this.#waiting.set(
        parcel,
        clock.resume(at, () => this.#goOn(parcel)),
      );
    this.#nextTransfer = nextTransfer;
    this.#forgetting = forgets && clock.resume(forgets, () => this.#forget());
  }

  /**
   * Queues a received frame. Propagates errors from the protocol's `parseMessage`. Pause, slow motion and
   * delay faults apply as for messages, but the injected delay is capped at the retry interval. Otherwise a
   * delay longer than all retries would block snapshots permanently.
   */
  receive(from: NodeId, frame: BulkFrame, bytes: number): void {
    const { links, transitMs } = this.#context;
    const parsed = this.#parse(frame);
    const delayMs = Math.min(links.delay(from).delayMs, snapshotRetryMs);
    // If the inbox is full, the sender retransmits later.
    this.#inbox.add(from, parsed, bytes, delayMs + transitMs(slowMotionBulkTransitMs));
  }

  #parse(frame: Frame): BulkFrame {
    assert(frame.kind === 'snapshotChunk' || frame.kind === 'snapshotAck', 'the frame belongs to a snapshot transfer');
    if (frame.kind === 'snapshotAck') return frame;
    const { protocol } = this.#context.spec;
    const announcement = frame.offset === 0 ? protocol.parseMessage(frame.announcement, frame.to) : null;
    return { ...frame, announcement };
  }

  /** Called when a complete snapshot leaves the message inbox, whether delivered or dropped. */
  left(name: InstanceName, from: NodeId): void {
    this.#receivers.get(name)?.delivered(from);
  }

  /** Drops the waiting frames on links that are now cut. */
  cut(): void {
    const { host, links } = this.#context;
    for (const peer of this.#inbox.senders()) if (links.isCut(peer, host.self)) this.#inbox.drop(peer);
  }

  /**
   * Handles the loss of a link. A partial snapshot from that peer is kept for a while, so that the transfer
   * can resume.
   */
  peerDown(peer: NodeId): void {
    this.#inbox.drop(peer);
    for (const receiver of this.#receivers.values()) receiver.cutOff(peer);
  }

  close(): void {
    this.#closed = true;
    this.#forgetting?.();
    for (const { sending } of this.#transfers.values()) sending.close();
    this.#inbox.close();
  }

  /**
   * Starts a transfer and cancels any older one to the same receiver, which keeps only one per sender.
   * Resending the same snapshot reuses the transfer number, so the receiver answers the first chunk with the
   * offset to resume from.
   */
  #begin(parcel: Parcel): void {
    const { name, to, snapshot } = parcel;
    const { serial, index, data } = snapshot;
    const key = keyOf(parcel);
    for (const [older, outgoing] of this.#transfers) {
      if (keyOf(outgoing.parcel) !== key) continue;
      outgoing.sending.close();
      this.#transfers.delete(older);
      this.#unfinished.set(key, { transfer: older, serial: outgoing.parcel.snapshot.serial });
    }
    const unfinished = this.#unfinished.get(key);
    this.#unfinished.delete(key);
    const transfer = unfinished?.serial === serial ? unfinished.transfer : this.#nextTransfer++;
    this.#context.trace(name, { type: 'snapshot', phase: 'sending', index, peer: to, bytes: data.length });
    this.#transfer(transfer, parcel);
  }

  #goOn(parcel: Parcel): void {
    this.#waiting.delete(parcel);
    if (!this.#closed) this.#begin(parcel);
  }

  /** Starts a transfer, or resumes one from a checkpoint. */
  #transfer(transfer: number, parcel: Parcel, image: SendingImage | null = null): void {
    const { host, spec } = this.#context;
    const { name, to, announcement, snapshot } = parcel;
    const options = {
      clock: host.clock,
      address: { run: spec.run, to: name },
      transfer,
      data: snapshot.data,
      announcement,
      send: (frame: ChunkFrame) => this.#transmit(to, frame),
      done: (ok: boolean) => this.#ended(transfer, parcel, ok),
    };
    this.#transfers.set(transfer, { parcel, sending: new SnapshotSending(options, image) });
  }

  #ended(transfer: number, parcel: Parcel, ok: boolean): void {
    const { trace, instance } = this.#context;
    const { name, to, snapshot } = parcel;
    const { serial, index, data } = snapshot;
    this.#transfers.delete(transfer);
    if (ok) trace(name, { type: 'snapshot', phase: 'sent', index, peer: to, bytes: data.length });
    else this.#unfinished.set(keyOf(parcel), { transfer, serial });
    instance(name)?.dispatch({ type: 'snapshotSent', to, ok });
  }

  #deliver(from: NodeId, frame: BulkFrame): void {
    const { host, links } = this.#context;
    if (links.isCut(from, host.self)) return;
    if (frame.kind === 'snapshotChunk') return this.#receiveChunk(from, frame);
    const outgoing = this.#transfers.get(frame.transfer);
    if (outgoing?.parcel.to === from) outgoing.sending.acknowledged(frame);
  }

  #receiveChunk(from: NodeId, frame: ChunkFrame): void {
    const { host, trace, onArrive } = this.#context;
    const instance = this.#context.instance(frame.to);
    if (instance?.running !== true) return;
    const receiver = this.#receiver(frame.to);
    // Only the server has a store.
    if (frame.to !== serverInstance) return this.#transmit(from, receiver.refuse(frame));
    const { ack, whole } = receiver.take(from, frame, host.clock.nowMs());
    this.#transmit(from, ack);
    this.#forgetLater();
    if (whole === null) return;
    const { announcement: message, data } = whole;
    trace(frame.to, { type: 'snapshot', phase: 'receiving', index: 0, peer: from, bytes: data.length });
    if (!onArrive(frame.to, from, { message, data })) receiver.delivered(from);
  }

  /** Schedules the removal of abandoned transfers, even if no further frame arrives. */
  #forgetLater(): void {
    const { clock } = this.#context.host;
    this.#forgetting ??= clock.schedule(snapshotAbandonedMs, () => this.#forget());
  }

  #forget(): void {
    const { clock } = this.#context.host;
    this.#forgetting = null;
    const left = [...this.#receivers.values()].filter((receiver) => receiver.forgetSilent(clock.nowMs()));
    if (left.length > 0) this.#forgetLater();
  }

  #receiver(name: InstanceName): SnapshotReceiver {
    let receiver = this.#receivers.get(name);
    if (receiver === undefined) {
      const { spec, instance } = this.#context;
      const { protocol, voters, options } = spec;
      // Keep one slot free even if every Byzantine node occupies one.
      const liars = protocol.bears.liars?.(voters.length, options) ?? 0;
      const votes = (node: NodeId): boolean => (instance(name)?.observe().voters ?? voters).includes(node);
      receiver = new SnapshotReceiver(Math.max(snapshotRoomsMin, liars + 1), votes);
      this.#receivers.set(name, receiver);
    }
    return receiver;
  }

  /** Sends a frame subject to injected faults. These frames are too numerous to trace. */
  #transmit(to: NodeId, frame: BulkFrame): void {
    const { host, links } = this.#context;
    const { copies } = links.depart(to);
    const bytes = host.encode(frame);
    for (let copy = 0; copy < copies; copy++) host.ports.network.send(to, bytes, 'bulk');
  }
}

/** Identifies a destination, to which only one transfer runs at a time. */
function keyOf({ name, to }: Parcel): string {
  return `${name} ${to}`;
}
