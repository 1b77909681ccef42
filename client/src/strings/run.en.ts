import { apartEn } from './apart.en.js';
import { beNodeEn } from './be-node.en.js';
import { branchesEn } from './branches.en.js';
import { broadcastStoryEn } from './broadcast-story.en.js';
import { clockEn, leasesEn } from './clock.en.js';
import { costsEn } from './costs.en.js';
import { decisionStoryEn } from './decision-story.en.js';
import { evidenceEn } from './evidence.en.js';
import { exercisesEn } from './exercises.en.js';
import { goneEn } from './gone.en.js';
import { islandsEn } from './islands.en.js';
import { broadcastDetailEn, chatEn, deliveriesEn, notShownEn, panelsEn, recordEn, stepEn } from './lab.en.js';
import { liesEn } from './lies.en.js';
import { and } from './names.en.js';
import { overlayEn } from './overlay.en.js';
import { ballotsEn, proposeEn } from './paxos.en.js';
import { protocolWordsEn, sequencesEn } from './protocol-words.en.js';
import { questionsEn } from './questions.en.js';
import { recordingsEn } from './recordings.en.js';
import { rulesEn } from './rules.en.js';
import { safetyEn } from './safety.en.js';
import { sayEn } from './say.en.js';
import { type Notes, namesIn, num, sayers, text } from './sentence.js';
import { storyEn } from './story.en.js';
import { togetherEn } from './together.en.js';
import { unprovenEn } from './unproven.en.js';

export const entries = (first: number, last: number): string =>
  first === last ? `entry ${num(last)}` : `entries ${num(first)} to ${num(last)}`;

/** What only the screens of a run say, in English. It is loaded with them. */
export const runEn = {
  words: protocolWordsEn,
  sequences: sequencesEn,
  ballots: ballotsEn,
  lies: liesEn,
  leases: leasesEn,
  together: togetherEn,
  story: storyEn,
  decisionStory: decisionStoryEn,
  broadcastStory: broadcastStoryEn,
  questions: questionsEn,
  say: sayEn,
  islands: islandsEn,
  overlay: overlayEn,
  exercises: exercisesEn,
  beNode: beNodeEn,
  recordings: recordingsEn,
  branches: branchesEn,

  record: recordEn,
  panels: panelsEn,
  deliveries: deliveriesEn,
  broadcastDetail: broadcastDetailEn,
  evidence: evidenceEn,
  notShown: notShownEn,
  costs: costsEn,
  safety: safetyEn,
  apart: apartEn,
  gone: goneEn,
  serverOffline: {
    connected:
      'The server is offline. Connected tabs keep running: leave this tab open and do not reload it.',
    isolated:
      'The server is offline, and this tab cannot reach the others without it. Leave it open: it reconnects when the server is back.',
  },
  unproven: unprovenEn,
  rules: rulesEn,
  chat: chatEn,
  propose: proposeEn,
  step: stepEn,

  roles: {
    follower: 'follower',
    'pre-candidate': 'wants to lead',
    candidate: 'asks for votes',
    leader: 'leader',
    primary: 'primary',
    backup: 'backup',
    'view-change': 'asks for a view',
    learner: 'learner',
    client: 'no vote',
    member: 'takes part',
    preparing: 'asks for promises',
    proposing: 'proposes',
    acceptor: 'acceptor',
    proposer: 'proposer',
    looking: 'looks for a leader',
    'prospective-leader': 'would lead',
    leading: 'leader',
    following: 'follower',
    observing: 'observer, no vote',
  } as { readonly [role: string]: string },
  standing: { learner: 'learner, no vote yet', joining: 'will vote', leaving: 'gives up its vote' },
  membership: {
    title: 'Who votes, who leads',
    letLead: (name: string) => `Let ${name} lead`,
    takeVote: (name: string) => `Take ${name}’s vote`,
    replace: (gone: string, next: string) => `Replace ${gone} by ${next}`,
    giveVote: (name: string) => `Give ${name} a vote`,
    leads: (name: string) => `${name} leads already.`,
    tooFew: (n: number) => `It takes ${n} voters to survive a crash.`,
    tooMany: (n: number) => `There are ${n} voters: that is the most.`,
    changing: 'The voters are being changed.',
    catchingUp: (names: string) => `Waiting for ${names}, who must have the log before voting.`,
    callOff: 'Don’t wait',
    overlapping: 'Old and new voters overlap: for a moment it takes a majority of each.',
    allVote: 'Every tab votes. Who comes later is listed here.',
    majorityGone: (here: number, all: number) =>
      `${here} of ${all} voters are here: without a majority nothing is committed. Open the closed tabs again. Only if they are gone for good:`,
    startAnew: 'Start anew with what is left (unsafe)',
    salvaged: (name: string, last: number, committed: number) =>
      `Unsafe: this run goes on from the log of ${name}, which ended at entry ${last}. What others had committed beyond it is lost` +
      (committed < last
        ? `; of entries ${committed + 1} to ${last} nobody knows whether they had been committed.`
        : '.'),
  },

  cluster: {
    title: 'Cluster',
    noteBroadcast: 'the number says how many were delivered',
    halfWay: 'Crash half way',
    halfWayTitle: 'This tab’s node broadcasts, and crashes when only half of the others have got it',
    halfWaySaid: 'hello',
    comeBack: 'Come back',
    perSecond: (n: number) => `${num(n)} messages/s`,
    summarised: 'too many to draw one by one',
    setUp: 'Scenarios',
    more: 'Try something else',
    cutMajority: 'Leave the leader in a minority',
    splitVote: 'Split the vote',
    tooFew: 'It takes three voters.',
    links: 'Links',
    asTable: 'Cluster as a table',
    legend: {
      broadcast: 'carries a broadcast',
      control: 'brings none',
      eager: 'sends on',
      lazy: 'tells of it',
      passive: (name: string) => `passive view of ${name}`,
      yes: 'yes',
      no: 'no',
      lost: 'lost',
      lies: 'lies',
    },
    lost: {
      cut: 'link cut',
      drop: 'dropped',
      'no-link': 'no link',
      overflow: 'queue full',
      crashed: 'receiver down',
      'stale-run': 'not running there',
      'no-instance': 'no such part',
      unauthorised: 'sender not authorised',
      invalid: 'invalid',
      forged: 'forged',
    },
    waitingFirst: 'Waiting for the first word of a node.',
  },

  logs: {
    promised: (ballot: number) => `≥ ${num(ballot)}`,
    promisedLong: (ballot: number) => `has promised to accept nothing below ballot ${num(ballot)}`,
    promises: '≥ the ballot it has promised',
    solid: 'solid: committed',
    dashed: 'dashed: not yet',
    applied: 'applied',
    matches: 'matches',
    next: 'sends next',
    own: 'this tab’s command',
    entry: (index: number, reign: string) => `Entry ${num(index)}, ${reign}`,
    held: (n: number, of: number) => `in ${num(n)} of ${num(of)} logs`,
    command: (command: string) => `${command} (this tab’s command)`,
    unknown: 'not this tab’s command',
    choose: 'Click an entry’s number to follow it.',
    follow: (index: number) => `Follow entry ${num(index)}`,
    empty: 'No entry yet.',
    fold: (first: number, last: number) => `${entries(first, last)} folded`,
    compacted: 'in the snapshot',
    cell: (index: number, reign: string, state: string) => `entry ${index}, ${reign}, ${state}`,
    committed: 'committed',
    uncommitted: 'not committed',
  },

  happened: {
    title: 'What just happened',
    empty: 'Nothing yet.',
    times: (n: number) => `${num(n)} times`,
    said: {
      'role:leader': (me, d) => `${me} leads term ${text(d, 'reign')}.`,
      'role:candidate': (me, d) => `${me} asks all for their vote in term ${text(d, 'reign')}.`,
      'role:pre-candidate': (me) => `${me} has not heard a leader and asks for pre-votes.`,
      'role:follower': (_, d, name) => {
        const names = namesIn(d, 'nodes', name);
        const follow = names.length > 1 ? 'follow' : 'follows';
        return `${and(names)} ${follow} ${name(text(d, 'leader'))} in term ${text(d, 'reign')}.`;
      },
      'role:primary': (me, d) => `${me} is the primary of view ${text(d, 'reign')}.`,
      'role:backup': (_, d, name) =>
        `${and(namesIn(d, 'nodes', name))}: ${name(text(d, 'leader'))} is the primary of view ${text(d, 'reign')}.`,
      'slot:pre-prepared': (me, d, name) =>
        `${and(sayers(me, d, name))} accepted the pre-prepare for number ${text(d, 'sequence')}, digest ${text(d, 'digest')}.`,
      'slot:prepared': (me, d, name) =>
        `Number ${text(d, 'sequence')} is prepared at ${and(sayers(me, d, name))}: ${text(d, 'quorum')} agree on digest ${text(d, 'digest')}.`,
      'slot:executed': (me, d, name) =>
        `Number ${text(d, 'sequence')} is committed at ${and(sayers(me, d, name))}, by ${text(d, 'quorum')} commits, and executed.`,
      crashed: (me) => `${me} crashed. What was on its disk stays.`,
      started: (me) => `${me} started with an empty disk.`,
      restarted: (me) => `${me} came back and read its disk.`,
      stopped: (me) => `${me} stopped.`,
      'snapshot:taken': (me, d) => `${me} took a snapshot up to entry ${text(d, 'index')}.`,
      'snapshot:sent': (me, d, name) => `${me} has sent its snapshot to ${name(text(d, 'peer'))}.`,
      'snapshot:installed': (me, d) => `${me} installed a snapshot up to entry ${text(d, 'index')}.`,
      'snapshot:rejected': (me) => `${me} refused a snapshot.`,
    } as Notes,
    /** A code that has no sentence here. */
    unknown: (me: string, code: string, data: string) => `${me}: ${code}${data === '' ? '' : ` (${data})`}`,
  },

  time: {
    clock: (pace: string) => `the lab’s clock, ${pace}`,
    now: 'now',
    sampled: (shown: number, all: number) => `${num(shown)} of ${num(all)} drawn`,
    label: 'Messages between the nodes over the last moments; time runs down',
    legend: '① = events at this moment',
    hint: 'Point at a line to read the message. A number in a circle: so many of the events in “What just happened”, at this node, at this time.',
  },

  inspector: {
    title: 'Node',
    choose: 'Choose a node.',
    digest: 'store digest',
    /** The protocols' own fields, by the names of their papers. */
    detail: {
      votedFor: 'votedFor',
      durableIndex: 'on disk up to',
      snapshotIndex: 'snapshot up to',
      pendingRequests: 'open requests',
    } as { readonly [field: string]: string },
    waiting: (name: string) => `Waiting for ${name}`,
    nothingWaits: 'No message, no timer.',
    details: 'State in full',
    count: (n: number) => (n === 1 ? '1 message' : `${num(n)} messages`),
    more: (n: number) => `and ${num(n)} more`,
    from: (name: string) => `from ${name}`,
    carries: (n: number) => (n === 0 ? 'heartbeat' : n === 1 ? '1 entry' : `${num(n)} entries`),
    left: (left: string, all: string) => `${left} of ${all} left`,
    doTo: (name: string) => `Act on ${name}`,
  },

  timers: {
    election: 'election',
    heartbeat: 'heartbeat',
    commit: 'commit notice',
    retry: 'retry',
    view: 'view timer',
    status: 'status',
    fetch: 'state fetch',
    ballot: 'ballot',
    ask: 'question',
    forward: 'hand over',
    request: 'patience',
  } as { readonly [timer: string]: string },

  faults: {
    clock: clockEn,
    crash: 'Crash',
    restart: 'Restart',
    cutOff: 'Cut off',
    cutLink: 'Cut a link…',
    marks: { cut: 'link cut', delay: 'slowed down', drop: 'loses messages' },
    slow: (by: string) => `Slow ${by}`,
    drop: (percent: number) => `Drop ${percent} %`,
    to: 'Link to',
    slowTitle: 'Its messages take longer, both ways',
    dropTitle: 'Three in ten of its messages are lost, both ways',
    titles: { cut: 'Cut', drop: 'Drop', delay: 'Slow', duplicate: 'Twice' },
    active: 'Faults that are on',
    tabs: (n: number) => `${num(n)} tabs`,
    touched: (n: number) =>
      n === 0 ? 'touched no message yet' : n === 1 ? 'touched 1 message' : `touched ${num(n)} messages`,
    isCrashed: 'It has crashed.',
    isLeft: 'It has left.',
    tabClosed: 'Its tab is closed: open it again to restart it.',
    alreadyCut: 'It is cut off already.',
    notYours: 'This is another tab: only the host can crash it.',
    notAllowed: 'The host lets nobody crash their node now.',
  },

  command: {
    title: (name: string) => `Command, through ${name}`,
    ask: 'Ask the cluster',
    placeholder: 'put /class/a 42',
    send: 'Send',
    help: 'put, get, delete, list, cas /path old new, say hello',
    helpLong:
      'put /class/a 42 · get /class/a · cas /class/a 42 43 · delete /class/a · list /class · sync: what you read next is no older than now · say hello: to all, in the order of the log',
    waits: {
      paused: 'waits: the lab is paused',
      'no-majority': 'waits: no majority is there',
      'on-its-way': 'on its way',
    },
    entry: (index: number) => `entry ${num(index)}`,
    nothing: 'nothing there',
    gone: 'deleted',
    wasNothing: 'there was nothing',
    upToDate: 'up to date',
    mismatch: (value: string) => `not done: it is ${value}`,
    empty: '(empty)',
    problems: {
      empty: 'Write a command, like put /class/a 42.',
      unknown: 'It starts with put, get, delete, cas, list, sync or say.',
      path: 'Give a path, like /class/a.',
      value: 'put needs a value: put /class/a 42.',
      cas: 'cas needs two values, the old and the new: cas /class/a 42 43.',
      extra: 'There is something after the path.',
      number: 'This number has too many digits to be kept. Write it in quotes: "123".',
    },
  },

  mine: {
    whereAmI: 'Where am I?',
    whereDone: 'Look at the screen in front.',
    learner: 'You are a learner',
    learnerText: 'You get the log first. Once you have caught up, you vote.',
    member: 'You take part',
    memberText: 'You say something to all, and hear what they say.',
    client: 'You are a client',
    clientText: 'You don’t vote. Say a word, and the cluster keeps it, even if some crash.',
    around: 'Those who vote',
    crashed: 'You have crashed',
    crashedText: 'Your disk keeps what was written. Restart, and see what comes back.',
    nothing: 'Nothing runs now',
    nothingText: (host: string) => `Look up: ${host} will start.`,
    inbox: 'My inbox',
    faults: 'My faults',
  },
};

export type RunStrings = typeof runEn;
