import type { Epoch, Index, NodeId } from './ids.js';

/** A node's role, its epoch and the node that it considers the leader. */
export type LeadershipStatus = Pick<Observation, 'role' | 'epoch' | 'leader'>;

/**
 * A protocol-independent summary of a Process's state, for display. `logEpochs` is run-length encoded as
 * ascending `[first index, epoch]` pairs, so its size depends only on the number of epoch changes.
 */
export type Observation = {
  readonly role: string;
  readonly epoch: Epoch;
  readonly leader: NodeId | null;
  readonly firstIndex: Index;
  readonly lastIndex: Index;
  readonly commitIndex: Index;
  readonly appliedIndex: Index;
  readonly logEpochs: readonly (readonly [Index, Epoch])[];
  /**
   * Number of votes needed to start the epoch (term, ballot or view). It is set only while this node is
   * waiting for the epoch to start. Raft never sets it, because a term starts as soon as there is a
   * candidate.
   */
  readonly votesNeeded?: number;
  /** The vote responses that a candidate has received so far. Absent in other roles. */
  readonly votes?: { readonly [node: NodeId]: 'yes' | 'no' };
  /** The leader's record of each follower's replication progress. */
  readonly progress?: { readonly [node: NodeId]: { readonly match: Index; readonly next: Index } };
  /**
   * The current voters, if the protocol supports reconfiguration. During a joint configuration, `incoming`
   * lists the new voters.
   */
  readonly voters?: readonly NodeId[];
  readonly incoming?: readonly NodeId[];
  /** Nodes that receive the log but do not vote. */
  readonly learners?: readonly NodeId[];
  /** The progress of individual sequence numbers, for protocols that count votes per sequence number. */
  readonly slots?: ObservedSlots;
  /**
   * Slots beyond the end of the log in which this node has accepted a value not yet known to be chosen.
   * Contains at most `maxObservedSlots` ascending `[index, epoch]` pairs.
   */
  readonly accepted?: readonly (readonly [Index, Epoch])[];
  /** The node's lease status. Absent if leases are not in use. */
  readonly lease?: LeaseStatus;
  /** Additional protocol-specific fields for the UI's node inspector, named as in the protocol's paper. */
  readonly detail: { readonly [name: string]: string | number | boolean | null };
};

/**
 * Lease expiry times in ms, or null for no lease. A Process reports them on the node's clock, and the runtime
 * converts them to cluster time.
 */
export type LeaseStatus = {
  /** The time until which this node may serve reads without a quorum. */
  readonly heldUntilMs: number | null;
  /** The time until which this node refuses to help elect another leader. */
  readonly grantedUntilMs: number | null;
};

/** Returns the epoch of the log entry at `index`, or 0 if it is unknown. */
export function getEpochAtIndex({ logEpochs }: Pick<Observation, 'logEpochs'>, index: Index): Epoch {
  let epoch = 0;
  for (const [first, of] of logEpochs) {
    if (first > index) break;
    epoch = of;
  }
  return epoch;
}

/** Returns whether a node considers itself the leader, regardless of the protocol's name for that role. */
export function isLeader(node: NodeId, { leader }: Pick<Observation, 'leader'>): boolean {
  return leader === node;
}

/**
 * Returns the leader of the highest epoch that has started, judging by the states of the running nodes, or
 * null if that epoch has no leader yet. The leader is the node that reports itself as leader in that epoch.
 * Failing that, it is a node that others report as leader while its own reported state is still from an older
 * epoch.
 */
export function findLeader(
  running: Iterable<readonly [NodeId, Pick<Observation, 'leader' | 'epoch' | 'votesNeeded'>]>,
): NodeId | null {
  // Ignore epochs that have been requested but not started, because they do not depose a leader.
  const settled = [...running].filter(([, { votesNeeded }]) => votesNeeded === undefined);
  const highest = Math.max(0, ...settled.map(([, { epoch }]) => epoch));
  const newest = settled.filter(([, { epoch }]) => epoch === highest);
  const own = newest.find(([node, observation]) => isLeader(node, observation));
  if (own !== undefined) return own[0];
  const older = settled.filter(([, { epoch }]) => epoch < highest).map(([node]) => node);
  return newest.find(([, { leader }]) => leader !== null && older.includes(leader))?.[1].leader ?? null;
}

/** Maximum length of a string in `Observation.detail`. Readers reject an observation with a longer one. */
export const maxDetailLength = 4_096;

/**
 * Joins node ids with spaces for display, leaving out those that do not fit in `maxDetailLength` characters.
 * The list can be long, because many nodes may have left and peers can invent ids.
 */
export function formatNodeList(nodes: readonly NodeId[]): string {
  const text = nodes.join(' ');
  return text.length <= maxDetailLength ? text : text.slice(0, text.lastIndexOf(' ', maxDetailLength));
}

/** Maximum number of sequence numbers whose progress an observation includes. */
export const maxObservedSlots = 16;

/** The phases that a sequence number passes through at a node, in order. */
export const slotPhases = [
  'batch-missing',
  'pre-prepared',
  'prepared',
  'committed',
  'tentative',
  'executed',
] as const;
export type SlotPhase = (typeof slotPhases)[number];

/**
 * The progress of one sequence number at one node. `prepares` includes the pre-prepare. Both counts may
 * exceed the quorum.
 */
export type ObservedSlot = {
  readonly sequence: number;
  readonly phase: SlotPhase;
  /** The epoch in which this sequence number was most recently proposed. */
  readonly epoch: Epoch;
  readonly prepares: number;
  readonly commits: number;
  /** A prefix of the proposal's digest. */
  readonly digest: string;
  /** True if the proposal is the null request, which fills a gap. */
  readonly isNull: boolean;
};

/**
 * The progress of a node's sequence numbers between its low watermark (the last stable checkpoint, exclusive)
 * and its high watermark.
 */
export type ObservedSlots = {
  readonly low: number;
  readonly high: number;
  readonly executed: number;
  /** The highest sequence number that this node knows to have been proposed. */
  readonly last: number;
  /** Number of replicas whose matching messages are needed to prepare or commit a sequence number. */
  readonly quorum: number;
  /**
   * The most recently executed slots and the first unexecuted ones, in ascending order. Contains at most
   * `maxObservedSlots`.
   */
  readonly shown: readonly ObservedSlot[];
};

/** Default `Observation` fields for a protocol that has no log and no leader. */
export const emptyLogObservation = {
  epoch: 0,
  leader: null,
  firstIndex: 1,
  lastIndex: 0,
  commitIndex: 0,
  appliedIndex: 0,
  logEpochs: [],
} as const satisfies Partial<Observation>;
