import type { NodeId } from '@quorate/shared/core';
import { FrameReader, type MeshViolation, MessageWriter, SendQueue } from '../../framing/index.js';

/** A channel is given no more while it holds this much: what is urgent must not queue behind it. */
const highWaterBytes = 256 * 1024;
const lowWaterBytes = 128 * 1024;
/** The first message of each side, and the only one of this length. */
const hello = Uint8Array.of(0);
/** The last frame that a side sends by the pages before it takes the channel. No frame of a lab is so short. */
const lastByPage = Uint8Array.of(0);
/** Maximum number of messages held for that marker. At this limit they are delivered without it. */
const heldMessagesMax = 64;
/** A full link can lose the marker, so a side that holds messages requests it again at this interval, by repeating its hello. */
const markerRetryMs = 500;

/** A data channel, as browsers have it. */
export type ChannelPort = Pick<EventTarget, 'addEventListener'> & {
  binaryType: string;
  bufferedAmountLowThreshold: number;
  readonly bufferedAmount: number;
  readonly readyState: string;
  send(message: Uint8Array<ArrayBuffer>): void;
  close(): void;
};

export type LabChannelsContext = {
  /** Runs at the end of the current turn. */
  readonly soon: (run: () => void) => void;
  readonly schedule: (afterMs: number, run: () => void) => void;
  readonly sendByPage: (to: NodeId, frame: Uint8Array) => void;
  readonly onFrame: (from: NodeId, frame: Uint8Array) => void;
  readonly onViolation: (from: NodeId, violation: MeshViolation) => void;
};

/** One other lab, and the frames that wait for it. */
class LabChannel {
  readonly port: ChannelPort;
  readonly #queue: SendQueue;
  readonly #soon: LabChannelsContext['soon'];
  #isDue = false;
  /** The other side has its end, too: what is sent before is lost. */
  isHeard = false;
  readonly reader = new FrameReader('main');
  /** Messages wait here for the frames that the other side has sent before them by the pages; null once those have come. */
  held: unknown[] | null = [];

  constructor(port: ChannelPort, writer: MessageWriter, soon: LabChannelsContext['soon']) {
    this.port = port;
    this.#soon = soon;
    this.#queue = new SendQueue('main', writer);
  }

  get isOpen(): boolean {
    return this.port.readyState === 'open';
  }

  greet(): void {
    if (this.isOpen) this.port.send(hello);
  }

  /** Frames of one turn travel together. Answers false where there is no room. */
  send(frame: Uint8Array): boolean {
    if (!this.#queue.push('protocol', frame)) return false;
    if (this.#isDue) return true;
    this.#isDue = true;
    this.#soon(() => {
      this.#isDue = false;
      this.flush();
    });
    return true;
  }

  flush(): void {
    while (this.isOpen && this.port.bufferedAmount < highWaterBytes) {
      const message = this.#queue.next();
      if (message === null) return;
      this.port.send(message);
    }
  }
}

/** Data channels to other labs that this worker holds by itself: what goes over them waits for no page, however busy it is with drawing. */
export class LabChannels {
  readonly #context: LabChannelsContext;
  readonly #channels = new Map<NodeId, LabChannel>();
  readonly #writer = new MessageWriter();

  constructor(context: LabChannelsContext) {
    this.#context = context;
  }

  /** Takes a channel to this peer over, in place of the one before. */
  takeChannel(peer: NodeId, port: ChannelPort): void {
    this.drop(peer);
    const channel = new LabChannel(port, this.#writer, this.#context.soon);
    this.#channels.set(peer, channel);
    port.binaryType = 'arraybuffer';
    port.bufferedAmountLowThreshold = lowWaterBytes;
    port.addEventListener('open', () => channel.greet());
    port.addEventListener('bufferedamountlow', () => channel.flush());
    port.addEventListener('close', () => {
      if (this.#channels.get(peer) === channel) this.#channels.delete(peer);
    });
    port.addEventListener('message', (event) => {
      if (this.#channels.get(peer) === channel) this.#receive(peer, channel, event);
    });
    // It may have opened on its way here.
    channel.greet();
  }

  drop(peer: NodeId): void {
    this.#channels.get(peer)?.port.close();
    this.#channels.delete(peer);
  }

  /** Sends a frame to this peer. Null where there is no channel: then the page has to. False where it is full. */
  send(to: NodeId, frame: Uint8Array): boolean | null {
    const channel = this.#channels.get(to);
    return channel?.isHeard === true && channel.isOpen ? channel.send(frame) : null;
  }

  /** Takes a frame that has come by the pages. Hosts get each peer's frames in order, whichever way was faster. */
  receiveByPage(from: NodeId, frame: Uint8Array): void {
    const channel = this.#channels.get(from);
    if (frame.length === lastByPage.length) return channel && this.#release(from, channel);
    // The other side has left the channel: what still comes over it is late.
    if (channel?.held === null) this.drop(from);
    this.#context.onFrame(from, frame);
  }

  #receive(peer: NodeId, channel: LabChannel, event: Event): void {
    const data: unknown = 'data' in event ? event.data : null;
    const message = data instanceof ArrayBuffer ? new Uint8Array(data) : data;
    if (message instanceof Uint8Array && message.length === hello.length) {
      // The first greeting of this side may have come before the other had its end.
      if (!channel.isHeard) channel.greet();
      channel.isHeard = true;
      return this.#context.sendByPage(peer, lastByPage);
    }
    if (channel.held === null) return this.#read(peer, channel, message);
    const count = channel.held.push(message);
    if (count === 1) this.#retryMarker(peer, channel);
    if (count >= heldMessagesMax) this.#release(peer, channel);
  }

  #retryMarker(peer: NodeId, channel: LabChannel): void {
    this.#context.schedule(markerRetryMs, () => {
      if (channel.held === null || this.#channels.get(peer) !== channel) return;
      channel.greet();
      this.#retryMarker(peer, channel);
    });
  }

  #release(peer: NodeId, channel: LabChannel): void {
    const held = channel.held ?? [];
    channel.held = null;
    for (const message of held) if (this.#channels.get(peer) === channel) this.#read(peer, channel, message);
  }

  #read(peer: NodeId, channel: LabChannel, message: unknown): void {
    const violation = channel.reader.read(message, (_, frame) => this.#context.onFrame(peer, frame));
    if (violation === null) return;
    this.#context.onViolation(peer, violation);
    // Over the page's link, which bounds what such a peer may do.
    this.drop(peer);
  }
}
