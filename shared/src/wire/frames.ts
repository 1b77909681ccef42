import { counterMax, type InstanceName, type NodeId, type RunId } from '../core/index.js';
import { decodeValue, encodeValueAfter } from './value.js';
import { WireError } from './wire-error.js';

/**
 * The version of the lab's frames: their first byte. Nodes that would apply one entry differently must not share a run: since 2 replicas
 * judge paths by their bytes alone, since 3 a session is its opener's, since 4 no name in the log has
 * half a character, since 5 only its owner can write a client's entry below a reserved path, since 6 a leader announces its speed.
 */
export const frameVersion = 6;
/** Above any message a protocol may make (1 MiB of entries), below what a link carries as one frame. */
export const frameBytesMax = 2 * 1024 * 1024;
/** Ids of runs and names of instances. */
const nameLengthMax = 64;

/** What nodes of one run send each other. `to` and `from` are instances; run and instance are in every frame. */
export type Frame =
  | {
      readonly kind: 'message';
      readonly run: RunId;
      readonly from: InstanceName;
      readonly to: InstanceName;
      /** The sender's running number of messages in its present life. */
      readonly message: number;
      readonly life: number;
      /** The sender's Lamport clock. */
      readonly clock: number;
      readonly body: unknown;
    }
  | {
      readonly kind: 'snapshotChunk';
      readonly run: RunId;
      readonly to: InstanceName;
      readonly transfer: number;
      readonly offset: number;
      readonly total: number;
      readonly data: Uint8Array;
      /** The protocol's message, in the first chunk; null in the others. */
      readonly announcement: unknown;
    }
  | {
      readonly kind: 'snapshotAck';
      readonly run: RunId;
      readonly to: InstanceName;
      readonly transfer: number;
      readonly received: number;
      readonly ok: boolean;
    }
  /** Host to host: what does the receiver hold that these signed in these slots? */
  | {
      readonly kind: 'statementsWanted';
      readonly run: RunId;
      readonly slots: readonly (readonly [signer: NodeId, slot: string])[];
    }
  /** The answer: the bytes that were signed, with their signatures. */
  | {
      readonly kind: 'statements';
      readonly run: RunId;
      readonly statements: readonly (readonly [bytes: Uint8Array, signature: Uint8Array])[];
    };

const kinds = { message: 0, snapshotChunk: 1, snapshotAck: 2, statementsWanted: 3, statements: 4 } as const;

/**
 * Whether an encoded frame is one host's word to another, of which no Process hears; without decoding it. After the version stands the
 * array's head, of one byte, then the kind.
 */
export function isBetweenHosts(frame: Uint8Array): boolean {
  return (frame[2] ?? 0) >= kinds.statementsWanted;
}

/** Slots asked for, or statements told, in one frame. */
export const statementsPerFrameMax = 4;

/** A frame as bytes: the version, then its fields as an array, which is smaller and faster than a map. */
export function encodeFrame(frame: Frame): Uint8Array {
  return encodeValueAfter(frameVersion, fieldsOf(frame));
}

function fieldsOf(frame: Frame): readonly unknown[] {
  switch (frame.kind) {
    case 'message': {
      const { run, from, to, message, life, clock, body } = frame;
      return [kinds.message, run, from, to, message, life, clock, body];
    }
    case 'snapshotChunk': {
      const { run, to, transfer, offset, total, data, announcement } = frame;
      return [kinds.snapshotChunk, run, to, transfer, offset, total, data, announcement];
    }
    case 'snapshotAck': {
      const { run, to, transfer, received, ok } = frame;
      return [kinds.snapshotAck, run, to, transfer, received, ok];
    }
    case 'statementsWanted':
      return [kinds.statementsWanted, frame.run, frame.slots];
    case 'statements':
      return [kinds.statements, frame.run, frame.statements];
  }
}

/** Reads what `encodeFrame` made. The body is not checked: each protocol does. Throws `WireError`. */
export function decodeFrame(bytes: Uint8Array): Frame {
  if (bytes.length > frameBytesMax) {
    throw new WireError(
      'oversized',
      `a frame of ${bytes.length} bytes; at most ${frameBytesMax} are allowed`,
    );
  }
  if (bytes[0] !== frameVersion) {
    throw new WireError(
      'wrong-version',
      `frame version ${bytes[0]}; this node speaks ${frameVersion}: reload the tab`,
    );
  }
  const fields = decodeValue(bytes.subarray(1));
  if (!Array.isArray(fields)) throw malformed('fields');
  switch (fields[0]) {
    case kinds.message:
      return {
        kind: 'message',
        run: name(fields[1]),
        from: name(fields[2]),
        to: name(fields[3]),
        message: whole(fields[4]),
        life: whole(fields[5]),
        clock: whole(fields[6]),
        body: fields[7],
      };
    case kinds.snapshotChunk:
      return {
        kind: 'snapshotChunk',
        run: name(fields[1]),
        to: name(fields[2]),
        transfer: whole(fields[3]),
        offset: whole(fields[4]),
        total: whole(fields[5]),
        data: binary(fields[6]),
        announcement: fields[7],
      };
    case kinds.snapshotAck:
      return {
        kind: 'snapshotAck',
        run: name(fields[1]),
        to: name(fields[2]),
        transfer: whole(fields[3]),
        received: whole(fields[4]),
        ok: flag(fields[5]),
      };
    case kinds.statementsWanted:
      return { kind: 'statementsWanted', run: name(fields[1]), slots: pairs(fields[2], name) };
    case kinds.statements:
      return { kind: 'statements', run: name(fields[1]), statements: pairs(fields[2], binary) };
    default:
      throw malformed('kind');
  }
}

function malformed(field: string): WireError {
  return new WireError('malformed', `a frame whose ${field} is not what its kind has`);
}

function name(value: unknown): string {
  if (typeof value !== 'string' || value.length === 0 || value.length > nameLengthMax)
    throw malformed('name');
  return value;
}

function whole(value: unknown): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0 || value > counterMax)
    throw malformed('number');
  return value;
}

function binary(value: unknown): Uint8Array {
  if (!(value instanceof Uint8Array)) throw malformed('data');
  return value;
}

function pairs<Item>(value: unknown, read: (value: unknown) => Item): (readonly [Item, Item])[] {
  if (!Array.isArray(value) || value.length > statementsPerFrameMax) throw malformed('list');
  return value.map((pair: unknown) => {
    if (!Array.isArray(pair) || pair.length !== 2) throw malformed('pair');
    return [read(pair[0]), read(pair[1])];
  });
}

function flag(value: unknown): boolean {
  if (typeof value !== 'boolean') throw malformed('flag');
  return value;
}
