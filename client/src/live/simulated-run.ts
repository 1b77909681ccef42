import { type NodeId, quorateVersion, type RunId, type Violation } from '@quorate/shared/core';
import { findFacts } from '@quorate/shared/facts';
import {
  type ClusterSpec,
  formatStep,
  parseScript,
  play,
  ScenarioError,
  type Seen,
} from '@quorate/shared/scenario';
import {
  readSeedQuery,
  runSeed,
  type SeedOptions,
  seedOptions,
  sentenceOf,
  simulatedRun,
  VirtualStage,
} from '@quorate/shared/sim';
import type { TraceEvent } from '@quorate/shared/trace';
import { type Broken, isTold, type Presence, type RecordedRun } from '../recordings/index.js';

/**
 * The result of simulating a seed in the browser. `hashDiffers` means that the run does not match the hash in
 * the URL, which indicates a different version of the code.
 */
export type Played = { readonly recorded: RecordedRun; readonly isOther: boolean };

type World = Parameters<NonNullable<SeedOptions['onTrace']>>[1];

/** Collects the nodes' trace events and adds presence events for crashes and restarts. */
class Hearing {
  readonly #heard: (TraceEvent | Presence)[] = [];
  #down: readonly NodeId[] = [];

  /** Records a batch of events. `down` lists the nodes that are currently down. */
  take(events: readonly TraceEvent[], down: readonly NodeId[], nowMs: number): void {
    const tell = (type: Presence['type'], nodes: readonly NodeId[], wallMs: number): void => {
      for (const node of nodes) this.#heard.push({ type, node, wallMs });
    };
    // A crash is timestamped after the node's events in this batch, and a restart before them.
    const gone = down.filter((node) => !this.#down.includes(node));
    const back = this.#down.filter((node) => !down.includes(node));
    tell('gone', gone, nowMs);
    tell('back', back, events[0]?.wallMs ?? nowMs);
    this.#down = down;
    for (const event of events) this.#heard.push(event);
  }

  /** The id of the recorded run. */
  get run(): RunId {
    return this.#heard.find(isTold)?.run ?? '';
  }

  /** Returns the events sorted by time, since nodes report them with a small delay. */
  heard(): RecordedRun['heard'] {
    return this.#heard.toSorted((a, b) => a.wallMs - b.wallMs);
  }
}

/**
 * Runs the simulator with the seed and options in a URL's parameters, and returns the recording. Throws a
 * `RangeError` if the parameters are invalid.
 */
export function playSeed(params: URLSearchParams): Played {
  const { task, seed, hash } = readSeedQuery((name) => params.get(name));
  const options = seedOptions(task, seed);
  const hearing = new Hearing();
  const worlds = new Set<World>();
  const onTrace = (events: readonly TraceEvent[], of: World): void => {
    worlds.add(of);
    const down = of.nodes.filter(({ up }) => !up).map(({ id }) => id);
    hearing.take(events, down, of.scheduler.nowMs);
  };
  const report = runSeed({ ...options, onTrace });
  const [world] = worlds;
  if (world === undefined)
    throw new RangeError(`${task.protocol} produced no trace events, so there is nothing to show`);
  const { voters, protocolOptions } = world.begun;
  const { rules } = options.protocol.rules.createChecker(voters, protocolOptions);
  const { fall, rule } = report;
  const why = fall === null ? report.why : whyOf(fall);
  return {
    isOther: hash !== null && hash !== report.hash,
    recorded: {
      version: quorateVersion,
      run: simulatedRun,
      protocol: task.protocol,
      options: protocolOptions,
      voters,
      names: namesOf(world.nodes.map(({ id }) => id)),
      liars: Object.keys(report.liars),
      hiddenWords: [],
      broken:
        rule === null ? null : { rule, sentence: sentenceOf(rules, rule), why, atMs: fall?.atMs ?? null },
      heard: hearing.heard(),
    },
  };
}

/** Runs a scenario script and returns the recording. Throws a `ScenarioError` if the script is invalid. */
export async function playScenario(source: string): Promise<RecordedRun> {
  const script = parseScript(source);
  const hearing = new Hearing();
  const stage = new HeardStage(hearing);
  const steps = script.map(({ step }) => step);
  const { failure } = await play(steps, stage);
  const { spec, nodes: voters, fall } = stage;
  const protocol = findFacts(spec.protocol);
  const [first] = script;
  if (protocol === null || voters.length === 0)
    throw new ScenarioError(first?.line ?? 1, 1, failure?.why ?? 'there is no cluster');
  const failed = failure === null ? null : (steps[failure.step] ?? null);
  const broken: Broken | null =
    fall !== null
      ? { rule: fall.rule, sentence: fall.sentence, why: whyOf(fall), atMs: fall.atMs }
      : failure !== null && failed !== null
        ? { rule: null, sentence: formatStep(failed), why: failure.why, atMs: stage.nowMs }
        : null;
  return {
    version: quorateVersion,
    run: hearing.run,
    protocol: protocol.name,
    options: protocol.parseOptions(spec.options),
    voters,
    names: namesOf(voters),
    liars: [],
    hiddenWords: [],
    broken,
    heard: hearing.heard(),
  };
}

/** A scenario driver that passes all trace events to a recorder. */
class HeardStage extends VirtualStage {
  readonly #hearing: Hearing;
  nodes: readonly NodeId[] = [];
  spec: ClusterSpec = { nodes: 0, protocol: '', seed: 0, options: {} };

  constructor(hearing: Hearing) {
    super();
    this.#hearing = hearing;
  }

  override async open(spec: ClusterSpec): Promise<readonly NodeId[]> {
    this.spec = spec;
    this.nodes = await super.open(spec);
    return this.nodes;
  }

  override takeSeen(): readonly Seen[] {
    const seen = super.takeSeen();
    const down = this.nodes.filter((node) => !this.look(node).up);
    this.#hearing.take(
      seen.map(({ event }) => event),
      down,
      this.nowMs,
    );
    return seen;
  }
}

function whyOf({ node, why }: Violation): string {
  return why.startsWith(node) ? why : `${node}: ${why}`;
}

/** Uses each node's id as its display name, as simulator transcripts do. */
function namesOf(nodes: readonly NodeId[]): RecordedRun['names'] {
  return Object.fromEntries(nodes.map((node) => [node, node]));
}
