import { expect, test } from 'vitest';
import { compressionThresholdBytes, deflate, inflate } from './deflate.js';

const trace = new TextEncoder().encode('{"type":"delivered","node":"n1"}'.repeat(400));

test('compresses repetitive data and restores it', () => {
  const deflated = deflate(trace);
  expect(deflated.length).toBeLessThan(trace.length / 8);
  expect(inflate(deflated, trace.length)).toEqual(trace);
});

test('round-trips data that spans several chunks', () => {
  const noise = crypto.getRandomValues(new Uint8Array(30_000));
  const twice = new Uint8Array([...noise, ...noise]);
  const deflated = deflate(twice);
  expect(deflated.length).toBeLessThan(twice.length);
  expect(inflate(deflated, twice.length)).toEqual(twice);
});

test('round-trips empty input', () => {
  expect(inflate(deflate(new Uint8Array()), 0)).toEqual(new Uint8Array());
});

test('rejects data that would inflate beyond the limit', () => {
  const deflated = deflate(new Uint8Array(10_000_000));
  expect(deflated.length).toBeLessThan(60_000);
  expect(() => inflate(deflated, 1_000_000)).toThrow(expect.objectContaining({ code: 'oversized' }));
});

test('rejects data whose inflated size differs from its length header', () => {
  for (const length of [3_000, 10_000_000]) {
    const tampered = deflate(new Uint8Array(length));
    new DataView(tampered.buffer).setUint32(1, 2_000);
    expect(() => inflate(tampered, 1_000_000)).toThrow(expect.objectContaining({ code: 'malformed' }));
  }
});

test('rejects an invalid or truncated stream', () => {
  const malformed = expect.objectContaining({ code: 'malformed' });
  for (const bytes of [[], [7, 7, 7, 7], [1], [1, 255, 255, 255, 255]])
    expect(() => inflate(new Uint8Array(bytes), 1_000)).toThrow(malformed);
  expect(() => inflate(deflate(trace).slice(0, 20), trace.length)).toThrow(malformed);
});

test('leaves small or incompressible data uncompressed', () => {
  const small = trace.slice(0, compressionThresholdBytes);
  const noise = crypto.getRandomValues(new Uint8Array(65_536));
  for (const bytes of [small, noise]) {
    const plain = deflate(bytes);
    expect(plain.subarray(1)).toEqual(bytes);
    expect(inflate(plain, bytes.length)).toEqual(bytes);
    expect(() => inflate(plain, bytes.length - 1)).toThrow(expect.objectContaining({ code: 'oversized' }));
  }
});
