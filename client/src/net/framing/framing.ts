/*
 * A data channel message contains one or more segments:
 *
 *   message := version:u8 segment+
 *   segment := head:u8 length:u16 [frameLength:u32] payload[length]
 *   head    := lane (bits 0-1) | first (bit 2) | last (bit 3), other bits zero
 *
 * `frameLength` is present only in the first segment of a multi-segment frame. Numbers are big-endian.
 * Segments of one lane arrive in order, so frames need no sequence number. Segments of different lanes may be
 * interleaved.
 */
export const FRAMING_VERSION = 1;
/** The largest data channel message that all browsers can exchange with each other. */
export const MAX_MESSAGE_BYTES = 16 * 1024;
export const MAX_FRAME_BYTES = 4 * 1024 * 1024;

/**
 * The priority class (lane) of a frame. It is either one of the application's classes or `link`, the highest,
 * which is reserved for connection management.
 */
export type WirePriorityClass = 'link' | FrameLane;

const LANE_CODES: Readonly<Record<WirePriorityClass, number>> = { link: 0, control: 1, protocol: 2, bulk: 3 };
const LANES: readonly WirePriorityClass[] = ['link', 'control', 'protocol', 'bulk'];
const LANE_MASK = 0b0011;
const FIRST = 0b0100;
const LAST = 0b1000;
const SEGMENT_HEAD_BYTES = 3;
const FRAME_LENGTH_BYTES = 4;

/** The priority classes (lanes) of frames that each data channel carries, highest priority first. */
export const PRIORITY_CLASSES_BY_CHANNEL: Readonly<Record<ChannelName, readonly WirePriorityClass[]>> = {
  main: ['link', 'control', 'protocol'],
  bulk: ['bulk'],
};

export const getChannelForPriorityClass = (lane: WirePriorityClass): ChannelName =>
  lane === 'bulk' ? 'bulk' : 'main';

/**
 * Packs frames into data channel messages, reusing one buffer. The result of `takeMessage` is valid only
 * until the next `put`.
 */
export class MessageWriter {
  readonly #bytes = new Uint8Array(MAX_MESSAGE_BYTES);
  readonly #view = new DataView(this.#bytes.buffer);
  #length = 1;

  constructor() {
    this.#bytes[0] = FRAMING_VERSION;
  }

  get isEmpty(): boolean {
    return this.#length === 1;
  }

  /**
   * Appends as much of the frame as fits, starting at `offset`, and returns the offset of the first unwritten
   * byte. The frame is complete when that equals its length. Returns `null` if nothing fits.
   */
  put(
    lane: WirePriorityClass,
    frame: Uint8Array,
    offset: number,
    maxBytes = MAX_MESSAGE_BYTES,
  ): number | null {
    const capacity = maxBytes - this.#length - SEGMENT_HEAD_BYTES;
    const left = frame.length - offset;
    const first = offset === 0;
    const whole = first && left <= capacity;
    const longHead = first && !whole;
    const payloadCapacity = longHead ? capacity - FRAME_LENGTH_BYTES : capacity;
    if (payloadCapacity < 0 || (payloadCapacity === 0 && left > 0)) return null;
    const length = Math.min(left, payloadCapacity);
    const last = length === left;
    this.#bytes[this.#length] = LANE_CODES[lane] | (first ? FIRST : 0) | (last ? LAST : 0);
    this.#view.setUint16(this.#length + 1, length);
    this.#length += SEGMENT_HEAD_BYTES;
    if (longHead) {
      this.#view.setUint32(this.#length, frame.length);
      this.#length += FRAME_LENGTH_BYTES;
    }
    this.#bytes.set(frame.subarray(offset, offset + length), this.#length);
    this.#length += length;
    return offset + length;
  }

  takeMessage(): Uint8Array<ArrayBuffer> {
    const message = this.#bytes.subarray(0, this.#length);
    this.#length = 1;
    return message;
  }
}

type PartialFrame = { readonly bytes: Uint8Array<ArrayBuffer>; filled: number };

/**
 * The progress of reassembling the frames of one priority class: between frames, inside a frame, or skipping
 * the rest of a rejected frame.
 */
type LaneState =
  | { readonly kind: 'between' }
  | ({ readonly kind: 'within' } & PartialFrame)
  | { readonly kind: 'skipping' };

const BETWEEN: LaneState = { kind: 'between' };
const SKIPPING: LaneState = { kind: 'skipping' };

type Segment = {
  readonly lane: WirePriorityClass;
  readonly first: boolean;
  readonly last: boolean;
  /** The length of the whole frame, if the segment's header includes it. */
  readonly frameLength: number | null;
  readonly payload: Uint8Array;
};

/**
 * Reassembles frames from the messages of one data channel. For each priority class, it buffers at most one
 * incomplete frame of up to `maxFrameBytes`. A malformed message affects only the frames that it carries.
 */
export class FrameReader {
  readonly #channel: ChannelName;
  readonly #maxFrameBytes: number;
  readonly #reading = new Map<WirePriorityClass, LaneState>();

  constructor(channel: ChannelName, maxFrameBytes = MAX_FRAME_BYTES) {
    this.#channel = channel;
    this.#maxFrameBytes = maxFrameBytes;
  }

  /**
   * Parses one message and calls `deliver` with each completed frame, in its own buffer. Returns the first
   * violation and drops the rest of the message, or returns `null` if the message is valid.
   */
  read(
    message: unknown,
    deliver: (lane: WirePriorityClass, frame: Uint8Array<ArrayBuffer>) => void,
  ): PeerProtocolViolation | null {
    const checked = checkMessage(message);
    if (checked instanceof PeerProtocolViolation) return this.#dropUnfinished(checked);
    const view = new DataView(checked.buffer, checked.byteOffset, checked.byteLength);
    let at = 1;
    while (at < checked.length) {
      const segment = readSegment(checked, view, at);
      if (segment instanceof PeerProtocolViolation) return this.#dropUnfinished(segment);
      at = segment.payload.byteOffset - checked.byteOffset + segment.payload.length;
      const violation = this.#takeSegment(segment, deliver);
      // The rest of the message is dropped, and it may contain segments of any lane.
      if (violation !== null) return this.#dropUnfinished(violation);
    }
    return null;
  }

  #takeSegment(
    segment: Segment,
    deliver: (lane: WirePriorityClass, frame: Uint8Array<ArrayBuffer>) => void,
  ): PeerProtocolViolation | null {
    const { lane, first, last, payload } = segment;
    if (!PRIORITY_CLASSES_BY_CHANNEL[this.#channel].includes(lane)) {
      return new PeerProtocolViolation(
        'unexpected-lane',
        `the lane ${lane} is not allowed on the ${this.#channel} channel`,
      );
    }
    const reading = this.#reading.get(lane) ?? BETWEEN;
    if (!first) return this.#continue(segment, reading, deliver);
    if (reading.kind === 'within') {
      this.#reading.set(lane, last ? BETWEEN : SKIPPING);
      return new PeerProtocolViolation(
        'out-of-sequence',
        `a frame on lane ${lane} started before the previous one was complete`,
      );
    }
    this.#reading.set(lane, BETWEEN);
    if (last) {
      // Copy instead of calling slice(). On simple-peer's Buffer, slice() returns a view, and transferring
      // that view would detach the whole message.
      deliver(lane, new Uint8Array(payload));
      return null;
    }
    const frameLength = segment.frameLength ?? 0;
    if (frameLength > this.#maxFrameBytes) {
      this.#reading.set(lane, SKIPPING);
      return new PeerProtocolViolation(
        'oversized',
        `the frame has ${frameLength} bytes; send at most ${this.#maxFrameBytes}`,
      );
    }
    if (payload.length >= frameLength) {
      this.#reading.set(lane, SKIPPING);
      return new PeerProtocolViolation(
        'malformed',
        'the first segment of an incomplete frame already reaches the declared frame length',
      );
    }
    const bytes = new Uint8Array(frameLength);
    bytes.set(payload);
    this.#reading.set(lane, { kind: 'within', bytes, filled: payload.length });
    return null;
  }

  #continue(
    { lane, last, payload }: Segment,
    reading: LaneState,
    deliver: (lane: WirePriorityClass, frame: Uint8Array<ArrayBuffer>) => void,
  ): PeerProtocolViolation | null {
    if (reading.kind === 'skipping') {
      if (last) this.#reading.set(lane, BETWEEN);
      return null;
    }
    this.#reading.set(lane, last ? BETWEEN : SKIPPING);
    if (reading.kind === 'between') {
      return new PeerProtocolViolation(
        'out-of-sequence',
        `a continuation segment on lane ${lane} has no first segment`,
      );
    }
    const filled = reading.filled + payload.length;
    if (last ? filled !== reading.bytes.length : filled >= reading.bytes.length) {
      return new PeerProtocolViolation(
        'malformed',
        `a frame on lane ${lane} does not match its declared length`,
      );
    }
    reading.bytes.set(payload, reading.filled);
    if (last) {
      deliver(lane, reading.bytes);
    } else {
      reading.filled = filled;
      this.#reading.set(lane, reading);
    }
    return null;
  }

  #dropUnfinished(violation: PeerProtocolViolation): PeerProtocolViolation {
    for (const [lane, reading] of this.#reading) {
      if (reading.kind === 'within') this.#reading.set(lane, SKIPPING);
    }
    return violation;
  }
}

function checkMessage(message: unknown): Uint8Array | PeerProtocolViolation {
  if (!(message instanceof Uint8Array)) {
    return new PeerProtocolViolation('not-binary', 'received a text message; send binary messages only');
  }
  if (message.length > MAX_MESSAGE_BYTES) {
    return new PeerProtocolViolation(
      'oversized',
      `the message has ${message.length} bytes; send at most ${MAX_MESSAGE_BYTES}`,
    );
  }
  if (message.length <= SEGMENT_HEAD_BYTES) {
    return new PeerProtocolViolation(
      'malformed',
      `a message of ${message.length} bytes is too short to contain a segment`,
    );
  }
  if (message[0] !== FRAMING_VERSION) {
    return new PeerProtocolViolation(
      'wrong-version',
      `unsupported framing version ${message[0]}; reload the page to get version ${FRAMING_VERSION}`,
    );
  }
  return message;
}

function readSegment(bytes: Uint8Array, view: DataView, at: number): Segment | PeerProtocolViolation {
  if (at + SEGMENT_HEAD_BYTES > bytes.length)
    return new PeerProtocolViolation('malformed', 'the segment header is truncated');
  const head = view.getUint8(at);
  const lane = LANES[head & LANE_MASK];
  const first = (head & FIRST) !== 0;
  const last = (head & LAST) !== 0;
  if (lane === undefined || (head & ~(LANE_MASK | FIRST | LAST)) !== 0) {
    return new PeerProtocolViolation('malformed', `unknown segment header ${head}`);
  }
  const length = view.getUint16(at + 1);
  let start = at + SEGMENT_HEAD_BYTES;
  let frameLength: number | null = null;
  if (first && !last) {
    if (start + FRAME_LENGTH_BYTES > bytes.length) {
      return new PeerProtocolViolation('malformed', 'the segment header is truncated');
    }
    frameLength = view.getUint32(start);
    start += FRAME_LENGTH_BYTES;
  }
  if (start + length > bytes.length)
    return new PeerProtocolViolation('malformed', 'the segment is shorter than its declared length');
  return { lane, first, last, frameLength, payload: bytes.subarray(start, start + length) };
}

/**
 * A priority class for frames. `control` carries room management messages, `protocol` the consensus
 * protocol's messages, and `bulk` telemetry and snapshots. Frames within a lane arrive in order. `control` is
 * sent before `protocol`; `bulk` has its own data channel and blocks neither.
 */
export type FrameLane = 'control' | 'protocol' | 'bulk';

/** The names of a link's two data channels. */
export type ChannelName = 'main' | 'bulk';

export const linkViolationCodes = [
  'wrong-version',
  'malformed',
  'oversized',
  'unexpected-lane',
  'out-of-sequence',
  'not-binary',
  'bad-signal',
  'too-often',
] as const;
export type LinkViolationCode = (typeof linkViolationCodes)[number];

/** A violation of the link protocol by a peer. The error message says what the sender must do instead. */
export class PeerProtocolViolation extends Error {
  override readonly name = 'PeerProtocolViolation';
  readonly code: LinkViolationCode;

  constructor(code: LinkViolationCode, message: string) {
    super(message);
    this.code = code;
  }
}
