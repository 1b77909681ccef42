import { summarizeNames } from '../ui/text/names.en.js';
import {
  type EventSentenceFormatters,
  formatCount,
  formatEventField,
  formatNumber,
  getNodeNamesFromField,
  getReportingNodeNames,
  pluralize,
} from '../ui/text/sentence.js';
import { authFailuresEn } from './auth-failures.en.js';
import { branchesEn } from './branches.en.js';
import { broadcastNarrationEn } from './broadcast-narration.en.js';
import { byzantineEn } from './byzantine.en.js';
import { challengesEn } from './challenges.en.js';
import { clockEn, leasesEn } from './clock.en.js';
import { coordinationEn } from './coordination.en.js';
import { dialogsEn } from './dialogs.en.js';
import { divergenceEn } from './divergence.en.js';
import { evidenceEn } from './evidence.en.js';
import { narrationEn } from './narration.en.js';
import { offlineEn } from './offline.en.js';
import {
  broadcastStateFieldsEn,
  chatEn,
  deliveriesEn,
  logViewsEn,
  panelsEn,
  singleStepEn,
  traceGapsEn,
} from './panels.en.js';
import { partitionsEn } from './partitions.en.js';
import { ballotsEn, proposeEn } from './paxos.en.js';
import { paxosNarrationEn } from './paxos-narration.en.js';
import { pollsEn } from './polls.en.js';
import { pbftSequenceTableEn, protocolTextEn } from './protocol-text.en.js';
import { quizEn } from './quiz.en.js';
import { recordingsEn } from './recordings.en.js';
import { roomSettingsEn } from './room-settings.en.js';
import { safetyEn } from './safety.en.js';
import { submitEn } from './submit.en.js';
import { protocolTextOverridesEn } from './variants.en.js';

export const formatEntryRange = (first: number, last: number): string =>
  first === last ? `entry ${formatNumber(last)}` : `entries ${formatNumber(first)} to ${formatNumber(last)}`;

/**
 * English text for the screens that show a running protocol. It is loaded lazily, together with those
 * screens.
 */
export const runScreensEn = {
  protocolText: protocolTextEn,
  variants: protocolTextOverridesEn,
  sequences: pbftSequenceTableEn,
  ballots: ballotsEn,
  byzantine: byzantineEn,
  leases: leasesEn,
  coordination: coordinationEn,
  narration: narrationEn,
  paxosNarration: paxosNarrationEn,
  broadcastNarration: broadcastNarrationEn,
  polls: pollsEn,
  submit: submitEn,
  partitions: partitionsEn,
  overlay: dialogsEn,
  challenges: challengesEn,
  quiz: quizEn,
  recordings: recordingsEn,
  branches: branchesEn,

  results: logViewsEn,
  panels: panelsEn,
  deliveries: deliveriesEn,
  broadcastDetail: broadcastStateFieldsEn,
  evidence: evidenceEn,
  notShown: traceGapsEn,
  safety: safetyEn,
  divergence: divergenceEn,
  offline: offlineEn,
  serverOffline: {
    connected:
      'The server is offline. Connected tabs keep running: leave this tab open and do not reload it.',
    isolated:
      'The server is offline, and this tab cannot reach the others without it. Leave it open: it reconnects when the server is back.',
  },
  authFailures: authFailuresEn,
  roomSettings: roomSettingsEn,
  chat: chatEn,
  propose: proposeEn,
  step: singleStepEn,

  roles: {
    follower: 'follower',
    'pre-candidate': 'pre-candidate',
    candidate: 'candidate',
    leader: 'leader',
    primary: 'primary',
    backup: 'backup',
    'view-change': 'view change',
    learner: 'learner',
    client: 'client',
    member: 'member',
    preparing: 'phase 1: prepare',
    proposing: 'phase 2: accept',
    acceptor: 'acceptor',
    proposer: 'proposer',
    looking: 'election',
    'prospective-leader': 'prospective leader',
    leading: 'leader',
    following: 'follower',
    observing: 'observer',
  } as { readonly [role: string]: string },
  membershipStatus: {
    learner: 'learner, no vote yet',
    joining: 'becoming a voter',
    leaving: 'leaving the voters',
  },
  membership: {
    button: 'Membership',
    title: 'Membership and leader',
    transferLeadership: (name: string) => `Make ${name} leader`,
    removeVoter: (name: string) => `Remove voter ${name}`,
    replace: (offline: string, next: string) => `Replace ${offline} with ${next}`,
    addVoter: (name: string) => `Add voter ${name}`,
    alreadyLeader: (name: string) => `${name} is already the leader.`,
    tooFew: (n: number) => `At least ${n} voters are needed to tolerate a crash.`,
    tooMany: (n: number) => `The maximum is ${n} voters.`,
    changing: 'A membership change is in progress.',
    catchingUp: (names: string) => `Waiting for ${names} to catch up with the log before voting.`,
    cancel: 'Cancel',
    jointConsensus: 'Joint consensus: decisions need a majority of both the old and the new voters.',
    allVote: 'Every tab is a voter. Tabs that join later are listed here.',
    majorityGone: (here: number, all: number) =>
      `${here} of ${all} voters ${pluralize(here, 'is', 'are')} online, and nothing commits without a quorum. Reopen the closed tabs. Only if they are permanently lost:`,
    unsafeRecovery: 'Recover from the remaining nodes (unsafe)',
    recovered: (name: string, last: number, committed: number) =>
      `Unsafe recovery: this run continues from ${name}’s log, which ended at entry ${last}. Any later commits are lost` +
      (committed < last
        ? `, and ${formatEntryRange(committed + 1, last)} may not have been committed.`
        : '.'),
  },

  cluster: {
    title: 'Cluster',
    noteBroadcast: 'number: messages delivered',
    crashMidBroadcast: 'Crash sender mid-broadcast',
    crashMidBroadcastTitle:
      'Your node broadcasts a message and crashes after reaching only some of the others',
    crashMidBroadcastMessage: 'hello',
    restart: 'Restart',
    perSecond: (n: number) => `${formatNumber(n)} messages/s`,
    summarised: 'too many to draw individually',
    scenarios: 'Scenarios',
    more: 'Scenarios',
    partitionMinority: 'Partition the leader into a minority',
    splitVote: 'Cause a split vote',
    tooFew: 'This needs at least three nodes.',
    links: 'Links',
    asTable: 'Cluster as a table',
    legend: {
      broadcast: 'data message',
      control: 'control message',
      eager: 'forwards message (eager)',
      lazy: 'announces ID (lazy)',
      passive: (name: string) => `${name}’s passive view`,
      yes: 'accepted',
      no: 'rejected',
      lost: 'dropped',
      byzantine: 'Byzantine',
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
  },

  logs: {
    promised: (ballot: number) => `≥ ${formatNumber(ballot)}`,
    promisedLong: (ballot: number) => `promised to reject ballots below ${formatNumber(ballot)}`,
    promises: '≥ promised ballot',
    solid: 'solid: committed',
    dashed: 'dashed: uncommitted',
    applied: 'applied',
    matches: 'match index',
    next: 'next index',
    own: 'this tab’s command',
    entry: (index: number, epoch: string) => `Entry ${formatNumber(index)}, ${epoch}`,
    held: (n: number, of: number) => `in ${formatNumber(n)} of ${formatNumber(of)} logs`,
    command: (command: string) => `${command} (this tab’s command)`,
    unknown: 'not this tab’s command',
    choose: 'Click an index to follow that entry.',
    follow: (index: number) => `Follow entry ${formatNumber(index)}`,
    empty: 'No entries yet.',
    fold: (first: number, last: number) => `${formatEntryRange(first, last)} collapsed`,
    compacted: 'in the snapshot',
    cell: (index: number, epoch: string, state: string) => `entry ${index}, ${epoch}, ${state}`,
    committed: 'committed',
    uncommitted: 'uncommitted',
  },

  events: {
    title: 'Events',
    empty: 'No events yet.',
    times: (n: number) => formatCount(n, 'time'),
    sentences: {
      'role:leader': (me, d) => `${me} became the leader of term ${formatEventField(d, 'epoch')}.`,
      'role:candidate': (me, d) =>
        `${me} became a candidate in term ${formatEventField(d, 'epoch')} and sent RequestVote.`,
      'role:pre-candidate': (me) => `${me} timed out and started a trial election (PreVote).`,
      'role:follower': (_, d, name) => {
        const names = getNodeNamesFromField(d, 'nodes', name);
        const follow = pluralize(names.length, 'follows', 'follow');
        return `${summarizeNames(names)} ${follow} ${name(formatEventField(d, 'leader'))} in term ${formatEventField(d, 'epoch')}.`;
      },
      'role:primary': (me, d) => `${me} is the primary of view ${formatEventField(d, 'epoch')}.`,
      'role:backup': (_, d, name) =>
        `${summarizeNames(getNodeNamesFromField(d, 'nodes', name))}: ${name(formatEventField(d, 'leader'))} is the primary of view ${formatEventField(d, 'epoch')}.`,
      'slot:pre-prepared': (me, d, name) =>
        `${summarizeNames(getReportingNodeNames(me, d, name))} accepted the PRE-PREPARE for sequence number ${formatEventField(d, 'sequence')}, digest ${formatEventField(d, 'digest')}.`,
      'slot:prepared': (me, d, name) =>
        `Sequence number ${formatEventField(d, 'sequence')} is prepared on ${summarizeNames(getReportingNodeNames(me, d, name))}: a quorum of ${formatEventField(d, 'quorum')} agrees on digest ${formatEventField(d, 'digest')}.`,
      'slot:executed': (me, d, name) =>
        `${summarizeNames(getReportingNodeNames(me, d, name))} committed and executed sequence number ${formatEventField(d, 'sequence')}, with ${formatCount(Number(d['quorum']), 'COMMIT')}.`,
      crashed: (me) => `${me} crashed. Its disk is intact.`,
      started: (me) => `${me} started with an empty disk.`,
      restarted: (me) => `${me} restarted and recovered from its disk.`,
      stopped: (me) => `${me} stopped.`,
      'snapshot:taken': (me, d) => `${me} took a snapshot up to entry ${formatEventField(d, 'index')}.`,
      'snapshot:sent': (me, d, name) => `${me} sent its snapshot to ${name(formatEventField(d, 'peer'))}.`,
      'snapshot:installed': (me, d) =>
        `${me} installed a snapshot up to entry ${formatEventField(d, 'index')}.`,
      'snapshot:rejected': (me) => `${me} rejected a snapshot.`,
    } as EventSentenceFormatters,
    /**
     * The fallback text for an event type that has no translation. It shows the node's name (`me`) and the
     * event's raw code and data.
     */
    unknown: (me: string, code: string, data: string) => `${me}: ${code}${data === '' ? '' : ` (${data})`}`,
  },

  time: {
    clock: (pace: string) => `cluster time, ${pace}`,
    now: 'now',
    sampled: (shown: number, all: number) => `${formatNumber(shown)} of ${formatNumber(all)} shown`,
    label: 'Recent messages between the nodes; time runs downwards',
    legend: '① = events at this time',
    hint: 'Point at a line to read its message. A circled number counts the node’s events at that time.',
  },

  inspector: {
    title: 'Node',
    choose: 'Select a node.',
    digest: 'store digest',
    /** Labels for protocol-specific state fields, keyed by the fields' names in the protocols' papers. */
    detail: {
      votedFor: 'votedFor',
      durableIndex: 'on disk up to',
      snapshotIndex: 'snapshot up to',
      pendingRequests: 'pending requests',
    } as { readonly [field: string]: string },
    waiting: (name: string) => `Pending at ${name}`,
    nothingPending: 'No pending messages or timers.',
    details: 'Full state',
    count: (n: number) => formatCount(n, 'message'),
    more: (n: number) => `and ${formatNumber(n)} more`,
    from: (name: string) => `from ${name}`,
    carries: (n: number) => (n === 0 ? 'heartbeat' : formatCount(n, 'entry', 'entries')),
    left: (left: string, all: string) => `${left} of ${all} left`,
    faultsFor: (name: string) => `Faults for ${name}`,
  },

  timers: {
    election: 'election timeout',
    heartbeat: 'heartbeat',
    commit: 'commit notice',
    retry: 'retry',
    view: 'view change timer',
    status: 'status timer',
    fetch: 'state fetch',
    ballot: 'ballot timer',
    ask: 'query timer',
    forward: 'forward timer',
    request: 'request timeout',
  } as { readonly [timer: string]: string },

  faults: {
    clock: clockEn,
    crash: 'Crash',
    restart: 'Restart',
    isolate: 'Isolate',
    cutLink: 'Cut a link…',
    marks: { cut: 'link cut', delay: 'delayed', drop: 'drops messages' },
    slow: (by: string) => `Delay ${by}`,
    drop: (percent: number) => `Drop ${percent}%`,
    to: 'Link to',
    slowTitle: 'Delays messages to and from this node',
    dropTitle: 'Drops 30% of the messages to and from this node',
    titles: { cut: 'Cut', drop: 'Drop', delay: 'Delay', duplicate: 'Duplicate' },
    active: 'Active faults',
    tabs: (n: number) => formatCount(n, 'tab'),
    affected: (n: number) => (n === 0 ? 'no messages affected yet' : `${formatCount(n, 'message')} affected`),
    isCrashed: 'This node has crashed.',
    hasLeft: 'This node has left the room.',
    tabClosed: 'This node’s tab is closed. Reopen the tab to restart it.',
    alreadyCut: 'This node is already isolated.',
    notYours: 'Only the host can crash another tab’s node.',
    notAllowed: 'The host does not allow students to crash their nodes.',
  },

  command: {
    title: (name: string) => `Submit a command via ${name}`,
    ask: 'Submit a command',
    placeholder: 'put /class/a 42',
    send: 'Submit',
    help: 'put, get, delete, list, cas /path old new, say hello',
    helpLong:
      'put /class/a 42 · get /class/a · cas /class/a 42 43 · delete /class/a · list /class · sync: the next read sees all earlier writes · say hello: atomic broadcast, in log order',
    pending: {
      paused: 'pending: cluster paused',
      'no-majority': 'pending: no quorum',
      'on-its-way': 'in flight',
    },
    entry: (index: number) => `entry ${formatNumber(index)}`,
    notFound: 'not found',
    deleted: 'deleted',
    didNotExist: 'did not exist',
    upToDate: 'up to date',
    mismatch: (value: string) => `not swapped: the value is ${value}`,
    empty: '(empty)',
    problems: {
      empty: 'Enter a command, such as put /class/a 42.',
      unknown: 'Start with put, get, delete, cas, list, sync or say.',
      path: 'Add a path, such as /class/a.',
      value: 'put needs a value: put /class/a 42.',
      cas: 'cas needs the old value and the new value: cas /class/a 42 43.',
      extra: 'Remove the text after the path.',
      number: 'This number has too many digits to store exactly. Put it in quotes: "123".',
    },
  },

  myNode: {
    whereAmI: 'Find my node',
    whereDone: 'Look at the projector.',
    learner: 'You are a learner',
    learnerText: 'You become a voter once your log has caught up with the leader’s.',
    member: 'You are a member',
    memberText: 'You broadcast messages to the group, and deliver the messages that you receive.',
    client: 'You are a client',
    clientText: 'You don’t vote. You submit commands, and the cluster replicates them.',
    voters: 'Voters',
    crashed: 'Your node has crashed',
    crashedText: 'Its memory is lost, but its disk is intact. Restart it to see what it recovers.',
    nothing: 'Nothing is running',
    nothingText: (host: string) => `Waiting for ${host} to start.`,
    inbox: 'My inbox',
    faults: 'Faults for my node',
  },
};

export type RunStrings = typeof runScreensEn;
