import type { DiskContents, NodeId, UnsafeRecoveryResult } from '../../../core/index.js';
import { initialClusterConfigurationId } from '../../common/client/index.js';
import { leaderSpeedStorageKey } from '../../common/log/index.js';
import { createConfiguration } from '../configuration.js';
import * as logs from '../log.js';
import { parsePersistentState } from '../recovery.js';
import type { SnapshotMeta } from '../state.js';
import { hardStateKey } from '../step.js';

/**
 * Rewrites a server's disk so that it can restart as a one-server cluster after the quorum is permanently
 * lost. This is unsafe: committed entries that the server lacks are lost. Throws if the disk does not contain
 * valid Raft state.
 *
 * Old configuration entries become no-ops, so that log indexes do not change. Add other servers by
 * reconfiguration only. As initial voters with empty logs, they could elect a leader that lacks the recovered
 * data.
 */
export function convertDiskForUnsafeRecovery(disk: DiskContents, self: NodeId): UnsafeRecoveryResult {
  const { hardState, snapshot, log } = parsePersistentState(disk);
  const singleVoter = { ...initialClusterConfigurationId, configuration: createConfiguration([self]) };
  const meta: SnapshotMeta | null =
    snapshot === null ? null : { ...snapshot.meta, configuration: singleVoter };
  const currentTerm = Math.max(hardState.currentTerm, logs.lastTerm(log));
  // The old leader may have missed the recovery, so the new run waits out the lease that this server granted to it.
  const leaderSpeed = disk.values[leaderSpeedStorageKey];
  const recovered: DiskContents = {
    values: {
      [hardStateKey]: { currentTerm, votedFor: null },
      ...(leaderSpeed === undefined ? {} : { [leaderSpeedStorageKey]: leaderSpeed }),
    },
    log: log.entries.map((entry, i) => ({
      index: log.offset + 1 + i,
      value: entry.kind === 'configuration' ? { term: entry.term, kind: 'noop' } : entry,
    })),
    snapshot: snapshot === null ? null : { index: snapshot.index, meta },
  };
  return {
    disk: recovered,
    lastIndex: logs.lastIndex(log),
    lastEpoch: logs.lastTerm(log),
    committedIndex: snapshot?.index ?? 0,
  };
}
