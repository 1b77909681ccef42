import type { NodeId } from '@quorate/shared/core';
import { agreeingOn } from './agreeing.js';
import type { Moment } from './moments.js';
import type { Told } from './proposals.js';
import { isLeading, isRetried, type Story } from './story.js';
import { hasWord, isSameRequest, type Said, type Word } from './word.js';

/** The voters of a run and the number of them that form a quorum. */
export type Quorum = { readonly voters: readonly NodeId[]; readonly needed: number };

/**
 * The one-sentence summary shown at the top of the screen, with the data for its explanation. `up` counts the
 * running voters, and `holders` counts the voters that store the entry.
 */
export type Headline =
  | { readonly kind: 'leads'; readonly node: NodeId; readonly reign: number; readonly votes: number }
  /** Two nodes act as leader: `stale` is the old leader, which has not yet learned of the newer epoch. */
  | { readonly kind: 'two-lead'; readonly node: NodeId; readonly reign: number; readonly stale: NodeId }
  | { readonly kind: 'too-few'; readonly up: number }
  | { readonly kind: 'nobody-leads'; readonly crashed: NodeId | null }
  /** Raft: `nodes` are candidates in the same term. */
  | { readonly kind: 'asks'; readonly nodes: readonly NodeId[]; readonly reign: number }
  | { readonly kind: 'waits'; readonly word: Word; readonly holders: number }
  /** PBFT: a command is in the prepare phase and has `prepareCount` prepares. */
  | { readonly kind: 'agreeing'; readonly word: Said; readonly agree: number }
  /** `node` has equivocated: it sent conflicting proposals to two other nodes. */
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

/** A group of nodes that have crashed or restarted. */
export type Lives = { readonly kind: 'crashed' | 'back'; readonly nodes: readonly NodeId[] };

/**
 * How long an event such as a new leader stays in the headline, and how long an entry may be uncommitted
 * before the headline reports it as waiting, in real-time ms.
 */
export const newsMs = 6_000;

/**
 * Returns the current headline for a log-based protocol, or null if there is nothing to report. In order of
 * priority, it reports a newly elected leader, a condition that blocks all commits, or the latest event that
 * still applies. `nowMs` is on this tab's clock.
 */
export function headlineOf(told: Story, { voters, needed }: Quorum, nowMs: number): Headline | null {
  // Ignore nodes that are no longer voters.
  const members = new Map([...told.members].filter(([node]) => voters.includes(node)));
  const story = { ...told, members };
  const leaders = leadersOf(story);
  const up = voters.filter((node) => story.members.get(node)?.isUp).length;
  const begun = story.moments.findLast((moment) => moment.kind === 'leads' && moment.node === leaders[0]);
  // Keep showing two rival leaders until one of them commits an entry.
  const isOpen = leaders.length > 1 && story.moments.at(-1)?.kind !== 'decided';
  if (begun !== undefined && (isOpen || nowMs - begun.seenMs < newsMs)) return leadersNow(story, leaders);
  if (story.members.size > 0 && up < needed) return { kind: 'too-few', up };
  const [leader] = leaders;
  if (leader === undefined) return nobodyLeads(story);
  const asking = asksOf(story);
  // An election in a newer term overrides a node that still reports itself as leader, such as a locked phone.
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
 * Returns the latest timeline event that still applies. A recent overwrite takes priority over the commit
 * that follows it: the client usually retries at once, and the commit would hide the overwrite.
 */
function newsOf(story: Story, leaders: readonly NodeId[], nowMs: number): Moment | undefined {
  const stand = story.moments.filter((moment) => isSo(story, leaders, moment));
  const [before, last] = [stand.at(-2), stand.at(-1)];
  const isNews = before?.kind === 'struck' && nowMs - before.seenMs < newsMs;
  return last?.kind === 'decided' && isNews ? before : last;
}

/** Returns the running nodes that consider themselves leader, newest epoch first. */
export function leadersOf({ members }: Story): readonly NodeId[] {
  const leading = [...members].filter(([, member]) => isLeading(member));
  return leading.sort(([, a], [, b]) => b.reign - a.reign).map(([node]) => node);
}

function leadersNow({ members, votes }: Story, [node, stale]: readonly NodeId[]): Headline | null {
  if (node === undefined) return null;
  const reign = members.get(node)?.reign ?? 0;
  if (stale !== undefined && (members.get(stale)?.reign ?? 0) < reign)
    return { kind: 'two-lead', node, reign, stale };
  // The trace does not record the leader's vote for itself, so add it here.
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

/**
 * Returns the nodes of a crash or restart event that are still down or still up, respectively. Returns null
 * if there are none.
 */
export function livesIn({ members }: Story, moment: Moment | undefined): Lives | null {
  if (moment?.kind !== 'crashed' && moment?.kind !== 'back') return null;
  const { kind } = moment;
  const all = kind === 'crashed' ? moment.nodes : [moment.node];
  const nodes = all.filter((node) => members.get(node)?.isUp === (kind === 'back'));
  return nodes.length === 0 ? null : { kind, nodes };
}

/**
 * Returns whether a timeline event still describes the cluster. For example, a crash no longer does once the
 * node has restarted.
 */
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
      // The remaining kinds of event never appear in the headline of a leader-based protocol.
      return false;
  }
}

/**
 * Counts the voters that store the entry. An index that a snapshot covers is committed and counts as stored.
 */
function holdersOf({ members }: Story, voters: readonly NodeId[], word: Word): number {
  return voters.filter((node) => {
    const observation = members.get(node)?.observation ?? null;
    return observation !== null && hasWord(observation, word) !== false;
  }).length;
}

/** Returns whether a running node stores the entry, so that it can still be committed. */
function isHeld({ members }: Story, word: Word): boolean {
  return [...members.values()].some(
    ({ isUp, observation }) => isUp && observation !== null && hasWord(observation, word) === true,
  );
}
