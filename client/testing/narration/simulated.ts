import { type NodeId, type Observation, serverInstanceName } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import {
  faultKinds,
  findSimulatedProtocol,
  runSeedSimulation,
  type SeedSimulationOptions,
  simulatedRunId,
} from '@quorate/simulator';
import type { QuorumConfig } from '../../src/cluster/state/membership/voters.js';
import { applyNodeInput, applyTraceEvent } from '../../src/cluster/state/narration/narration.js';
import type { Narration } from '../../src/cluster/state/narration/narration-state.js';
import { emptyNarration } from '../../src/cluster/state/narration/narration-state.js';
import type { EventTime } from '../../src/cluster/state/timeline/timeline-events.js';
import { getProtocolView } from '../../src/protocols/registry.js';

/** The actual state of every simulated node at one time. A node that was down maps to null. */
export type ActualNodeStates = {
  readonly atMs: number;
  readonly nodes: ReadonlyMap<NodeId, Observation | null>;
};

/**
 * The data that a test checks at one simulation step. `narration` is what the UI would report about the run.
 * `recent` holds the nodes' actual states, now and shortly before.
 */
export type NarrationSample = {
  readonly seed: number;
  readonly narration: Narration;
  /** The trace events of this step. */
  readonly events: readonly TraceEvent[];
  readonly when: EventTime;
  readonly voters: QuorumConfig['voters'];
  readonly recent: readonly ActualNodeStates[];
};

type World = Parameters<NonNullable<SeedSimulationOptions['onTrace']>>[1];

/**
 * Tolerance for late reports, in ms. A node reports its state after its step ends, and other nodes may step
 * in between.
 */
const lagMs = 1;
/** The simulation's speed relative to real time. It matches the slow motion used in lessons. */
const speed = 1 / 20;
/**
 * The types of trace event that concern the network. They are irrelevant to the UI's account of a run, which
 * is built from the nodes' state changes.
 */
const networkEventTypes: ReadonlySet<TraceEvent['type']> = new Set([
  'held',
  'sentLocally',
  'sent',
  'arrived',
  'delivered',
  'lost',
  'faultApplied',
  'peer',
]);
/**
 * Fault types that are not injected, because an affected node cannot report its state promptly and
 * accurately.
 */
const excludedFaults = new Set(['throttling', 'freezing', 'sleeping', 'pauses', 'byzantine']);
const faults = new Set(faultKinds.filter((kind) => !excludedFaults.has(kind)));

/**
 * Tests the UI's account of a run (the narration) against simulations with faults, one for each seed.
 * After each step, it calls `check` with the narration and the actual node states.
 */
export function checkNarrationInSimulations(
  name: string,
  seeds: readonly number[],
  check: (sample: NarrationSample) => void,
  steps = 2_000,
): void {
  const protocol = findSimulatedProtocol(name);
  if (protocol === null) throw new Error(`The simulator has no protocol named ${name}.`);
  for (const seed of seeds) {
    let narration: Narration = emptyNarration;
    let recent: readonly ActualNodeStates[] = [];
    const onTrace = (events: readonly TraceEvent[], world: World): void => {
      const atMs = world.scheduler.nowMs;
      if (events.every(({ type }) => networkEventTypes.has(type))) return;
      const when = { atMs, seenMs: atMs / speed };
      const nodes = statesOf(world);
      for (const event of events)
        narration = applyTraceEvent(getProtocolView(name).trace, narration, event, when);
      for (const [node, state] of nodes) {
        const input = { type: 'contact', node, contact: state === null ? 'crashed' : 'responding' } as const;
        narration = applyNodeInput(getProtocolView(name).trace, narration, input, when);
      }
      // A state lasts until the next sample, so keep every state that ended within the tolerance.
      recent = [...recent, { atMs, nodes }].filter((_, i, all) => (all[i + 1]?.atMs ?? atMs) >= atMs - lagMs);
      const voters = world.nodes.map(({ id }) => id);
      check({ seed, narration, events, when, voters, recent });
    };
    runSeedSimulation({ protocol, nodes: 5, seed, steps, faults, onTrace });
  }
}

/** Returns each node's actual state. A node counts as down until it has opened its disk. */
function statesOf(world: World): ActualNodeStates['nodes'] {
  return new Map(
    world.nodes.map(({ id, runtime }) => {
      const isRunning = runtime?.run(simulatedRunId)?.instance(serverInstanceName)?.running === true;
      return [id, isRunning ? world.observed(id) : null];
    }),
  );
}
