import type { NodeId } from '@quorate/shared/core';
import type { PollInput } from '../../api/types.js';
import type { QuorumConfig } from '../headline.js';
import type { Narration } from '../narration.js';

/** This tab's knowledge of the Byzantine nodes in a run, beyond what their traces show. */
export type KnownByzantineNodes = {
  /**
   * The strategies of each Byzantine node that has not been made public. Only that node's tab and this tab
   * know them.
   */
  readonly secret: ReadonlyMap<NodeId, readonly string[]>;
  /** The Byzantine nodes that have been revealed to the whole room. */
  readonly revealed: ReadonlySet<NodeId>;
  /** The nodes that their own signed messages prove to be Byzantine. */
  readonly proved: ReadonlySet<NodeId>;
  /** Unsigned accusations of equivocation, each listing the accused node and its two accusers. */
  readonly unsignedClaims: readonly (readonly [NodeId, NodeId, NodeId])[];
  /** Two nodes have committed different commands at the same position. */
  readonly hasDiverged: boolean;
};

/** The state of a run from which polls are suggested. */
export type PollSuggestionInput = {
  readonly narration: Narration;
  /** The name of the running protocol. */
  readonly protocol: string | null;
  readonly quorum: QuorumConfig;
  /** The time left on each node's election timeout, in ms. */
  readonly electionTimeouts: ReadonlyMap<NodeId, number>;
  /** The nodes that have sent a message that is still in flight. */
  readonly sendersInFlight: ReadonlySet<NodeId>;
  /** The nodes whose clocks run slow. */
  readonly slow?: ReadonlySet<NodeId>;
  /** True if the network is partitioned and no partition has a quorum. */
  readonly isStuck?: boolean;
  /** Absent if the run cannot have Byzantine nodes. */
  readonly byzantine?: KnownByzantineNodes;
};

/** The state of a run after a poll has closed. `watchedMs` is how long the class has watched since then. */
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

/** The content of a poll. `about` holds its parameters: node ids, command texts, numbers and request keys. */
type PollContent = Required<Pick<PollInput, 'about' | 'choices'>>;

export type PollTemplate = {
  /**
   * Returns the poll for this state, or null if the run cannot produce an answer or the answer is already
   * visible.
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
