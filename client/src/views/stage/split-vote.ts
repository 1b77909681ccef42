import { leadersOf } from '../../story/index.js';
import { sceneOf } from '../ask/scene.js';
import { comesTo, tellStory } from '../ask/stops.js';
import { bothWays } from '../model/node-faults.js';
import type { Screen } from '../screen.js';

/**
 * On a busy machine a node may become a candidate before the run pauses. The scenario then retries with the
 * next leader, up to this many times.
 */
const triesMax = 5;

/**
 * Causes a split vote. It crashes the leader and advances the clock of the follower with the second-shortest
 * election timeout, so that two followers time out together. It also delays the link between them, so that
 * neither votes for the other.
 */
export async function splitVote(screen: Screen): Promise<void> {
  const { quorate } = screen.app;
  const { run } = screen;
  for (let i = 0; i < triesMax; i++) {
    await comesTo(screen, ({ story }) => leadersOf(story).length > 0);
    const [leader] = leadersOf(sceneOf(screen).story);
    if (leader === undefined) return;
    await quorate.crash(leader);
    // Wait for the leader's last heartbeats, which reset the followers' election timeouts.
    await comesTo(screen, ({ story, underWay }) => {
      const [next] = leadersOf(story);
      return next === undefined ? !underWay.has(leader) : next !== leader;
    });
    await quorate.pause(run);
    const { patience, story } = sceneOf(screen);
    const followers = [...patience].filter(([node]) => story.members.get(node)?.role === 'follower');
    const isInTime = [...story.members.values()].every(({ isUp, role }) => !isUp || role === 'follower');
    const [first, second] = followers
      .filter(([node]) => story.members.get(node)?.isUp)
      .sort(([, a], [, b]) => a - b);
    if (isInTime && first !== undefined && second !== undefined) {
      const faults = [
        { kind: 'clock' as const, node: second[0], aheadMs: second[1] - first[1] },
        ...bothWays('delay', first[0], second[0]),
      ];
      for (const fault of faults) await quorate.faults.add(fault, run);
      tellStory(screen, 'split');
      return quorate.resume(run);
    }
    await quorate.calm(run);
  }
}
