// @module-tag seeded

import { encodeValue } from '@quorate/protocols/encoding';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createFakeTicket } from '../../../testing/net/virtual-identity.js';
import { PeerProtocolViolation } from '../framing/framing.js';
import {
  decodeLinkMessage,
  encodeLinkMessage,
  LINK_PROTOCOL_VERSION,
  type LinkMessage,
} from './link-messages.js';

const { nodeId: _, ...ticket } = createFakeTicket('ada');
const bytes = (length: number): Uint8Array => new Uint8Array(length).map((_, index) => index);

const messages: readonly LinkMessage[] = [
  { type: 'identity', publicKey: bytes(32), nonce: bytes(32).reverse(), ticket },
  { type: 'proof', signature: bytes(64), statement: bytes(1) },
  { type: 'proof', signature: bytes(64), statement: bytes(512) },
  { type: 'proofRejected', problem: 'identity-mismatch' },
  { type: 'proofRejected', problem: 'proof-refused' },
  { type: 'hello', wanted: true },
  { type: 'hello', wanted: false },
  { type: 'wanted', wanted: true },
  { type: 'ping', token: 4_294_967_296 },
  { type: 'pong', token: 0 },
  { type: 'goodbye', reason: 'crashed' },
  { type: 'goodbye', reason: 'replaced' },
  { type: 'violation', code: 'wrong-version' },
  { type: 'violation', code: 'bad-signal' },
];

const malformed: readonly unknown[] = [
  null,
  'ping',
  { type: 'pang', token: 1 },
  { type: 'ping' },
  { type: 'hello', wanted: 1 },
  { type: 'goodbye', reason: 'bored' },
  { type: 'violation', code: 'rude' },
  { type: 'identity', publicKey: bytes(32), nonce: bytes(31), ticket },
  { type: 'proof', signature: bytes(63), statement: bytes(1) },
  { type: 'proof', signature: bytes(64), statement: bytes(513) },
];

describe('link messages', () => {
  it.each(messages)('round-trips a $type message', (message) => {
    expect(decodeLinkMessage(encodeLinkMessage(message))).toEqual(message);
  });

  it('decodes malformed input as a protocol violation and never throws', () => {
    for (const message of malformed)
      expect(decodeLinkMessage(encodeValue([LINK_PROTOCOL_VERSION, message]))).toMatchObject({
        code: 'malformed',
      });
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 600 }), (frame) => {
        expect(decodeLinkMessage(frame)).toBeInstanceOf(PeerProtocolViolation);
      }),
    );
  });

  it('reports a `wrong-version` violation for a message from another version of the link protocol', () => {
    for (const version of [LINK_PROTOCOL_VERSION - 1, LINK_PROTOCOL_VERSION + 1])
      expect(decodeLinkMessage(encodeValue([version, messages[0]]))).toMatchObject({ code: 'wrong-version' });
  });
});
