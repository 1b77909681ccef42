const MAX_RETIRED_SESSIONS = 8;
/**
 * Upper bound on the delay of a signaling message. If a peer's page still sends messages this long after it
 * seemed to be replaced by a reload, it must still be open.
 */
const MAX_SIGNAL_DELAY_MS = 10_000;

type Retired = { readonly session: string; readonly sinceMs: number };

/** Tracks a peer's page loads: its current session and its most recently superseded ones. */
export class PeerSessionTracker {
  #session: string | null = null;
  #retired: readonly Retired[] = [];

  /**
   * Records a signaling message from one of the peer's page loads (`session`). Returns `same` for the current
   * session, `next` for one that replaces it, and `retired` for one that has been replaced.
   *
   * An old page's last message can arrive after the new page's first, which wrongly retires the new page. A
   * retired session that keeps sending is therefore reinstated, unless a link to the other session is up
   * (`isUp`).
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
