import { QuorateError } from '../../../api/error.js';
import type { GroupKey } from '../document/group-document.js';
import type { SignedBody, SignedDocument } from '../document/signed.js';

/** How long a control waits for a witness, in real ms. No witness accepts it later. */
export const proposalTimeoutMs = 6_000;

/** A signed version that its author has not adopted yet. */
export type Proposal = {
  /** The group whose document it is, or null for the room document. */
  readonly key: GroupKey | null;
  /** The digest of the version that it follows. */
  readonly base: string;
  /** Null if the author only checks that `base` is current. */
  readonly signed: SignedDocument | SignedBody | null;
  /** On the clock of `Witnesses.now`. */
  readonly deadlineMs: number;
  /** Returns whether the author has adopted another version than `base`. */
  readonly isOutdated: () => boolean;
};

/** `alone` means that the signaling server has replied, and every possible witness is away. */
export type ProposalOutcome = 'accepted' | 'outdated' | 'alone' | 'unanswered';

/** The other people's tabs, one of which must adopt a control before its author does. */
export type Witnesses = {
  /** Returns the page's monotonic time in ms. */
  now(): number;
  /** Returns whether no other tab can sign any document. This tab then needs no witness, because it cannot be outdated. */
  isSoleSigner(): boolean;
  propose(proposal: Proposal, done: (outcome: ProposalOutcome) => void): void;
};

export function createLapsedError(): QuorateError {
  return new QuorateError('conflict', 'Someone else changed this first, so your change was not applied.');
}

export function createUnconfirmedError(): QuorateError {
  return new QuorateError(
    'unreachable',
    'No other tab confirmed the change. Check your connection and try again.',
  );
}
