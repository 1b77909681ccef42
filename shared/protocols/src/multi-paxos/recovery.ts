import * as v from 'valibot';
import { appendEntry, lastIndex, resetLog, resetToSnapshot, restoreEntries } from '../common/log/index.js';
import { CounterSchema, type DiskContents } from '../core/index.js';
import { recoverLeaderClockSpeed } from './extensions/lease.js';
import { estimateEntryBytes } from './learner.js';
import { proposalSchema, slotProposalSchema } from './messages.js';
import { getSlotStorageKey, type MultiPaxosState, promisedBallotStorageKey } from './state.js';

const metaSchema = v.strictObject({
  ballot: CounterSchema,
  compactedIndex: CounterSchema,
  compactedBallot: CounterSchema,
});

/**
 * Restores the promise, the accepted proposals and the chosen log from disk. Accepted proposals for slots
 * already in the log are skipped. Throws if the disk contents are invalid.
 */
export function recoverMultiPaxosState(state: MultiPaxosState, disk: DiskContents): void {
  const { log, options } = state;
  state.promised = v.parse(CounterSchema, disk.values[promisedBallotStorageKey] ?? 0);
  recoverLeaderClockSpeed(state, disk);
  if (disk.snapshot !== null) {
    const { index } = disk.snapshot;
    const meta = v.parse(metaSchema, disk.snapshot.meta);
    resetToSnapshot(state, { index, meta });
    resetLog(log, meta.compactedIndex, { ballot: meta.compactedBallot });
  }
  restoreEntries(log, disk, (given) => {
    const entry = v.parse(proposalSchema, given);
    return appendEntry(log, entry, entry.ballot, estimateEntryBytes(entry));
  });
  state.durability.durableIndex = lastIndex(log);
  for (let place = 0; place < options.window; place += 1) {
    const stored = disk.values[getSlotStorageKey(place, options.window)];
    if (stored === undefined) continue;
    const { slot, ...proposal } = v.parse(slotProposalSchema, stored);
    if (slot > lastIndex(log)) state.accepted[slot] = proposal;
  }
}
