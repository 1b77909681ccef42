export {
  countColludersNeededToBreakSafety,
  findCorrectPollChoice,
  type KnownByzantineNodes,
  type PollSuggestionInput,
  type PollTopic,
  type SuggestedPoll,
  suggestPolls,
} from '../../features/polls/templates/index.js';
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
export { computeLeadershipSpans, type LeadershipSpan } from './leadership-spans.js';
export { type LogBranch, type LogSegment, type MergedLog, mergeLogs } from './merged-log.js';
export {
  applyTraceEvent,
  isEntryRetried,
  markNodeCrashed,
  markNodeReachableAgain,
  type Narration,
} from './narration.js';
export { findPartitions, type NetworkPartition } from './network-partitions.js';
export { createLinkCutFaults, createPartitionFaults } from './partition-faults.js';
export { computePaxosHeadline, type PaxosHeadline } from './paxos-headline.js';
export { computePbftPrepareProgress, type PbftPrepareProgress } from './prepare-progress.js';
export { getProposalCommands, type ReceivedProposal } from './proposals.js';
export { getClusterPhase, getNodePhase, protocolPhases } from './protocol-phase.js';
export { createRecapForLateJoiner } from './recap.js';
export type { EventTime, TimelineEvent } from './timeline-events.js';
export {
  computeReplayRange,
  convertTimelinePositionToTime,
  convertTimeToTimelinePosition,
  previousEventIndex,
  type ReplayRange,
  simultaneousEventToleranceMs,
} from './timeline-position.js';
