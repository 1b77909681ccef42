import type { RefusalCode } from '@quorate/shared/wire';
import type { Logger } from 'pino';
import type { Limits } from '../limits.js';
import { Limiter } from './limiter.js';

/** The loggable details of a refusal. They must not include user names, room codes or IP addresses. */
export type Reason = {
  readonly code: RefusalCode | 'oversized' | 'flood' | 'foreign-origin';
  readonly message: string;
  readonly socket?: string;
  readonly origin?: string | undefined;
};

/**
 * Counts and logs refusals. A limited number per IP address and window are logged as warnings, and the rest
 * at debug level.
 */
export class Refusals {
  readonly #counts = new Map<Reason['code'], number>();
  readonly #lines: Limiter;

  constructor(
    limits: Limits,
    private readonly log: Logger,
  ) {
    this.#lines = new Limiter(limits.refusalLinesMax, limits.refusalLinesWindowMs);
  }

  get counts(): ReadonlyMap<string, number> {
    return this.#counts;
  }

  /** Counts and logs one refusal. `address` is used only to rate-limit the warnings and is never logged. */
  note(address: string, reason: Reason): void {
    this.#counts.set(reason.code, (this.#counts.get(reason.code) ?? 0) + 1);
    this.#lines.pay(address, 1).then(
      (overdrawn) => this.log[overdrawn ? 'debug' : 'warn'](reason, 'refused'),
      (error: unknown) => this.log.error({ err: error }, 'could not log a refusal'),
    );
  }
}
