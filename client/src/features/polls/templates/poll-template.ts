import type { NodeId } from '@quorate/shared/core';
import type { PollInput } from '../../../api/types.js';
import type { QuorumConfig } from '../../../model/membership/voters.js';
import type { Narration } from '../../../model/narration/narration-state.js';
import type { ProtocolView } from '../../../protocols/protocol-view.js';

/** This tab's knowledge of the Byzantine nodes in a run, beyond what their traces show. */
export type KnownByzantineNodes = {
  /** The Byzantine nodes that have been revealed to the whole room. */
  readonly revealed: ReadonlySet<NodeId>;
  /** The nodes that their own signed messages prove to be Byzantine. */
  readonly proved: ReadonlySet<NodeId>;
  /**
   * Accusations that a node sent conflicting unsigned messages. Each lists the accused node and the two nodes
   * that received the messages.
   */
  readonly unsignedClaims: readonly (readonly [NodeId, NodeId, NodeId])[];
  /** Two nodes have committed different commands at the same position. */
  readonly hasDiverged: boolean;
};

/** The state of a running cluster, used to decide which multiple-choice polls to suggest to the teacher. */
export type PollSuggestionInput = {
  readonly narration: Narration;
  readonly protocol: ProtocolView;
  readonly quorum: QuorumConfig;
  /** The time left on each node's election timeout, in ms. */
  readonly electionTimeouts: ReadonlyMap<NodeId, number>;
  /** The nodes that have sent a message that is still in flight. */
  readonly sendersInFlight: ReadonlySet<NodeId>;
  /** The nodes whose clocks run slow. */
  readonly slow?: ReadonlySet<NodeId>;
  /** True if the network is partitioned and no partition has a quorum. */
  readonly isStuck?: boolean;
  /** What this tab knows about the run's Byzantine nodes. Absent if the run cannot have any. */
  readonly byzantine?: KnownByzantineNodes;
};

/**
 * The state of a run that is used to determine a poll's correct answer. `watchedMs` is how long the class has
 * watched the run since the poll closed.
 */
export type PollResolutionInput = Pick<
  PollSuggestionInput,
  'narration' | 'protocol' | 'quorum' | 'byzantine'
> & {
  readonly watchedMs: number;
};

/** How long the class must watch without progress before "nothing happens" becomes a poll's answer, in ms. */
export const pollNoProgressTimeoutMs = 10_000;

/** How long a command may stay uncommitted before a poll concludes that it will never commit, in ms. */
export const pollCommitTimeoutMs = 6 * pollNoProgressTimeoutMs;

/**
 * The index of the correct choice, `'none'` if the outcome matches no choice, or null if there is no outcome
 * yet.
 */
export type PollOutcome = number | 'none' | null;

/**
 * The content of a poll: its choices and, in `about`, the values to insert into the question, such as node
 * ids and command texts.
 */
type PollContent = Required<Pick<PollInput, 'about' | 'choices'>>;

export type PollTemplate = {
  /**
   * Returns the poll to suggest for the run's current state. Returns null if the run would never reveal the
   * correct answer, or if the screen already shows it.
   */
  readonly offer: (scene: PollSuggestionInput) => PollContent | null;
  readonly answer: (question: PollContent, since: PollResolutionInput) => PollOutcome;
};

/** Poll templates, keyed by topic. */
export type PollTemplates = { readonly [topic: string]: PollTemplate };

export function findChoiceIndex(choices: readonly string[], choice: string): number | 'none' {
  const place = choices.indexOf(choice);
  return place < 0 ? 'none' : place;
}
