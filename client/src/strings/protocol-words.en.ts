import type { Observation } from '@quorate/shared/core';
import { num } from './sentence.js';

/** Words that differ from protocol to protocol. */
export type ProtocolWords = {
  readonly note: string;
  /** Headings of the cluster as a table. */
  readonly columns: readonly string[];
  /** The heading of what the nodes agree on, side by side. */
  readonly record: string;
  readonly leads: string;
  readonly staleLead: string;
  readonly crashLeader: string;
  readonly cutLeader: string;
  readonly noLeader: string;
  readonly waitsForLeader: string;
  readonly reign: string;
  readonly leader: string;
  /** Names for the fields that every protocol tells; one without is left out. */
  readonly indices: { readonly [index in 'lastIndex' | 'commitIndex' | 'appliedIndex']?: string };
  /** What happens where the lab stops at the next vote. */
  readonly atVote: string;
  readonly legend: { readonly [kind: string]: string };
  /** Kinds of messages that this language calls otherwise than their paper. */
  readonly kinds?: { readonly [kind: string]: string };
  /** The state of whoever asks for a reign. */
  readonly asks: (role: string, reign: number, yes: number, needed: number) => string;
  readonly mine: {
    readonly lead: string;
    readonly follow: string;
    readonly asks: { readonly [role: string]: string };
    /** What a node is there for, by its role, where it asks for nothing. */
    readonly parts: { readonly [role: string]: string };
    readonly record: string;
    readonly summary: (of: Observation) => string;
    readonly ofReign: (leader: string, reign: number) => string;
    readonly reign: (reign: number) => string;
    /** The next thing to come, where there is one: under a leader, without one, as the leader, as one who asks. */
    readonly ifSilent?: (leader: string, time: string) => string;
    readonly ifNobody?: (time: string) => string;
    readonly leads?: (time: string) => string;
    readonly votesSoFar: (yes: number, needed: number) => string;
  };
};

export type ProtocolWordsTable = {
  readonly [table in 'raft' | 'multi-paxos' | 'zab' | 'pbft' | 'paxos']: ProtocolWords;
};

/** By the name of the protocol's table in `views/protocols.ts`, in English. */
export const protocolWordsEn: ProtocolWordsTable = {
  raft: {
    note: 'number and colour: the term',
    columns: ['Node', 'Role', 'Term', 'Last', 'Committed', 'Applied', 'State'],
    record: 'Logs',
    leads: 'leader',
    staleLead: 'stale leader',
    crashLeader: 'Crash the leader',
    cutLeader: 'Cut the leader off',
    noLeader: 'There is no leader now.',
    waitsForLeader: 'waits: no leader yet',
    atVote: 'a candidate gets a vote',
    reign: 'term',
    leader: 'leader',
    indices: { lastIndex: 'lastLogIndex', commitIndex: 'commitIndex', appliedIndex: 'lastApplied' },
    legend: {
      entries: 'carries entries',
      empty: 'none',
      ask: 'asks for a vote',
      yes: 'yes',
      no: 'no',
    },
    /** Said of a node that asks for a reign, where the role alone does not say it. */
    asks: (role) => role,
    mine: {
      lead: 'You are the leader',
      follow: 'You are a follower',
      asks: { candidate: 'You are a candidate', 'pre-candidate': 'You ask for pre-votes' },
      parts: {
        leader: 'You put all words in one order, and the others write them down.',
        follower: 'You write down what the leader sends. A word is decided once most have it on disk.',
      },
      record: 'My log',
      summary: ({ lastIndex, commitIndex }) =>
        `${counted(lastIndex, 'entry', 'entries')}, ${num(commitIndex)} committed`,
      ofReign: (leader, reign) => `of ${leader}, term ${reign}`,
      reign: (reign) => `term ${reign}`,
      ifSilent: (leader, time) => `If ${leader} stays silent for ${time}, you call an election.`,
      ifNobody: (time) => `If nobody leads within ${time}, you call an election.`,
      leads: (time) => `In ${time} you tell the others again that you lead.`,
      votesSoFar: (yes, needed) => `${yes} of the ${needed} votes you need.`,
    },
  },
  'multi-paxos': {
    note: 'number and colour: the ballot',
    columns: ['Node', 'Role', 'Ballot', 'Last', 'Chosen', 'Applied', 'State'],
    record: 'What is chosen',
    leads: 'leader',
    staleLead: 'leader of an old ballot',
    crashLeader: 'Crash the leader',
    cutLeader: 'Cut the leader off',
    noLeader: 'There is no leader now.',
    waitsForLeader: 'waits: no leader yet',
    atVote: 'somebody who would lead gets one more promise',
    reign: 'ballot',
    leader: 'leader',
    indices: { lastIndex: 'last slot', commitIndex: 'chosen', appliedIndex: 'applied' },
    legend: {
      Prepare: 'prepare',
      Promise: 'promise',
      Accept: 'accept',
      Accepted: 'accepted',
      Heartbeat: 'heartbeat',
      Learn: 'learn',
    },
    asks: (role, _, yes, needed) => `${role} · ${yes} of ${needed}`,
    mine: {
      lead: 'You are the leader',
      follow: 'You are an acceptor',
      asks: { preparing: 'You ask for promises' },
      parts: {
        leading: 'You give each word its slot, and ask the others to accept it.',
        acceptor: 'You accept what the leader proposes. A word is decided once most have accepted it.',
      },
      record: 'My slots',
      summary: ({ commitIndex }) => `${counted(commitIndex, 'slot', 'slots')} chosen`,
      ofReign: (leader, reign) => `of ${leader}, ballot ${reign}`,
      reign: (reign) => (reign === 0 ? '' : `ballot ${reign}`),
      ifSilent: (leader, time) => `If ${leader} stays silent for ${time}, you begin a ballot.`,
      ifNobody: (time) => `If nobody leads within ${time}, you begin a ballot.`,
      leads: (time) => `In ${time} you tell the others again that you lead.`,
      votesSoFar: (yes, needed) => `${yes} of the ${needed} promises you need.`,
    },
  },
  zab: {
    note: 'number and colour: the epoch',
    columns: ['Node', 'Role', 'Epoch', 'Last', 'Committed', 'Applied', 'State'],
    record: 'Histories',
    leads: 'leader',
    staleLead: 'leader of an old epoch',
    crashLeader: 'Crash the leader',
    cutLeader: 'Cut the leader off',
    noLeader: 'There is no leader now.',
    waitsForLeader: 'waits: no leader yet',
    atVote: 'somebody who would lead gets one more vote or promise',
    reign: 'epoch',
    leader: 'leader',
    indices: { lastIndex: 'last', commitIndex: 'committed', appliedIndex: 'delivered' },
    legend: {
      Propose: 'propose',
      Ack: 'ack',
      Commit: 'commit',
      Notification: 'vote',
      LeaderInfo: 'new epoch',
      Diff: 'synchronize',
      Ping: 'ping',
    },
    asks: (role, _, yes, needed) => `${role} · ${yes} of ${needed}`,
    mine: {
      lead: 'You are the leader',
      follow: 'You are a follower',
      asks: {
        looking: 'You look for a leader',
        'prospective-leader': 'You would lead',
        observing: 'You are an observer',
      },
      parts: {
        leading: 'You put all words in one order, and the others write them down.',
        following: 'You write down what the leader sends. A word is decided once most have it on disk.',
        observing: 'You hear all that is decided, and read it here. Nobody waits for you.',
      },
      record: 'My history',
      summary: ({ lastIndex, commitIndex }) =>
        `${counted(lastIndex, 'transaction', 'transactions')}, ${num(commitIndex)} committed`,
      ofReign: (leader, reign) => `of ${leader}, epoch ${reign}`,
      reign: (reign) => (reign === 0 ? '' : `epoch ${reign}`),
      votesSoFar: (yes, needed) => `${yes} of the ${needed} you need.`,
    },
  },
  pbft: {
    note: 'number and colour: the view',
    columns: ['Node', 'Role', 'View', 'Low watermark', 'Executed', 'High watermark', 'State'],
    record: 'Sequence numbers',
    leads: 'primary',
    staleLead: 'primary of an old view',
    crashLeader: 'Crash the primary',
    cutLeader: 'Cut the primary off',
    noLeader: 'There is no primary now.',
    waitsForLeader: 'waits: no primary yet',
    atVote: 'a view-change is counted',
    reign: 'view',
    leader: 'primary',
    indices: { appliedIndex: 'commands executed' },
    legend: {
      PrePrepare: 'pre-prepare',
      Prepare: 'prepare',
      Commit: 'commit',
      ViewChange: 'view-change',
      NewView: 'new-view',
      Checkpoint: 'checkpoint',
      Request: 'request',
      Reply: 'reply',
      Status: 'status, fetch',
    },
    asks: (_, reign, yes, needed) => `wants view ${reign} · ${yes} of ${needed}`,
    mine: {
      lead: 'You are the primary',
      follow: 'You are a backup',
      asks: { 'view-change': 'You ask for the next view' },
      parts: {
        primary: 'You put all words in one order, and the others check that you tell everybody the same.',
        backup: 'You check what the primary says, and tell the others what you heard.',
      },
      record: 'My sequence numbers',
      summary: ({ slots }) =>
        slots === undefined
          ? ''
          : `executed up to ${num(slots.executed)}, stable checkpoint ${num(slots.low)}, window to ${num(slots.high)}`,
      ofReign: (leader, reign) => `of ${leader}, view ${reign}`,
      reign: (reign) => `view ${reign}`,
      ifSilent: (leader, time) =>
        `If ${leader} does not get a request executed within ${time}, you ask for the next view.`,
      ifNobody: (time) => `If it does not begin within ${time}, you ask for the one after it.`,
      votesSoFar: (yes, needed) => `${yes} of the ${needed} view-changes that it takes to begin.`,
    },
  },
  paxos: {
    note: 'number and colour: the ballot',
    columns: ['Node', 'Role', 'Ballot', 'Promised', 'Accepted', 'State'],
    record: 'Ballots',
    leads: 'proposes',
    staleLead: 'proposes too late',
    crashLeader: 'Crash the proposer',
    cutLeader: 'Cut the proposer off',
    noLeader: 'Nobody proposes now.',
    waitsForLeader: '',
    atVote: 'a proposer gets an answer',
    reign: 'ballot',
    leader: 'proposer',
    indices: {},
    legend: {
      Prepare: 'prepare',
      Promise: 'promise',
      Accept: 'accept',
      Accepted: 'accepted',
      Refused: 'refused',
      Chosen: 'chosen',
      Ask: 'ask',
    },
    asks: (role, _, yes, needed) => `${role} · ${yes} of ${needed}`,
    mine: {
      lead: 'You propose a value',
      follow: 'You are an acceptor',
      asks: {
        preparing: 'You ask for promises',
        proposing: 'You propose a value',
        proposer: 'You are a proposer',
        learner: 'You learn what is chosen',
      },
      parts: {
        acceptor: 'You accept what the newest ballot proposes. A value is chosen once most have accepted it.',
        proposer: 'You can propose a value. Others accept it, or something older.',
        learner: 'Others accept a value. You can ask for one, and hear which is chosen.',
      },
      record: 'My ballots',
      summary: () => '',
      ofReign: (leader, reign) => `of ${leader}, ballot ${reign}`,
      reign: (reign) => (reign === 0 ? '' : `ballot ${reign}`),
      ifNobody: (time) => `In ${time} you try again.`,
      votesSoFar: (yes, needed) => `${yes} of the ${needed} answers you need.`,
    },
  },
};

/** PBFT's sequence numbers, in English. */
export const sequencesEn = {
  bars: (quorum: number) => `prepares / commits, of ${quorum}`,
  solid: 'solid: committed',
  executed: 'executed',
  tentative: 'tentatively',
  empty: 'No request yet.',
  checkpoints: (low: number, high: number) => `stable checkpoint ${num(low)}, window to ${num(high)}`,
  checkpointHere: (low: number) => `low watermark: the checkpoint at ${num(low)} is stable`,
  windowEnds: (high: number) => `high watermark: nothing above ${num(high)} is taken`,
  isNull: 'null',
  stable: 'in the stable checkpoint',
  outside: 'above the high watermark',
  untold: 'proposed',
  fold: (first: number, last: number) => `numbers ${num(first)} to ${num(last)} folded`,
  phases: {
    'batch-missing': 'batch missing',
    'pre-prepared': 'pre-prepared',
    prepared: 'prepared',
    committed: 'committed',
    tentative: 'tentatively executed',
    executed: 'executed',
  } as { readonly [phase: string]: string },
  cell: (sequence: number, phase: string, view: number, digest: string) =>
    `number ${num(sequence)}: ${phase} in view ${num(view)}, ${digest}`,
  nullRequest: 'the null request',
  counts: (prepares: number, commits: number, quorum: number) =>
    `prepares ${prepares} / ${quorum}, commits ${commits} / ${quorum}`,
  digest: (digest: string) => `digest ${digest}`,
  /** PBFT's fields in the inspector, and what stands in some of them. */
  detail: {
    quorum: 'quorum',
    lowWatermark: 'stable checkpoint',
    highWatermark: 'high watermark',
    stableDigest: 'its digest',
    executed: 'executed up to',
    committed: 'committed up to',
    tentative: 'executed tentatively',
    waiting: 'requests that wait',
    viewTimer: 'waits for',
    fetching: 'asks for the state at',
  } as { readonly [field: string]: string },
  values: {
    viewTimer: { none: 'nothing', request: 'a request to be executed', 'new-view': 'the new view' },
  } as { readonly [field: string]: { readonly [value: string]: string } },
};

function counted(count: number, one: string, many: string): string {
  return `${num(count)} ${count === 1 ? one : many}`;
}
