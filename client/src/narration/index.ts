export {
  isSameValue,
  type PaxosNodeState,
  paxosProgressOf,
  paxosStateOf,
  paxosStatesOf,
  type ReportedValue,
} from './ballots.js';
export { type BroadcastHeadline, broadcastHeadline, hasNoRelaying } from './broadcast.js';
export { type CommandEntry, hasEntry } from './command-entry.js';
export { type CutLinks, classifyPartition, type PartitionShape } from './cuts.js';
export { emptyNarration } from './empty-narration.js';
export { type Headline, headlineHoldMs, headlineOf, leadersOf, type QuorumConfig, recentStepDownOf } from './headline.js';
export { type LeadershipSpan, leadershipSpansOf } from './leadership-spans.js';
export { type LogBranch, type LogSegment, type MergedLog, mergeLogs } from './merged-log.js';
export {
  applyNodeDown,
  applyNodeReturn,
  applyTraceEvent,
  isEntryRetried,
  type Narration,
} from './narration.js';
export { findPartitions, type NetworkPartition } from './network-partitions.js';
export { cutsBetween, partitionFaults } from './partition-faults.js';
export { type PaxosHeadline, paxosHeadline } from './paxos-headline.js';
export {
  type ByzantineKnowledge,
  minColludersToBreakSafety,
  type PollContext,
  type PollTopic,
  resolvePoll,
  type SuggestedPoll,
  suggestPolls,
} from './polls/index.js';
export { type PrepareProgress, prepareProgressOf } from './prepare-progress.js';
export { commandsOfProposal, type ReceivedProposal } from './proposals.js';
export { clusterPhaseOf, nodePhaseOf, protocolPhases } from './protocol-phase.js';
export { recapForLateJoiner } from './recap.js';
export type { EventTime, TimelineEvent } from './timeline-events.js';
export {
  eventToleranceMs,
  previousEventIndex,
  type ReplayRange,
  replayRangeOf,
  timeAtPosition,
  timelinePositionAt,
} from './timeline-position.js';
