import type { ChannelName } from '../framing/index.js';

/**
 * Maximum number of bytes in flight to one peer. The server has to buffer them while that peer's network is
 * slow.
 */
export const MAX_SEND_WINDOW_BYTES = 64 * 1024;
const MAX_WINDOW_MESSAGES = 64;

export type OutgoingMessage = {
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
export class SendWindow {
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
