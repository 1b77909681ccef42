import { getPollContext } from '../../features/polls/poll-context.js';
import { pauseForScenarioPolls, waitForCondition } from '../../features/polls/scenario-pauses.js';
import { createBidirectionalFaults } from '../../model/faults/node-faults.js';
import { findLeaders } from '../../model/narration/index.js';
import type { Screen } from '../../screens/screen.js';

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
export async function startSplitVoteScenario(screen: Screen): Promise<void> {
  const { quorate } = screen.app;
  const { run } = screen;
  for (let i = 0; i < maxAttempts; i++) {
    await waitForCondition(screen, ({ narration }) => findLeaders(narration).length > 0);
    const [leader] = findLeaders(getPollContext(screen).narration);
    if (leader === undefined) return;
    await quorate.crash(leader);
    // Wait for the leader's last heartbeats, which reset the followers' election timeouts.
    await waitForCondition(screen, ({ narration, sendersInFlight }) => {
      const [next] = findLeaders(narration);
      return next === undefined ? !sendersInFlight.has(leader) : next !== leader;
    });
    await quorate.pause(run);
    const { electionTimeouts, narration } = getPollContext(screen);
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
      for (const fault of faults) await quorate.faults.add(fault, run);
      pauseForScenarioPolls(screen, 'split-vote');
      return quorate.resume(run);
    }
    await quorate.clearFaults(run);
  }
}
