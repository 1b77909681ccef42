import { defineText } from '../../ui/text/language.js';
import { summarizeNames } from '../../ui/text/names.en.js';
import { formatCount, formatNumber, pluralize } from '../../ui/text/sentence.js';
import { createInvariantTexts } from './invariant-text.js';

/** Joins up to two node names into one string. A longer list becomes a count of nodes. */
function shortNames(names: readonly string[]): string {
  return names.length > 2 ? `${formatNumber(names.length)} nodes` : names.join(', ');
}

/** The default terms for leaders and commits. A protocol can override them, as PBFT does with "primary". */
export const wordingText = defineText('wording', {
  leader: 'leader',
  staleLeader: 'stale leader',
  epoch: 'epoch',
  epochLabel: (epoch: number) => `epoch ${epoch}`,
  electedLabel: (node: string) => `${node} leads`,
  elected: (node: string) => `${node} is the leader.`,
  twoLeaders: (node: string, stale: string) => `${node} is the leader. ${stale} is a stale leader.`,
  previousLeaderSilent: (stale: string) => `The previous leader, ${stale}, is not responding.`,
  leaderInMinority: (leader: string, up: number, of: number) =>
    up === 1
      ? `The leader, ${leader}, can’t reach any other node.`
      : `The leader, ${leader}, reaches only ${up - 1} of ${of - 1} other nodes.`,
  noLeader: 'There is no leader.',
  leaderCrashed: (node: string) => `The leader, ${node}, has crashed.`,
  leaderSilent: (node: string) => `The leader, ${node}, is not responding.`,
  groupLeader: (name: string, epoch: string) => `Leader ${name}, ${epoch}`,
  groupNoLeader: (epoch: string) => `No leader, ${epoch}`,

  committedSoFar: 'Committed so far',
  allDownWhy: (words: number) =>
    words === 0
      ? ''
      : `${formatCount(words, 'committed command is', 'committed commands are')} safe on disk.`,
  notCommitted: (author: string, word: string) => `${author}’s “${word}” is not known to be committed.`,
  notCommittedWhy: (holders: number, of: number, needed: number) =>
    holders < needed
      ? `It is in ${holders} of ${of} logs. Committing it needs a quorum of ${needed}.`
      : `It is in ${holders} of ${of} logs, but the leader has not confirmed a quorum yet.`,
  committed: (author: string, word: string) => `${author}’s “${word}” is committed.`,
  committedWhy: (holders: number, of: number, _needed: number) =>
    `It is in ${holders} of ${of} logs. A quorum has stored it, so it survives crashes.`,
  committedOnRetry: 'Its first entry was not committed. The client retried, and this is the new entry.',
  committedInARow: (count: number) => `${formatCount(count, 'command')} committed in a row.`,
  overwrittenLabel: (word: string) => `${word} overwritten`,
  overwritten: (node: string, word: string) => `“${word}” is overwritten in ${node}’s log.`,
  overwrittenWhy: 'That entry was uncommitted, so the new leader overwrote it.',
  ownCommitted: (word: string) => `Your “${word}” is committed.`,
  /** The progress of a new entry, after `eventText.submitted`. `leader` is null if it is the user's own node. */
  appended: (leader: string | null, missing: number) =>
    `${leader ?? 'Your node'} needs ${formatCount(missing, 'more copy', 'more copies')} to commit it.`,
  replicated: (leader: string | null) => `A quorum has it, and ${leader ?? 'your node'} awaits the replies.`,

  pauseAtCandidacy: 'an election starts',
  pauseAtLead: 'a leader is elected',
  pauseAtCommit: 'a command commits',
  pauseAtVote: 'a candidate receives a vote',
});

/** Labels and sentences for timeline events. Callers pass names and commands already marked up. */
export const eventText = defineText('timelineEvents', {
  labels: {
    crashed: (names: readonly string[]) => `${shortNames(names)} crashed`,
    restarted: (node: string) => `${node} restarted`,
    silent: (names: readonly string[]) => `${shortNames(names)} not responding`,
    reconnected: (node: string) => `${node} back`,
    commands: (count: number) => formatCount(count, 'command'),
    broadcasts: (count: number) => formatCount(count, 'broadcast'),
    retried: (word: string) => `${word} retried`,
    deduplicated: (word: string) => `${word} deduplicated`,
    equivocation: 'equivocation',
    prepares: (node: string) => `${node} prepares`,
    proposes: (value: string) => `${value} proposed`,
    bound: (value: string) => `${value} adopted`,
    chosen: (value: string) => `${value} chosen`,
    /** Short label for the timeline. */
    deliveredByAll: (text: string) => `${text} delivered`,
  },
  crashed: (names: readonly string[]) =>
    `${summarizeNames(names)} ${pluralize(names.length, 'has', 'have')} crashed.`,
  restarted: (names: readonly string[]) => `${summarizeNames(names)} restarted.`,
  upWhy: (up: number, of: number, needed: number) =>
    `${up} of ${of} nodes ${pluralize(up, 'is', 'are')} up. The quorum is ${needed}.`,
  noQuorum: (up: number, of: number, needed: number) =>
    `No quorum: ${up} of ${of} nodes ${pluralize(up, 'is', 'are')} up, and ${needed} are needed.`,
  silent: (names: readonly string[]) =>
    `${summarizeNames(names)} ${pluralize(names.length, 'is', 'are')} not responding.`,
  reconnected: (node: string) => `${node} is responding again.`,
  own: {
    elected: (role: string) => `You are the ${role}.`,
    crashed: 'Your node has crashed.',
    restarted: 'Your node has restarted.',
  },
  /** `author` is null for the user. */
  submitted: (author: string | null, word: string) => `${author ?? 'You'} submitted “${word}”.`,
  retried: (author: string, word: string) => `${author}’s client retried “${word}”.`,
  deduplicated: (author: string, word: string) => `${author}’s retry of “${word}” is deduplicated.`,
  /**
   * Headline for a node that sent conflicting commands to two nodes. The sender, `who`, is null while its
   * identity is secret. `otherWord` is null if the second node received nothing.
   */
  equivocation: (who: string | null, to: string, word: string, other: string, otherWord: string | null) =>
    otherWord === null
      ? `${who ?? 'A node'} sent “${word}” to ${to}, but not to ${other}.`
      : `${who ?? 'A node'} sent ${to} “${word}” first, but ${other} “${otherWord}” first.`,
  equivocationWhy:
    'The primary must send every replica the same order. This Byzantine fault is equivocation.',
  equivocationUnnamedWhy:
    'A Byzantine fault: two replicas accepted different requests for one sequence number.',
  prepares: (node: string) => `Phase 1: ${node} sends Prepare.`,
  proposes: (node: string, value: string) => `Phase 2: ${node} proposes “${value}”.`,
  bound: (node: string, value: string) => `Phase 2: ${node} must propose “${value}”.`,
  chosen: (by: string, value: string) => `${by}’s “${value}” is chosen.`,
  broadcast: (by: string, text: string) => `${by} broadcast “${text}”.`,
});

/** The invariants that several families of protocols have. */
export const invariantsText = defineText(
  'invariants',
  createInvariantTexts({
    'commit-monotonic': 'Applied index never decreases',
    agreement: 'Agreement',
    'no-duplication': 'No duplication',
    'at-most-once': 'At-most-once execution',
    'fresh-reads': 'Fresh reads',
    integrity: 'Integrity',
    fifo: 'FIFO order',
    'fifo-order': 'FIFO order',
  }),
);
