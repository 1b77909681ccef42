import { type NodeId, type Observation, serverInstance } from '@quorate/shared/core';
import { faultKinds, findSimulated, runSeed, type SeedOptions, simulatedRun } from '@quorate/shared/sim';
import type { MessageId, TraceEvent } from '@quorate/shared/trace';
import type { Quorum } from '../headline.js';
import type { When } from '../moments.js';
import { noStory } from '../no-story.js';
import { hear, hearEnd, type Story } from '../story.js';

/** The actual state of every simulated node at one time. A node that was down maps to null. */
export type Truth = { readonly atMs: number; readonly nodes: ReadonlyMap<NodeId, Observation | null> };

/**
 * The narration at one step of a simulation. `recent` holds the actual node states now and shortly before.
 */
export type Told = {
  readonly seed: number;
  readonly story: Story;
  readonly when: When;
  readonly voters: Quorum['voters'];
  readonly recent: readonly Truth[];
  /** The messages in flight, with the times at which they were sent. */
  readonly underWay: ReadonlyMap<MessageId, number>;
};

type World = Parameters<NonNullable<SeedOptions['onTrace']>>[1];

/**
 * Tolerance for late reports, in ms. A node reports its state after its step ends, and other nodes may step
 * in between.
 */
const lagMs = 1;
/** A class watches twenty times slower than real time, which produces more headlines per simulated second. */
const pace = 1 / 20;
/**
 * Trace events about the network. They do not change the narration, because nodes report state changes
 * separately.
 */
const quiet: ReadonlySet<TraceEvent['type']> = new Set([
  'sent',
  'arrived',
  'delivered',
  'lost',
  'touched',
  'peer',
]);
/**
 * A message in flight for longer than this many ms of cluster time counts as lost, even on congested links.
 */
const flightMsMax = 5_000;
/** Faults that are excluded because an affected node cannot report its state promptly and accurately. */
const untold = new Set(['throttling', 'freezing', 'sleeping', 'pauses', 'liars']);
const faults = new Set(faultKinds.filter((kind) => !untold.has(kind)));

/**
 * Simulates seeds 1 to `seeds` with faults, and after each step calls `check` with the narration and the
 * actual node states.
 */
export function tellSeeds(name: string, seeds: number, look: (told: Told) => void, steps = 2_000): void {
  const protocol = findSimulated(name);
  if (protocol === null) throw new Error(`The simulator has no protocol named ${name}.`);
  for (let seed = 1; seed <= seeds; seed++) {
    let story: Story = noStory;
    let recent: readonly Truth[] = [];
    const sentAtMs = new Map<MessageId, number>();
    const onTrace = (events: readonly TraceEvent[], world: World): void => {
      const atMs = world.scheduler.nowMs;
      for (const event of events) {
        if (event.type === 'sent') sentAtMs.set(event.message, atMs);
        else if (event.type === 'delivered' || event.type === 'lost') sentAtMs.delete(event.message);
      }
      if (events.every(({ type }) => quiet.has(type))) return;
      const when = { atMs, seenMs: atMs / pace };
      const nodes = statesOf(world);
      for (const event of events) story = hear(story, event, when);
      for (const [id, state] of nodes) if (state === null) story = hearEnd(story, id, when);
      recent = [...recent.filter((truth) => truth.atMs >= atMs - lagMs), { atMs, nodes }];
      for (const [message, sentMs] of sentAtMs) {
        if (atMs - sentMs <= flightMsMax) break;
        sentAtMs.delete(message);
      }
      look({ seed, story, when, voters: world.nodes.map(({ id }) => id), recent, underWay: sentAtMs });
    };
    runSeed({ protocol, nodes: 5, seed, steps, faults, onTrace });
  }
}

/** Returns each node's actual state. A node counts as down until it has opened its disk. */
function statesOf(world: World): Truth['nodes'] {
  return new Map(
    world.nodes.map(({ id, host }) => {
      const isRunning = host?.run(simulatedRun)?.instance(serverInstance)?.running === true;
      return [id, isRunning ? world.observed(id) : null];
    }),
  );
}
