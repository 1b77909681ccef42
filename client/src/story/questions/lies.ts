import type { NodeId } from '@quorate/shared/core';
import { agreeingOn } from '../agreeing.js';
import { leadersOf, type Quorum } from '../headline.js';
import type { Story } from '../story.js';
import { lastDecided, upOf } from './lookups.js';
import { type Family, type Lies, longMs, nothingMs, placeOf } from './question.js';

/**
 * Returns the number of colluding Byzantine nodes that suffices to form a quorum with each half of the
 * correct nodes.
 */
export function tooMany({ voters, needed }: Quorum): number {
  return 2 * needed - voters.length;
}

/**
 * Poll templates about Byzantine behaviour. They never name a Byzantine node that only the host knows about.
 */
export const byzantinePolls = {
  /** Offered when two nodes claim that a third sent them conflicting messages. */
  'who-lies': {
    offer: ({ story, lies }) => {
      const accused = accusedIn(story, lies);
      if (accused === null || lies?.revealed.has(accused[0]) === true) return null;
      // After a violation the screens mark every node that is proven Byzantine.
      if (lies?.areApart === true && lies.proved.has(accused[0])) return null;
      return { about: accused, choices: [accused[0], 'one-of-them', 'nobody-knows'] };
    },
    answer: ({ about: [node = ''], choices }, { lies, watchedMs }) => {
      if (lies?.proved.has(node)) return placeOf(choices, node);
      // With signed messages, proof arrives quickly. Without proof, the two accusers could be the Byzantine
      // ones.
      const isHearsay = lies?.hearsay.some(([accused]) => accused === node) === true;
      return isHearsay || watchedMs >= longMs ? placeOf(choices, 'nobody-knows') : null;
    },
  },
  /** Offered when more nodes collude than the protocol tolerates. */
  'same-for-all': {
    offer: ({ story, quorum, lies }) => {
      const club = secretly(lies, 'colluding');
      if (club.length < tooMany(quorum) || lies?.areApart === true || leadersOf(story).length === 0)
        return null;
      return { about: [String(club.length), String(lastDecided(story))], choices: ['yes', 'no', 'neither'] };
    },
    answer: ({ about: [, before], choices }, { story, quorum, lies, watchedMs }) => {
      if (lies?.areApart === true) return placeOf(choices, 'no');
      if (watchedMs < nothingMs) return null;
      const news = [...story.decided.keys()].filter((index) => index > Number(before)).sort((a, b) => a - b);
      if (news.length === 0) return watchedMs < longMs ? null : placeOf(choices, 'neither');
      // At least two new commands are needed to compare their order.
      const second = news[1] ?? Number.POSITIVE_INFINITY;
      const states = quorum.voters.flatMap((node) => story.members.get(node)?.observation ?? []);
      return states.every(({ appliedIndex }) => appliedIndex >= second) ? placeOf(choices, 'yes') : null;
    },
  },
  /** Offered when a node is secretly silent. */
  'is-next-decided': {
    offer: ({ story, lies }) => {
      const [leader] = leadersOf(story);
      const reign = story.members.get(leader ?? '')?.reign;
      if (secretly(lies, 'silent').length === 0 || reign === undefined || agreeingOn(story).length > 0)
        return null;
      return { about: [String(reign), String(lastDecided(story))], choices: ['yes', 'new-leader', 'no'] };
    },
    answer: ({ about: [reign, before], choices }, { story, quorum, lies, watchedMs }) => {
      const next = [...story.decided.values()].find(({ index }) => index > Number(before));
      if (next !== undefined) return placeOf(choices, next.reign > Number(reign) ? 'new-leader' : 'yes');
      const silent = secretly(lies, 'silent').filter((node) => story.members.get(node)?.isUp);
      const isStuck = upOf(story, quorum) - silent.length < quorum.needed && watchedMs >= nothingMs;
      return isStuck ? placeOf(choices, 'no') : null;
    },
  },
} satisfies Family;

/** Returns the most recently accused node followed by its two accusers, or null if there is no accusation. */
function accusedIn({ moments }: Story, lies: Lies | undefined): readonly [NodeId, NodeId, NodeId] | null {
  const last = moments.findLast(({ kind }) => kind === 'two-stories');
  if (last?.kind === 'two-stories') return [last.node, last.told[0].to, last.told[1].to];
  return lies?.hearsay.at(-1) ?? null;
}

function secretly(lies: Lies | undefined, strategy: string): readonly NodeId[] {
  return [...(lies?.secret ?? [])].flatMap(([node, ways]) => (ways.includes(strategy) ? [node] : []));
}
