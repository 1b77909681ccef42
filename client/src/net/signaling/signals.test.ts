// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PeerProtocolViolation } from '../framing/framing.js';
import { type MeshSignalingMessage, parseConnectionSignal, parseSignal } from './signals.js';

const valid: readonly MeshSignalingMessage[] = [
  { kind: 'offer', session: 's', sdp: 'v=0' },
  { kind: 'answer', session: 's', initiatorSession: 't', sdp: 'v=0' },
  {
    kind: 'candidate',
    session: 's',
    initiatorSession: 's',
    candidate: { candidate: 'candidate:1', sdpMLineIndex: 0, sdpMid: null },
  },
  { kind: 'request-offer', session: 's', initiatorSession: null },
  { kind: 'probe', session: 's' },
];

describe('parsing signaling messages', () => {
  it.each(valid)('accepts a valid $kind signal', (signal) => {
    expect(parseSignal(3, structuredClone(signal))).toEqual(signal);
  });

  it.each([
    ['no object', 1, 'offer'],
    ['an unknown kind', 1, { kind: 'hello', session: 's' }],
    ['no session', 1, { kind: 'probe' }],
    ['a huge description', 1, { kind: 'offer', session: 's', sdp: 'v'.repeat(40_000) }],
    ['a negative generation', -1, { kind: 'probe', session: 's' }],
    ['a generation above the counter limit', 2 ** 48 + 1, { kind: 'probe', session: 's' }],
    ['a non-numeric generation', '1', { kind: 'probe', session: 's' }],
  ])('returns a protocol violation for a message with %s', (_what, generation, data) => {
    expect(parseSignal(generation, data)).toMatchObject({ code: 'bad-signal' });
  });

  it('never throws on arbitrary input', () => {
    fc.assert(
      fc.property(fc.anything(), fc.anything(), (generation, data) => {
        expect(parseSignal(generation, data)).toBeInstanceOf(PeerProtocolViolation);
      }),
    );
  });

  it("ignores simple-peer's renegotiation requests", () => {
    expect(parseConnectionSignal({ type: 'renegotiate', renegotiate: true })).toBe(null);
    expect(parseConnectionSignal({ type: 'answer', sdp: 'v=0' })).toEqual({ type: 'answer', sdp: 'v=0' });
  });
});
