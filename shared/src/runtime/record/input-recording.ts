import type { Effect, NodeId, Process, ProcessEvent } from '../../core/index.js';
import { deepCopyPlainData } from '../messages/plain-copy.js';

/**
 * A starting state of a `Process`, the events that followed, and the resulting state. Replaying the events
 * reproduces `end` exactly.
 */
export type InputRecording = {
  readonly state: unknown;
  readonly events: readonly ProcessEvent<unknown>[];
  readonly end: unknown;
};

/**
 * Limits on how many of a process's inputs are recorded for replay. The byte limit may be exceeded by one
 * event.
 */
export type InputRecordingLimits = { readonly maxEvents: number; readonly maxBytes: number };

/**
 * A received message that is recorded in its encoded form and decoded on demand. This avoids having to copy
 * the decoded message.
 */
type FramedInput = {
  readonly type: 'frame';
  readonly now: number;
  readonly from: NodeId;
  readonly frame: Uint8Array;
};
type Segment = {
  readonly state: unknown;
  readonly inputs: (ProcessEvent<unknown> | FramedInput)[];
  bytes: number;
};

/**
 * Records the most recent inputs of one process, so that they can be replayed. It keeps two segments, each
 * starting with a copy of the process's state. When the newer segment is full, the older one is discarded.
 */
export class InputRecorder {
  private readonly limits: InputRecordingLimits;
  private readonly decode: (frame: Uint8Array) => unknown;
  private older: Segment | null = null;
  private newer: Segment | null = null;

  /**
   * Creates a recorder. `decode` extracts the message from a frame. Throws a `RangeError` unless `maxEvents`
   * is at least 2 and `maxBytes` is positive.
   */
  constructor(limits: InputRecordingLimits, decode: (frame: Uint8Array) => unknown) {
    const { maxEvents, maxBytes } = limits;
    if (!Number.isSafeInteger(maxEvents) || maxEvents < 2 || !(maxBytes > 0)) {
      throw new RangeError(
        `cannot record ${maxEvents} events in ${maxBytes} bytes: allow at least 2 events and 1 byte, or turn recording off`,
      );
    }
    this.limits = { maxEvents: Math.floor(maxEvents / 2), maxBytes: maxBytes / 2 };
    this.decode = decode;
  }

  /**
   * Records an event. Call it before each step, with the state before that step. `frame` is the frame that
   * carried the event's message, if any.
   */
  record(state: unknown, event: ProcessEvent<unknown>, frame: Uint8Array | null): void {
    const segment = this.currentSegment(state);
    if (frame === null || event.type !== 'deliver') {
      segment.inputs.push(event);
      segment.bytes += estimateEventBytes(event);
    } else {
      segment.inputs.push({ type: 'frame', now: event.now, from: event.from, frame });
      segment.bytes += frame.length;
    }
  }

  /**
   * Returns the recording from the oldest saved state to the current state `end`, or null before the first
   * step.
   */
  recording(end: unknown): InputRecording | null {
    const first = this.older ?? this.newer;
    if (first === null) return null;
    const newer = this.older === null ? [] : (this.newer?.inputs ?? []);
    const events = [...first.inputs, ...newer].map((input) => this.event(input));
    return deepCopyPlainData({ state: first.state, events, end });
  }

  private currentSegment(state: unknown): Segment {
    const { maxEvents, maxBytes } = this.limits;
    if (this.newer !== null && this.newer.inputs.length < maxEvents && this.newer.bytes < maxBytes)
      return this.newer;
    this.older = this.newer;
    this.newer = { state: deepCopyPlainData(state), inputs: [], bytes: 0 };
    return this.newer;
  }

  private event(input: ProcessEvent<unknown> | FramedInput): ProcessEvent<unknown> {
    if (input.type !== 'frame') return input;
    const { now, from, frame } = input;
    return { now, type: 'deliver', from, message: this.decode(frame) };
  }
}

/**
 * Replays a recording without modifying it and returns the resulting state. Calls `onStep` with the effects
 * of each step.
 */
export function replayInputs<State, Message, Options>(
  process: Process<State, Message, Options>,
  recording: Pick<InputRecording, 'state' | 'events'>,
  onStep: (event: ProcessEvent<Message>, effects: readonly Effect<Message>[]) => void = () => undefined,
): State {
  const { state, events } = deepCopyPlainData({ state: recording.state, events: recording.events });
  for (const event of events as readonly ProcessEvent<Message>[])
    onStep(event, process.step(state as State, event));
  return state as State;
}

/** Approximate fixed size of an event, excluding its content. */
const eventBytes = 64;

/** Estimates the size of an event in bytes. */
function estimateEventBytes(event: ProcessEvent<unknown>): number {
  switch (event.type) {
    case 'start':
      return eventBytes + estimateBytes(event.disk);
    case 'deliver':
      return eventBytes + estimateBytes(event.message);
    case 'indicated':
      return eventBytes + estimateBytes(event.output);
    case 'propose':
    case 'read':
      return eventBytes + event.operation.length;
    case 'queried':
      return eventBytes + event.result.length;
    case 'executed': {
      let bytes = eventBytes;
      for (const { result } of event.outcomes) bytes += eventBytes + result.length;
      return bytes;
    }
    default:
      return eventBytes;
  }
}

/** Estimates the size of plain data in bytes. */
function estimateBytes(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return 8;
  if (value instanceof Uint8Array) return value.length;
  let bytes = 16;
  if (Array.isArray(value)) for (const item of value) bytes += estimateBytes(item);
  else for (const key in value) bytes += estimateBytes((value as { [key: string]: unknown })[key]);
  return bytes;
}
