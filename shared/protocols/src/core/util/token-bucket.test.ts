import { expect, test } from 'vitest';
import { KeyedTokenBuckets, TokenBucket } from './token-bucket.js';

const limits = { burst: 4, perSecond: 2 };

/** Returns how many of ten attempts at this time are allowed. */
const drain = (bucket: TokenBucket, nowMs: number): number =>
  Array.from({ length: 10 }, () => bucket.tryConsume(nowMs)).filter((isAllowed) => isAllowed).length;

test('allows a burst, and refills at its rate up to the burst size', () => {
  const bucket = new TokenBucket(limits, 5_000);
  expect([5_000, 5_250, 5_500, 7_000, 90_000].map((ms) => drain(bucket, ms))).toEqual([4, 0, 1, 3, 4]);
});

test('keeps its tokens when the clock goes backwards, and refills from the new time', () => {
  const bucket = new TokenBucket(limits, 5_000);
  bucket.tryConsume(5_000);
  expect([drain(bucket, 1_000), drain(bucket, 1_500)]).toEqual([3, 1]);
});

test('limits bytes too, and consumes nothing when it refuses', () => {
  const bucket = new TokenBucket({ ...limits, bytesBurst: 100, bytesPerSecond: 10 }, 0);
  expect([60, 41, 40, 1].map((bytes) => bucket.tryConsume(0, bytes))).toEqual([true, false, true, false]);
  expect(bucket.available(0)).toBe(2);
  expect([bucket.tryConsume(1_000, 11), bucket.tryConsume(1_000, 10)]).toEqual([false, true]);
  expect([bucket.tryConsume(90_000, 101), bucket.tryConsume(90_000, 100)]).toEqual([false, true]);
});

test('repays a debt before it allows anything', () => {
  const bucket = new TokenBucket(limits, 0);
  bucket.charge(0, 10);
  expect([bucket.available(0), drain(bucket, 3_000), drain(bucket, 3_500)]).toEqual([-6, 0, 1]);
});

test('never refuses under infinite limits, and keeps at most the new burst when they are replaced', () => {
  const bucket = new TokenBucket({ burst: Number.POSITIVE_INFINITY, perSecond: Number.POSITIVE_INFINITY }, 0);
  expect(drain(bucket, 0)).toBe(10);
  bucket.setLimits(limits, 0);
  expect(drain(bucket, 0)).toBe(4);
});

test('keeps a separate bucket per key, and discards the least recently used beyond 256 keys', () => {
  const buckets = new KeyedTokenBuckets(limits);
  for (const key of ['active', 'idle']) buckets.charge(key, 0, 4);
  for (let key = 0; key < 255; key++) {
    expect(buckets.tryConsume('active', 0)).toBe(false);
    expect(buckets.tryConsume(`${key}`, 0)).toBe(true);
  }
  expect([buckets.available('active', 0), buckets.available('idle', 0)]).toEqual([0, 4]);
});
