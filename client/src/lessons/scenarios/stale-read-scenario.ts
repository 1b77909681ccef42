import { getRunId, requireControl } from '../../cluster/cluster.js';
import { pickSubmittingNode } from '../../features/polls/close-poll.js';
import { pauseForScenarioPolls, waitForCondition } from '../../features/polls/scenario-pauses.js';
import { createLeaseBreakingClockFault } from '../../model/faults/node-faults.js';
import { createPartitionFaults } from '../../model/faults/partition-faults.js';
import { findLeaders } from '../../model/narration/current-state.js';
import type { Stores } from '../../stores/index.js';
import { runStrings } from '../../strings/index.js';

/**
 * Sets up a stale read. It slows the leader's clock and partitions it, so that its lease outlasts the
 * election of a new leader. A voter in the majority then overwrites a value that the old leader holds.
 */
export async function startStaleReadScenario(
  stores: Stores<'cluster' | 'room' | 'connection' | 'viewStore' | 'roster' | 'commands'>,
  leader: string,
  others: readonly string[],
): Promise<void> {
  const { cluster, roster } = stores;
  const run = getRunId(cluster);
  const { lunch, before, after } = runStrings.value.leases;
  const writer = pickSubmittingNode(stores, others);
  if (writer === undefined) return;
  const write = (value: string): Promise<void> =>
    requireControl(cluster).submit(writer, { op: 'put', path: `/${lunch}`, value }, run);
  // Resume first, because no write commits while the run is paused.
  await requireControl(cluster).resume(run);
  await write(before);
  const slow = createLeaseBreakingClockFault(leader, cluster.status.value.pace);
  await requireControl(cluster).faults.set(
    [slow, ...createPartitionFaults([leader], others, roster.clients)],
    run,
  );
  await waitForCondition(stores, ({ narration }) => findLeaders(narration).some((node) => node !== leader));
  pauseForScenarioPolls(stores, 'stale-read');
  await write(after);
}
