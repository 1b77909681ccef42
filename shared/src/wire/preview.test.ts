import { expect, test } from 'vitest';
import { previewPayload } from './preview.js';
import { encodeValue } from './value.js';

test('previews a payload in full, or truncated with an ellipsis', () => {
  expect(previewPayload(encodeValue('pizza'), 5)).toBe('pizza');
  expect(previewPayload(encodeValue('pizzas'), 5)).toBe('pizz…');
  expect(previewPayload(encodeValue({ a: 1 }), 64)).toBe('{"a":1}');
  expect(previewPayload(encodeValue([new Uint8Array(9)]), 64)).toBe('["9 bytes"]');
  // The emoji is a surrogate pair, which truncation must not split.
  expect(previewPayload(encodeValue('abc😀de'), 5)).toBe('abc…');
});
