import { type NodeId, quorateVersion, type RunId, type Violation } from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import {
  formatScenarioStep,
  parseScenarioFile,
  runScenario,
  type ScenarioClusterSpec,
  ScenarioError,
  type TimedTraceEvent,
} from '@quorate/shared/scenario';
import {
  createSeedOptions,
  describeInvariant,
  parseSeedQuery,
  runSeedSimulation,
  type SeedSimulationOptions,
  SimulatedScenarioDriver,
  simulatedRunId,
} from '@quorate/shared/simulator';
import type { TraceEvent } from '@quorate/shared/trace';
import { isTraceEvent, type PresenceEvent, type RecordedFailure, type RecordedRun } from './index.js';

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

  /** The id of the recorded run. */
  get run(): RunId {
    return this.#sortedEvents.find(isTraceEvent)?.run ?? '';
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
  const { invariants } = options.protocol.invariants.createChecker(voters, protocolOptions);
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
      names: namesOf(world.nodes.map(({ id }) => id)),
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

/** Runs a scenario script and returns the recording. Throws a `ScenarioError` if the script is invalid. */
export async function simulateScenario(source: string): Promise<RecordedRun> {
  const script = parseScenarioFile(source);
  const recorder = new TraceRecorder();
  const driver = new RecordingDriver(recorder);
  const steps = script.map(({ step }) => step);
  const { failure } = await runScenario(steps, driver);
  const { spec, nodes: voters, violation } = driver;
  const protocol = findManifest(spec.protocol);
  const [first] = script;
  if (protocol === null || voters.length === 0)
    throw new ScenarioError(first?.line ?? 1, 1, failure?.why ?? 'there is no cluster');
  const failed = failure === null ? null : (steps[failure.step] ?? null);
  const recordedFailure: RecordedFailure | null =
    violation !== null
      ? {
          invariant: violation.invariant,
          description: violation.description,
          reason: describeViolation(violation),
          atMs: violation.atMs,
        }
      : failure !== null && failed !== null
        ? {
            invariant: null,
            description: formatScenarioStep(failed),
            reason: failure.why,
            atMs: driver.nowMs,
          }
        : null;
  return {
    version: quorateVersion,
    run: recorder.run,
    protocol: protocol.name,
    options: protocol.parseOptions(spec.options),
    voters,
    names: namesOf(voters),
    byzantineNodes: [],
    hiddenWords: [],
    failure: recordedFailure,
    events: recorder.sortedEvents(),
  };
}

/** A scenario driver that passes all trace events to a recorder. */
class RecordingDriver extends SimulatedScenarioDriver {
  readonly #recorder: TraceRecorder;
  nodes: readonly NodeId[] = [];
  spec: ScenarioClusterSpec = { nodes: 0, protocol: '', seed: 0, options: {} };

  constructor(recorder: TraceRecorder) {
    super();
    this.#recorder = recorder;
  }

  override async open(spec: ScenarioClusterSpec): Promise<readonly NodeId[]> {
    this.spec = spec;
    this.nodes = await super.open(spec);
    return this.nodes;
  }

  override takeEvents(): readonly TimedTraceEvent[] {
    const seen = super.takeEvents();
    const down = this.nodes.filter((node) => !this.inspect(node).up);
    this.#recorder.record(
      seen.map(({ event }) => event),
      down,
      this.nowMs,
    );
    return seen;
  }
}

function describeViolation({ node, reason }: Violation): string {
  return reason.startsWith(node) ? reason : `${node}: ${reason}`;
}

/** Uses each node's id as its display name, as simulator transcripts do. */
function namesOf(nodes: readonly NodeId[]): RecordedRun['names'] {
  return Object.fromEntries(nodes.map((node) => [node, node]));
}
