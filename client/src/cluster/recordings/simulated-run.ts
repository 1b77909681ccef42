import type { NodeId, Violation } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { quorateVersion } from '@quorate/runtime/util';
import {
  createSeedOptions,
  describeInvariant,
  parseSeedQuery,
  runSeedSimulation,
  type SeedSimulationOptions,
  simulatedRunId,
} from '@quorate/simulator';
import type { PresenceEvent, RecordedRun } from './recorded-run.js';

/**
 * The result of running the simulator with a given seed in the browser. A shared URL can include a hash of
 * the expected run. `hashDiffers` is true if this run does not match it, which suggests that the code has
 * changed.
 */
export type SeededSimulationResult = { readonly recorded: RecordedRun; readonly hashDiffers: boolean };

type World = Parameters<NonNullable<SeedSimulationOptions['onTrace']>>[1];

/** Collects the simulated nodes' trace events, and adds an event whenever a node crashes or restarts. */
class TraceRecorder {
  readonly #sortedEvents: (TraceEvent | PresenceEvent)[] = [];
  #down: readonly NodeId[] = [];

  /** Records a batch of events. `down` lists the nodes that are currently down. */
  record(events: readonly TraceEvent[], down: readonly NodeId[], nowMs: number): void {
    const addPresence = (type: PresenceEvent['type'], nodes: readonly NodeId[], wallMs: number): void => {
      for (const node of nodes) this.#sortedEvents.push({ type, node, wallMs });
    };
    // A crash is timestamped after the node's events in this batch, and a restart before them.
    const gone = down.filter((node) => !this.#down.includes(node));
    const back = this.#down.filter((node) => !down.includes(node));
    addPresence('gone', gone, nowMs);
    addPresence('back', back, events[0]?.wallMs ?? nowMs);
    this.#down = down;
    for (const event of events) this.#sortedEvents.push(event);
  }

  /** Returns the events sorted by time, since nodes report them with a small delay. */
  sortedEvents(): RecordedRun['events'] {
    return this.#sortedEvents.toSorted((a, b) => a.wallMs - b.wallMs);
  }
}

/**
 * Runs the simulator with the seed and options in a URL's parameters, and returns the recording. Throws a
 * `RangeError` if the parameters are invalid.
 */
export function runSimulationFromSeed(params: URLSearchParams): SeededSimulationResult {
  const { task, seed, hash } = parseSeedQuery((name) => params.get(name));
  const options = createSeedOptions(task, seed);
  const recorder = new TraceRecorder();
  const worlds = new Set<World>();
  const onTrace = (events: readonly TraceEvent[], of: World): void => {
    worlds.add(of);
    const down = of.nodes.filter(({ up }) => !up).map(({ id }) => id);
    recorder.record(events, down, of.scheduler.nowMs);
  };
  const report = runSeedSimulation({ ...options, onTrace });
  const [world] = worlds;
  if (world === undefined)
    throw new RangeError(`${task.protocol} produced no trace events, so there is nothing to show`);
  const { voters, protocolOptions } = world.options;
  const { invariants } = options.protocol.createChecker(voters, protocolOptions);
  const { violation, invariant } = report;
  const reason = violation === null ? report.reason : describeViolation(violation);
  return {
    hashDiffers: hash !== null && hash !== report.hash,
    recorded: {
      version: quorateVersion,
      run: simulatedRunId,
      protocol: task.protocol,
      options: protocolOptions,
      voters,
      // A simulator transcript also uses ids as names.
      names: Object.fromEntries(world.nodes.map(({ id }) => [id, id])),
      byzantineNodes: Object.keys(report.byzantineNodes),
      hiddenWords: [],
      failure:
        invariant === null
          ? null
          : {
              invariant,
              description: describeInvariant(invariants, invariant),
              reason,
              atMs: violation?.atMs ?? null,
            },
      events: recorder.sortedEvents(),
    },
  };
}

function describeViolation({ node, reason }: Violation): string {
  return reason.startsWith(node) ? reason : `${node}: ${reason}`;
}
