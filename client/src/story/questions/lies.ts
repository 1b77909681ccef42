import type { NodeId } from '@quorate/shared/core';
import { agreeingOn } from '../agreeing.js';
import { leadersOf, type Quorum } from '../headline.js';
import type { Story } from '../story.js';
import { lastDecided, upOf } from './lookups.js';
import { type Family, type Lies, longMs, nothingMs, placeOf } from './question.js';

/** So many liars that agree with both halves of the others make each a quorum. */
export function tooMany({ voters, needed }: Quorum): number {
  return 2 * needed - voters.length;
}

/** What comes of it that somebody lies. Nobody is named whom only the host knows of. */
export const lies = {
  /** Two nodes say that a third has told them different things. */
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
      // Where all is signed, a proof comes soon. Without one those two may have made it up.
      const isHearsay = lies?.hearsay.some(([accused]) => accused === node) === true;
      return isHearsay || watchedMs >= longMs ? placeOf(choices, 'nobody-knows') : null;
    },
  },
  /** More conspire than the protocol bears. */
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
      // One word alone has no order.
      const second = news[1] ?? Number.POSITIVE_INFINITY;
      const states = quorum.voters.flatMap((node) => story.members.get(node)?.observation ?? []);
      return states.every(({ appliedIndex }) => appliedIndex >= second) ? placeOf(choices, 'yes') : null;
    },
  },
  /** A node has fallen silent, and nobody else knows which. */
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

/** Whom two others hold something against, and those two. */
function accusedIn({ moments }: Story, lies: Lies | undefined): readonly [NodeId, NodeId, NodeId] | null {
  const last = moments.findLast(({ kind }) => kind === 'two-stories');
  if (last?.kind === 'two-stories') return [last.node, last.told[0].to, last.told[1].to];
  return lies?.hearsay.at(-1) ?? null;
}

function secretly(lies: Lies | undefined, strategy: string): readonly NodeId[] {
  return [...(lies?.secret ?? [])].flatMap(([node, ways]) => (ways.includes(strategy) ? [node] : []));
}
