import { getRunId, requireControl } from '../../cluster/cluster.js';
import { getPollContext } from '../../features/polls/poll-context.js';
import { pauseForScenarioPolls, waitForCondition } from '../../features/polls/scenario-pauses.js';
import { createBidirectionalFaults } from '../../model/faults/node-faults.js';
import { findLeaders } from '../../model/narration/current-state.js';
import type { Stores } from '../../stores/index.js';

/**
 * Maximum number of attempts to cause a split vote. An attempt fails if, on a busy machine, a node becomes a
 * candidate before the run pauses.
 */
const maxAttempts = 5;

/**
 * Causes a split vote by crashing the leader and making two followers time out together.
 *
 * It advances one follower's clock to align the two timeouts, and delays the link between them so that
 * neither votes for the other.
 */
export async function startSplitVoteScenario(
  stores: Stores<'cluster' | 'room' | 'connection' | 'viewStore' | 'roster' | 'commands'>,
): Promise<void> {
  const { cluster } = stores;
  const run = getRunId(cluster);
  for (let i = 0; i < maxAttempts; i++) {
    await waitForCondition(stores, ({ narration }) => findLeaders(narration).length > 0);
    const [leader] = findLeaders(getPollContext(stores).narration);
    if (leader === undefined) return;
    await requireControl(cluster).crash(leader);
    // Wait for the leader's last heartbeats, which reset the followers' election timeouts.
    await waitForCondition(stores, ({ narration, sendersInFlight }) => {
      const [next] = findLeaders(narration);
      return next === undefined ? !sendersInFlight.has(leader) : next !== leader;
    });
    await requireControl(cluster).pause(run);
    const { electionTimeouts, narration } = getPollContext(stores);
    const followers = [...electionTimeouts].filter(
      ([node]) => narration.members.get(node)?.role === 'follower',
    );
    const isInTime = [...narration.members.values()].every(({ isUp, role }) => !isUp || role === 'follower');
    const [first, second] = followers
      .filter(([node]) => narration.members.get(node)?.isUp)
      .sort(([, a], [, b]) => a - b);
    if (isInTime && first !== undefined && second !== undefined) {
      const faults = [
        { kind: 'clock' as const, node: second[0], clockOffsetMs: second[1] - first[1] },
        ...createBidirectionalFaults('delay', first[0], second[0]),
      ];
      for (const fault of faults) await requireControl(cluster).faults.add(fault, run);
      pauseForScenarioPolls(stores, 'split-vote');
      return requireControl(cluster).resume(run);
    }
    await requireControl(cluster).clearFaults(run);
  }
}
