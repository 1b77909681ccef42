// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseFingerprint } from './fingerprint.js';

const hex = (bytes: Uint8Array): string =>
  [...bytes].map((byte) => byte.toString(16).padStart(2, '0').toUpperCase()).join(':');
const bytes = new Uint8Array(32).map((_, index) => index * 7);
const other = new Uint8Array(32).fill(9);
const line = (of = bytes, hash = 'sha-256'): string => `a=fingerprint:${hash} ${hex(of)}`;
const sdp = (...lines: readonly string[]): string =>
  ['v=0', 's=-', ...lines, 'a=setup:actpass', 'm=application 9 UDP/DTLS/SCTP webrtc-datachannel', ''].join(
    '\r\n',
  );

describe('parseFingerprint', () => {
  it('reads the fingerprint regardless of its letter case and its position in the SDP', () => {
    expect(parseFingerprint(sdp(line()))).toEqual(bytes);
    expect(parseFingerprint(sdp(line().toLowerCase()))).toEqual(bytes);
    expect(parseFingerprint(sdp(line(bytes, 'SHA-256')))).toEqual(bytes);
    expect(parseFingerprint(`${sdp()}${line()}\n`)).toEqual(bytes);
    expect(parseFingerprint(sdp(line(), line().toLowerCase()))).toEqual(bytes);
  });

  it.each([
    ['none', sdp()],
    ['no description', ''],
    ['two values', sdp(line(), line(other))],
    ['the same value under a second hash algorithm', sdp(line(), line(bytes, 'sha-1'))],
    ['only an unsupported hash algorithm', sdp(line(bytes, 'sha-512'))],
    ['an unsupported hash algorithm before the supported one', sdp(line(other, 'sha-1'), line())],
    ['a value that is too short', sdp(line(bytes.subarray(1)))],
    ['a value that is too long', sdp(line(new Uint8Array([...bytes, 1])))],
    ['no value', sdp('a=fingerprint:sha-256 ')],
    ['trailing text after the value', sdp(`${line()} ${hex(other)}`)],
    ['an unparsable second line', sdp(line(), 'a=fingerprint:')],
    [
      'a second line in different letter case',
      sdp(line(), line(other).replace('a=fingerprint', 'A=FINGERPRINT')),
    ],
  ])('returns null if the SDP description has %s', (_, description) => {
    expect(parseFingerprint(description)).toBeNull();
  });

  it('returns the value in the fingerprint line, whatever other text surrounds it', () => {
    const text = fc.string().filter((other) => !/^a=fingerprint:/i.test(other));
    fc.assert(
      fc.property(text, text, fc.uint8Array({ minLength: 32, maxLength: 32 }), (a, b, value) => {
        expect(parseFingerprint(`${a}\n${line(value)}\n${b}`)).toEqual(value);
      }),
    );
  });
});
