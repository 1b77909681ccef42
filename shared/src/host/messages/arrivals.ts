import { assert, type InstanceName, type NodeId } from '../../core/index.js';
import type { LossReason, TraceBody } from '../../trace/index.js';
import { decodeFrame, encodeFrame, type Frame } from '../../wire/index.js';
import type { HostContext } from '../context.js';
import type { StepError } from '../lab/stepping.js';
import { inboxBytesMax, inboxMessagesMax, slowMotionTransitMs } from '../limits.js';
import type { FaultyLinks, Touch } from '../links/faulty-links.js';
import type { RunSpec } from '../run-spec.js';
import type { ArrivedSnapshot } from '../snapshots/snapshot-exchange.js';
import type { Authorisation } from './authorisation.js';
import { type FramedItem, Inbox, type InboxImage } from './inbox.js';
import { messageId } from './message-id.js';
import type { Signing } from './signing.js';

export type MessageFrame = Extract<Frame, { kind: 'message' }>;
/** An item in an inbox: a message, or a snapshot with the message that announced it. */
export type Arrived =
  | { readonly message: unknown; readonly id: string; readonly snapshot: null; readonly frame: Uint8Array }
  | { readonly message: unknown; readonly id: null; readonly snapshot: Uint8Array };

export type ArrivalsImage = readonly (readonly [name: InstanceName, inbox: InboxImage])[];

export type ArrivalsContext = {
  readonly host: HostContext;
  readonly spec: RunSpec;
  readonly authorisation: Authorisation;
  readonly links: FaultyLinks;
  readonly signing: Signing;
  readonly trace: (name: InstanceName, body: TraceBody) => void;
  readonly touched: (name: InstanceName, message: string, touches: readonly Touch[]) => void;
  readonly lost: (name: InstanceName, message: string, from: NodeId, to: NodeId, reason: LossReason) => void;
  /** Returns the part of `fullMs` that slow motion adds as transit time, in cluster ms. */
  readonly transitMs: (fullMs: number) => number;
  readonly deliver: (name: InstanceName, from: NodeId, arrived: Arrived) => void;
  /** Called when a snapshot leaves the inbox, whether it was delivered or dropped. */
  readonly snapshotLeft: (name: InstanceName, from: NodeId) => void;
};

/**
 * Processes a run's incoming messages: parses and authorises them, delays them for faults and slow motion,
 * and verifies their signatures.
 */
export class Arrivals {
  readonly #context: ArrivalsContext;
  readonly #inboxes = new Map<InstanceName, Inbox<Arrived>>();

  constructor(context: ArrivalsContext) {
    this.#context = context;
  }

  open(name: InstanceName): void {
    const { host, lost, snapshotLeft } = this.#context;
    const limits = { messages: inboxMessagesMax, bytes: inboxBytesMax };
    const inbox = new Inbox<Arrived>(host.clock, limits, {
      deliver: (from, arrived) => this.#deliver(name, from, arrived),
      refuse: (from, { id, snapshot }) => {
        if (snapshot !== null) snapshotLeft(name, from);
        if (id !== null) lost(name, id, from, host.self, 'forged');
      },
    });
    this.#inboxes.set(name, inbox);
  }

  image(): ArrivalsImage {
    return [...this.#inboxes].map(
      ([name, inbox]) => [name, inbox.image((item) => this.#frame(name, item))] as const,
    );
  }

  restore(image: ArrivalsImage): void {
    for (const [name, inbox] of image)
      this.#inboxes.get(name)?.restore(inbox, (item, from) => this.#read(name, from, item));
  }

  #frame(name: InstanceName, { message, snapshot, ...arrived }: Arrived): FramedItem {
    if (snapshot === null && 'frame' in arrived) return { frame: arrived.frame, snapshot };
    const { run } = this.#context.spec;
    const numbers = { message: 0, life: 0, clock: 0 };
    const frame = encodeFrame({ kind: 'message', run, from: name, to: name, ...numbers, body: message });
    return { frame, snapshot };
  }

  #read(name: InstanceName, from: NodeId, { frame, snapshot }: FramedItem): Arrived {
    const read = decodeFrame(frame);
    assert(read.kind === 'message', 'this inbox holds only message frames');
    const message = this.#context.spec.protocol.parseMessage(read.body, name);
    return snapshot === null
      ? { message, id: messageId(from, read), snapshot, frame }
      : { message, id: null, snapshot };
  }

  close(): void {
    for (const inbox of this.#inboxes.values()) inbox.close();
  }

  /**
   * Queues a received message. `bytes` is its encoded frame. Propagates errors from the protocol's
   * `parseMessage`.
   */
  take(from: NodeId, frame: MessageFrame, bytes: Uint8Array): void {
    const { host, spec, authorisation, links, signing, trace, touched, lost, transitMs } = this.#context;
    const { self, clock, recorder, tracing } = host;
    const id = messageId(from, frame);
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
    touched(frame.to, id, delay.touched);
    const afterMs = delay.delayMs + transitMs(slowMotionTransitMs);
    if (tracing && (afterMs > 0 || clock.paused)) {
      const info = spec.protocol.describe(message);
      trace(frame.to, { type: 'arrived', message: id, from, info, dueAtMs: clock.nowMs() + afterMs });
    }
    const arrived: Arrived = { message, id, snapshot: null, frame: bytes };
    const inbox = this.#inboxes.get(frame.to);
    const isTaken = inbox?.add(from, arrived, bytes.length, afterMs, signing.check(message));
    if (isTaken !== true) lost(frame.to, id, from, self, 'overflow');
  }

  /**
   * Queues a complete snapshot in order with its sender's messages. Snapshots do not count towards the
   * inbox's byte limit.
   */
  takeSnapshot(name: InstanceName, from: NodeId, { message, data }: ArrivedSnapshot): boolean {
    const { signing, transitMs } = this.#context;
    const arrived: Arrived = { message, id: null, snapshot: data };
    const afterMs = transitMs(slowMotionTransitMs);
    return this.#inboxes.get(name)?.add(from, arrived, 0, afterMs, signing.check(message)) ?? false;
  }

  /** Returns the id of each sender's next message in each inbox. */
  next(): readonly string[] {
    return [...this.#inboxes.values()].flatMap((inbox) => inbox.next().flatMap(({ id }) => id ?? []));
  }

  /** Delivers or drops one message immediately, regardless of its due time. Returns null on success. */
  settle(message: string, isLost: boolean): StepError | null {
    const { host, lost } = this.#context;
    let error: StepError = 'nothing-waits';
    for (const [name, inbox] of this.#inboxes) {
      const came = inbox.takeNow(
        ({ id }) => id === message,
        (from, arrived) =>
          isLost ? lost(name, message, from, host.self, 'drop') : this.#deliver(name, from, arrived),
      );
      if (came === 'taken') return null;
      if (came === 'not-first') error = came;
    }
    return error;
  }

  /** Drops the waiting messages on links that are now cut, because they count as still in transit. */
  cut(): void {
    const { host, links } = this.#context;
    for (const [name, inbox] of this.#inboxes) {
      for (const peer of inbox.senders()) {
        if (!links.isCut(peer, host.self)) continue;
        for (const arrived of inbox.drop(peer)) this.#isCutOff(name, peer, arrived);
      }
    }
  }

  #deliver(name: InstanceName, from: NodeId, arrived: Arrived): void {
    const { host, authorisation, lost, deliver } = this.#context;
    if (this.#isCutOff(name, from, arrived)) return;
    // The sender may have lost its permission while the message waited, for example during a pause.
    if (authorisation.permitsMessage(from, name, arrived.message)) return deliver(name, from, arrived);
    if (arrived.id !== null) lost(name, arrived.id, from, host.self, 'unauthorised');
  }

  /** Handles an item that has left the inbox. Returns true if a cut link drops it. */
  #isCutOff(name: InstanceName, from: NodeId, { id, snapshot }: Arrived): boolean {
    const { host, links, touched, lost, snapshotLeft } = this.#context;
    if (snapshot !== null) snapshotLeft(name, from);
    const cut = links.cutOnArrival(from);
    if (cut === null) return false;
    if (id === null) return true;
    touched(name, id, [cut]);
    lost(name, id, from, host.self, 'cut');
    return true;
  }
}
