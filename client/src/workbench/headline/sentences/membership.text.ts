import { hasChangedQuorum } from '@quorate/protocols/core';
import type { ClaimFields, MembershipClaims } from '../../../protocols/claim.js';
import { defineText } from '../../../ui/text/language.js';
import { summarizeNames } from '../../../ui/text/lists.en.js';
import { pluralize } from '../../../ui/text/sentence.js';
import type { SentenceContext, Sentences } from './sentences.js';

/** A changed quorum also fixes the members under Raft. */
const nameFixed = ({ status, text }: SentenceContext): string =>
  hasChangedQuorum(status.options) ? 'This cluster' : text.name;

const about =
  (many: string, one: string) =>
  ({ nodes }: Pick<ClaimFields, 'nodes'>, { isOwn }: SentenceContext): string =>
    isOwn ? `You ${many}.` : `${summarizeNames(nodes)} ${pluralize(nodes.length, one, many)}.`;

export const membershipSentences = defineText<Sentences<MembershipClaims>>('membershipSentences', {
  joined: about('have joined', 'has joined'),
  rejoined: ({ nodes }, { isOwn }) =>
    isOwn
      ? 'You are back without your disk, as a new node.'
      : `${summarizeNames(nodes)} ${pluralize(nodes.length, 'is', 'are')} back without a disk, as a new node.`,
  leaving: about('are leaving', 'is leaving'),
  departed: ({ names }) => `${summarizeNames(names)} ${pluralize(names.length, 'has', 'have')} left.`,
  excluded: ({ names }) => `The group continues without ${summarizeNames(names)}.`,
  'change-lacks-quorum': 'Without a quorum, the voters cannot change.',
  'change-awaits-return': ({ nodes }) =>
    `Wait for ${summarizeNames(nodes)}, or tap their ${pluralize(nodes.length, 'node', 'nodes')} to go on without them.`,
  'change-awaits-restart': 'A membership change is a log entry, so it waits for a crashed node.',
  'change-lacks-leader': 'Changing the voters needs a leader.',
  'change-paused': 'The voters change once the cluster resumes.',
  'newcomer-unreachable': 'The leader cannot reach the new node yet.',
  'starting-spares': 'Spare nodes must start first.',
  'changing-voters': 'The leader is changing the voters.',
  'sending-log': ({ node }, { isOwn }) => `${isOwn ? 'Your node' : node} is sending the log.`,
  'votes-once-caught-up': 'A new node votes only once it has caught up, so that it cannot hold up commits.',
  'both-must-agree': 'The old and the new voters must both agree.',
  'joint-consensus':
    'This is joint consensus: until the change commits, every decision needs a majority of each set.',
  'new-voters': ({ nodes, count }, { isOwn }) =>
    `${isOwn ? 'You are now a voter' : `${summarizeNames(nodes)} ${pluralize(nodes.length, 'is now a voter', 'are now voters')}`}${count === 0 ? '' : `, in place of ${count === 1 ? 'a spare' : `${count} spares`}`}.`,
  'log-kept': 'The narrow grey log entries record the change, and no command is lost.',
  'restarts-soon': (_, context) => `${nameFixed(context)} has fixed members, so a new run will start.`,
  'restarted-empty': (_, context) =>
    `${nameFixed(context)} has fixed members, so it started a new run with empty logs.`,
  'earlier-values-gone': (_, context) =>
    `Only the earlier values are gone: ${nameFixed(context)} has fixed members, so it started a new run.`,
  'situation-restarts-soon': 'Too few nodes remain, so the situation will start over.',
  'situation-restarted': 'The situation has started over with those who are here.',
  'commands-lost': 'Too many voters left at once, so the commands from before then are lost.',
});
