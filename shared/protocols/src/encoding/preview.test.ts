import { expect, test } from 'vitest';
import { formatPayloadPreview } from './preview.js';
import { encodeValue } from './value.js';

test('truncates a payload preview with an ellipsis only if it is too long', () => {
  expect(formatPayloadPreview(encodeValue('pizza'), 5)).toBe('pizza');
  expect(formatPayloadPreview(encodeValue('pizzas'), 5)).toBe('pizz…');
  expect(formatPayloadPreview(encodeValue({ a: 1 }), 64)).toBe('{"a":1}');
  expect(formatPayloadPreview(encodeValue([new Uint8Array(9)]), 64)).toBe('["9 bytes"]');
  // The emoji is a surrogate pair, which truncation must not split.
  expect(formatPayloadPreview(encodeValue('abc😀de'), 5)).toBe('abc…');
  expect(formatPayloadPreview(encodeValue('ab🇰🇷de'), 5)).toBe('ab…');
});
