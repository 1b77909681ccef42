// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  computeEncodedLength,
  decodeValue,
  encodeCanonical,
  encodedValueLimits,
  encodeValue,
  WireError,
  type WireErrorCode,
} from './index.js';

const data = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(null, true, false),
    fc.maxSafeInteger(),
    fc.double({ noNaN: true }).map((number) => number + 0),
    fc.string({ unit: 'grapheme' }),
    fc.uint8Array({ maxLength: 300 }),
    fc.array(tie('value'), { maxLength: 20 }),
    fc.dictionary(
      fc.string().filter((key) => key !== '__proto__'),
      tie('value'),
      { maxKeys: 20, noNullPrototype: true },
    ),
  ),
})).value;

function errorOf(bytes: Uint8Array): WireErrorCode | null {
  try {
    decodeValue(bytes);
    return null;
  } catch (error) {
    if (error instanceof WireError) return error.code;
    throw error;
  }
}

describe('value encoding', () => {
  it('round-trips any plain value', () => {
    fc.assert(
      fc.property(data, (value) => {
        expect(decodeValue(encodeValue(value))).toEqual(value);
      }),
    );
  });

  it('round-trips values at the boundaries between MessagePack length formats', () => {
    for (const length of [0, 15, 16, 31, 32, 255, 256, 65_535, 65_536]) {
      expect(decodeValue(encodeValue('x'.repeat(length)))).toHaveLength(length);
      expect(decodeValue(encodeValue(new Uint8Array(length)))).toHaveLength(length);
      expect(decodeValue(encodeValue(new Array(length).fill(1)))).toHaveLength(length);
    }
  });

  it('returns a fresh buffer that later calls do not overwrite', () => {
    const first = encodeValue('first');
    const before = first.slice();
    encodeValue('other');
    expect(first).toEqual(before);
    expect(first.buffer.byteLength).toBe(first.length);
  });

  it('omits undefined fields', () => {
    expect(decodeValue(encodeValue({ a: 1, b: undefined }))).toEqual({ a: 1 });
  });

  it('produces the same canonical encoding for any key order', () => {
    expect(encodeCanonical({ b: [{ d: 1, c: 2 }], a: 0 })).toEqual(
      encodeCanonical({ a: 0, b: [{ c: 2, d: 1 }] }),
    );
    expect(encodeValue({ b: 1, a: 0 })).not.toEqual(encodeValue({ a: 0, b: 1 }));
  });
});

describe('string encoding', () => {
  it('round-trips multi-byte characters and a short string with a lone surrogate', () => {
    for (const text of ['é', '한국어', '☺😀', '\u07ff\u0800\uffff\u{10ffff}', 'x\ud83d'])
      expect(decodeValue(encodeValue([text, { [text]: 1 }]))).toEqual([text, { [text]: 1 }]);
  });
});

describe('decoding hostile input', () => {
  it('throws only WireError for random bytes', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => void errorOf(bytes)),
      { numRuns: 3_000 },
    );
  });

  it('rejects truncated input and trailing bytes', () => {
    fc.assert(
      fc.property(data, fc.nat(), (value, at) => {
        const bytes = encodeValue(value);
        expect(errorOf(bytes.subarray(0, at % bytes.length))).toBe('malformed');
        expect(errorOf(new Uint8Array([...bytes, 0xc0]))).toBe('malformed');
      }),
    );
  });

  it('throws only WireError when a bit is flipped', () => {
    fc.assert(
      fc.property(data, fc.nat(), fc.nat({ max: 7 }), (value, at, bit) => {
        const bytes = encodeValue(value);
        const place = at % bytes.length;
        bytes[place] = (bytes[place] ?? 0) ^ (1 << bit);
        errorOf(bytes);
      }),
      { numRuns: 2_000 },
    );
  });

  it('rejects deeply nested list headers without allocating the lists', () => {
    // Ten thousand headers that each declare 65,535 items. A naive decoder would allocate five gigabytes.
    const header = [0xdc, 0xff, 0xff];
    const bytes = new Uint8Array(Array.from({ length: 10_000 }, () => header).flat());
    expect(errorOf(bytes)).toBe('oversized');
    expect(errorOf(bytes.subarray(0, 150))).toBe('malformed');
  });

  it("rejects a key with a truncated character, which would poison the decoder's key cache", () => {
    // The key ends inside a character, so its decoding would depend on the next byte.
    const cutShort = (next: number): Uint8Array => new Uint8Array([0x81, 0xa1, 0xc3, next]);
    expect([5, 0x41].map((next) => errorOf(cutShort(next)))).toEqual(['malformed', 'malformed']);
  });

  it('rejects nesting beyond the depth limit', () => {
    const nested = (depth: number): Uint8Array => new Uint8Array([...new Array(depth).fill(0x91), 0xc0]);
    expect(errorOf(nested(encodedValueLimits.maxDepth))).toBe(null);
    expect(errorOf(nested(encodedValueLimits.maxDepth + 1))).toBe('oversized');
  });

  it.each<[string, number[], WireErrorCode]>([
    ['nothing', [], 'malformed'],
    ['a reserved type', [0xc1], 'malformed'],
    ['an extension', [0xd6, 0xff, 0, 0, 0, 0], 'malformed'],
    ['an extension of no length', [0xc7, 0, 0xff], 'malformed'],
    ['a key that is a number', [0x81, 1, 1], 'malformed'],
    ['a key that is a list', [0x81, 0x90, 1], 'malformed'],
    [
      'a key that would change the prototype',
      [0x81, 0xa9, ...new TextEncoder().encode('__proto__'), 0x80],
      'malformed',
    ],
    ['text that ends within a character', [0xa1, 0xc3], 'malformed'],
    ['text whose last character continues past its end', [0x92, 0xa1, 0xc3, 0xa9], 'malformed'],
    ['text that begins within a character', [0xa1, 0xa9], 'malformed'],
    ['text with a byte that UTF-8 does not use', [0xa4, 0xf8, 0x80, 0x80, 0x80], 'malformed'],
    ['a string too long', [0xdb, 0x7f, 0xff, 0xff, 0xff], 'oversized'],
    ['binary data too long', [0xc6, 0xff, 0xff, 0xff, 0xff], 'oversized'],
    ['a list too long', [0xdd, 0xff, 0xff, 0xff, 0xff], 'oversized'],
    ['a map too long', [0xdf, 0xff, 0xff, 0xff, 0xff], 'oversized'],
  ])('rejects invalid input: %s', (_, bytes, code) => {
    expect(errorOf(new Uint8Array(bytes))).toBe(code);
  });
});

it.each(['a', '한', '🍕', '\ud800'])('computes the encoded length of any number of %j', (character) => {
  const texts = Array.from({ length: 300 }, (_, count) => character.repeat(count));
  expect(texts.map(computeEncodedLength)).toEqual(texts.map((text) => encodeValue(text).length));
});
