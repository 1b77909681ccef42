import type { ByzantineClaims } from '../../../protocols/claim.js';
import { defineText } from '../../../ui/text/language.js';
import { summarizeNames } from '../../../ui/text/lists.en.js';
import { formatCount, pluralize } from '../../../ui/text/sentence.js';
import type { SentenceContext, Sentences } from './sentences.js';

const behaviours = {
  silent: ['stays silent', 'stay silent'],
  equivocating: ['lies', 'lie'],
  'forge-votes': ['forges votes', 'forge votes'],
  colluding: ['colludes', 'collude'],
  manual: ['is Byzantine', 'are Byzantine'],
} as const;

const conjugate = (
  names: readonly string[],
  isOwn: boolean,
  [one, many]: readonly [string, string],
): string => (isOwn ? `You ${many}.` : `${summarizeNames(names)} ${pluralize(names.length, one, many)}.`);

const listShares = ({ nameShares }: SentenceContext): readonly string[] =>
  nameShares('you').map(
    ({ nodes, values }) =>
      `${values.map((value) => `“${value}”`).join(', ') || 'an empty no-op'} to ${summarizeNames(nodes)}`,
  );

export const byzantineSentences = defineText<Sentences<ByzantineClaims>>('byzantineSentences', {
  byzantine: ({ nodes, strategy }, { isOwn }) => conjugate(nodes, isOwn, behaviours[strategy]),
  'correct-again': ({ node }, { isOwn }) =>
    conjugate([node], isOwn, ['follows the protocol again', 'follow the protocol again']),
  'next-command-shows': 'A Byzantine node breaks the rules. The next command will show the effect.',
  'next-value-shows': 'A Byzantine node breaks the rules. The next value that it sends will show the effect.',
  'harmless-follower': 'Only a leader sends entries, so a follower has nothing to lie about.',
  'needs-colluders': ({ count }) =>
    `The attack starts once ${count} nodes collude, because standard PBFT tolerates fewer.`,
  'may-break': 'A colluding primary can break agreement on the next command.',
  'sent-conflicting': ({ node }, context) =>
    `${context.isOwn ? 'You' : node} sent ${listShares(context).join(', and ')}.`,
  'voted-conflicting': ({ node }, context) =>
    `${context.isOwn ? 'You' : node} sent a vote for ${listShares(context).join(', and for ')}.`,
  'sends-no-votes': ({ nodes }, { isOwn }) => conjugate(nodes, isOwn, ['sends no votes', 'send no votes']),
  'forgery-fails': 'Forged votes fail the signature check, but the forger’s own vote counts.',
  tolerated: ({ needed, of }) => `A quorum needs only ${needed} of ${of} nodes.`,
  'only-one': ({ needed }) => `Only one could get ${needed} votes.`,
  misled: ({ nodes, value }, { isOwn }) =>
    `${isOwn ? 'You' : summarizeNames(nodes)} then got “${value}” from the others.`,
  'leader-replaced': 'A new leader took over after a timeout.',
  stalled: ({ node }) => `It stalled until a view change made ${node} the primary.`,
  'stalled-at-risk': ({ count }) =>
    `It stalled until a view change, which ${count} faulty nodes could have blocked.`,
  lucky: ({ needed, count }) =>
    `It still got ${needed} votes, but ${count} faulty nodes could have stopped it.`,
  unguaranteed: 'Too many faults: nothing is guaranteed.',
  'over-limit': ({ count, needed, of }) =>
    `${of} replicas tolerate ${formatCount(of - needed, 'faulty node')}, not ${count}.`,
  'which-node': 'A correct node never sends conflicting messages (equivocation). Which node is it?',
});
