import type { ElectionClaims } from '../../../protocols/claim.js';
import { defineText } from '../../../ui/text/language.js';
import { summarizeNames } from '../../../ui/text/lists.en.js';
import { formatCount, formatNumber, pluralize } from '../../../ui/text/sentence.js';
import type { Sentences } from './sentences.js';

export const electionSentences = defineText<Sentences<ElectionClaims>>('electionSentences', {
  'election-timeout': ({ seconds }) =>
    seconds === null
      ? 'Without heartbeats, a node’s election timeout expires and it starts an election.'
      : `Without heartbeats, the first election timeout expires in ${seconds}\u00a0s.`,
  'pre-voting': ({ nodes }) => `${summarizeNames(nodes)} timed out and started PreVote.`,
  'pre-vote-quorum': ({ needed, of }) =>
    `After its election timeout, a node needs ${needed} of ${of} pre-votes to become a candidate.`,
  'timed-out': ({ nodes }) =>
    `${summarizeNames(nodes)} timed out and became ${pluralize(nodes.length, 'a candidate', 'candidates')}.`,
  'vote-quorum': ({ epoch, needed, of }) =>
    `Each node has one vote in term ${formatNumber(epoch)}. A candidate needs a quorum: ${needed} of ${of}.`,
  'became-candidate': ({ node }) => `${node} became a candidate.`,
  'transfer-requested': ({ epoch }) =>
    `The leader sent TimeoutNow to transfer leadership in term ${formatNumber(epoch)}.`,
  're-election': ({ epoch }) =>
    `A returning node had a higher term, so the leader asks to be elected again in term ${formatNumber(epoch)}.`,
  'split-vote': ({ nodes }) => `Split vote: ${summarizeNames(nodes)} divided the votes.`,
  'no-winner': ({ epoch, needed }) =>
    `No candidate can get ${needed} votes in term ${formatNumber(epoch)}. The next node to time out starts a new term.`,
  'vote-refused': ({ node, other }) => `${node} refuses to vote for ${other}, whose log is behind.`,
  'failed-elections': ({ count, needed }) =>
    `${count} terms have had no leader. A candidate needs ${needed} votes before any node times out again.`,
  'isolated-candidates': ({ nodes, epoch }) =>
    `Other nodes still have a quorum. Without one, ${summarizeNames(nodes)} ${pluralize(nodes.length, 'keeps', 'keep')} timing out and ${pluralize(nodes.length, 'is', 'are')} now in term ${formatNumber(epoch)}.`,
  'removed-candidate': ({ node }) =>
    `${node} missed its removal and keeps deposing leaders. Crash it, or run with CheckQuorum.`,
  // The page may have missed some of the votes.
  'won-term': ({ node, epoch, count, needed, of }) =>
    `${node} asked for votes, and won term ${formatNumber(epoch)} with ${count >= needed ? `${count} of ${of}` : 'a quorum'}.`,
  'won-with-no-op': ({ node, epoch }) =>
    `${node} won term ${formatNumber(epoch)}, and appended a no-op: an empty entry that commits the earlier ones.`,
  'lost-quorum': ({ node }) => `${node} lost contact with a quorum and stepped down (CheckQuorum).`,
  'saw-higher-term': ({ node, other }) =>
    `${node} saw a higher term (election number) from ${other} and had to step down.`,
  'handed-over': ({ node, other }) => `${node} handed the leadership over to ${other}.`,
  succeeded: ({ node, epoch, nodes: [behind] }) =>
    `${behind === undefined ? '' : `${behind} lost with an outdated log. `}${node} won term ${formatNumber(epoch)}.`,

  'ballot-timeout': ({ seconds }) =>
    seconds === null
      ? 'The first node to time out starts phase 1 (prepare) with a higher ballot.'
      : `The first node times out in ${seconds}\u00a0s, and starts phase 1 with a higher ballot.`,
  'promise-quorum': ({ epoch, needed, of }) =>
    `Ballot ${formatNumber(epoch)} needs promises from a quorum: ${needed} of ${of}.`,
  'blocked-proposer': ({ node, needed }) =>
    `${node} cannot collect ${needed} promises while these faults last.`,
  'rejected-proposer': ({ node, other }) =>
    `${node} tries to take over, but nodes that still get ${other}’s heartbeats refuse.`,
  'won-ballot': ({ node, epoch }) =>
    `${node} asked with ballot ${formatNumber(epoch)}, and a quorum promised to reject any lower ballot.`,

  'leader-timeout': ({ seconds }) =>
    seconds === null
      ? 'A node that loses its leader votes for the node with the most up-to-date history.'
      : `Without heartbeats, a follower times out in ${seconds}\u00a0s and votes for a new leader.`,
  discovery: ({ node }) => `Discovery: ${node} is the prospective leader.`,
  'discovery-quorum': ({ needed, of }) =>
    `A quorum (${needed} of ${of}) must accept the prospective leader’s new epoch.`,
  synchronization: ({ node }) => `Synchronization: ${node} sends its history.`,
  'synchronization-quorum': ({ epoch, needed, of }) =>
    `Epoch ${formatNumber(epoch)} starts once a quorum (${needed} of ${of}) has its leader’s history.`,
  'blocked-election': ({ nodes }) =>
    `No election can succeed while the votes go to a node without links to a quorum: ${summarizeNames(nodes)}.`,
  'won-by-history': ({ node }) =>
    `A majority chose ${node}, because none of them has a newer log. Node ids break ties.`,

  'view-timeout': ({ seconds }) =>
    seconds === null
      ? 'The backups replace a primary only when a submitted command times out.'
      : `In ${seconds}\u00a0s, a backup asks for a new primary.`,
  'view-change': ({ count }) =>
    `View change: ${formatCount(count, 'replica wants', 'replicas want')} a new primary.`,
  'view-change-quorum': ({ epoch, needed, of }) =>
    `View ${formatNumber(epoch)} needs VIEW-CHANGE from a quorum (${needed} of ${of}), then a NEW-VIEW.`,
  'lone-view-change': ({ nodes }, { isOwn }) =>
    `${isOwn ? 'Your node' : summarizeNames(nodes)} timed out alone, and can’t vote until the others also replace the primary.`,
  'first-view': ({ count, of }) =>
    `A view is one primary’s turn to order the commands. ${of} replicas tolerate ${formatCount(count, 'Byzantine node')}, which may send anything.`,
  'won-view': ({ node, epoch }) => `A view change made ${node} the primary of view ${formatNumber(epoch)}.`,
});
