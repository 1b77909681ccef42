export { findPartitions, type NetworkPartition } from '../faults/network-partitions.js';
export { createLinkCutFaults, createPartitionFaults } from '../faults/partition-faults.js';
export { computeLeadershipSpans, type LeadershipSpan } from '../timeline/leadership-spans.js';
export { createRecapForLateJoiner } from '../timeline/recap.js';
export type { EventTime, TimelineEvent } from '../timeline/timeline-events.js';
export {
  computeReplayRange,
  convertTimelinePositionToTime,
  convertTimeToTimelinePosition,
  previousEventIndex,
  type ReplayRange,
  simultaneousEventToleranceMs,
} from '../timeline/timeline-position.js';
export {
  computePaxosProgress,
  getPaxosNodeState,
  getPaxosNodeStates,
  isSamePaxosValue,
  type PaxosNodeState,
  type ReportedPaxosValue,
} from './ballots.js';
export { type BroadcastHeadline, computeBroadcastHeadline, isNonRelayingProtocol } from './broadcast.js';
export { type CommandLogEntry, hasLogEntry } from './command-entry.js';
export { type CutLinks, classifyPartition, type PartitionShape } from './cuts.js';
export { emptyNarration } from './empty-narration.js';
export {
  computeHeadline,
  findLeaders,
  findRecentlySteppedDownLeader,
  type Headline,
  headlineDisplayDurationMs,
  type QuorumConfig,
} from './headline.js';
export { type LogBranch, type LogSegment, type MergedLog, mergeLogs } from './merged-log.js';
export {
  applyTraceEvent,
  isEntryRetried,
  markNodeCrashed,
  markNodeReachableAgain,
  type Narration,
} from './narration.js';
export { computePaxosHeadline, type PaxosHeadline } from './paxos-headline.js';
export { computePbftPrepareProgress, type PbftPrepareProgress } from './prepare-progress.js';
export { getProposalCommands, type ReceivedProposal } from './proposals.js';
export { getClusterPhase, getNodePhase, protocolPhases } from './protocol-phase.js';
