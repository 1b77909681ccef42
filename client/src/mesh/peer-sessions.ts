const MAX_RETIRED_SESSIONS = 8;
/**
 * No signal is delayed for longer than this. A session that still sends signals this long after being
 * superseded is therefore alive.
 */
const MAX_SIGNAL_DELAY_MS = 10_000;

type Retired = { readonly session: string; readonly sinceMs: number };

/** Tracks a peer's page loads: its current session and its most recently superseded ones. */
export class PeerSessions {
  #session: string | null = null;
  #retired: readonly Retired[] = [];

  /**
   * Records a signal from `session`. Returns `next` if it replaces the previous session and `retired` if it
   * has been superseded. An old page's last signal can arrive after its successor's first, which wrongly
   * retires the successor. A retired session that keeps sending is therefore reinstated, unless a link to the
   * other session is up (`isUp`).
   */
  observe(session: string, nowMs: number, isUp: boolean): 'same' | 'next' | 'retired' {
    const retired = this.#retired.find((page) => page.session === session);
    if (retired !== undefined && (isUp || nowMs - retired.sinceMs < MAX_SIGNAL_DELAY_MS)) return 'retired';
    const before = this.#session;
    this.#session = session;
    if (before === null || before === session) return 'same';
    this.#retired = [
      ...this.#retired.filter((page) => page !== retired),
      { session: before, sinceMs: nowMs },
    ].slice(-MAX_RETIRED_SESSIONS);
    return 'next';
  }
}
