import { formatCount, formatNumber, pluralize } from '../ui/text/sentence.js';
import type { branchesEn } from './branches.en.js';
import type { groupsEn } from './groups.en.js';
import { narrationEn } from './narration.en.js';
import type { offlineEn } from './offline.en.js';
import type { PollTopicText } from './polls.en.js';
import type { submitEn } from './submit.en.js';

/**
 * Overrides of the shared UI text for a protocol with its own terms, such as PBFT's "primary" for "leader".
 */
export type ProtocolTextOverrides = {
  readonly narration?: Partial<typeof narrationEn>;
  readonly submit?: Partial<typeof submitEn>;
  readonly offline?: Partial<typeof offlineEn>;
  readonly groups?: Partial<typeof groupsEn>;
  readonly logs?: { readonly [key in 'solid' | 'dashed' | 'committed' | 'uncommitted']: string };
  readonly cluster?: { readonly partitionMinority: string };
  readonly milestones?: { readonly [milestone: string]: string };
  readonly comparison?: Partial<typeof branchesEn.comparison>;
  readonly pollTopics?: { readonly [topic: string]: Partial<PollTopicText> };
};

/**
 * English overrides of the shared UI text, keyed by protocol, such as PBFT's "primary" for "leader". Views
 * read them through `getProtocolStrings`.
 */
export const protocolTextOverridesEn: { readonly [terminology: string]: ProtocolTextOverrides } = {
  pbft: {
    narration: {
      timeline: { ...narrationEn.timeline, elected: (node) => `primary ${node}` },
      elected: (node) => `${node} is the primary.`,
      twoLeaders: (node, stale) => `${node} is the primary. ${stale} is a stale primary.`,
      previousLeaderSilent: (stale) => `The previous primary, ${stale}, is not responding.`,
      leaderInMinority: (primary, up, of) =>
        `The primary, ${primary}, reaches only ${up - 1} of ${of - 1} backups.`,
      noLeader: 'There is no primary.',
      leaderCrashed: (node) => `The primary, ${node}, has crashed.`,
    },
    submit: {
      pendingWhy: {
        paused: 'The cluster is paused.',
        'no-majority': 'Too few replicas are up to form a quorum.',
        'no-leader': 'It can commit after a view change installs a new primary.',
      },
      noLeader: 'There is no primary. Your commands wait for a view change.',
      leaderless: 'a partition with no primary',
    },
    offline: { leader: (node) => `The primary, ${node}, went offline.` },
    groups: {
      leads: (name, view) => `primary ${name}, ${view}`,
      noLeader: (view) => (view === '' ? 'no primary yet' : `no primary, ${view}`),
    },
    cluster: { partitionMinority: 'Partition the primary into a minority' },
    milestones: { lead: 'a new view starts' },
    pollTopics: {
      'next-leader': {
        before: ([node]) => `The primary, ${node}, has crashed.`,
        ask: () => 'Who is the next primary?',
        choices: { nobody: 'no primary' },
      },
    },
  },
  // A value is chosen as soon as a quorum accepts it, so an open slot is "accepted", never "not chosen".
  'multi-paxos': {
    narration: {
      committedSoFar: 'Chosen so far',
      uncommitted: 'accepted',
      uncommittedCount: (count) => `${formatNumber(count)} not known to be chosen`,
      committedLabel: 'chosen',
      allDownWhy: (count) =>
        count === 0 ? '' : `${formatCount(count, 'chosen command is', 'chosen commands are')} safe on disk.`,
      notCommitted: (author, command) => `Phase 2: ${author}’s “${command}” is proposed.`,
      notCommittedWhy: (holders, of, needed) =>
        holders < needed
          ? `${holders} of ${of} acceptors ${pluralize(holders, 'has', 'have')} accepted it. The quorum is ${needed}.`
          : `${holders} of ${of} acceptors have accepted it, but the leader has not learned that yet.`,
      committed: (author, command) => `${author}’s “${command}” is chosen.`,
      committedWhy: () => 'A quorum accepted it in phase 2, so no other value can be chosen for its slot.',
      committedOnRetry:
        'Another value took its first slot. The client retried, and it was chosen for a later one.',
      committedInARow: (count) => `${formatCount(count, 'command')} chosen in a row.`,
      overwrittenWhy: 'It was not chosen for that slot, so a higher ballot replaced it.',
    },
    submit: {
      pendingWhy: {
        paused: 'The cluster is paused.',
        'no-majority': 'Too few nodes are up to form a quorum.',
        'no-leader': 'It can be chosen once a leader completes phase 1.',
      },
      replyPending: 'It is chosen, but the reply has not arrived yet.',
      noReply: (needed, of) => `No reply yet. It is chosen once a quorum accepts it: ${needed} of ${of}.`,
      committed: (command) => `Your ${command} is chosen.`,
      noQuorum: 'Without a quorum, your commands can’t be chosen.',
    },
    groups: {
      committed: (chosen, last) =>
        `${formatNumber(chosen)}${chosen === last ? '' : ` of ${formatNumber(last)}`} chosen`,
    },
    logs: {
      solid: 'solid: chosen',
      dashed: 'dashed: accepted',
      committed: 'chosen',
      uncommitted: 'accepted',
    },
    milestones: { commit: 'a command is chosen' },
    comparison: { committed: (command) => `“${command}” is chosen` },
    pollTopics: {
      'which-entry-commits': {
        before: () => 'Two nodes act as leader, and each has proposed a command.',
        ask: () => 'Which command is chosen first?',
        why: () => 'A quorum accepted it.',
      },
      'is-overwritten': { why: () => 'It was not chosen for that slot, so a higher ballot replaced it.' },
      'retry-outcome': {
        why: ({ choice }) =>
          choice === 'lost'
            ? 'No retry by its client was chosen.'
            : 'The client got no reply, so it retried.',
      },
      'when-committed': {
        ask: () => 'When is it chosen?',
        choices: { now: 'immediately', 'after-restart': 'when a node restarts', never: 'never' },
        why: ({ choice }) =>
          ({
            now: 'The running nodes formed a quorum.',
            'after-restart': 'A quorum is up again.',
            never: 'A quorum is up again, but it has not chosen that command.',
          })[choice] ?? '',
      },
    },
  },
};
