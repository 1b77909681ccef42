import type { MeshSignalingMessage } from '../signaling/signals.js';

type Candidate = (MeshSignalingMessage & { readonly kind: 'candidate' })['candidate'];
type Offer = { readonly session: string; readonly generation: number };

const MAX_CANDIDATES = 32;

/**
 * Buffers ICE candidates that arrive before their offer, which can happen when signals take different routes.
 */
export class EarlyCandidateBuffer {
  #offer: Offer | null = null;
  #candidates: Candidate[] = [];

  add({ session, generation }: Offer, candidate: Candidate): void {
    if (this.#offer?.generation !== generation || this.#offer.session !== session) {
      this.#offer = { session, generation };
      this.#candidates = [];
    }
    if (this.#candidates.length < MAX_CANDIDATES) this.#candidates.push(candidate);
  }

  /** Returns the buffered candidates that belong to this offer and clears the buffer. */
  takeCandidates({ session, generation }: Offer): readonly Candidate[] {
    const isTheirs = this.#offer?.generation === generation && this.#offer.session === session;
    const candidates = isTheirs ? this.#candidates : [];
    this.#offer = null;
    this.#candidates = [];
    return candidates;
  }
}
