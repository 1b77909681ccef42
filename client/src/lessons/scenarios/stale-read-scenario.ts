import { pickSubmittingNode } from '../../features/polls/close-poll.js';
import { pauseForScenarioPolls, waitForCondition } from '../../features/polls/scenario-pauses.js';
import { createLeaseBreakingClockFault } from '../../model/faults/node-faults.js';
import { createPartitionFaults, findLeaders } from '../../model/narration/index.js';
import type { Screen } from '../../screens/screen.js';
import { runStrings } from '../../strings/index.js';

/**
 * Sets up a stale read. It slows the leader's clock and partitions it, so that its lease outlasts the
 * election of a new leader. A voter in the majority then overwrites a value that the old leader holds.
 */
export async function startStaleReadScenario(
  screen: Screen,
  leader: string,
  others: readonly string[],
): Promise<void> {
  const { quorate } = screen.app;
  const { run } = screen;
  const { lunch, before, after } = runStrings.value.leases;
  const writer = pickSubmittingNode(screen, others);
  if (writer === undefined) return;
  const write = (value: string): Promise<void> =>
    quorate.submitAt(writer, { op: 'put', path: `/${lunch}`, value }, run);
  // Resume first, because no write commits while the run is paused.
  await quorate.resume(run);
  await write(before);
  const slow = createLeaseBreakingClockFault(leader, screen.app.status.value.pace);
  await quorate.faults.set([slow, ...createPartitionFaults([leader], others, screen.clients)], run);
  await waitForCondition(screen, ({ narration }) => findLeaders(narration).some((node) => node !== leader));
  pauseForScenarioPolls(screen, 'stale-read');
  await write(after);
}
