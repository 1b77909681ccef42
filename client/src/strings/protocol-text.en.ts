import type { Observation } from '@quorate/shared/core';
import { formatCount, formatNumber } from '../ui/text/sentence.js';

/** The UI text that differs between protocols, such as the names of roles, messages and epochs. */
export type ProtocolText = {
  readonly note: string;
  /** Column headings of the cluster table. */
  readonly columns: readonly string[];
  /** Heading of the view that shows each node's log side by side. */
  readonly stateTitle: string;
  readonly leads: string;
  readonly staleLeader: string;
  readonly crashLeader: string;
  readonly isolateLeader: string;
  readonly noLeader: string;
  readonly waitsForLeader: string;
  readonly epoch: string;
  readonly leader: string;
  /** Labels for the log indices that every protocol reports. An index without a label is not shown. */
  readonly indices: { readonly [index in 'lastIndex' | 'commitIndex' | 'appliedIndex']?: string };
  /** The label of the breakpoint that pauses the run on a vote. It completes the phrase "Pause when…". */
  readonly voteBreakpoint: string;
  readonly legend: { readonly [kind: string]: string };
  /** Translated message names. A message that is not listed keeps its name from the paper. */
  readonly kinds?: { readonly [kind: string]: string };
  /**
   * Formats the status of a node that is collecting votes for a new epoch, with `yes` of `needed` votes so
   * far.
   */
  readonly electionStatus: (role: string, epoch: number, yes: number, needed: number) => string;
  readonly myNode: {
    readonly lead: string;
    readonly follow: string;
    readonly electionTitles: { readonly [role: string]: string };
    /** A description of each protocol role, shown to the user whose node has that role. */
    readonly roleDescriptions: { readonly [role: string]: string };
    readonly stateTitle: string;
    readonly summary: (of: Observation) => string;
    readonly ofEpoch: (leader: string, epoch: number) => string;
    readonly epoch: (epoch: number) => string;
    /**
     * Says what a follower will do if it receives nothing from `leader` within `time`, such as start an
     * election.
     */
    readonly ifSilent?: (leader: string, time: string) => string;
    readonly ifNoLeader?: (time: string) => string;
    readonly ifLeading?: (time: string) => string;
    readonly votesSoFar: (yes: number, needed: number) => string;
  };
};

export type ProtocolTextTable = {
  readonly [table in 'raft' | 'multi-paxos' | 'zab' | 'pbft' | 'paxos']: ProtocolText;
};

/**
 * English text for each protocol, keyed by the `terminology` field of its profile in
 * `views/protocol-profiles.ts`.
 */
export const protocolTextEn: ProtocolTextTable = {
  raft: {
    note: 'number and colour: term',
    columns: ['Node', 'Role', 'Term', 'Last', 'Committed', 'Applied', 'State'],
    stateTitle: 'Logs',
    leads: 'leader',
    staleLeader: 'stale leader',
    crashLeader: 'Crash the leader',
    isolateLeader: 'Isolate the leader',
    noLeader: 'There is no leader.',
    waitsForLeader: 'pending: no leader yet',
    voteBreakpoint: 'a candidate receives a vote',
    epoch: 'term',
    leader: 'leader',
    indices: { lastIndex: 'lastLogIndex', commitIndex: 'commitIndex', appliedIndex: 'lastApplied' },
    legend: {
      entries: 'AppendEntries',
      empty: 'heartbeat',
      vote: 'RequestVote',
      yes: 'accepted',
      no: 'rejected',
    },
    electionStatus: (role) => role,
    myNode: {
      lead: 'You are the leader',
      follow: 'You are a follower',
      electionTitles: { candidate: 'You are a candidate', 'pre-candidate': 'You are a pre-candidate' },
      roleDescriptions: {
        leader:
          'You append commands to your log and replicate it. You commit an entry once a quorum stores it.',
        follower: 'You copy the leader’s log. The leader commits an entry once a quorum stores it.',
      },
      stateTitle: 'My log',
      summary: ({ lastIndex, commitIndex }) =>
        `${formatCount(lastIndex, 'entry', 'entries')}, ${formatNumber(commitIndex)} committed`,
      ofEpoch: (leader, epoch) => `leader ${leader}, term ${epoch}`,
      epoch: (epoch) => `term ${epoch}`,
      ifSilent: (leader, time) =>
        `Election timeout: with no heartbeat from ${leader} in ${time}, you start an election.`,
      ifNoLeader: (time) => `Election timeout: with no leader in ${time}, you start an election.`,
      ifLeading: (time) => `Your next heartbeat is due in ${time}.`,
      votesSoFar: (yes, needed) => `You have ${formatCount(yes, 'vote')}. The quorum is ${needed}.`,
    },
  },
  'multi-paxos': {
    note: 'number and colour: ballot',
    columns: ['Node', 'Role', 'Ballot', 'Last', 'Chosen', 'Applied', 'State'],
    stateTitle: 'Slots',
    leads: 'leader',
    staleLeader: 'stale leader',
    crashLeader: 'Crash the leader',
    isolateLeader: 'Isolate the leader',
    noLeader: 'There is no leader.',
    waitsForLeader: 'pending: no leader yet',
    voteBreakpoint: 'a proposer receives a promise',
    epoch: 'ballot',
    leader: 'leader',
    indices: { lastIndex: 'last slot', commitIndex: 'chosen', appliedIndex: 'applied' },
    legend: {
      Prepare: 'Prepare',
      Promise: 'Promise',
      Accept: 'Accept',
      Accepted: 'Accepted',
      Heartbeat: 'heartbeat',
      Learn: 'Learn',
    },
    electionStatus: (role, _, yes, needed) => `${role} · ${yes}/${needed}`,
    myNode: {
      lead: 'You are the leader',
      follow: 'You are an acceptor',
      electionTitles: { preparing: 'You are in phase 1 (prepare)' },
      roleDescriptions: {
        leading: 'You assign each command a slot and ask the acceptors to accept it (phase 2).',
        acceptor: 'You accept the leader’s proposals. A slot’s value is chosen once a quorum accepts it.',
      },
      stateTitle: 'My slots',
      summary: ({ commitIndex }) => `${formatCount(commitIndex, 'slot', 'slots')} chosen`,
      ofEpoch: (leader, epoch) => `leader ${leader}, ballot ${epoch}`,
      epoch: (epoch) => (epoch === 0 ? '' : `ballot ${epoch}`),
      ifSilent: (leader, time) => `With no heartbeat from ${leader} in ${time}, you start a new ballot.`,
      ifNoLeader: (time) => `With no leader in ${time}, you start a new ballot.`,
      ifLeading: (time) => `Your next heartbeat is due in ${time}.`,
      votesSoFar: (yes, needed) => `You have ${formatCount(yes, 'promise')}. The quorum is ${needed}.`,
    },
  },
  zab: {
    note: 'number and colour: epoch',
    columns: ['Node', 'Role', 'Epoch', 'Last', 'Committed', 'Applied', 'State'],
    stateTitle: 'Histories',
    leads: 'leader',
    staleLeader: 'stale leader',
    crashLeader: 'Crash the leader',
    isolateLeader: 'Isolate the leader',
    noLeader: 'There is no leader.',
    waitsForLeader: 'pending: no leader yet',
    voteBreakpoint: 'a prospective leader receives a vote or acknowledgement',
    epoch: 'epoch',
    leader: 'leader',
    indices: { lastIndex: 'last', commitIndex: 'committed', appliedIndex: 'delivered' },
    legend: {
      Propose: 'PROPOSAL',
      Ack: 'ACK',
      Commit: 'COMMIT',
      Notification: 'vote',
      LeaderInfo: 'NEWEPOCH',
      Diff: 'DIFF, NEWLEADER',
      Ping: 'heartbeat',
    },
    electionStatus: (role, _, yes, needed) => `${role} · ${yes}/${needed}`,
    myNode: {
      lead: 'You are the leader',
      follow: 'You are a follower',
      electionTitles: {
        looking: 'You are electing a leader',
        'prospective-leader': 'You are the prospective leader',
        observing: 'You are an observer',
      },
      roleDescriptions: {
        leading:
          'Broadcast phase: you order the transactions, and commit each one that a quorum acknowledges.',
        following: 'You log and acknowledge the leader’s proposals. A quorum of ACKs commits one.',
        observing: 'You receive committed transactions and serve reads, but don’t count towards a quorum.',
      },
      stateTitle: 'My history',
      summary: ({ lastIndex, commitIndex }) =>
        `${formatCount(lastIndex, 'transaction', 'transactions')}, ${formatNumber(commitIndex)} committed`,
      ofEpoch: (leader, epoch) => `leader ${leader}, epoch ${epoch}`,
      epoch: (epoch) => (epoch === 0 ? '' : `epoch ${epoch}`),
      votesSoFar: (yes, needed) => `You have ${yes} so far. The quorum is ${needed}.`,
    },
  },
  pbft: {
    note: 'number and colour: view',
    columns: ['Node', 'Role', 'View', 'Low watermark', 'Executed', 'High watermark', 'State'],
    stateTitle: 'Sequence numbers',
    leads: 'primary',
    staleLeader: 'stale primary',
    crashLeader: 'Crash the primary',
    isolateLeader: 'Isolate the primary',
    noLeader: 'There is no primary.',
    waitsForLeader: 'pending: no primary yet',
    voteBreakpoint: 'a VIEW-CHANGE is counted',
    epoch: 'view',
    leader: 'primary',
    indices: { appliedIndex: 'commands executed' },
    legend: {
      PrePrepare: 'PRE-PREPARE',
      Prepare: 'PREPARE',
      Commit: 'COMMIT',
      ViewChange: 'VIEW-CHANGE',
      NewView: 'NEW-VIEW',
      Checkpoint: 'CHECKPOINT',
      Request: 'REQUEST',
      Reply: 'REPLY',
      Status: 'status, fetch',
    },
    electionStatus: (_, epoch, yes, needed) => `change to view ${epoch} · ${yes}/${needed}`,
    myNode: {
      lead: 'You are the primary',
      follow: 'You are a backup',
      electionTitles: { 'view-change': 'You are requesting a view change' },
      roleDescriptions: {
        primary: 'You order requests with PRE-PREPARE. 3f\u00a0+\u00a01 replicas tolerate f Byzantine nodes.',
        backup:
          'You confirm the primary’s order with PREPARE and COMMIT. With 3f\u00a0+\u00a01 replicas, a quorum is 2f\u00a0+\u00a01.',
      },
      stateTitle: 'My sequence numbers',
      summary: ({ slots }) =>
        slots === undefined
          ? ''
          : `executed up to ${formatNumber(slots.executed)}, stable checkpoint ${formatNumber(slots.low)}, high watermark ${formatNumber(slots.high)}`,
      ofEpoch: (leader, epoch) => `primary ${leader}, view ${epoch}`,
      epoch: (epoch) => `view ${epoch}`,
      ifSilent: (leader, time) =>
        `If ${leader} gets no request executed within ${time}, you start a view change.`,
      ifNoLeader: (time) => `If the view does not start within ${time}, you move to the next one.`,
      votesSoFar: (yes, needed) =>
        `${formatCount(yes, 'VIEW-CHANGE message')} so far. The quorum is ${needed}.`,
    },
  },
  paxos: {
    note: 'number and colour: ballot',
    columns: ['Node', 'Role', 'Ballot', 'Promised', 'Accepted', 'State'],
    stateTitle: 'Ballots',
    leads: 'proposer',
    staleLeader: 'preempted proposer',
    crashLeader: 'Crash the proposer',
    isolateLeader: 'Isolate the proposer',
    noLeader: 'No node is proposing.',
    waitsForLeader: '',
    voteBreakpoint: 'a proposer receives a reply',
    epoch: 'ballot',
    leader: 'proposer',
    indices: {},
    legend: {
      Prepare: 'Prepare',
      Promise: 'Promise',
      Accept: 'Accept',
      Accepted: 'Accepted',
      Refused: 'rejected',
      Chosen: 'Chosen',
      Ask: 'query',
    },
    electionStatus: (role, _, yes, needed) => `${role} · ${yes}/${needed}`,
    myNode: {
      lead: 'You are proposing a value',
      follow: 'You are an acceptor',
      electionTitles: {
        preparing: 'You are in phase 1 (prepare)',
        proposing: 'You are in phase 2 (accept)',
        proposer: 'You are a proposer',
        learner: 'You are a learner',
      },
      roleDescriptions: {
        acceptor:
          'You accept a proposal unless you promised a higher ballot. A value is chosen once a quorum accepts it.',
        proposer: 'You can propose a value. If phase 1 finds an accepted value, you must propose that one.',
        learner: 'You don’t vote. You can submit a value, and you learn which one is chosen.',
      },
      stateTitle: 'My ballots',
      summary: () => '',
      ofEpoch: (leader, epoch) => `proposer ${leader}, ballot ${epoch}`,
      epoch: (epoch) => (epoch === 0 ? '' : `ballot ${epoch}`),
      ifNoLeader: (time) => `You retry in ${time}.`,
      votesSoFar: (yes, needed) =>
        `You have ${formatCount(yes, 'reply', 'replies')}. The quorum is ${needed}.`,
    },
  },
};

/** English text for the table of PBFT sequence numbers. */
export const pbftSequenceTableEn = {
  bars: (quorum: number) => `PREPAREs / COMMITs, quorum ${quorum}`,
  solid: 'solid: committed',
  executed: 'executed',
  tentative: 'tentative',
  empty: 'No requests yet.',
  checkpoints: (low: number, high: number) =>
    `stable checkpoint ${formatNumber(low)}, high watermark ${formatNumber(high)}`,
  checkpointHere: (low: number) => `low watermark: the checkpoint at ${formatNumber(low)} is stable`,
  windowEnds: (high: number) => `high watermark: sequence numbers above ${formatNumber(high)} are rejected`,
  isNull: 'null',
  stable: 'in the stable checkpoint',
  outside: 'above the high watermark',
  unreported: 'proposed',
  fold: (first: number, last: number) =>
    `sequence numbers ${formatNumber(first)} to ${formatNumber(last)} collapsed`,
  phases: {
    'batch-missing': 'batch missing',
    'pre-prepared': 'pre-prepared',
    prepared: 'prepared',
    committed: 'committed',
    tentative: 'tentatively executed',
    executed: 'executed',
  } as { readonly [phase: string]: string },
  cell: (sequence: number, phase: string, view: number, digest: string) =>
    `sequence number ${formatNumber(sequence)}: ${phase} in view ${formatNumber(view)}, ${digest}`,
  nullRequest: 'null request',
  counts: (prepares: number, commits: number, quorum: number) =>
    `PREPAREs ${prepares} / ${quorum}, COMMITs ${commits} / ${quorum}`,
  digest: (digest: string) => `digest ${digest}`,
  /** Labels for PBFT's state fields in the inspector. `values` has labels for the values of some fields. */
  detail: {
    quorum: 'quorum',
    lowWatermark: 'stable checkpoint',
    highWatermark: 'high watermark',
    stableDigest: 'checkpoint digest',
    executed: 'executed up to',
    committed: 'committed up to',
    tentative: 'executed tentatively',
    waiting: 'pending requests',
    viewTimer: 'view timer waits for',
    fetching: 'fetching state at',
  } as { readonly [field: string]: string },
  values: {
    viewTimer: { none: 'nothing', request: 'a request to be executed', 'new-view': 'the new view' },
  } as { readonly [field: string]: { readonly [value: string]: string } },
};
