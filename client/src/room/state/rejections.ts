import type { AuthFailure } from '../../api/types.js';
import type { Mesh } from '../../net/index.js';

/**
 * The per-peer rate limit for sending and logging notices that a message was rejected, so that a flood of
 * invalid messages does not cause a flood of replies.
 */
export const rejectionNoticeRateLimits = { burst: 5, perSecond: 0.5 } as const;
const maxAuthFailures = 16;

/**
 * A bounded log of recent events, oldest first. Events that differ only in their time are counted in one entry, which
 * moves to the end.
 */
export class CountedLog<Entry extends { readonly atMs: number }> {
  entries: readonly (Entry & { readonly count: number })[] = [];
  readonly #maxEntries: number;

  constructor(maxEntries: number) {
    this.#maxEntries = maxEntries;
  }

  add(event: Entry): void {
    const identify = (entry: Entry): string => JSON.stringify({ ...entry, atMs: 0, count: 0 });
    const same = this.entries.find((entry) => identify(entry) === identify(event));
    const others = this.entries.filter((entry) => entry !== same);
    this.entries = [...others, { ...event, count: (same?.count ?? 0) + 1 }].slice(-this.#maxEntries);
  }
}

/**
 * Starts logging peers that fail authentication and relayed packets that fail verification. Returns the log.
 */
export function logAuthFailures(
  mesh: Pick<Mesh, 'on'>,
  nowMs: () => number,
): CountedLog<Omit<AuthFailure, 'count'>> {
  const log = new CountedLog<Omit<AuthFailure, 'count'>>(maxAuthFailures);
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
