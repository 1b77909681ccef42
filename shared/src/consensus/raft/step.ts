import {
  type Index,
  type NodeId,
  nextInt,
  note,
  type WriteId,
  type WritingStepContext,
} from '../../core/index.js';
import { commitEntries, truncateAndPersist, writeEntry, writeHardState } from '../log/index.js';
import { votersOf } from './configuration.js';
import { addConfiguration, rollBackConfigurations } from './configuration-history.js';
import * as logs from './log.js';
import type { RaftMessage } from './messages.js';
import type { RaftState } from './state.js';

export type Step = WritingStepContext<RaftState, RaftMessage>;

export const electionTimer = 'election';
export const heartbeatTimer = 'heartbeat';
/** The timer that sends a new commit index if no entries have carried it in the meantime. */
export const commitTimer = 'commit';

export function send(step: Step, to: NodeId, message: RaftMessage): void {
  step.effects.push({ type: 'send', to, message });
}

/** Restarts the election timer with a new random timeout, which makes split votes rare (section 5.2). */
export function resetElectionTimer(step: Step): void {
  const { random, options } = step.state;
  const afterMs = nextInt(random, options.electionTimeoutMinMs, options.electionTimeoutMaxMs);
  step.effects.push({ type: 'setTimer', timer: electionTimer, afterMs });
}

export const hardStateKey = 'hardState';

/** Persists the term and vote (Figure 2: "updated on stable storage before responding to RPCs"). */
export function persistHardState(step: Step): WriteId {
  const { currentTerm, votedFor } = step.state;
  return writeHardState(step, hardStateKey, { currentTerm, votedFor });
}

/**
 * Appends entries to the in-memory log and adds them to this step's write. Returns the write's id, or 0 if
 * there are no entries.
 */
export function appendToLog(step: Step, entries: readonly logs.LogEntry[]): WriteId {
  const { state } = step;
  let write = 0;
  for (const entry of entries) {
    const index = logs.append(state.log, entry);
    write = writeEntry(step, index, entry);
    if (entry.kind === 'configuration') addConfiguration(state, entry.term, index, entry.configuration);
  }
  return write;
}

/** Deletes the entries from `index` onwards and rolls back any configurations among them. */
export function truncateLog(step: Step, index: Index): void {
  truncateAndPersist(step, step.state.log, index);
  if (rollBackConfigurations(step.state, index)) {
    note(step, 'configuration-rolled-back', { voters: votersOf(step.state.configuration).join(' ') });
  }
}

/** Advances the commit index and applies the newly committed entries (`lastApplied` in section 5.3). */
export function commitUpTo(step: Step, index: Index): void {
  commitEntries(step, step.state.log, index, (entry) => {
    return { epoch: entry.term, command: entry.kind === 'command' ? entry.command : null };
  });
}
