import type { RefusalCode } from '@quorate/runtime/wire';
import type { Logger } from 'pino';
import type { ServerLimits } from '../limits.js';
import { RateLimiter } from './rate-limiter.js';

/** The loggable details of a refusal. They must not include user names, room codes or IP addresses. */
export type RefusalReason = {
  readonly code: RefusalCode | 'oversized' | 'flood' | 'foreign-origin';
  readonly message: string;
  readonly socket?: string;
  readonly origin?: string | undefined;
};

/**
 * Counts and logs refusals. A limited number per IP address and window are logged as warnings, and the rest
 * at debug level.
 */
export class RefusalLog {
  readonly #counts = new Map<RefusalReason['code'], number>();
  readonly #warningLimiter: RateLimiter;

  constructor(
    limits: ServerLimits,
    private readonly log: Logger,
  ) {
    this.#warningLimiter = new RateLimiter(limits.maxRefusalWarnings, limits.refusalWarningWindowMs);
  }

  get counts(): ReadonlyMap<string, number> {
    return this.#counts;
  }

  /** Counts and logs one refusal. `address` is used only to rate-limit the warnings and is never logged. */
  record(address: string, reason: RefusalReason): void {
    this.#counts.set(reason.code, (this.#counts.get(reason.code) ?? 0) + 1);
    this.#warningLimiter.consume(address, 1).then(
      (exceeded) => this.log[exceeded ? 'debug' : 'warn'](reason, 'refused'),
      (error: unknown) => this.log.error({ err: error }, 'could not log a refusal'),
    );
  }
}

const intervalMs = 10_000;

/**
 * Returns a function that logs errors that clients can cause at will, such as a full file table or a forged
 * UDP source address. It writes at most one line every ten seconds, with the total number of errors so far.
 */
export function createThrottledErrorLog(log: Logger, message: string): (error: unknown) => void {
  let total = 0;
  let nextLineAtMs = 0;
  return (error) => {
    total += 1;
    if (performance.now() < nextLineAtMs) return;
    nextLineAtMs = performance.now() + intervalMs;
    // The message of a system error can contain a client's address, which must not be logged.
    const details =
      error instanceof Error && 'syscall' in error && 'code' in error
        ? { code: error.code, syscall: error.syscall }
        : { err: error };
    log.error({ ...details, total }, message);
  };
}
