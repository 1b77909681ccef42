import { nextInt, pickRandom, type RandomState, seedRandom } from '../core/index.js';
import { sampleLogUniform } from './faults/sampling.js';
import type { SimulatedCluster } from './world.js';

/** Lower end of the range from which the time of a checkpoint is sampled, in simulated ms. */
const fromMs = 5;
const untilMs = 20_000;
/**
 * Possible lengths of the pause before a checkpoint, in ms. Some disks and links need longer to become idle.
 */
const pausesMs = [20, 100, 1_500] as const;
/** All nodes are paused for a checkpoint, which is taken this many ms before the pause ends. */
const beforeEndMs = 0.5;

/**
 * Runs the simulation to a random point, pauses all nodes, and takes a checkpoint of each idle runtime. If
 * `shouldRestore` is set, replaces those runtimes with restored ones. Returns the number of checkpoints.
 */
export function takeRuntimeCheckpoints(
  world: SimulatedCluster,
  seed: number,
  maxSteps: number,
  shouldRestore: boolean,
): number {
  const random: RandomState = seedRandom(seed, 'images');
  world.run(sampleLogUniform(random, fromMs, untilMs), nextInt(random, 1, maxSteps));
  const endMs = world.scheduler.nowMs + pickRandom(random, pausesMs);
  for (const node of world.nodes) node.pause(endMs);
  runTo(world, endMs - beforeEndMs);
  let count = 0;
  for (const node of world.nodes) {
    const checkpoint = node.checkpoint();
    if (checkpoint === null) continue;
    count += 1;
    if (shouldRestore) node.restoreFromCheckpoint(checkpoint);
  }
  world.hash.add(`checkpoints ${world.scheduler.nowMs} ${count}`);
  // The restored runtimes have opened their disks by then.
  runTo(world, endMs - beforeEndMs / 2);
  return count;
}

/**
 * Advances the simulation to exactly `atMs`, even if no event is due then. Two runs that are being compared
 * thus stop at the same time.
 */
function runTo(world: SimulatedCluster, atMs: number): void {
  world.scheduler.schedule(atMs - world.scheduler.nowMs, () => undefined);
  world.run(atMs, Number.POSITIVE_INFINITY);
}
