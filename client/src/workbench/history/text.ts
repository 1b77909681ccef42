import { defineText } from '../../ui/text/language.js';
import { formatEntryRange, summarizeNames } from '../../ui/text/lists.en.js';
import { formatCount } from '../../ui/text/sentence.js';

/** The list of a run's earlier outcomes. Callers pass names and commands already marked up. */
export const historyText = defineText('history', {
  title: 'So far',
  hint: '▶ replays a line slowly',
  replay: 'Replay',
  empty: 'Nothing has happened yet.',
  elected: (node: string, leader: string, epoch: string) => `${node} became the ${leader} of ${epoch}.`,
  crashed: (names: readonly string[]) => `${summarizeNames(names)} crashed.`,
  silent: (names: readonly string[]) => `${summarizeNames(names)} stopped responding.`,
  left: (names: readonly string[]) => `${summarizeNames(names)} left the cluster.`,
  restarted: (node: string) => `${node} restarted.`,
  diskLost: (node: string) => `${node} restarted with an empty disk.`,
  crashedAndRestarted: (node: string) => `${node} crashed and restarted.`,
  joined: (node: string) => `${node} joined as a voter.`,
  byzantine: {
    silent: (node: string) => `${node} started withholding messages.`,
    equivocating: (node: string) => `${node} started lying.`,
    'forge-votes': (node: string) => `${node} started forging votes.`,
    colluding: (node: string) => `${node} started colluding.`,
  },
  disputed: (word: string) => `Some nodes received “${word}”, but others got something else.`,
  reconnected: (node: string) => `${node} came back.`,
  partitioned: (names: readonly string[]) =>
    `A partition separated ${summarizeNames(names)} from the others.`,
  parts: (count: number) => `The network split into ${count} partitions.`,
  link: (from: string, to: string) => `The link between ${from} and ${to} was cut.`,
  oneWay: (from: string, to: string) => `The link from ${from} to ${to} was cut.`,
  links: 'Some links were cut.',
  healed: 'The network healed.',
  commands: (count: number) => `The cluster decided on ${formatCount(count, 'command')}.`,
  truncated: (node: string, first: number, last: number) =>
    `${node} dropped ${formatEntryRange(first, last)} to match the leader’s log.`,
  retried: (word: string) => `“${word}” was sent again.`,
  deduplicated: (word: string) => `The second “${word}” was skipped as a duplicate.`,
  executedAgain: (word: string) => `The second “${word}” was executed too.`,
  equivocation: (leader: string) => `The ${leader} sent conflicting proposals.`,
  prepared: (node: string, epoch: string) => `${node} sent Prepare for ${epoch}.`,
  proposed: (node: string, value: string) => `${node} proposed “${value}”.`,
  bound: (node: string, value: string) => `${node} had to propose “${value}”, which was already accepted.`,
  broadcast: (node: string, text: string) => `${node} broadcast “${text}”.`,
  broadcasts: (count: number) => `${formatCount(count, 'message')} were broadcast.`,
  deliveredByAll: (text: string) => `Every running node delivered “${text}”.`,
});
