import type { ClaimFields, ClusterClaims } from '../../../protocols/claim.js';
import { defineText } from '../../../ui/text/language.js';
import { summarizeNames } from '../../../ui/text/lists.en.js';
import { formatNumber, pluralize } from '../../../ui/text/sentence.js';
import type { SentenceContext, Sentences } from './sentences.js';

const about =
  (one: string, many: string) =>
  ({ nodes }: Pick<ClaimFields, 'nodes'>, { isOwn }: SentenceContext): string =>
    `${isOwn ? 'Your node' : summarizeNames(nodes)} ${pluralize(nodes.length, one, many)}.`;

const linksOf = ([one, other]: readonly string[]): string =>
  other === undefined ? `${one === undefined ? 'All' : `${one}’s`} links are` : `The link ${one}–${other} is`;

/** These stand in for a question that a situation lacks. */
const questions = {
  raft: 'Who can become the leader?',
  paxos: 'Which value can be chosen?',
  zab: 'Whose history will the cluster adopt?',
  other: 'What will happen?',
};

export const clusterSentences = defineText<Sentences<ClusterClaims>>('clusterSentences', {
  crashed: about('has crashed', 'have crashed'),
  unresponsive: about('is not responding', 'are not responding'),
  left: about('has left', 'have left'),
  restarted: about('has restarted', 'have restarted'),
  'disk-lost': about('has lost its disk', 'have lost their disks'),
  'state-forgotten': ({ nodes }, { isOwn }) =>
    `${isOwn ? 'Your node' : summarizeNames(nodes)} restarted without anything that it had stored or acknowledged.`,
  back: about('is back', 'are back'),
  isolated: about('is isolated', 'are isolated'),
  partitions: ({ count }) => `The network has ${count} partitions.`,
  'one-way-cut': ({ node, other }) => `${node} can’t reach ${other}.`,
  'link-cut': ({ node, other }) => `${linksOf([node, other])} cut.`,
  'links-cut': 'Some links are cut.',
  healed: 'The network has healed.',
  'slow-links': ({ nodes }) => `${linksOf(nodes)} slow.`,
  'lossy-links': ({ nodes }) => `${linksOf(nodes)} lossy.`,
  'duplicating-links': ({ nodes }) => `${linksOf(nodes)} duplicating messages.`,
  'skewed-clock': ({ node }) => `${node}’s clock is skewed.`,
  'fault-cleared': 'A fault is cleared.',

  'all-down': 'All nodes are down.',
  'safe-on-disk': ({ count }, { terms }) =>
    `${formatNumber(count)} ${terms.committed} ${pluralize(count, 'command is', 'commands are')} safe on disk.`,
  running: ({ count, of }) => `${count} of ${of} nodes are running.`,
  'quorum-present': ({ count, needed, of }) =>
    `A quorum is ${needed} of ${of} nodes, and ${count} ${pluralize(count, 'takes', 'take')} part.${count === needed ? ' There is no node to spare.' : ''}`,
  'quorum-size': ({ needed, of }) => `Every decision needs a quorum: ${needed} of ${of} nodes.`,
  'too-many-faults': ({ waiting }) =>
    `Too many faults: ${waiting === null ? 'there is no quorum' : `“${waiting}” must wait`}.`,
  remaining: ({ nodes, count }) =>
    `Without ${summarizeNames(nodes)}, ${count} ${pluralize(count, 'remains', 'remain')}.`,
  'no-side': ({ waiting }) =>
    waiting === null ? 'No side has a quorum.' : `No quorum: “${waiting}” must wait.`,
  'largest-side': ({ count }) => `The largest side has ${count}.`,
  'sparse-votes': ({ needed }) =>
    `Too few votes get through: ${needed} replicas must each collect ${needed}.`,
  minority: ({ node }, { isOwn }) => `${isOwn ? 'You' : node} can’t reach a quorum.`,
  'this-side': ({ count }) => `This side has ${count}.`,
  'asleep-or-offline':
    'Either the other devices are asleep, or this one is offline. Silence does not show which.',

  connecting: 'Connecting to the other nodes…',
  'awaiting-reports': ({ nodes }) =>
    `Waiting for ${pluralize(nodes.length, 'a report', 'reports')} from ${summarizeNames(nodes)}…`,
  starting: ({ protocol }) => `Starting the nodes for ${protocol}…`,
  stopped: 'The run has stopped.',
  'timeline-stays': 'Its events stay on the timeline until another run starts.',
  paused: 'The cluster is paused.',
  question: ({ topic }) => questions[topic],
  'typed-question': ({ question }) => question,
  'starts-crashed': ({ nodes }) =>
    `${summarizeNames(nodes)} ${pluralize(nodes.length, 'has', 'have')} crashed.`,
  'you-are': ({ node }) => `You are ${node}.`,
  poll: ({ text }) => text,
});
