import { KeyedTokenBuckets } from '@quorate/protocols/core';
import type { Ticket } from '@quorate/runtime/wire';
import type { MeshIdentityProvider } from '../types.js';

/** The failed verifications that one neighbour may cause. Beyond them, what it relays is dropped unverified. */
const FAILURE_LIMITS = { burst: 5, perSecond: 0.5 } as const;

/** Bytes that a member is claimed to have signed. */
export type SignedClaim = {
  readonly signer: string;
  readonly publicKey: Uint8Array;
  readonly ticket: Ticket;
  readonly bytes: Uint8Array;
  readonly signature: Uint8Array;
};

/**
 * `forged` proves that the neighbour is faulty, because a correct tab verifies what it relays. `rejected` does
 * not: the neighbour may not know yet that a ticket was revoked.
 */
export type Verdict = 'valid' | 'forged' | 'rejected';

/** Verifies what neighbours relay for other members, and limits the work that their forgeries can cause. */
export class RelayVerifier {
  readonly #identity: MeshIdentityProvider;
  readonly #now: () => number;
  readonly #failures = new KeyedTokenBuckets(FAILURE_LIMITS);

  constructor(identity: MeshIdentityProvider, now: () => number) {
    this.#identity = identity;
    this.#now = now;
  }

  /** Calls `done`, possibly synchronously. Callers must queue their claims, so that failures count in time. */
  verify(neighbour: string, claim: SignedClaim, done: (verdict: Verdict) => void): void {
    const { signer, publicKey, ticket, bytes, signature } = claim;
    const identity = this.#identity;
    if (this.#failures.available(neighbour, this.#now()) < 1 || identity.admission.isRevoked(ticket))
      return done('rejected');
    const fail = (verdict: Verdict): void => {
      this.#failures.charge(neighbour, this.#now(), 1);
      done(verdict);
    };
    if (ticket.nodeId !== signer || identity.nodeIdOf(publicKey) !== signer) return fail('forged');
    identity.admission.verify(ticket, (isAdmitted) => {
      if (!isAdmitted) return fail('rejected');
      identity.verify(publicKey, bytes, signature, (isValid) => (isValid ? done('valid') : fail('forged')));
    });
  }
}
