import { type InstanceName, maxCounter, type NodeId, type RunId } from '@quorate/protocols/core';
import { decodeValue, encodeValueWithPrefix, WireError } from '@quorate/protocols/encoding';

/**
 * The version of protocol frames, sent as their first byte. Nodes that would apply an entry differently
 * must not share a run, so such changes increase it:
 *
 * - 2: replicas validate paths by their bytes alone.
 * - 3: a session belongs to the node that opened it.
 * - 4: names in the log contain no lone surrogates.
 * - 5: only its owner can write a client's entry under a reserved path.
 * - 6: a leader announces its speed.
 * - 7: message fields, the path of the lock queue and the store's error texts, which its digest covers, were renamed.
 * - 8: a log entry may hold a batch of commands.
 * - 9: `/here` and `/mutex` are ordinary paths.
 * - 10: every log entry is a command, and the store has no watches, ephemeral entries or sequential entries.
 */
export const frameVersion = 10;
/**
 * Maximum size of a frame. It fits the largest protocol message (1 MiB of entries) and is within what a link
 * between tabs accepts.
 */
export const maxFrameBytes = 2 * 1024 * 1024;
/** Maximum length of a run id, or of a process name such as `server` or `client`. */
const maxNameLength = 64;

/**
 * The unit in which nodes exchange protocol traffic. Every frame carries the id of its run. `to` and `from`
 * name processes within a node, such as `server` or `client`.
 */
export type Frame =
  | {
      readonly kind: 'message';
      readonly run: RunId;
      readonly from: InstanceName;
      readonly to: InstanceName;
      /** The message's sequence number, counted since the sender last started. */
      readonly message: number;
      readonly incarnation: number;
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
      /**
       * The protocol message that accompanies the snapshot. It is set in the snapshot's first chunk and null
       * in the others.
       */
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
  /**
   * Asks another node for its copies of certain signed statements, so that they can be compared to detect
   * equivocation. The runtime handles this frame without involving the protocol.
   */
  | {
      readonly kind: 'statementRequest';
      readonly run: RunId;
      readonly slots: readonly (readonly [signer: NodeId, slot: string])[];
    }
  /** The reply to `statementRequest`: the signed bytes with their signatures. */
  | {
      readonly kind: 'statements';
      readonly run: RunId;
      readonly statements: readonly (readonly [bytes: Uint8Array, signature: Uint8Array])[];
    };

const kinds = { message: 0, snapshotChunk: 1, snapshotAck: 2, statementRequest: 3, statements: 4 } as const;

/**
 * Returns whether an encoded frame is internal to the runtime and never reaches the protocol. It reads only
 * the byte that gives the frame's kind.
 */
export function isRuntimeFrame(frame: Uint8Array): boolean {
  return (frame[2] ?? 0) >= kinds.statementRequest;
}

/**
 * Maximum number of signed statements that one frame may request or return when nodes compare statements to
 * detect equivocation.
 */
export const maxSignedStatementsPerFrame = 4;

/**
 * Encodes a frame as the version byte followed by an array of its fields, which is smaller and faster than a
 * map.
 */
export function encodeFrame(frame: Frame): Uint8Array {
  return encodeValueWithPrefix(frameVersion, fieldsOf(frame));
}

function fieldsOf(frame: Frame): readonly unknown[] {
  switch (frame.kind) {
    case 'message': {
      const { run, from, to, message, incarnation, clock, body } = frame;
      return [kinds.message, run, from, to, message, incarnation, clock, body];
    }
    case 'snapshotChunk': {
      const { run, to, transfer, offset, total, data, announcement } = frame;
      return [kinds.snapshotChunk, run, to, transfer, offset, total, data, announcement];
    }
    case 'snapshotAck': {
      const { run, to, transfer, received, ok } = frame;
      return [kinds.snapshotAck, run, to, transfer, received, ok];
    }
    case 'statementRequest':
      return [kinds.statementRequest, frame.run, frame.slots];
    case 'statements':
      return [kinds.statements, frame.run, frame.statements];
  }
}

/** Decodes a frame, or throws a `WireError`. The message body is left for the protocol to validate. */
export function decodeFrame(bytes: Uint8Array): Frame {
  if (bytes.length > maxFrameBytes) {
    throw new WireError(
      'oversized',
      `a frame of ${bytes.length} bytes; at most ${maxFrameBytes} are allowed`,
    );
  }
  if (bytes[0] !== frameVersion) {
    throw new WireError(
      'wrong-version',
      `frame version ${bytes[0]}; this node uses ${frameVersion}: reload the tab`,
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
        message: counter(fields[4]),
        incarnation: counter(fields[5]),
        clock: counter(fields[6]),
        body: fields[7],
      };
    case kinds.snapshotChunk:
      return {
        kind: 'snapshotChunk',
        run: name(fields[1]),
        to: name(fields[2]),
        transfer: counter(fields[3]),
        offset: counter(fields[4]),
        total: counter(fields[5]),
        data: binary(fields[6]),
        announcement: fields[7],
      };
    case kinds.snapshotAck:
      return {
        kind: 'snapshotAck',
        run: name(fields[1]),
        to: name(fields[2]),
        transfer: counter(fields[3]),
        received: counter(fields[4]),
        ok: flag(fields[5]),
      };
    case kinds.statementRequest:
      return { kind: 'statementRequest', run: name(fields[1]), slots: pairs(fields[2], name) };
    case kinds.statements:
      return { kind: 'statements', run: name(fields[1]), statements: pairs(fields[2], binary) };
    default:
      throw malformed('kind');
  }
}

function malformed(field: string): WireError {
  return new WireError('malformed', `malformed frame: invalid ${field}`);
}

function name(value: unknown): string {
  if (typeof value !== 'string' || value.length === 0 || value.length > maxNameLength)
    throw malformed('name');
  return value;
}

function counter(value: unknown): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0 || value > maxCounter)
    throw malformed('number');
  return value;
}

function binary(value: unknown): Uint8Array {
  if (!(value instanceof Uint8Array)) throw malformed('data');
  return value;
}

function pairs<Item>(value: unknown, read: (value: unknown) => Item): (readonly [Item, Item])[] {
  if (!Array.isArray(value) || value.length > maxSignedStatementsPerFrame) throw malformed('list');
  return value.map((pair: unknown) => {
    if (!Array.isArray(pair) || pair.length !== 2) throw malformed('pair');
    return [read(pair[0]), read(pair[1])];
  });
}

function flag(value: unknown): boolean {
  if (typeof value !== 'boolean') throw malformed('flag');
  return value;
}
