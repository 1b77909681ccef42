import {
  forgetOldest,
  type Index,
  type NodeId,
  type Observation,
  type Reign,
  serverInstance,
} from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import { ballotMoment } from './ballot-moments.js';
import { type Broadcast, hearDelivery } from './broadcast-moments.js';
import { type CutLinks, type Cuts, cutLinks, cutMoment } from './cuts.js';
import { type Moment, type When, withEnd, withMoment } from './moments.js';
import { type Proposals, toldApart, withProposal } from './proposals.js';
import { hasWord, isSameRequest, pathOf, shortOf, type Word } from './word.js';

/** The state of one node, as far as the narration needs it. */
export type Member = {
  readonly life: number;
  readonly isUp: boolean;
  readonly role: string;
  readonly reign: Reign;
  readonly observation: Observation | null;
};

/**
 * A summary of what has happened in a run, derived from the trace. It is immutable, and updates reuse the
 * parts that do not change.
 */
export type Story = {
  readonly members: ReadonlyMap<NodeId, Member>;
  readonly cuts: Cuts;
  /** The links that are currently cut. */
  readonly cut: CutLinks;
  /** Entries that no node has reported as committed, keyed by index and epoch, oldest first. */
  readonly waiting: ReadonlyMap<string, Word>;
  /** The most recently committed entries, keyed by log index. */
  readonly decided: ReadonlyMap<Index, Word>;
  /** PBFT: the proposals that replicas have accepted from a primary. */
  readonly proposals: Proposals;
  /** The nodes that voted in each election, keyed by candidate and term. */
  readonly votes: ReadonlyMap<string, ReadonlySet<NodeId>>;
  /**
   * For each node, the highest committed index known to this tab when the node last served a read from its
   * lease.
   */
  readonly leaseReads: ReadonlyMap<NodeId, Index>;
  /** The most recent messages of a broadcast protocol, keyed by broadcast name. */
  readonly broadcasts: ReadonlyMap<string, Broadcast>;
  /** The timeline events, oldest first. */
  readonly moments: readonly Moment[];
};

/** Limits on the size of the narration's maps. The oldest items are evicted first. */
const waitingMax = 64;
const decidedMax = 512;
const electionsMax = 32;

/**
 * The protocols' names for the leader role. The role decides, because a candidate may also report itself as
 * the leader.
 */
const leadingRoles: ReadonlySet<string> = new Set(['leader', 'leading', 'primary']);

export function isLeading({ isUp, role }: Member): boolean {
  return isUp && leadingRoles.has(role);
}

type Life = { readonly node: NodeId; readonly life: number };

/** Returns the narration updated with one trace event. This function is pure. */
export function hear(story: Story, event: TraceEvent, when: When): Story {
  // When the runtime itself fails, its `crashed` event names no instance.
  if (event.instance !== serverInstance && event.type !== 'crashed') return story;
  switch (event.type) {
    case 'started':
      return hearStart(story, event, event.recovered, when);
    case 'crashed':
      return isOld(story, event) ? story : hearEnd(story, event.node, when);
    case 'stopped':
      return isOld(story, event) ? story : hearStop(story, event.node, when);
    case 'role':
      return hearRole(story, event, event, when);
    case 'state':
      return hearState(story, event, event.observation, when);
    case 'keyframe':
      return event.observation === null ? story : hearState(story, event, event.observation, when);
    case 'written':
      return hearWords(story, event.entries, when);
    case 'proposed':
      return hearProposal(story, event, when);
    case 'cuts': {
      const cuts = new Map(story.cuts).set(event.node, event);
      const cut = cutLinks({ ...story, cuts }) ?? story.cut;
      return withNews({ ...story, cuts, cut }, cutMoment(story, cut, when));
    }
    case 'delivery':
      return withNews(...hearDelivery(story, event, when));
    case 'note':
      return hearNote(story, event, when);
    default:
      return story;
  }
}

/** Marks a node as crashed, either because it reported a crash or because the room lost contact with it. */
export function hearEnd(story: Story, node: NodeId, when: When): Story {
  const member = story.members.get(node);
  if (member?.isUp !== true) return story;
  const leader = isLeading(member) ? node : null;
  const gone = withMember(story, node, { ...member, isUp: false }, when);
  return withNews(gone, { ...when, kind: 'crashed', nodes: [node], leader });
}

/** Marks a node as down without recording a crash, because the run has ended or the node was removed. */
function hearStop(story: Story, node: NodeId, when: When): Story {
  const member = story.members.get(node);
  return member?.isUp !== true ? story : withMember(story, node, { ...member, isUp: false }, when);
}

function isOld({ members }: Story, { node, life }: Life): boolean {
  return life < (members.get(node)?.life ?? 0);
}

/**
 * Marks a node as up after the room regains contact with it, for example when a phone is unlocked. If the
 * node's worker restarted, a `started` event reports the same return again.
 */
export function hearReturn(story: Story, node: NodeId, when: When): Story {
  const member = story.members.get(node);
  if (member === undefined || member.isUp) return story;
  const back = withMember(story, node, { ...member, isUp: true, role: '' }, when);
  return withNews(back, { ...when, kind: 'back', node });
}

/** Returns whether the room has regained contact with the node but the node has not reported a role since. */
function hasJustReturned({ isUp, role }: Member): boolean {
  return isUp && role === '';
}

function hearStart(story: Story, { node, life }: Life, isRecovered: boolean, when: When): Story {
  const member = story.members.get(node);
  if (member !== undefined && life <= member.life) return story;
  const fresh = { life, isUp: true, role: '', reign: 0, observation: null };
  const begun = withMember(story, node, fresh, when);
  const isNews = isRecovered && member !== undefined && !hasJustReturned(member);
  return isNews ? withNews(begun, { ...when, kind: 'back', node }) : begun;
}

function hearRole(
  story: Story,
  { node, life }: Life,
  { role, reign }: Pick<Observation, 'role' | 'reign'>,
  when: When,
): Story {
  const member = story.members.get(node);
  if (life < (member?.life ?? 0)) return story;
  const before = member?.life === life ? member : undefined;
  if (before?.role === role && before.reign === reign) return story;
  const now: Member = {
    life,
    isUp: before?.isUp ?? true,
    role,
    reign,
    observation: before?.observation ?? null,
  };
  const next = withMember(story, node, now, when);
  return isLeading(now) ? withNews(next, { ...when, kind: 'leads', node, reign, untilMs: null }) : next;
}

function hearState(story: Story, who: Life, observation: Observation, when: When): Story {
  const { node, life } = who;
  const told = hearRole(story, who, observation, when);
  const member = told.members.get(node);
  if (member === undefined || member.life !== life) return told;
  const seen = withMember(told, node, { ...member, observation }, when);
  return hearDecisions(hearCuts(seen, node, member.observation, when), when);
}

/** Adds a timeline event for each entry that the node has discarded since its previous observation. */
function hearCuts(story: Story, node: NodeId, before: Observation | null, when: When): Story {
  const now = story.members.get(node)?.observation ?? null;
  if (before === null || now === null) return story;
  let next = story;
  for (const word of story.waiting.values()) {
    // Nothing is lost if the same request is already committed, after a client's retry or a Multi-Paxos
    // re-proposal.
    const isDecided = [...story.decided.values()].some((other) => isSameRequest(other, word));
    if (isDecided || hasWord(before, word) !== true || hasWord(now, word) !== false) continue;
    // Multi-Paxos accepts the same command again under a higher ballot, which overwrites nothing.
    const isAcceptedAgain = [...story.waiting.values()].some(
      (other) => other.index === word.index && isSameRequest(other, word) && hasWord(now, other) === true,
    );
    if (!isAcceptedAgain) next = withNews(next, { ...when, kind: 'struck', node, word });
  }
  return next;
}

/** Returns whether the client has submitted this entry's command again, so that it also appears at another index. */
export function isRetried({ waiting, decided }: Story, word: Word): boolean {
  return [...waiting.values(), ...decided.values()].some(
    (other) => other.reign > word.reign && other.index !== word.index && isSameRequest(other, word),
  );
}

function hearWords(
  story: Story,
  entries: Extract<TraceEvent, { readonly type: 'written' }>['entries'],
  when: When,
): Story {
  const waiting = new Map(story.waiting);
  const { seenMs } = when;
  for (const [index, reign, author, command, request] of entries) {
    const word = { index, reign, author, text: shortOf(command), path: pathOf(command), request, seenMs };
    const decided = story.decided.get(index);
    // A partitioned leader may write a different entry at a committed index, and that entry stays
    // uncommitted. A committed entry may also be proposed again.
    const isKnown = decided !== undefined && (decided.reign === reign || isSameRequest(decided, word));
    if (!isKnown) waiting.set(`${index}/${reign}`, word);
  }
  forgetOldest(waiting, waitingMax);
  return hearDecisions({ ...story, waiting }, when);
}

function hearProposal(
  story: Story,
  event: Extract<TraceEvent, { readonly type: 'proposed' }>,
  when: When,
): Story {
  const { node, reign } = event;
  const proposals = withProposal(story.proposals, node, event, when.seenMs);
  const next = { ...story, proposals };
  const led = story.moments.findLast((moment) => moment.kind === 'leads' && moment.reign === reign);
  if (led?.kind !== 'leads') return next;
  const told = toldApart(proposals, reign, led.node);
  return told === null ? next : withNews(next, { ...when, kind: 'two-stories', node: led.node, reign, told });
}

/**
 * Moves entries that are now known to be committed. An entry and its commit can be reported in either order.
 */
function hearDecisions(story: Story, when: When): Story {
  let next = story;
  for (const [place, word] of story.waiting) {
    if (next.decided.has(word.index) || !isDecided(story, word)) continue;
    const waiting = new Map(next.waiting);
    waiting.delete(place);
    // A retried request is executed only once.
    if ([...next.decided.values()].some((other) => isSameRequest(other, word))) {
      next = { ...next, waiting };
      continue;
    }
    const decided = new Map(next.decided).set(word.index, word);
    forgetOldest(decided, decidedMax);
    next = withNews({ ...next, waiting, decided }, { ...when, kind: 'decided', word, count: 1 });
  }
  return next;
}

/** Returns whether some node stores the entry at or below its commit index. */
function isDecided({ members }: Story, word: Word): boolean {
  for (const { observation } of members.values())
    if (observation !== null && observation.commitIndex >= word.index && hasWord(observation, word) === true)
      return true;
  return false;
}

function hearNote(story: Story, event: Extract<TraceEvent, { readonly type: 'note' }>, when: When): Story {
  switch (event.code) {
    case 'vote-granted':
      return hearVote(story, event.node, event.data);
    case 'read-by-lease': {
      const decided = Math.max(0, ...story.decided.keys());
      if (story.leaseReads.get(event.node) === decided) return story;
      return { ...story, leaseReads: new Map(story.leaseReads).set(event.node, decided) };
    }
    default:
      return withNews(story, ballotMoment(story, event, when));
  }
}

function hearVote(story: Story, voter: NodeId, { to, term }: { readonly [key: string]: unknown }): Story {
  const election = `${String(to)}/${String(term)}`;
  const votes = new Map(story.votes);
  votes.set(election, new Set([...(votes.get(election) ?? []), voter]));
  forgetOldest(votes, electionsMax);
  return { ...story, votes };
}

function withMember(story: Story, node: NodeId, member: Member, { atMs }: When): Story {
  const before = story.members.get(node);
  const leadsOn = isLeading(member) && member.reign === before?.reign;
  const moments =
    before !== undefined && isLeading(before) && !leadsOn
      ? withEnd(story.moments, node, atMs)
      : story.moments;
  return { ...story, members: new Map(story.members).set(node, member), moments };
}

function withNews(story: Story, moment: Moment | null): Story {
  return moment === null ? story : { ...story, moments: withMoment(story.moments, moment) };
}
