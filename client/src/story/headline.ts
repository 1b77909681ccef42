import type { NodeId } from '@quorate/shared/core';
import { agreeingOn } from './agreeing.js';
import type { Moment } from './moments.js';
import type { Told } from './proposals.js';
import { isLeading, isRetried, type Story } from './story.js';
import { hasWord, isSameRequest, type Said, type Word } from './word.js';

/** Who votes in the run, and how many of them it takes. */
export type Quorum = { readonly voters: readonly NodeId[]; readonly needed: number };

/** The one sentence above everything, with what its reason tells. `up`: voters that run; `holders`: those that have the word. */
export type Headline =
  | { readonly kind: 'leads'; readonly node: NodeId; readonly reign: number; readonly votes: number }
  /** `stale` led before, and has not heard of the newer reign. */
  | { readonly kind: 'two-lead'; readonly node: NodeId; readonly reign: number; readonly stale: NodeId }
  | { readonly kind: 'too-few'; readonly up: number }
  | { readonly kind: 'nobody-leads'; readonly crashed: NodeId | null }
  /** Raft: they ask for the votes of one term. */
  | { readonly kind: 'asks'; readonly nodes: readonly NodeId[]; readonly reign: number }
  | { readonly kind: 'waits'; readonly word: Word; readonly holders: number }
  /** So many agree with it, where a leader is not believed. */
  | { readonly kind: 'agreeing'; readonly word: Said; readonly agree: number }
  /** `node` has told two others different things. */
  | { readonly kind: 'two-stories'; readonly node: NodeId; readonly told: readonly [Told, Told] }
  /** `isRetry`: an earlier entry with the same command was overwritten. */
  | {
      readonly kind: 'decided';
      readonly word: Word;
      readonly count: number;
      readonly holders: number;
      readonly isRetry: boolean;
    }
  | { readonly kind: 'struck'; readonly word: Word; readonly node: NodeId; readonly isRetried: boolean }
  | (Lives & { readonly up: number });

/** Who has crashed, or is back. */
export type Lives = { readonly kind: 'crashed' | 'back'; readonly nodes: readonly NodeId[] };

/** For so long a new leader is news, and a word may be under way before it is said to wait: ms as people count them. */
export const newsMs = 6_000;

/**
 * What to say of a story now: a new leader, as long as that is news; what keeps everybody from deciding anything; else what came last and is
 * still so. `nowMs`: this tab's clock. Null while there is nothing to tell.
 */
export function headlineOf(told: Story, { voters, needed }: Quorum, nowMs: number): Headline | null {
  // Who has lost its vote is missed by nobody.
  const members = new Map([...told.members].filter(([node]) => voters.includes(node)));
  const story = { ...told, members };
  const leaders = leadersOf(story);
  const up = voters.filter((node) => story.members.get(node)?.isUp).length;
  const begun = story.moments.findLast((moment) => moment.kind === 'leads' && moment.node === leaders[0]);
  // Two leaders are what to look at until one of them has something decided.
  const isOpen = leaders.length > 1 && story.moments.at(-1)?.kind !== 'decided';
  if (begun !== undefined && (isOpen || nowMs - begun.seenMs < newsMs)) return leadersNow(story, leaders);
  if (story.members.size > 0 && up < needed) return { kind: 'too-few', up };
  const [leader] = leaders;
  if (leader === undefined) return nobodyLeads(story);
  const asking = asksOf(story);
  // A majority has missed the leader, whatever it believes: its phone is locked.
  if (asking !== null && asking.reign > (members.get(leader)?.reign ?? 0)) return asking;
  const late = [...story.waiting.values()].findLast(
    (word) => nowMs - word.seenMs >= newsMs && isHeld(story, word),
  );
  const last = newsOf(story, leaders, nowMs);
  const agreeing = agreeingOn(story).find(({ seenMs }) => nowMs - seenMs >= newsMs);
  if (agreeing !== undefined && agreeing.seenMs + newsMs > (last?.seenMs ?? 0))
    return { kind: 'agreeing', word: agreeing.word, agree: agreeing.agree };
  if (late !== undefined && late.seenMs + newsMs > (last?.seenMs ?? 0))
    return { kind: 'waits', word: late, holders: holdersOf(story, voters, late) };
  switch (last?.kind) {
    case 'decided':
      return {
        kind: 'decided',
        word: last.word,
        count: last.count,
        // A quorum has stored every committed entry, even if some of their reports have not arrived yet.
        holders: Math.max(needed, holdersOf(story, voters, last.word)),
        isRetry: story.moments.some(
          (each) =>
            each.kind === 'struck' && isSameRequest(each.word, last.word) && isRetried(story, each.word),
        ),
      };
    case 'struck':
      return { kind: 'struck', word: last.word, node: last.node, isRetried: isRetried(story, last.word) };
    case 'two-stories':
      return { kind: 'two-stories', node: last.node, told: last.told };
    default: {
      const lives = livesIn(story, last);
      return lives === null ? leadersNow(story, leaders) : { ...lives, up };
    }
  }
}

/**
 * What came last and is still so. What was struck out stands for its time: as a rule it is asked for again at once, and that it is decided then says
 * nothing of what became of it before.
 */
function newsOf(story: Story, leaders: readonly NodeId[], nowMs: number): Moment | undefined {
  const stand = story.moments.filter((moment) => isSo(story, leaders, moment));
  const [before, last] = [stand.at(-2), stand.at(-1)];
  const isNews = before?.kind === 'struck' && nowMs - before.seenMs < newsMs;
  return last?.kind === 'decided' && isNews ? before : last;
}

/** Those who believe that they lead, the newest reign first. */
export function leadersOf({ members }: Story): readonly NodeId[] {
  const leading = [...members].filter(([, member]) => isLeading(member));
  return leading.sort(([, a], [, b]) => b.reign - a.reign).map(([node]) => node);
}

function leadersNow({ members, votes }: Story, [node, stale]: readonly NodeId[]): Headline | null {
  if (node === undefined) return null;
  const reign = members.get(node)?.reign ?? 0;
  if (stale !== undefined && (members.get(stale)?.reign ?? 0) < reign)
    return { kind: 'two-lead', node, reign, stale };
  // Its own vote is told by nobody.
  return { kind: 'leads', node, reign, votes: new Set(votes.get(`${node}/${reign}`)).add(node).size };
}

function asksOf({ members }: Story): Extract<Headline, { readonly kind: 'asks' }> | null {
  const asking = [...members].filter(([, { isUp, role }]) => isUp && role === 'candidate');
  const reign = Math.max(0, ...asking.map(([, member]) => member.reign));
  const nodes = asking.flatMap(([node, member]) => (member.reign === reign ? node : []));
  return nodes.length === 0 ? null : { kind: 'asks', nodes, reign };
}

function nobodyLeads(story: Story): Headline | null {
  const { members, moments } = story;
  if (members.size === 0) return null;
  const asking = asksOf(story);
  if (asking !== null) return asking;
  const last = moments.findLast(
    (moment) => moment.kind === 'leads' || (moment.kind === 'crashed' && moment.leader !== null),
  );
  const leader = last?.kind === 'crashed' ? last.leader : null;
  return { kind: 'nobody-leads', crashed: members.get(leader ?? '')?.isUp === false ? leader : null };
}

/** Those who crashed at a moment, or came back, and are so still; null for none. */
export function livesIn({ members }: Story, moment: Moment | undefined): Lives | null {
  if (moment?.kind !== 'crashed' && moment?.kind !== 'back') return null;
  const { kind } = moment;
  const all = kind === 'crashed' ? moment.nodes : [moment.node];
  const nodes = all.filter((node) => members.get(node)?.isUp === (kind === 'back'));
  return nodes.length === 0 ? null : { kind, nodes };
}

/** Whether what happened is still so: nothing is said of who has come back that they crashed. */
export function isSo(story: Story, [leader]: readonly NodeId[], moment: Moment): boolean {
  const { members } = story;
  switch (moment.kind) {
    case 'leads':
      return moment.node === leader;
    case 'crashed':
    case 'back':
      return livesIn(story, moment) !== null;
    case 'struck': {
      const observation = members.get(moment.node)?.observation ?? null;
      return observation !== null && hasWord(observation, moment.word) === false;
    }
    case 'decided':
    case 'two-stories':
      return true;
    default:
      // There is no leader where these happen.
      return false;
  }
}

/** Voters that have the word: what a snapshot covers is decided, and there. */
function holdersOf({ members }: Story, voters: readonly NodeId[], word: Word): number {
  return voters.filter((node) => {
    const observation = members.get(node)?.observation ?? null;
    return observation !== null && hasWord(observation, word) !== false;
  }).length;
}

/** Somebody who runs has it, and may still have it decided. */
function isHeld({ members }: Story, word: Word): boolean {
  return [...members.values()].some(
    ({ isUp, observation }) => isUp && observation !== null && hasWord(observation, word) === true,
  );
}
