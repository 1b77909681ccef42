import type { NodeId } from '@quorate/shared/core';
import type { Narration } from '../../../model/narration/narration-state.js';
import {
  findChoiceIndex,
  type KnownByzantineNodes,
  type PollTemplates,
  pollCommitTimeoutMs,
} from './poll-template.js';

/**
 * Templates for classroom polls about Byzantine behaviour. Their questions never reveal a node that the host
 * has secretly made Byzantine.
 */
export const byzantinePollTemplates = {
  /**
   * Asks the class which node is Byzantine. Offered when two nodes report that a third sent them conflicting
   * messages.
   */
  'who-is-byzantine': {
    offer: ({ narration, byzantine }) => {
      const accused = latestAccusation(narration, byzantine);
      if (accused === null || byzantine?.revealed.has(accused[0]) === true) return null;
      // After a violation the screens mark every node that is proven Byzantine.
      if (byzantine?.hasDiverged === true && byzantine.proved.has(accused[0])) return null;
      return { about: accused, choices: [accused[0], 'one-of-them', 'cannot-know'] };
    },
    answer: ({ about: [node = ''], choices }, { byzantine, watchedMs }) => {
      if (byzantine?.proved.has(node)) return findChoiceIndex(choices, node);
      // With signed messages, proof arrives quickly. Without proof, the two accusers could be the Byzantine
      // ones.
      const isUnsignedClaim = byzantine?.unsignedClaims.some(([accused]) => accused === node) === true;
      return isUnsignedClaim || watchedMs >= pollCommitTimeoutMs
        ? findChoiceIndex(choices, 'cannot-know')
        : null;
    },
  },
} satisfies PollTemplates;

/** Returns the most recently accused node followed by its two accusers, or null if there is no accusation. */
function latestAccusation(
  { events }: Narration,
  byzantine: KnownByzantineNodes | undefined,
): readonly [NodeId, NodeId, NodeId] | null {
  const last = events.findLast(({ kind }) => kind === 'equivocation');
  if (last?.kind === 'equivocation') return [last.node, last.proposals[0].to, last.proposals[1].to];
  return byzantine?.unsignedClaims.at(-1) ?? null;
}
