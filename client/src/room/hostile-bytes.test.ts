// @module-tag seeded

import { constants, deflateRawSync } from 'node:zlib';
import { seedRandom } from '@quorate/protocols/core';
import { decodeValue, encodeValue, WireError } from '@quorate/protocols/encoding';
import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { parseTraceEvent } from '@quorate/runtime/trace';
import { inflate } from '@quorate/runtime/wire';
import { generateMalformedBytes, mutateBytes, mutateValue } from '@quorate/simulator/fuzz';
import { describe, expect, test } from 'vitest';
import { createFakeTicket, createForwardedSignal } from '../../testing/net/virtual-identity.js';
import { VirtualClock } from '../../testing/net/virtual-network.js';
import {
  createSigner,
  createTabRecord,
  openTestRoom,
  testRoomCode,
  verifyFakeSignature,
} from '../../testing/room/fixtures.js';
import {
  FrameReader,
  MAX_FRAME_BYTES,
  MAX_MESSAGE_BYTES,
  MessageWriter,
  PeerProtocolViolation,
} from '../net/framing/framing.js';
import { decodeLinkMessage, encodeLinkMessage } from '../net/mesh/link-messages.js';
import { decodeForwardingMessage, encodeForwardingMessage } from '../net/signaling/forwarding-messages.js';
import { parseSignal } from '../net/signaling/signals.js';
import { encodeTraceRequest, readTraceMessage } from './observation/trace/trace-messages.js';
import { TraceReader } from './observation/trace/trace-reader.js';
import { TraceStore } from './observation/trace/trace-store.js';
import {
  decodeDocumentVersion,
  InvalidDocumentVersionError,
  type SignedDocument,
  verifyDocumentSignatures,
} from './state/document/signed.js';
import {
  ControlMessageError,
  controlPlaneVersion,
  decodeControlMessage,
  encodeControlMessage,
  encodeRejectionNotice,
  readRejectionNotice,
} from './transport/control-plane/messages.js';

const [seed = 1] = listSeeds([1], 1);
const count = isSweep ? 50_000 : 1_500;
const id = 'a'.repeat(26);
const zeros = new Uint8Array(16);
const sdp = 'v=0\r\n'.repeat(30);

/**
 * Calls the decoder `read` with many inputs and returns how many it accepted. `read` may throw only the
 * decoder's documented errors.
 */
function feed(read: (input: number) => boolean): number {
  let accepted = 0;
  for (let input = 0; input < count; input++) if (read(input)) accepted += 1;
  expect(({} as { polluted?: unknown }).polluted).toBeUndefined();
  expect(accepted).toBeLessThan(count);
  return accepted;
}

function isAccepted(read: () => unknown, refusals: readonly (new (...args: never[]) => Error)[]): boolean {
  try {
    return !(read() instanceof PeerProtocolViolation);
  } catch (error) {
    if (refusals.some((refusal) => error instanceof refusal)) return false;
    throw error;
  }
}

describe(`malicious input from another tab (seed ${seed})`, () => {
  test('corrupted data channel messages cannot make the receiver buffer more than one incomplete frame', () => {
    const random = seedRandom(seed, 'framing');
    const reader = new FrameReader('main');
    const valid = [1, 300, 40_000].flatMap((length) => messagesOf(new Uint8Array(length)));
    let frames = 0;
    const accepted = feed(() => {
      const bytes = mutateBytes(random, valid[frames % valid.length] ?? zeros, valid[0] ?? zeros);
      return (
        reader.read(bytes, (_lane, frame) => {
          frames += 1;
          expect(frame.length).toBeLessThanOrEqual(MAX_FRAME_BYTES);
        }) === null
      );
    });
    expect(accepted).toBeGreaterThan(0);
    // The reader still works afterwards.
    const before = frames;
    for (let i = 0; i < 4; i++)
      for (const bytes of messagesOf(Uint8Array.of(7))) reader.read(bytes, () => (frames += 1));
    expect(frames).toBeGreaterThan(before);
  });

  test('decodes or rejects mutated link messages without throwing', () => {
    const random = seedRandom(seed, 'link');
    const key = new Uint8Array(32);
    const valid = [
      encodeLinkMessage({ type: 'identity', publicKey: key, nonce: key, ticket: createFakeTicket('eve') }),
      encodeLinkMessage({ type: 'proof', signature: new Uint8Array(64), statement: new Uint8Array(300) }),
      encodeLinkMessage({ type: 'ping', token: 7 }),
      encodeLinkMessage({ type: 'hello', wanted: true }),
      encodeLinkMessage({ type: 'violation', code: 'malformed' }),
    ];
    feed((input) => {
      const bytes = mutateBytes(random, valid[input % valid.length] ?? key, valid[0] ?? key);
      return isAccepted(() => decodeLinkMessage(bytes), []);
    });
  });

  test('parses or rejects mutated WebRTC signaling messages without throwing', () => {
    const random = seedRandom(seed, 'signals');
    const signals = [
      { kind: 'offer', session: 's', sdp },
      { kind: 'answer', session: 's', initiatorSession: 't', sdp },
      {
        kind: 'candidate',
        session: 's',
        initiatorSession: 't',
        candidate: { candidate: 'c', sdpMid: '0', sdpMLineIndex: 0 },
      },
      { kind: 'request-offer', session: 's', initiatorSession: null },
      { kind: 'probe', session: 's' },
    ];
    feed((input) => {
      const data = mutateValue(random, signals[input % 5], signals);
      return isAccepted(() => parseSignal(mutateValue(random, 3, null), data), []);
    });
    const relayed = [
      encodeForwardingMessage({ kind: 'find', id: 'x1', from: id, to: 'b', hops: 1 }),
      encodeForwardingMessage(createForwardedSignal({ from: id, to: 'b', number: 1 }, signals[0])),
      encodeForwardingMessage({ kind: 'lost', from: id, to: 'b' }),
    ];
    feed(() => isAccepted(() => decodeForwardingMessage(generateMalformedBytes(random, relayed, 1)), []));
  });

  test('throws only the documented errors when decoding mutated control messages and rejection notices', () => {
    const random = seedRandom(seed, 'system');
    const valid = [
      encodeControlMessage({ type: 'hello', document: null, tab: createTabRecord(id) }),
      encodeControlMessage({ type: 'command', id: 1, command: { type: 'node', action: 'crash' } }),
      encodeControlMessage({
        type: 'command',
        id: 2,
        command: { type: 'change', change: { kind: 'speed', speed: 1 } },
      }),
      encodeControlMessage({ type: 'summary', events: [{ type: 'note' }], faultCounts: { fault: 1 } }),
      encodeControlMessage({ type: 'digest', document: 1, tabs: [2] }),
      encodeControlMessage({ type: 'broadcast', payload: zeros }),
      encodeControlMessage({ type: 'overlay', message: { kind: 'x' } }),
      encodeControlMessage({ type: 'breakpointHit', run: 'r', breakpoint: 'b' }),
      encodeRejectionNotice({ plane: 'data', code: 'malformed', message: 'why' }),
    ];
    const accepted = feed(() => {
      const bytes = generateMalformedBytes(random, valid);
      return isAccepted(() => {
        readRejectionNotice(decodeValue(bytes));
        return decodeControlMessage(bytes);
      }, [WireError, ControlMessageError]);
    });
    expect(accepted).toBeGreaterThan(0);
  });

  test('validates mutated trace events without throwing', () => {
    const random = seedRandom(seed, 'trace');
    const envelope = {
      node: id,
      incarnation: 1,
      seq: 2,
      count: 3,
      run: 'r',
      instance: 'server',
      clock: 4,
      atMs: 5,
      wallMs: 6,
    };
    const events = [
      { type: 'note', ...envelope, code: 'x', data: { a: 1 } },
      { type: 'lost', ...envelope, message: 'm', from: id, to: id, reason: 'cut' },
      { type: 'role', ...envelope, role: 'leader', epoch: 1, leader: id },
      { type: 'persisted', ...envelope, write: 1, ops: 1 },
    ];
    for (const event of events) expect(parseTraceEvent(event).kind).toBe('event');
    feed((input) => parseTraceEvent(mutateValue(random, events[input % 4], events)).kind === 'event');
  });

  test('never accepts a modified room document version', () => {
    const random = seedRandom(seed, 'document');
    const { signed } = openTestRoom(createSigner());
    const parts = Object.keys(signed) as (keyof SignedDocument)[];
    const accepted: SignedDocument[] = [];
    let verified = 0;
    for (let input = 0; input < count; input++) {
      const part = parts[input % parts.length] ?? 'body';
      const bytes = mutateBytes(random, signed[part], signed.body);
      const changed = { ...signed, [part]: bytes };
      if (Buffer.from(bytes).equals(Buffer.from(signed[part]))) continue;
      if (!isAccepted(() => decodeDocumentVersion(changed, testRoomCode), [InvalidDocumentVersionError]))
        continue;
      // Verifying a signature takes a millisecond, so check only a few hundred.
      if (bytes.length !== 64 || verified > 200) continue;
      verified += 1;
      verifyDocumentSignatures(
        decodeDocumentVersion(changed, testRoomCode),
        verifyFakeSignature,
        (isValid) => {
          if (isValid) accepted.push(changed);
        },
      );
    }
    expect(accepted).toEqual([]);
    expect(verified).toBeGreaterThan(0);
    const value = mutateValue(random, decodeValue(signed.body), null);
    expect(
      isAccepted(
        () => decodeDocumentVersion({ ...signed, body: encodeValue(value) }, testRoomCode),
        [InvalidDocumentVersionError],
      ),
    ).toBeTypeOf('boolean');
  });
});

/** Compresses bytes in the format of `deflate`, regardless of their size. */
function deflated(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const head = Buffer.from([1, 0, 0, 0, 0]);
  head.writeUInt32BE(bytes.length, 1);
  return Uint8Array.from(Buffer.concat([head, deflateRawSync(bytes)]));
}

describe(`a malicious trace (seed ${seed})`, () => {
  const event = { type: 'role', node: id, incarnation: 1, seq: 2, count: 3, run: 'r', instance: 'server' };
  const story = encodeValue([event]);

  test('decodes or rejects mutated trace requests and responses without throwing', () => {
    const random = seedRandom(seed, 'traces');
    const chunks = [[id, 1, 1, 5.5, deflated(story), null]];
    const valid = [
      encodeTraceRequest(new Map([[id, [1, 4]]]), 3),
      encodeValue([controlPlaneVersion, { type: 'chunks', chunks }]),
    ];
    for (const frame of valid) expect(readTraceMessage(frame)).not.toBeInstanceOf(Error);
    feed(() => !(readTraceMessage(generateMalformedBytes(random, valid)) instanceof Error));
  });

  test('names the sending node in the error when a trace chunk does not decompress to a list of events', () => {
    const random = seedRandom(seed, 'chunks');
    const bad: string[] = [];
    const received: unknown[] = [];
    const traces = new TraceStore(() => 0);
    const reader = new TraceReader({
      traces,
      scheduler: new VirtualClock(),
      shown: () => new Set([id]),
      onEvents: (_, events) => received.push(...events),
      onInvalid: (node) => bad.push(node),
    });
    for (let number = 1; number <= count; number += 1) {
      const bytes = mutateBytes(random, deflated(story), deflated(story));
      traces.add(id, { incarnation: 1, number, wallMs: number, essential: bytes, detail: null });
      reader.readNew();
    }
    expect(bad.length).toBeGreaterThan(count / 10);
    expect(new Set(bad)).toEqual(new Set([id]));
    const before = received.length;
    traces.add(id, {
      incarnation: 1,
      number: count + 1,
      wallMs: 1,
      essential: deflated(story),
      detail: null,
    });
    reader.readNew();
    expect(received.slice(before)).toEqual([event]);
  });

  test('rejects a decompression bomb', () => {
    // None of its blocks is final, so it can be repeated to any length.
    const zeros = deflateRawSync(new Uint8Array(16 * 1024 * 1024), { finishFlush: constants.Z_FULL_FLUSH });
    const bomb = Buffer.concat([Uint8Array.of(1, 0, 0, 255, 255), ...Array<Uint8Array>(128).fill(zeros)]);
    expect(bomb.length).toBeLessThan(MAX_FRAME_BYTES);
    expect(() => inflate(bomb, 1_000_000)).toThrow(WireError);
  });
});

/** Returns the data channel messages into which a protocol frame is split for sending. */
function messagesOf(frame: Uint8Array): Uint8Array<ArrayBuffer>[] {
  const writer = new MessageWriter();
  const messages: Uint8Array<ArrayBuffer>[] = [];
  for (let offset = 0; offset < frame.length; ) {
    const next = writer.put('protocol', frame, offset);
    if (next === null) throw new RangeError('an empty message must have capacity');
    offset = next;
    messages.push(writer.takeMessage().slice());
  }
  expect(messages.every(({ length }) => length <= MAX_MESSAGE_BYTES)).toBe(true);
  return messages;
}
