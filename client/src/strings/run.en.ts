import { formatEntryRange } from '../ui/text/ranges.en.js';
import {
  type EventSentenceFormatters,
  formatCount,
  formatEventField,
  formatNumber,
  pluralize,
} from '../ui/text/sentence.js';
import { authFailuresEn } from './auth-failures.en.js';
import { branchesEn } from './branches.en.js';
import { byzantineEn } from './byzantine.en.js';
import { challengesEn } from './challenges.en.js';
import { clockEn, leasesEn } from './clock.en.js';
import { coordinationEn } from './coordination.en.js';
import { dialogsEn } from './dialogs.en.js';
import { evidenceEn } from './evidence.en.js';
import { narrationEn } from './narration.en.js';
import { offlineEn } from './offline.en.js';
import { chatEn, logViewsEn, panelsEn, singleStepEn, traceGapsEn } from './panels.en.js';
import { partitionsEn } from './partitions.en.js';
import { pollsEn } from './polls.en.js';
import { quizEn } from './quiz.en.js';
import { recordingsEn } from './recordings.en.js';
import { roomSettingsEn } from './room-settings.en.js';
import { safetyEn } from './safety.en.js';
import { proposeEn, submitEn } from './submit.en.js';

/**
 * English text for the screens that show a running protocol. It is loaded lazily, together with those
 * screens.
 */
export const runScreensEn = {
  byzantine: byzantineEn,
  leases: leasesEn,
  coordination: coordinationEn,
  narration: narrationEn,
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
  evidence: evidenceEn,
  notShown: traceGapsEn,
  safety: safetyEn,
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
    restart: 'Restart',
    perSecond: (n: number) => `${formatNumber(n)} messages/s`,
    summarised: 'too many to draw individually',
    scenarios: 'Scenarios',
    more: 'Scenarios',
    tooFew: 'This needs at least three nodes.',
    links: 'Links',
    asTable: 'Cluster as a table',
    legend: {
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

  events: {
    title: 'Events',
    empty: 'No events yet.',
    times: (n: number) => formatCount(n, 'time'),
    sentences: {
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
