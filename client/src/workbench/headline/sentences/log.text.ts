import type { ClaimFields, LogClaims } from '../../../protocols/claim.js';
import { defineText } from '../../../ui/text/language.js';
import { summarizeNames } from '../../../ui/text/lists.en.js';
import { formatCount, pluralize } from '../../../ui/text/sentence.js';
import type { SentenceContext, Sentences } from './sentences.js';

const leads =
  (article: string) =>
  ({ node }: Pick<ClaimFields, 'node'>, { isOwn, terms }: SentenceContext): string =>
    `${isOwn ? 'You are' : `${node} is`} ${article} ${terms.leader}.`;

const isInLogs = ({ count, of, isLowerBound }: Pick<ClaimFields, 'count' | 'of' | 'isLowerBound'>): string =>
  `It is in ${isLowerBound ? 'at least ' : ''}${count} of ${of} logs`;

export const logSentences = defineText<Sentences<LogClaims>>('logSentences', {
  leads: leads('the'),
  'newly-leads': leads('the new'),
  'still-leads': leads('still the'),
  'program-leads': ({ node }, { terms }) => `${node} is the ${terms.leader}.`,
  'program-output': ({ nodes, output, value, of }) =>
    `${nodes.length === of ? 'Every node' : summarizeNames(nodes)} ${output} “${value}”.`,
  'program-reply': ({ node, value }) => `${node} replied “${value}”.`,
  'no-leader': (_, { terms }) => `There is no ${terms.leader}.`,
  'leader-lacks-quorum': (_, { terms }) => `The ${terms.leader} has no quorum.`,
  'stale-leader': ({ node, epoch, otherEpoch }, { terms }) =>
    `${node} is a ${terms.staleLeader} in ${terms.epochLabel(epoch)}, and has not learned of ${terms.epochLabel(otherEpoch)}.`,
  'gave-way': ({ node, epoch, otherEpoch }, { terms }) =>
    `${node} led ${terms.epochLabel(epoch)}, but saw the higher ${terms.epochLabel(otherEpoch)}, gave way and caught up.`,
  'catching-up': ({ nodes }) =>
    `${summarizeNames(nodes)} ${pluralize(nodes.length, 'has', 'have')} yet to catch up with the others.`,
  'caught-up': ({ nodes, other }) =>
    `${summarizeNames(nodes)} ${pluralize(nodes.length, 'follows', 'follow')} ${other} and ${pluralize(nodes.length, 'has', 'have')} caught up.`,
  'nothing-lost': 'No command is lost.',
  repairing: ({ node, nodes }) =>
    `${node} is repairing the ${pluralize(nodes.length, 'log')} of ${summarizeNames(nodes)}.`,
  repaired: ({ nodes }) => `${summarizeNames(nodes)} dropped entries that the leader lacks.`,
  'extra-entries': ({ nodes, other }) =>
    `${summarizeNames(nodes)} ${pluralize(nodes.length, 'keeps', 'keep')} extra entries until ${other} appends one.`,

  submitted: ({ node, value, origin }, { isOwn }) =>
    `${origin === 'lab' ? 'The lab' : isOwn ? 'You' : node} submitted “${value}”.`,
  replicating: (claim) =>
    claim.count < claim.needed
      ? `${isInLogs(claim)}. Committing it needs a quorum of ${claim.needed}.`
      : `${isInLogs(claim)}, but the leader has not confirmed a quorum yet.`,
  'needs-prepares': ({ count }) =>
    `It needs ${formatCount(count, 'more matching PREPARE')} from the backups.`,
  prepared: 'It is prepared, and the replicas exchange COMMITs.',
  stuck: ({ value }) => `“${value}” is stuck at a stale leader.`,
  superseded: ({ node, epoch }, { terms }) =>
    `${node} can’t get a quorum for it, because a majority has moved to ${terms.epochLabel(epoch)}.`,
  committed: ({ node, value, origin }, { isOwn, terms }) =>
    `${{ user: isOwn ? 'Your ' : `${node}’s `, lab: 'The lab’s ', situation: '' }[origin]}“${value}” is ${terms.committed}.`,
  permanent: (claim) => `${isInLogs(claim)}. A quorum of ${claim.needed} makes it permanent.`,
  stored: (claim) => `${isInLogs(claim)}. The quorum is ${claim.needed}.`,
  'voted-once-for': ({ needed, of }) => `A quorum (${needed} of ${of}) voted for it only once.`,
  'voted-twice-for': ({ needed, of }) =>
    `A quorum (${needed} of ${of}) voted for it twice, with PREPARE and then COMMIT.`,
  'chosen-for-slot': 'A quorum accepted it in phase 2, so no other value can be chosen for its slot.',
  'ordered-after': ({ other, otherValue }, { terms }) =>
    `The ${terms.leader} put it right after ${other}’s “${otherValue}”.`,
  forwarded: ({ node, other }) => `${node} has no link to ${other}, so another node forwarded it.`,
  resent: 'The old leader could not commit it, so it was resent to the new one.',
  deduplicated: ({ value }) => `“${value}” was resent, but runs only once.`,
  overwritten: ({ node, value }) => `“${value}” is overwritten in ${node}’s log.`,
  'was-uncommitted': 'That entry was uncommitted, so the new leader overwrote it.',
});
