import type { ChannelName } from '../framing/framing.js';
import type { ConnectionEvents } from '../mesh/connection.js';
import type { Scheduler } from '../types.js';
import { MAX_PACKET_NUMBER, type PacketCipher } from './packets.js';

/*
 * The plaintext of an encrypted packet:
 *
 *   plaintext := kind:u8 sequence:u32 expected:u32 seen:u32 message
 *
 * Every packet carries an acknowledgement. `expected` is the sequence number of the next message that its
 * sender needs, and `seen` is the number of the last packet that it received.
 */
const kinds = ['acknowledgement', 'main', 'bulk', 'probe', 'close'] as const;
type Kind = (typeof kinds)[number];
const HEAD_BYTES = 13;
const EMPTY = new Uint8Array(0);

/**
 * An acknowledgement waits up to this long to be piggybacked on a message, unless the `ACKNOWLEDGE_AFTER`
 * threshold is reached first.
 */
const ACKNOWLEDGE_WITHIN_MS = 100;
const ACKNOWLEDGE_AFTER = { bytes: 16 * 1024, messages: 8 } as const;
/**
 * How often the sender asks for an acknowledgement that is overdue. It is longer than one second, because
 * browsers delay the timers of a hidden tab by that much.
 */
export const ACK_PROBE_INTERVAL_MS = 1_500;
/**
 * Number of unanswered probes after which the connection fails. That takes about as long as a WebRTC timeout.
 * Counting probes rather than time means that a suspended page does not drop its peers.
 */
export const MAX_UNANSWERED_PROBES = 12;

export type ReliableStreamDependencies = Pick<ConnectionEvents, 'onMessage' | 'onWritable' | 'onEnd'> & {
  readonly scheduler: Pick<Scheduler, 'after' | 'soon'>;
  readonly outbound: PacketCipher;
  readonly send: (packet: Uint8Array<ArrayBuffer>) => void;
  /**
   * Called when an acknowledgement is overdue, before a probe is sent. `count` is the number of consecutive
   * timeouts.
   */
  readonly onTimeout: (count: number) => void;
};

/**
 * Provides two ordered, reliable channels over packets that may be lost, so a connection survives server
 * congestion and reconnects.
 */
export class ReliableStream {
  readonly #context: ReliableStreamDependencies;
  readonly #window = new SendWindow();
  #expected = 0;
  #seen = 0;
  /** What has been received since the last packet was sent, and so is not yet acknowledged. */
  #pendingAck = { bytes: 0, messages: 0 };
  #cancelAcknowledgement: (() => void) | null = null;
  #cancelProbe: (() => void) | null = null;
  #probes = 0;
  #isClosed = false;

  constructor(context: ReliableStreamDependencies) {
    this.#context = context;
  }

  send(channel: ChannelName, message: Uint8Array): void {
    this.#window.add(channel, message.slice());
    this.#flush();
  }

  /**
   * Returns the number of bytes buffered on a channel. While the send window is full, it reports the buffer
   * as full. The caller then keeps frames in its own queue, where they can be prioritised.
   */
  bufferedBytes(channel: ChannelName): number {
    return this.#window.isBlocked ? Number.POSITIVE_INFINITY : this.#window.bytes[channel];
  }

  /** Handles the decrypted contents of packet `number`. Only the peer can have written them. */
  receive(plaintext: Uint8Array, number: number): void {
    const kind = kinds[plaintext[0] ?? kinds.length];
    if (kind === undefined || plaintext.length < HEAD_BYTES) return this.#fail();
    const head = new DataView(plaintext.buffer, plaintext.byteOffset);
    // A close without a goodbye means that the page has gone, so trust it only if no earlier message was
    // lost.
    if (kind === 'close')
      return head.getUint32(1) === this.#expected ? this.#context.onEnd({ by: 'peer' }) : this.#fail();
    this.#seen = number;
    const isNext = (kind === 'main' || kind === 'bulk') && head.getUint32(1) === this.#expected;
    if (isNext) this.#expected += 1;
    // Acknowledge immediately if the sender is waiting to send more bulk data, or if it needs to learn of a
    // loss.
    if (kind !== 'acknowledgement') this.#scheduleAck(plaintext.length, !isNext || kind === 'bulk');
    const hasProgressed = this.#window.acknowledge(head.getUint32(5), head.getUint32(9));
    if (hasProgressed) {
      this.#probes = 0;
      this.#cancelProbe?.();
      this.#cancelProbe = null;
    }
    this.#flush();
    if (isNext) this.#context.onMessage(kind, plaintext.subarray(HEAD_BYTES));
    if (hasProgressed && !this.#isClosed) this.#context.onWritable('main');
  }

  /**
   * Closes the stream. It first retransmits all unacknowledged messages, so that a final `goodbye` reaches
   * the peer, and then sends `close`.
   */
  close(): void {
    if (this.#isClosed) return;
    for (const { channel, sequence, bytes } of this.#window.unacknowledged)
      this.#emit(channel, sequence, bytes);
    this.#emit('close', this.#window.nextSequence);
    this.stop();
  }

  /** Stops the stream without notifying the peer. */
  stop(): void {
    this.#isClosed = true;
    this.#cancelProbe?.();
    this.#cancelAcknowledgement?.();
  }

  #flush(): void {
    if (this.#isClosed) return;
    this.#window.flush(({ channel, sequence, bytes }) => this.#emit(channel, sequence, bytes));
    if (this.#window.unacknowledged.length === 0) return;
    this.#cancelProbe ??= this.#context.scheduler.after(ACK_PROBE_INTERVAL_MS, () => {
      this.#cancelProbe = null;
      this.#probes += 1;
      if (this.#probes > MAX_UNANSWERED_PROBES) return this.#fail();
      this.#context.onTimeout(this.#probes);
      this.#emit('probe');
      this.#flush();
    });
  }

  #scheduleAck(bytes: number, isUrgent: boolean): void {
    const pendingAck = this.#pendingAck;
    pendingAck.bytes += bytes;
    pendingAck.messages += 1;
    const acknowledge = (): void => {
      if (pendingAck === this.#pendingAck) this.#emit('acknowledgement');
    };
    if (
      isUrgent ||
      pendingAck.bytes >= ACKNOWLEDGE_AFTER.bytes ||
      pendingAck.messages >= ACKNOWLEDGE_AFTER.messages
    )
      this.#context.scheduler.soon(acknowledge);
    else this.#cancelAcknowledgement ??= this.#context.scheduler.after(ACKNOWLEDGE_WITHIN_MS, acknowledge);
  }

  #emit(kind: Kind, sequence = 0, message: Uint8Array = EMPTY): number {
    const { outbound, send, scheduler } = this.#context;
    if (this.#isClosed) return outbound.number;
    // A nonce must never be reused with the same key.
    if (outbound.number === MAX_PACKET_NUMBER) {
      scheduler.soon(() => this.#fail());
      return outbound.number;
    }
    this.#pendingAck = { bytes: 0, messages: 0 };
    this.#cancelAcknowledgement?.();
    this.#cancelAcknowledgement = null;
    const plaintext = new Uint8Array(HEAD_BYTES + message.length);
    const head = new DataView(plaintext.buffer);
    head.setUint8(0, kinds.indexOf(kind));
    head.setUint32(1, sequence);
    head.setUint32(5, this.#expected);
    head.setUint32(9, this.#seen);
    plaintext.set(message, HEAD_BYTES);
    send(outbound.seal(plaintext));
    return outbound.number;
  }

  #fail(): void {
    this.#context.onEnd({ by: 'failure', problem: 'connection-error' });
  }
}

/**
 * Maximum number of bytes in flight to one peer. The server has to buffer them while that peer's network is
 * slow.
 */
export const MAX_SEND_WINDOW_BYTES = 64 * 1024;
const MAX_WINDOW_MESSAGES = 64;

type OutgoingMessage = {
  readonly sequence: number;
  readonly channel: ChannelName;
  readonly bytes: Uint8Array;
  /** The number of the packet that most recently carried this message. */
  packet: number;
};

/**
 * Tracks unacknowledged messages and retransmits them using go-back-N. The relay server never reorders
 * packets, so a gap means a loss. As in TCP, each loss halves the window.
 */
class SendWindow {
  readonly #messages: OutgoingMessage[] = [];
  /** The number of messages at the front of the queue that are in flight. */
  #inFlight = 0;
  #bytesInFlight = 0;
  #windowSize = MAX_WINDOW_MESSAGES;
  nextSequence = 0;
  readonly bytes: Record<ChannelName, number> = { main: 0, bulk: 0 };

  get unacknowledged(): readonly OutgoingMessage[] {
    return this.#messages;
  }

  /** True if a message is waiting because the window is full. */
  get isBlocked(): boolean {
    return this.#inFlight < this.#messages.length;
  }

  add(channel: ChannelName, bytes: Uint8Array): void {
    this.#messages.push({ sequence: this.nextSequence, channel, bytes, packet: 0 });
    this.nextSequence += 1;
    this.bytes[channel] += bytes.length;
  }

  /** Sends as many messages as the window allows. `send` returns the packet number. */
  flush(send: (message: OutgoingMessage) => number): void {
    for (const message of this.#messages.slice(this.#inFlight)) {
      if (this.#inFlight >= this.#windowSize || this.#bytesInFlight >= MAX_SEND_WINDOW_BYTES) return;
      this.#inFlight += 1;
      this.#bytesInFlight += message.bytes.length;
      message.packet = send(message);
    }
  }

  /**
   * Handles an acknowledgement: the peer has all messages before `sequence`, and `packet` is the last packet
   * that it saw. Returns true if any new messages were acknowledged.
   */
  acknowledge(sequence: number, packet: number): boolean {
    let count = 0;
    for (const message of this.#messages) {
      if (message.sequence >= sequence || count === this.#inFlight) break;
      count += 1;
      this.bytes[message.channel] -= message.bytes.length;
      this.#bytesInFlight -= message.bytes.length;
    }
    this.#messages.splice(0, count);
    this.#inFlight -= count;
    if (count > 0) this.#windowSize = Math.min(MAX_WINDOW_MESSAGES, this.#windowSize + 1);
    const [first] = this.#messages;
    if (this.#inFlight > 0 && first !== undefined && first.packet <= packet) {
      this.#windowSize = Math.ceil(this.#windowSize / 2);
      this.#inFlight = 0;
      this.#bytesInFlight = 0;
    }
    return count > 0;
  }
}
