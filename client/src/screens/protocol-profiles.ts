import type { MessageDisplayInfo, Observation } from '@quorate/shared/core';
import { listProtocolNames } from '@quorate/shared/manifest';
import type { Cluster } from '../cluster/cluster.js';

/**
 * The shape with which a kind of message is drawn. In Raft, for example, shapes distinguish log entries, vote
 * requests and snapshots.
 */
export type MessageShape =
  | 'entries'
  | 'vote'
  | 'snapshot'
  | 'request'
  | 'proposal'
  | 'square'
  | 'circle'
  | 'flag'
  | 'triangle';

/**
 * The display settings for one protocol. `terminology` selects its vocabulary in the UI, such as "primary"
 * instead of "leader".
 */
export type ProtocolDisplayProfile = {
  readonly terminology: 'raft' | 'multi-paxos' | 'zab' | 'pbft' | 'paxos';
  /**
   * How results are displayed: as log entries, as PBFT sequence numbers with their votes, or as Paxos ballots
   * for one value.
   */
  readonly stateKind: 'log' | 'slots' | 'ballots';
  /** Returns a node's numeric columns in the cluster table, which appear between its role and its state. */
  readonly tableColumnsOf: (of: Observation) => readonly number[];
  /** The name of the timer drawn as an arc around each node, or null for whichever timer expires next. */
  readonly arcTimer: string | null;
  /**
   * The message kinds that the space-time diagram labels as the start of a protocol phase. The value says
   * whether the phase occurs once per sequence number or once per epoch.
   */
  readonly phases: { readonly [kind: string]: 'sequence' | 'epoch' };
  /**
   * Whether the protocol starts a leader election when a timer expires, so that the UI can predict the next
   * election.
   */
  readonly hasElections: boolean;
  /**
   * The number of the first epoch (term, ballot or view) that can have a leader. Epoch colours are counted
   * from it.
   */
  readonly firstEpoch: 0 | 1;
  /**
   * The shape drawn for each message kind, keyed by the kind's name in the protocol's paper. Unlisted kinds
   * get the shape `entries`.
   */
  readonly shapes: { readonly [kind: string]: MessageShape };
  /**
   * The message kinds that carry no epoch (term, ballot or view), and so are drawn without an epoch's colour.
   */
  readonly epochlessKinds: ReadonlySet<string>;
  /**
   * The message kinds of leader election or of Paxos phase 1. Responses without a payload need not be listed.
   */
  readonly electionKinds: ReadonlySet<string>;
  /**
   * The legend's items, each with the key of its label and a sample message. The projector omits minor ones.
   */
  readonly legend: readonly {
    readonly text: string;
    readonly info: MessageDisplayInfo;
    readonly isMinor?: true;
  }[];
};

const example = { epoch: 0, entries: 0, summary: {} };

const raft: ProtocolDisplayProfile = {
  terminology: 'raft',
  stateKind: 'log',
  tableColumnsOf: ({ epoch, lastIndex, commitIndex, appliedIndex }) => [
    epoch,
    lastIndex,
    commitIndex,
    appliedIndex,
  ],
  arcTimer: null,
  phases: {},
  hasElections: true,
  firstEpoch: 1,
  shapes: {
    RequestPreVote: 'vote',
    RequestPreVoteResponse: 'vote',
    RequestVote: 'vote',
    RequestVoteResponse: 'vote',
    InstallSnapshot: 'snapshot',
    InstallSnapshotResponse: 'snapshot',
    ClientRequests: 'request',
    ClientResponses: 'request',
  },
  epochlessKinds: new Set(),
  electionKinds: new Set(['RequestPreVote', 'RequestVote', 'TimeoutNow']),
  legend: [
    { text: 'entries', info: { ...example, kind: 'entries', entries: 3 } },
    { text: 'empty', info: { ...example, kind: 'entries' } },
    { text: 'vote', info: { ...example, kind: 'RequestVote' } },
    { text: 'yes', info: { ...example, kind: 'entries', answer: 'yes' } },
    { text: 'no', info: { ...example, kind: 'entries', answer: 'no' } },
  ],
};

const zab: ProtocolDisplayProfile = {
  terminology: 'zab',
  stateKind: 'log',
  tableColumnsOf: raft.tableColumnsOf,
  arcTimer: null,
  phases: {},
  hasElections: false,
  firstEpoch: 1,
  shapes: {
    Notification: 'vote',
    FollowerInfo: 'triangle',
    LeaderInfo: 'triangle',
    AckEpoch: 'triangle',
    Diff: 'flag',
    Trunc: 'flag',
    Snap: 'snapshot',
    NewLeader: 'flag',
    Propose: 'proposal',
    Ack: 'square',
    Commit: 'circle',
    ClientRequests: 'request',
    ClientResponses: 'request',
  },
  epochlessKinds: new Set(['Notification']),
  electionKinds: new Set([
    'Notification',
    'FollowerInfo',
    'LeaderInfo',
    'AckEpoch',
    'Diff',
    'Trunc',
    'Snap',
    'NewLeader',
  ]),
  legend: [
    { text: 'Propose', info: { ...example, kind: 'Propose', entries: 1 } },
    { text: 'Ack', info: { ...example, kind: 'Ack', answer: 'yes' } },
    { text: 'Commit', info: { ...example, kind: 'Commit' } },
    { text: 'Notification', info: { ...example, kind: 'Notification' } },
    { text: 'LeaderInfo', info: { ...example, kind: 'LeaderInfo' } },
    { text: 'Diff', info: { ...example, kind: 'Diff' } },
    { text: 'Ping', info: { ...example, kind: 'Ping' } },
  ],
};

const pbft: ProtocolDisplayProfile = {
  terminology: 'pbft',
  stateKind: 'slots',
  tableColumnsOf: ({ epoch, slots }) => [epoch, slots?.low ?? 0, slots?.executed ?? 0, slots?.high ?? 0],
  arcTimer: 'view',
  phases: {
    PrePrepare: 'sequence',
    Prepare: 'sequence',
    Commit: 'sequence',
    ViewChange: 'epoch',
    NewView: 'epoch',
  },
  hasElections: false,
  firstEpoch: 0,
  shapes: {
    Request: 'request',
    Read: 'request',
    Reply: 'request',
    ReadReply: 'request',
    PrePrepare: 'proposal',
    Batch: 'proposal',
    Prepare: 'square',
    Commit: 'circle',
    Checkpoint: 'flag',
    ViewChange: 'vote',
    NewView: 'triangle',
    State: 'snapshot',
  },
  epochlessKinds: new Set(['Request', 'Read', 'Checkpoint', 'Batch', 'Fetch', 'State']),
  electionKinds: new Set(['ViewChange', 'NewView']),
  legend: [
    { text: 'PrePrepare', info: { ...example, kind: 'PrePrepare', entries: 1 } },
    { text: 'Prepare', info: { ...example, kind: 'Prepare' } },
    { text: 'Commit', info: { ...example, kind: 'Commit' } },
    { text: 'ViewChange', info: { ...example, kind: 'ViewChange' } },
    { text: 'NewView', info: { ...example, kind: 'NewView' } },
    { text: 'Checkpoint', info: { ...example, kind: 'Checkpoint' }, isMinor: true },
    { text: 'Request', info: { ...example, kind: 'Request' }, isMinor: true },
    { text: 'Reply', info: { ...example, kind: 'Reply', answer: 'yes' }, isMinor: true },
    { text: 'Status', info: { ...example, kind: 'Status' }, isMinor: true },
  ],
};

const paxos: ProtocolDisplayProfile = {
  terminology: 'paxos',
  stateKind: 'ballots',
  tableColumnsOf: ({ epoch, detail }) => [
    epoch,
    Number(detail['promised'] ?? 0),
    Number(detail['accepted'] ?? 0),
  ],
  arcTimer: 'ballot',
  phases: { Prepare: 'epoch', Accept: 'epoch' },
  hasElections: false,
  firstEpoch: 1,
  shapes: {
    Prepare: 'vote',
    Promise: 'vote',
    Refused: 'vote',
    Accept: 'proposal',
    Accepted: 'circle',
    Chosen: 'flag',
    Ask: 'request',
    Propose: 'request',
  },
  epochlessKinds: new Set(['Ask', 'Propose']),
  electionKinds: new Set(['Prepare', 'Promise']),
  legend: [
    { text: 'Prepare', info: { ...example, kind: 'Prepare' } },
    { text: 'Promise', info: { ...example, kind: 'Promise', answer: 'yes' } },
    { text: 'Refused', info: { ...example, kind: 'Refused', answer: 'no' } },
    { text: 'Accept', info: { ...example, kind: 'Accept', entries: 1 } },
    { text: 'Accepted', info: { ...example, kind: 'Accepted', entries: 1 } },
    { text: 'Chosen', info: { ...example, kind: 'Chosen', entries: 1 } },
    { text: 'Ask', info: { ...example, kind: 'Ask' }, isMinor: true },
  ],
};

const multiPaxos: ProtocolDisplayProfile = {
  terminology: 'multi-paxos',
  stateKind: 'log',
  tableColumnsOf: raft.tableColumnsOf,
  arcTimer: null,
  phases: {},
  hasElections: true,
  firstEpoch: 1,
  shapes: {
    Prepare: 'vote',
    Promise: 'vote',
    Refused: 'vote',
    Accept: 'proposal',
    Accepted: 'circle',
    Fetch: 'request',
    Learn: 'flag',
    Snapshot: 'snapshot',
    ClientRequests: 'request',
    ClientResponses: 'request',
  },
  epochlessKinds: new Set(['Fetch', 'Learn']),
  electionKinds: new Set(['Prepare', 'Promise']),
  legend: [
    { text: 'Prepare', info: { ...example, kind: 'Prepare' } },
    { text: 'Promise', info: { ...example, kind: 'Promise', answer: 'yes' } },
    { text: 'Accept', info: { ...example, kind: 'Accept', entries: 1 } },
    { text: 'Accepted', info: { ...example, kind: 'Accepted', answer: 'yes' } },
    { text: 'Heartbeat', info: { ...example, kind: 'Heartbeat' } },
    { text: 'Learn', info: { ...example, kind: 'Learn', entries: 1 } },
  ],
};

/** The display profile of each protocol, keyed by protocol name. */
const profiles: { readonly [protocol: string]: ProtocolDisplayProfile } = {
  raft,
  'multi-paxos': multiPaxos,
  zab,
  pbft,
  paxos,
};

/** Returns a protocol's display profile. Falls back to Raft's if the protocol is null or has no profile. */
export function getProtocolProfile(protocol: string | null): ProtocolDisplayProfile {
  return profiles[protocol ?? ''] ?? raft;
}

export function getMessageShape(profile: ProtocolDisplayProfile, kind: string): MessageShape {
  return profile.shapes[kind] ?? 'entries';
}

/**
 * Returns the index of the colour in which an epoch (term, ballot or view) is drawn. Indexes start at 1, and
 * 0 stands for "no epoch".
 */
export function epochColourIndex({ firstEpoch }: ProtocolDisplayProfile, epoch: number): number {
  return epoch + 1 - firstEpoch;
}

/** Returns the colour index of a message's epoch, or 0 if the message belongs to no epoch. */
export function messageColourIndex(
  profile: ProtocolDisplayProfile,
  { kind, epoch }: MessageDisplayInfo,
): number {
  return profile.epochlessKinds.has(kind) ? 0 : epochColourIndex(profile, epoch);
}

/** The protocols that the lobby offers. */
export const offeredProtocols = listProtocolNames();

/** Returns the display profile of the protocol that the cluster runs. */
export function getRunProfile({ status }: Cluster): ProtocolDisplayProfile {
  return getProtocolProfile(status.value.protocol);
}
