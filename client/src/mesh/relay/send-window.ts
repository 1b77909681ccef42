import type { ChannelName } from '../../framing/index.js';

/**
 * Maximum number of bytes in flight to one peer. The server has to buffer them while that peer's network is
 * slow.
 */
export const WINDOW_BYTES = 64 * 1024;
const WINDOW_MESSAGES_MAX = 64;

export type Outgoing = {
  readonly sequence: number;
  readonly channel: ChannelName;
  readonly bytes: Uint8Array;
  /** The number of the packet that most recently carried this message. */
  packet: number;
};

/**
 * Tracks unacknowledged messages and retransmits them using go-back-N. The server preserves packet order, so
 * a message is lost once a later packet has arrived without it. As in TCP, each loss halves the window, which
 * reduces the load on a congested server.
 */
export class SendWindow {
  readonly #messages: Outgoing[] = [];
  /** The number of messages at the front of the queue that are in flight. */
  #underWay = 0;
  #bytesUnderWay = 0;
  #messagesMax = WINDOW_MESSAGES_MAX;
  nextSequence = 0;
  readonly bytes: Record<ChannelName, number> = { main: 0, bulk: 0 };

  get unacknowledged(): readonly Outgoing[] {
    return this.#messages;
  }

  /** True if a message is waiting because the window is full. */
  get isShut(): boolean {
    return this.#underWay < this.#messages.length;
  }

  add(channel: ChannelName, bytes: Uint8Array): void {
    this.#messages.push({ sequence: this.nextSequence, channel, bytes, packet: 0 });
    this.nextSequence += 1;
    this.bytes[channel] += bytes.length;
  }

  /** Sends as many messages as the window allows. `send` returns the packet number. */
  flush(send: (message: Outgoing) => number): void {
    for (const message of this.#messages.slice(this.#underWay)) {
      if (this.#underWay >= this.#messagesMax || this.#bytesUnderWay >= WINDOW_BYTES) return;
      this.#underWay += 1;
      this.#bytesUnderWay += message.bytes.length;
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
      if (message.sequence >= sequence || count === this.#underWay) break;
      count += 1;
      this.bytes[message.channel] -= message.bytes.length;
      this.#bytesUnderWay -= message.bytes.length;
    }
    this.#messages.splice(0, count);
    this.#underWay -= count;
    if (count > 0) this.#messagesMax = Math.min(WINDOW_MESSAGES_MAX, this.#messagesMax + 1);
    const [first] = this.#messages;
    if (this.#underWay > 0 && first !== undefined && first.packet <= packet) {
      this.#messagesMax = Math.ceil(this.#messagesMax / 2);
      this.#underWay = 0;
      this.#bytesUnderWay = 0;
    }
    return count > 0;
  }
}
