export { type PrepareProgress, prepareProgressOf } from './agreeing.js';
export {
  type PaxosNodeState,
  paxosStateOf,
  paxosStatesOf,
  isSameValue,
  paxosProgressOf,
  type ReportedValue,
} from './ballots.js';
export { type BroadcastHeadline, broadcastHeadline, hasNoRelaying } from './broadcast.js';
export { type CutLinks, type PartitionShape, classifyPartition } from './cuts.js';
export { type PaxosHeadline, paxosHeadline } from './decision.js';
export { type Headline, headlineOf, leadersOf, headlineHoldMs, type QuorumConfig } from './headline.js';
export { type LogBranch, type MergedLog, mergeLogs, type LogSegment } from './history.js';
export { type NetworkPartition, findPartitions } from './islands.js';
export type { TimelineEvent, EventTime } from './moments.js';
export { emptyNarration } from './no-story.js';
export { cutsBetween, partitionFaults } from './partition.js';
export { commandsOfProposal, type ReceivedProposal } from './proposals.js';
export {
  resolvePoll,
  type ByzantineKnowledge,
  type SuggestedPoll,
  suggestPolls,
  type PollContext,
  type PollTopic,
  minColludersToBreakSafety,
} from './questions/index.js';
export { recapForLateJoiner } from './so-far.js';
export {
  eventToleranceMs,
  previousEventIndex,
  timelinePositionAt,
  type ReplayRange,
  replayRangeOf,
  timeAtPosition,
} from './steps.js';
export { applyTraceEvent, applyNodeDown, applyNodeReturn, isEntryRetried, type Narration } from './story.js';
export { type LeadershipSpan, leadershipSpansOf } from './stretches.js';
export { hasEntry, type CommandEntry } from './word.js';
