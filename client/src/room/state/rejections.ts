import type { AuthFailure } from '../../api/types.js';
import type { Mesh } from '../../net/index.js';

/**
 * The per-peer rate limit for sending and logging notices that a message was rejected, so that a flood of
 * invalid messages does not cause a flood of replies.
 */
export const rejectionNoticeRateLimits = { burst: 5, perSecond: 0.5 } as const;
const maxAuthFailures = 16;

/** A log entry with the number of times that it has occurred. */
export type CountedLogEntry<Entry> = Entry & { readonly count: number };

/**
 * A bounded log of recent events, oldest first. A repeated event is counted in one entry, which moves to the
 * end.
 */
export class CountedLog<Entry extends object> {
  readonly #maxEntries: number;
  readonly #isSame: (a: Entry, b: Entry) => boolean;
  #entries: readonly CountedLogEntry<Entry>[] = [];

  constructor(maxEntries: number, isSame: (a: Entry, b: Entry) => boolean) {
    this.#maxEntries = maxEntries;
    this.#isSame = isSame;
  }

  get entries(): readonly CountedLogEntry<Entry>[] {
    return this.#entries;
  }

  add(value: Entry): void {
    const same = this.#entries.find((entry) => this.#isSame(entry, value));
    const others = this.#entries.filter((entry) => entry !== same);
    this.#entries = [...others, { ...value, count: (same?.count ?? 0) + 1 }].slice(-this.#maxEntries);
  }
}

/**
 * Starts logging peers that fail authentication and relayed packets that fail verification. Returns the log.
 */
export function logAuthFailures(
  mesh: Pick<Mesh, 'on'>,
  nowMs: () => number,
): CountedLog<Omit<AuthFailure, 'count'>> {
  const log = new CountedLog<Omit<AuthFailure, 'count'>>(
    maxAuthFailures,
    (a, b) => a.node === b.node && a.problem === b.problem && a.via === b.via,
  );
  mesh.on({
    onAuthFailed: (node, problem, route) => {
      const via = route.by === 'tab' ? route.tab : null;
      const by = via === null ? 'the signaling server' : `the tab ${via}`;
      console.warn(`no link to ${node} (${problem}); its signals came through ${by}`);
      log.add({ node, problem, via, atMs: nowMs() });
    },
    // Do not log to the console, because the relay may tamper with every packet.
    onTampered: (node, problem) => log.add({ node, problem, via: null, atMs: nowMs() }),
  });
  return log;
}
