import type { PaxosClaims } from '../../../protocols/claim.js';
import { defineText } from '../../../ui/text/language.js';
import { formatNumber, pluralize } from '../../../ui/text/sentence.js';
import type { Sentences } from './sentences.js';

export const paxosSentences = defineText<Sentences<PaxosClaims>>('paxosSentences', {
  'nothing-chosen': 'No value is chosen yet.',
  'any-may-propose': 'Any node may propose a value. Paxos must choose only one, and never change it.',
  'silent-proposer': 'A silent node sends nothing, not even its own proposal.',
  'no-proposer': 'No proposer is active. The next one asks a quorum what it has accepted.',
  prepares: ({ node }) => `Phase 1: ${node} sends Prepare.`,
  'prepares-higher': ({ node, other }) => `Phase 1: ${node} prepares a higher ballot than ${other}.`,
  promised: ({ count, of, epoch }) =>
    `${count} of ${of} acceptors ${pluralize(count, 'has', 'have')} promised to reject ballots below ${formatNumber(epoch)}.`,
  'sends-accept': ({ node }) => `Phase 2: ${node} sends Accept.`,
  proposes: ({ node, value }) => `Phase 2: ${node} proposes “${value}”.`,
  'must-propose': ({ node, value }) => `Phase 2: ${node} must propose “${value}”.`,
  acceptances: ({ count, needed, of }) =>
    count < needed
      ? `${count} of ${of} acceptors ${pluralize(count, 'has', 'have')} accepted it. The quorum is ${needed}.`
      : `${count} of ${of} acceptors have accepted it: a quorum, but no node has learned that yet.`,
  'may-be-chosen': ({ count, of }) =>
    `A promise reported it as accepted, so it may already be chosen. Accepted now by ${count} of ${of}.`,
  accepted: ({ value }) => `“${value}” has been accepted.`,
  chosen: ({ node, value, origin }) =>
    `${{ user: `${node}’s `, lab: 'The lab’s ', situation: '' }[origin]}“${value}” is chosen.`,
  'quorum-accepted': 'A quorum accepted it in phase 2.',
  'majority-accepted': ({ count, of }) =>
    `${count} of ${of} accepted it: a majority. Later proposers ask a majority first, so they must adopt it.`,
  outbid: ({ node, epoch, other, otherEpoch }) =>
    `${node}’s ballot ${formatNumber(epoch)} beat ${other}’s ${formatNumber(otherEpoch)}: acceptors reject lower ballots.`,
  'too-late': ({ node, epoch, value }) =>
    `${node}’s higher ballot ${formatNumber(epoch)} came too late: a quorum had already accepted “${value}”.`,
  adopted: ({ node }) =>
    `${node} had a higher ballot, but had to propose this value too, because a node had already accepted it.`,
  inherited: ({ node }) =>
    `${node} had to propose it, because no promise reported a value from a higher ballot.`,
});
