import { defineText } from '../../ui/text/language.js';
import { summarizeNames } from '../../ui/text/names.en.js';
import { formatCount, formatNumber, pluralize } from '../../ui/text/sentence.js';

/** Joins up to two node names into one string. A longer list becomes a count of nodes. */
function shortNames(names: readonly string[]): string {
  return names.length > 2 ? `${formatNumber(names.length)} nodes` : names.join(', ');
}

/**
 * Sentences that narrate a run of a replicated log protocol. Callers pass node names and commands
 * already formatted for display.
 */
export const narrationText = defineText('narration', {
  title: 'Narration',
  time: 'Timeline',
  joinedCount: (count: number) => `${formatNumber(count)} joined`,
  now: 'now',
  past: 'past',
  projectorShowsPast: 'The projector is showing the past.',
  earlier: (count: number) => formatCount(count, 'earlier event'),
  later: (count: number) => `${formatNumber(count)} later`,
  before: 'Back',
  nothingBefore: 'Nothing has happened yet.',
  isNow: 'You are viewing the present.',
  slowly: 'Replay slowly',
  /** Short labels for timeline events. */
  timeline: {
    partitioned: (names: readonly string[]) => `partition: ${shortNames(names)}`,
    parts: (count: number) => `${count} partitions`,
    link: (from: string, to: string, isBoth: boolean) => `${from} ${isBoth ? '↔' : '→'} ${to} cut`,
    links: 'links cut',
    connected: 'network healed',
  },
  /** Headlines for network partitions and cut links. */
  cut: {
    healed: 'The network has healed.',
    healedWhy: 'No link is cut any more.',
    partitioned: (names: readonly string[]) =>
      `Network partition: ${summarizeNames(names)} ${pluralize(names.length, 'is', 'are')} isolated.`,
    ownPartitioned: 'Network partition: your node is isolated.',
    partitionedWhy: 'No messages cross the partition in either direction.',
    parts: (count: number) => `The network has ${count} partitions.`,
    partsWhy: 'No messages get from one partition to another.',
    oneWay: (from: string, to: string) => `${from} can’t reach ${to}.`,
    oneWayWhy: (from: string, to: string) =>
      `${to} can still reach ${from}: the link is cut in one direction only.`,
    link: (from: string, to: string) => `The link between ${from} and ${to} is cut.`,
    linkWhy: 'All other nodes can still reach both.',
    from: (node: string, reached: number, others: number) =>
      reached === 0
        ? `${node} can’t reach any other node.`
        : `${node} reaches only ${reached} of ${others} other nodes.`,
    fromWhy: 'The cut is in one direction only: it still receives messages.',
    links: 'Some links are cut.',
    linksWhy: 'Some nodes can’t reach each other directly, but no node is isolated.',
  },
  noQuorum: (needed: number) => `No quorum: no side of the partition has ${needed} running nodes.`,
  violatedAfter: (cause: string) => `Safety violated. ${cause}`,
  silentWhy: 'The other nodes cannot distinguish a crashed node from a slow one.',
  leaderInMinorityWhy: (needed: number, of: number) =>
    `Its partition has no quorum, which takes ${needed} of ${of}. Submit a command on each side.`,
  connecting: { text: 'Connecting to the other nodes…', why: '' },
  stopped: { text: 'The run has stopped.', why: 'Its events stay on the timeline until another run starts.' },
  toEnd: 'Skip to end',
  end: 'End',
});

/** Sentences about the user's latest command. */
export const ownCommandText = defineText('ownCommand', {
  submitted: (command: string) => `You submitted “${command}”.`,
  paused: (command: string) => `Your “${command}” is waiting, because the cluster is paused.`,
  slowNetwork: (command: string, times: number) =>
    `Your “${command}” is waiting for a slow network. Timeouts are now ${times}× as long.`,
  waiting: {
    'no-majority': (command: string) =>
      `Your “${command}” is waiting, because too few nodes are up for a quorum.`,
    partitioned: (command: string) => `Your “${command}” is waiting, because your node can’t reach a quorum.`,
    'no-leader': (command: string, leader: string) => `Your “${command}” is waiting for a new ${leader}.`,
  },
  failed: (command: string, reason: string) => `Your “${command}” got no result. ${reason}`,
  chosen: (value: string) => `“${value}” is chosen.`,
  notChosen: (own: string, by: string, value: string) => `${by}’s “${value}” is chosen, not your “${own}”.`,
  returned: (command: string, value: string) => `Your “${command}” returned “${value}”.`,
  notFound: (command: string) => `Your “${command}” found nothing.`,
  upToDate: 'Your next read will see all earlier writes.',
  mismatch: (value: string) => `Nothing was swapped, because the value is “${value}”.`,
  noSpace: {
    'quota-exceeded': 'Nothing was written, because your share of the store is full.',
    full: 'Nothing was written, because the store is full.',
  },
});
