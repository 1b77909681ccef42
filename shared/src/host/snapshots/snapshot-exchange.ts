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

/** A frame of a snapshot's transfer. */
export type BulkFrame = Extract<Frame, { kind: 'snapshotChunk' | 'snapshotAck' }>;
type ChunkFrame = Extract<BulkFrame, { kind: 'snapshotChunk' }>;
/** A snapshot for another node, with the message that announces it there. */
export type Parcel = {
  readonly name: InstanceName;
  readonly to: NodeId;
  readonly announcement: unknown;
  readonly snapshot: HeldSnapshot;
};
type Outgoing = { readonly parcel: Parcel; readonly sending: SnapshotSending };
/** A transfer that came to no end: the receiver may still have what it got of it. */
type Unfinished = { readonly transfer: number; readonly serial: number };

/** A snapshot that has come in whole, with the message that announced it. */
export type ArrivedSnapshot = { readonly message: unknown; readonly data: Uint8Array };

export type ExchangeImage = {
  readonly inbox: InboxImage;
  readonly receivers: readonly (readonly [name: InstanceName, receiver: ReceiverImage])[];
  readonly transfers: readonly (readonly [transfer: number, parcel: Parcel, sending: SendingImage])[];
  readonly unfinished: readonly (readonly [key: string, unfinished: Unfinished])[];
  /** What is to be sent once the lab goes on. */
  readonly waiting: readonly (readonly [parcel: Parcel, at: Place])[];
  readonly nextTransfer: number;
  readonly forgets: Place | null;
};

/** What snapshots' transfers need of the run around them. */
export type SnapshotExchangeContext = {
  readonly host: HostContext;
  readonly spec: RunSpec;
  readonly links: FaultyLinks;
  readonly signing: Signing;
  readonly instance: (name: InstanceName) => Instance | undefined;
  readonly trace: (name: InstanceName, body: TraceBody) => void;
  /** What slow motion adds to a way that takes so long, in lab ms. */
  readonly transitMs: (fullMs: number) => number;
  /** Puts a whole snapshot among the messages of its sender; false where it finds no room. */
  readonly onArrive: (name: InstanceName, from: NodeId, snapshot: ArrivedSnapshot) => boolean;
};

/** The snapshots that one run's instances send and receive, in chunks, beside the messages. */
export class SnapshotExchange {
  readonly #context: SnapshotExchangeContext;
  /** What transfers are made of, on its way in; the announcement has been parsed. */
  readonly #inbox: Inbox<BulkFrame>;
  readonly #receivers = new Map<InstanceName, SnapshotReceiver>();
  readonly #transfers = new Map<number, Outgoing>();
  /** The last one to each node, by instance and node. */
  readonly #unfinished = new Map<string, Unfinished>();
  /** Begins elsewhere in each life: a receiver must not take a new transfer for the one it had before a restart. */
  #nextTransfer: number;
  #forgetting: Cancel | null = null;
  /** Signed while the lab stands still. */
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
        // Nothing in these frames is signed but the announcement, which is checked with the whole snapshot.
        refuse: () => undefined,
      },
    );
  }

  /** Begins to send a snapshot, in place of an older one that is still on its way to the same instance there. */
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
   * Takes a frame of so many bytes. Throws what the protocol's `parseMessage` throws. Pause, slow motion and delays hold
   * it as they hold messages, but no frame is delayed for longer than its sender waits before it repeats it: else a delay
   * above all its retries would stop every snapshot for good.
   */
  receive(from: NodeId, frame: BulkFrame, bytes: number): void {
    const { links, transitMs } = this.#context;
    const parsed = this.#parse(frame);
    const delayMs = Math.min(links.delay(from).delayMs, snapshotRetryMs);
    // One that finds no room is repeated later.
    this.#inbox.add(from, parsed, bytes, delayMs + transitMs(slowMotionBulkTransitMs));
  }

  #parse(frame: Frame): BulkFrame {
    assert(frame.kind === 'snapshotChunk' || frame.kind === 'snapshotAck', 'it is part of a transfer');
    if (frame.kind === 'snapshotAck') return frame;
    const { protocol } = this.#context.spec;
    const announcement = frame.offset === 0 ? protocol.parseMessage(frame.announcement, frame.to) : null;
    return { ...frame, announcement };
  }

  /** A snapshot no longer waits among the messages: it was delivered, or lost there. */
  left(name: InstanceName, from: NodeId): void {
    this.#receivers.get(name)?.delivered(from);
  }

  /** Faults have changed: what is under way on a link that is cut now is lost. */
  cut(): void {
    const { host, links } = this.#context;
    for (const peer of this.#inbox.senders()) if (links.isCut(peer, host.self)) this.#inbox.drop(peer);
  }

  /** The link to this peer is gone; what it had begun to send is kept for a while, in case that it goes on. */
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
   * The receiver keeps one transfer of each sender, so a newer one takes the place of the older here, too. The same snapshot
   * goes under the same number until it has arrived: the receiver answers the first chunk with where it stands.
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

  /** Begins a transfer, or goes on with one. */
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

  /** What its sender has given up is let go, whether or not anything else comes. */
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
      // As many as may lie can fill a room each, and one is still free.
      const liars = protocol.bears.liars?.(voters.length, options) ?? 0;
      const votes = (node: NodeId): boolean => (instance(name)?.observe().voters ?? voters).includes(node);
      receiver = new SnapshotReceiver(Math.max(snapshotRoomsMin, liars + 1), votes);
      this.#receivers.set(name, receiver);
    }
    return receiver;
  }

  /** Chunks and their acknowledgements meet the lab's faults too, unseen: each is one of many. */
  #transmit(to: NodeId, frame: BulkFrame): void {
    const { host, links } = this.#context;
    const { copies } = links.depart(to);
    const bytes = host.encode(frame);
    for (let copy = 0; copy < copies; copy++) host.ports.network.send(to, bytes, 'bulk');
  }
}

/** A receiver keeps one transfer of each sender. */
function keyOf({ name, to }: Parcel): string {
  return `${name} ${to}`;
}
