import { QuorateError } from '../../api/error.js';
import type { CommandWaitReason } from '../../api/majorities.js';
import type { Scheduler } from '../../net/index.js';

/** Real time without a quorum after which a script's request logs a warning, and after which it fails. */
const limitsMs = { warning: 3_000, timeout: 60_000 } as const;
const checkIntervalMs = 1_000;

const explanations: { readonly [Reason in CommandWaitReason]?: string } = {
  'no-majority': 'There is no quorum, because too few voters are up. Restart them or reopen their tabs.',
  partitioned: 'This node cannot reach a quorum. Heal the network.',
};

type WatchedRequest = { stalledMs: number; readonly reject: (error: QuorateError) => void };

/**
 * Reports a missing quorum to a script that awaits a request. The client's own timeout is in cluster time, which
 * can be a thousand times slower than real time.
 */
export class QuorumWatchdog {
  readonly #scheduler: Pick<Scheduler, 'after'>;
  readonly #getWaitReason: () => CommandWaitReason;
  readonly #requests = new Set<WatchedRequest>();
  #isScheduled = false;

  constructor(scheduler: Pick<Scheduler, 'after'>, getWaitReason: () => CommandWaitReason) {
    this.#scheduler = scheduler;
    this.#getWaitReason = getWaitReason;
  }

  /** Settles as `result` does, or rejects with `timeout` after a minute without a quorum. The request may still commit. */
  watch<Result>(result: Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const request = { stalledMs: 0, reject };
      this.#requests.add(request);
      void result.then(resolve, reject).then(() => this.#requests.delete(request));
      this.#schedule();
    });
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#scheduler.after(checkIntervalMs, () => {
      this.#isScheduled = false;
      if (this.#requests.size > 0) this.#check();
    });
  }

  #check(): void {
    const explanation = explanations[this.#getWaitReason()];
    let shouldWarn = false;
    for (const request of this.#requests) {
      request.stalledMs = explanation === undefined ? 0 : request.stalledMs + checkIntervalMs;
      shouldWarn ||= request.stalledMs === limitsMs.warning;
      if (request.stalledMs <= limitsMs.timeout) continue;
      this.#requests.delete(request);
      request.reject(new QuorateError('timeout', `${explanation} The outcome of the request is unknown.`));
    }
    if (shouldWarn) console.warn(`A request is pending. ${explanation}`);
    this.#schedule();
  }
}
