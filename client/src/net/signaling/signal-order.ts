import type { MeshSignalingMessage } from './signals.js';

/* Signals take different routes, so they can be delayed, duplicated and reordered. */

const MAX_EARLY_CANDIDATES = 32;
const MAX_RETIRED_SESSIONS = 8;
/**
 * Upper bound on the delay of a signaling message. It distinguishes a closed page's delayed messages from
 * those of a page that is still open.
 */
const MAX_SIGNAL_DELAY_MS = 10_000;

type Retired = { readonly session: string; readonly sinceMs: number };

/**
 * Detects when a peer reloads its page. Each page load has a session id, and this class remembers the current
 * one and a few earlier ones.
 */
export class PeerSessionTracker {
  #session: string | null = null;
  #retired: readonly Retired[] = [];

  /**
   * Records a signaling message from the peer. `session` identifies the page load that sent it. Returns
   * `same` for the current page load, `next` for a new one, and `retired` for an old one.
   *
   * Reordered messages can make the current page load look old. One that keeps sending therefore becomes
   * current again, unless a link to the other is up (`isUp`).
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

type Candidate = Extract<MeshSignalingMessage, { kind: 'candidate' }>['candidate'];
/** Identifies an SDP offer by the peer's page load (`session`) and its attempt number (`generation`). */
type OfferId = { readonly session: string; readonly generation: number };

/** Recognises a peer's stale SDP offers, and buffers the ICE candidates that arrive before their offer. */
export class OfferTracker {
  /** The last offer that was accepted. */
  last: OfferId | null = null;
  #early: { readonly offer: OfferId; readonly candidates: Candidate[] } | null = null;

  isStale({ session, generation }: OfferId): boolean {
    return this.last?.session === session && generation <= this.last.generation;
  }

  /** Buffers a candidate. Only the candidates of one offer are kept. */
  addEarlyCandidate(offer: OfferId, candidate: Candidate): void {
    if (this.isStale(offer)) return;
    const candidates = this.#earlyCandidates(offer);
    if (candidates.length < MAX_EARLY_CANDIDATES) candidates.push(candidate);
    this.#early = { offer, candidates };
  }

  /** Records an offer as accepted. Returns its buffered candidates and clears the buffer. */
  accept(offer: OfferId): readonly Candidate[] {
    const candidates = this.#earlyCandidates(offer);
    this.last = offer;
    this.#early = null;
    return candidates;
  }

  #earlyCandidates({ session, generation }: OfferId): Candidate[] {
    const early = this.#early;
    return early?.offer.session === session && early.offer.generation === generation ? early.candidates : [];
  }
}
