import { leadersOf, partition } from '../../story/index.js';
import { runStrings } from '../../strings/index.js';
import { speakerAmong } from '../ask/go-on.js';
import { comesTo, tellStory } from '../ask/stops.js';
import { beyondLease } from '../model/node-faults.js';
import type { Screen } from '../screen.js';

/**
 * Sets up a stale read. It slows the leader's clock and partitions it, so that its lease outlasts the
 * election of a new leader. A voter in the majority then overwrites a value that the old leader holds.
 */
export async function slowClock(screen: Screen, leader: string, others: readonly string[]): Promise<void> {
  const { quorate } = screen.app;
  const { run } = screen;
  const { lunch, before, after } = runStrings.value.leases;
  const writer = speakerAmong(screen, others);
  if (writer === undefined) return;
  const write = (value: string): Promise<void> =>
    quorate.submitAt(writer, { op: 'put', path: `/${lunch}`, value }, run);
  // Resume first, because no write commits while the run is paused.
  await quorate.resume(run);
  await write(before);
  const slow = beyondLease(leader, screen.app.status.value.pace);
  await quorate.faults.set([slow, ...partition([leader], others, screen.clients)], run);
  await comesTo(screen, ({ story }) => leadersOf(story).some((node) => node !== leader));
  tellStory(screen, 'clock');
  await write(after);
}
