import { findManifest } from '@quorate/shared/manifest';
import { QuorateError } from '../../api/error.js';
import { findVoterSetWithoutMajority } from '../../api/majorities.js';
import type { UnsafeRecoveryResult } from '../../api/types.js';
import type { RunEntry } from '../document/document.js';
import type { Room } from '../room.js';
import type { ObservedRun } from '../trace/observed-run.js';
import { generateRunId } from './new-run.js';

/**
 * Plans the recovery of a cluster that has permanently lost its majority. The new run (`next`) starts with
 * one voter: the survivor with the most up-to-date log. The other `survivors` are to be added afterwards.
 *
 * Throws `majority-present` if no recovery is needed, and `unreachable` if no surviving log is known.
 */
export function planUnsafeRecovery(
  room: Room,
  run: RunEntry,
  observed: ObservedRun | null,
): {
  readonly next: RunEntry;
  readonly survivors: readonly string[];
  readonly recoveredFrom: UnsafeRecoveryResult;
} {
  const complete = observed?.membership(run.voters) ?? { voters: run.voters, incoming: [], learners: [] };
  const surviving = room.info().tabs.filter((tab) => tab.presence === 'here' && tab.nodeState === 'running');
  const survives = (id: string): boolean => surviving.some((tab) => tab.id === id);
  if (findVoterSetWithoutMajority(complete, survives) === null) {
    throw new QuorateError(
      'majority-present',
      'A majority of the voters is present, so no recovery is needed.',
    );
  }
  // Any node that has the log may have the best copy, including learners.
  const holders = [...new Set([...complete.voters, ...complete.incoming, ...complete.learners])].filter(
    survives,
  );
  const best = observed?.mostAdvanced(holders) ?? null;
  if (best === null) throw new QuorateError('unreachable', 'No surviving voter has a known log.');
  const survivors = [...new Set([best.node, ...holders])].slice(0, findManifest(run.protocol)?.voters.max);
  const recoveredFrom = { ...best, run: run.id };
  const next: RunEntry = {
    ...run,
    id: generateRunId(room, run.protocol),
    voters: [best.node],
    servers: survivors,
    retired: [],
    recoveredFrom,
    paused: false,
    breakpoints: [],
    stoppedAt: null,
    faults: [],
    revealed: [],
  };
  return { next, survivors, recoveredFrom };
}
