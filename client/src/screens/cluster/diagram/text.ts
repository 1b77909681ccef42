import { defineText } from '../../../ui/text/language.js';
import { formatCount, formatNumber } from '../../../ui/text/sentence.js';

export const diagramText = defineText('diagram', {
  title: 'Cluster',
  perSecond: (n: number) => `${formatNumber(n)} messages/s`,
  summarised: 'too many to draw individually',
  scenarios: 'Scenarios',
  links: 'Links',
  client: 'client',
  asTable: 'Cluster as a table',
  legend: {
    eager: 'forwards message (eager)',
    lazy: 'announces ID (lazy)',
    firstCopy: 'path of a node’s first copy',
    passive: (name: string) => `${name}’s passive view`,
    lost: 'dropped',
    duplicated: 'duplicated',
    timer: 'timeout',
    votes: { yes: 'vote received', open: 'vote awaited' },
    byzantine: 'Byzantine',
  },
  /** Labels for the message markers that a protocol does not name itself, keyed by `getMarkerName`. */
  markers: {
    'vote-yes': 'vote granted',
    'vote-no': 'vote denied',
    yes: 'accepted',
    no: 'rejected',
    entries: 'data message',
    empty: 'control message',
    snapshot: 'snapshot',
    request: 'client message',
  },
  faults: {
    cut: 'link cut',
    oneWay: 'link cut one way',
    delay: 'slow link',
    drop: 'lossy link',
    duplicate: 'duplicating link',
  },
  lost: {
    cut: 'link cut',
    drop: 'dropped',
    'no-link': 'no link',
    overflow: 'queue full',
    crashed: 'receiver down',
    'stale-run': 'receiver not in this run',
    'no-instance': 'no such process',
    unauthorised: 'sender not authorised',
    invalid: 'invalid',
    forged: 'forged',
  },
  waitingFirst: 'Waiting for the first report from a node.',
});

/** Labels for the network partitions in the cluster view. */
export const partitionsText = defineText('partitions', {
  count: (up: number, of: number) => `${formatNumber(up)} of ${formatNumber(of)}`,
  hasQuorum: 'has quorum',
  noQuorum: 'no quorum',
  /** Describes the partition that the user's own node is in. */
  own: (up: number, of: number, hasQuorum: boolean) =>
    `Network partition: your side has ${up} of ${of} nodes${hasQuorum ? ', a quorum' : ' and no quorum'}.`,
  clients: (count: number) => `+ ${formatCount(count, 'client')}`,
  noQuorumWhy: (needed: number, largest: number) =>
    `The quorum is ${formatNumber(needed)}, but the largest partition has ${formatCount(largest, 'node')} up.`,
});
