import { evictOldest } from './collections.js';

/** The capacity and refill rate of a token bucket, in tokens and optionally also in bytes. Any may be infinite. */
export type RateLimits = {
  readonly burst: number;
  readonly perSecond: number;
  readonly bytesBurst?: number;
  readonly bytesPerSecond?: number;
};

/** A token bucket that starts full. Callers pass the time in ms, so it works with any clock. */
export class TokenBucket {
  private limits: RateLimits;
  private tokens: number;
  private bytes: number;
  private refilledAtMs: number;

  constructor(limits: RateLimits, nowMs: number) {
    this.limits = limits;
    this.tokens = limits.burst;
    this.bytes = limits.bytesBurst ?? Number.POSITIVE_INFINITY;
    this.refilledAtMs = nowMs;
  }

  /** Returns the number of tokens, which may be fractional, or negative after `charge`. */
  available(nowMs: number): number {
    this.refill(nowMs);
    return this.tokens;
  }

  /** Consumes one token and `bytes`. Returns false and consumes nothing if either is insufficient. */
  tryConsume(nowMs: number, bytes = 0): boolean {
    if (this.available(nowMs) < 1 || this.bytes < bytes) return false;
    this.tokens -= 1;
    this.bytes -= bytes;
    return true;
  }

  /** Consumes tokens for work that has already been done, even if the bucket goes into debt. */
  charge(nowMs: number, tokens: number): void {
    this.tokens = this.available(nowMs) - tokens;
  }

  /** Replaces the limits. Accumulated tokens are kept, up to the new capacity. */
  setLimits(limits: RateLimits, nowMs: number): void {
    this.refill(nowMs);
    this.limits = limits;
    this.add(0, 0);
  }

  private refill(nowMs: number): void {
    const seconds = (nowMs - this.refilledAtMs) / 1_000;
    this.refilledAtMs = nowMs;
    // A clock may go backwards, and 0 * Infinity is NaN.
    if (seconds <= 0) return;
    const { perSecond, bytesPerSecond = Number.POSITIVE_INFINITY } = this.limits;
    this.add(seconds * perSecond, seconds * bytesPerSecond);
  }

  private add(tokens: number, bytes: number): void {
    const { burst, bytesBurst = Number.POSITIVE_INFINITY } = this.limits;
    this.tokens = Math.min(burst, this.tokens + tokens);
    this.bytes = Math.min(bytesBurst, this.bytes + bytes);
  }
}

/** Maximum number of buckets in a `KeyedTokenBuckets`. It exceeds the number of a tab's links. */
const maxKeys = 256;

/**
 * One `TokenBucket` per key, such as a peer's id, so that a flood from one source exhausts only its own share.
 * Beyond 256 keys, the least recently used bucket is discarded.
 */
export class KeyedTokenBuckets {
  private readonly limits: RateLimits;
  private readonly buckets = new Map<string, TokenBucket>();

  constructor(limits: RateLimits) {
    this.limits = limits;
  }

  available(key: string, nowMs: number): number {
    return this.bucketOf(key, nowMs).available(nowMs);
  }

  tryConsume(key: string, nowMs: number, bytes = 0): boolean {
    return this.bucketOf(key, nowMs).tryConsume(nowMs, bytes);
  }

  charge(key: string, nowMs: number, tokens: number): void {
    this.bucketOf(key, nowMs).charge(nowMs, tokens);
  }

  private bucketOf(key: string, nowMs: number): TokenBucket {
    const bucket = this.buckets.get(key) ?? new TokenBucket(this.limits, nowMs);
    // Reinsert the entry, because a map evicts in insertion order.
    this.buckets.delete(key);
    this.buckets.set(key, bucket);
    evictOldest(this.buckets, maxKeys);
    return bucket;
  }
}
