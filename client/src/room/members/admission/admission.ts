import { evictOldest } from '@quorate/protocols/core';
import {
  type Credentials,
  comparePolicies,
  findPolicyProblem,
  getTicketSignature,
  haveSameRules,
  isTicketRevoked,
  type RoomPolicy,
  signalingLimits,
  type Ticket,
} from '@quorate/runtime/wire';
import { Listeners, type SignatureVerifier } from '../../../net/index.js';
import { verifyDocumentSignatures } from '../../state/index.js';

const maxCachedTickets = 2 * signalingLimits.maxMembers;

/** Calls `done` with whether a policy was signed by the host that it names or by one of that host's co-hosts. */
export function verifyPolicy(
  policy: RoomPolicy,
  verify: SignatureVerifier,
  done: (isValid: boolean) => void,
): void {
  if (findPolicyProblem(policy) === null) verifyDocumentSignatures({ policy }, verify, done);
  else done(false);
}

/** Holds this tab's ticket and the newest known policy, and checks other tabs' tickets against that policy. */
export class Admission {
  readonly ticket: Ticket;
  readonly #changed = new Listeners<[]>();
  /** Subscribes to changes of the rules that decide which tickets are revoked. */
  readonly onChange = this.#changed.add;
  readonly #verify: SignatureVerifier;
  /** The tickets with a valid signature, as JSON. */
  readonly #authentic = new Set<string>();
  #policy: RoomPolicy;

  /** The caller must have verified `policy`. */
  constructor({ ticket, policy }: Credentials, verify: SignatureVerifier) {
    this.ticket = ticket;
    this.#policy = policy;
    this.#verify = verify;
  }

  get policy(): RoomPolicy {
    return this.#policy;
  }

  /** Whether this tab's key was revoked because its student has continued with another. */
  get isReplaced(): boolean {
    return (
      this.isRevoked(this.ticket) && this.#policy.admission.replaced?.includes(this.ticket.nodeId) === true
    );
  }

  isRevoked(ticket: Ticket): boolean {
    return isTicketRevoked(this.#policy, ticket);
  }

  /** Calls `done`, possibly synchronously, with whether a ticket is authentic and not revoked. */
  verify(ticket: Ticket, done: (isValid: boolean) => void): void {
    if (this.isRevoked(ticket)) return done(false);
    const json = JSON.stringify(ticket);
    if (this.#authentic.has(json)) return done(true);
    this.#verify(...getTicketSignature(this.#policy, ticket), (isAuthentic) => {
      if (isAuthentic) this.#authentic.add(json);
      evictOldest(this.#authentic, maxCachedTickets);
      done(isAuthentic && !this.isRevoked(ticket));
    });
  }

  /** Adopts a verified policy if it is newer than the current one. */
  adopt(policy: RoomPolicy): void {
    if (!this.#isNewer(policy)) return;
    const hasChanged = !haveSameRules(policy, this.#policy);
    this.#policy = policy;
    if (hasChanged) this.#changed.emit();
  }

  /** Adopts a policy from the signaling server if it is newer and authentic, and then calls `done`. */
  offer(policy: RoomPolicy, done?: () => void): void {
    if (!this.#isNewer(policy)) return done?.();
    verifyPolicy(policy, this.#verify, (isValid) => {
      if (isValid) this.adopt(policy);
      else console.warn('The server sent a forged room policy.');
      done?.();
    });
  }

  #isNewer(policy: RoomPolicy): boolean {
    const { code, host } = this.#policy;
    return policy.code === code && policy.host === host && comparePolicies(policy, this.#policy) > 0;
  }
}
