import {
  commitEntries,
  getStaggeredTimeout,
  persistLogEntry,
  truncateAndPersist,
  writeHardState,
} from '../common/log/index.js';
import {
  addReason,
  addTraceNote,
  type DiskWritingStepContext,
  hasDisabledRules,
  type Index,
  isRuleDisabled,
  type NodeId,
  nextInt,
  type WriteId,
} from '../core/index.js';
import { getAllVoters } from './configuration.js';
import { addConfiguration, rollBackConfigurations } from './extensions/configuration-history.js';
import * as logs from './log.js';
import type { RaftMessage } from './messages.js';
import type { RaftReason } from './rules.js';
import type { RaftState } from './state.js';

export type RaftStepContext = DiskWritingStepContext<RaftState, RaftMessage>;

export const electionTimerName = 'election';
export const heartbeatTimerName = 'heartbeat';
/**
 * Name of the timer after which the leader sends its new commit index to the followers, if no AppendEntries
 * message has carried it in the meantime.
 */
export const commitTimerName = 'commit';

export function send(step: RaftStepContext, to: NodeId, message: RaftMessage): void {
  step.effects.push({ type: 'send', to, message });
}

/** Records a rule that the step applies, other than the one that a message's handler returns. */
export const explain: (step: RaftStepContext, reason: RaftReason) => void = addReason;

/** The first follower's timeout in slow motion, as a fraction of `electionTimeoutMinMs`. */
const shortestTimeoutRatio = 0.72;

/** Restarts the election timer with a new random timeout, which makes split votes rare (section 5.2). */
export function resetElectionTimer(step: RaftStepContext, isFirstStart = false): void {
  const { random, options, configuration } = step.state;
  const afterMs = nextInt(random, options.electionTimeoutMinMs, options.electionTimeoutMaxMs);
  // With CheckQuorum, the other followers would reject an earlier candidate.
  const shortestMs = options.electionTimeoutMinMs * (options.checkQuorum ? 1 : shortestTimeoutRatio);
  const staggered =
    options.fastElections &&
    getStaggeredTimeout(step.state, getAllVoters(configuration), isFirstStart, shortestMs);
  step.effects.push({ type: 'setTimer', timer: electionTimerName, afterMs, ...staggered });
}

export const hardStateKey = 'hardState';

/** Persists the term and vote (Figure 2: "updated on stable storage before responding to RPCs"). */
export function persistHardState(step: RaftStepContext): WriteId {
  const { currentTerm, votedFor } = step.state;
  if (votedFor !== null && isRuleDisabled(step.state, 'save-vote')) {
    explain(step, { code: 'vote-unsaved', term: currentTerm, votedFor });
    return writeHardState(step, hardStateKey, { currentTerm, votedFor: null });
  }
  return writeHardState(step, hardStateKey, { currentTerm, votedFor });
}

/**
 * Appends entries to the in-memory log and schedules them to be written to disk. Returns the write's id, or 0
 * if there are no entries.
 */
export function appendToLog(step: RaftStepContext, entries: readonly logs.LogEntry[]): WriteId {
  const { state } = step;
  let write = 0;
  for (const entry of entries) {
    const index = logs.appendRaftEntry(state.log, entry, hasDisabledRules(state));
    write = persistLogEntry(step, index, entry);
    if (entry.kind === 'configuration') addConfiguration(state, entry.term, index, entry.configuration);
  }
  return write;
}

/** Deletes the entries from `index` onwards and rolls back any configurations among them. */
export function truncateLog(step: RaftStepContext, index: Index): void {
  truncateAndPersist(step, step.state.log, index);
  if (rollBackConfigurations(step.state, index)) {
    addTraceNote(step, 'configuration-rolled-back', {
      voters: getAllVoters(step.state.configuration).join(' '),
    });
  }
}

/** Advances the commit index and applies the newly committed entries (`lastApplied` in section 5.3). */
export function commitUpTo(step: RaftStepContext, index: Index): void {
  commitEntries(step, step.state.log, index, (entry) => {
    return { epoch: entry.term, command: entry.kind === 'command' ? entry.command : null };
  });
}
