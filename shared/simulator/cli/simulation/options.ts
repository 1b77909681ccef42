import { availableParallelism } from 'node:os';
import { type Command, InvalidArgumentError, Option } from 'commander';
import {
  createSeedOptions,
  type FaultKind,
  faultKinds,
  formsBatches,
  listSimulatedProtocolNames,
  maxFaultPhaseMs,
  maxSeed,
  type SimulationTask,
} from '../../src/index.js';
import { createIntegerOptionParser } from '../arguments.js';
import { listSeeds } from '../seed-pool.js';

/** A batch of simulations that differ only in their seed, and how to report them. */
export type SimOptions = SimulationTask & {
  readonly seeds: readonly number[];
  readonly workers: number;
  readonly json: boolean;
  readonly shrink: boolean;
  readonly transcript: boolean;
};

type Given = {
  readonly protocol: string;
  readonly nodes: number;
  readonly seeds: number;
  readonly from: number;
  readonly seed?: number;
  readonly steps: number;
  readonly until: number;
  readonly faults: ReadonlySet<FaultKind>;
  readonly byzantine: SimulationTask['byzantineNodes'];
  readonly actions?: ReadonlySet<string>;
  readonly checkpoints: boolean;
  readonly batches?: boolean;
  readonly workers?: number;
  readonly json: boolean;
  readonly shrink: boolean;
  readonly transcript: boolean;
};

/**
 * Number of seeds above which worker threads are used. For fewer seeds, starting threads takes longer than it
 * saves.
 */
const minSeedsForWorkers = 50;

/** Returns the default number of threads for a number of seeds. */
export function chooseThreadCount(seeds: number): number {
  return seeds > minSeedsForWorkers ? availableParallelism() : 1;
}

/** The simulation that `sim` runs unless its options say otherwise. */
export const defaultTask: SimulationTask = {
  protocol: 'raft',
  nodes: 5,
  steps: 4_000,
  until: maxFaultPhaseMs,
  faults: new Set(faultKinds),
  byzantineNodes: 'sampled',
  actions: null,
  checkpoints: false,
};

/** Returns the options of a parsed `sim` command. Prints a message and exits if they contradict each other. */
export function readSimOptions(program: Command): SimOptions {
  const given = program.opts<Given>();
  const { seed, from, seeds: count, actions = null, byzantine: byzantineNodes, batches, ...rest } = given;
  if (seed === undefined) {
    for (const name of ['transcript', 'actions'] as const) {
      if (given[name]) program.error(`error: --${name} applies to a single run and requires --seed.`);
    }
    if (from + count - 1 > maxSeed) {
      program.error(`error: the largest seed is ${maxSeed}: use a smaller --from or fewer --seeds.`);
    }
  }
  const task = { ...rest, actions, byzantineNodes };
  const range = seed === undefined ? listSeeds(from, count) : [seed];
  const seeds = batches ? range.filter((each) => formsBatches(createSeedOptions(task, each))) : range;
  if (seeds.length === 0)
    program.error('error: none of these seeds forms batches. Use more seeds, and raft, multi-paxos or zab.');
  return { ...task, seeds, workers: given.workers ?? chooseThreadCount(seeds.length) };
}

/** Returns the command line that reproduces one seed with these options. */
export function formatReproCommand(
  { protocol, nodes, steps, until, faults, byzantineNodes, actions, checkpoints }: SimulationTask,
  seed: number,
): string {
  const words = ['npm run sim --', `--protocol ${protocol} --nodes ${nodes} --seed ${seed} --steps ${steps}`];
  if (until < maxFaultPhaseMs) words.push(`--until ${until}`);
  if (faults.size < faultKinds.length) words.push(`--faults ${listOf(faults)}`);
  if (byzantineNodes === 'beyond') words.push('--byzantine beyond');
  if (checkpoints) words.push('--checkpoints');
  if (actions !== null) words.push(`--actions ${listOf(actions)}`);
  return words.join(' ');
}

function listOf(names: ReadonlySet<string>): string {
  return names.size === 0 ? 'none' : [...names].join(',');
}

/** Declares the options of the `sim` command. */
export function addSimOptions(command: Command): Command {
  const seedNumber = createIntegerOptionParser(0, maxSeed);
  const nodeCount = createIntegerOptionParser(1, 16);
  return command
    .addOption(
      new Option('--protocol <name>', 'the protocol to simulate')
        .choices(listSimulatedProtocolNames())
        .default(defaultTask.protocol),
    )
    .option('--nodes <n>', 'number of nodes; in many seeds, not all are voters', nodeCount, defaultTask.nodes)
    .option('--seeds <n>', 'number of seeds', createIntegerOptionParser(1, 10_000_000), 200)
    .option('--batches', 'run only those of the seeds whose clients form full batches, about one in twelve')
    .option('--from <seed>', 'the first seed', seedNumber, 1)
    .addOption(
      new Option('--seed <seed>', 'run only this seed').argParser(seedNumber).conflicts(['seeds', 'from']),
    )
    .option(
      '--steps <n>',
      'number of process steps before fault injection ends',
      createIntegerOptionParser(100, 10_000_000),
      defaultTask.steps,
    )
    .option(
      '--until <ms>',
      'virtual time at which fault injection ends at the latest',
      createIntegerOptionParser(1, maxFaultPhaseMs),
      defaultTask.until,
    )
    .addOption(
      new Option('--faults <list>', `swarm, none, or a comma-separated subset of ${faultKinds.join(', ')}`)
        .argParser(parseFaults)
        .default(defaultTask.faults, 'swarm'),
    )
    .addOption(
      new Option(
        '--byzantine <selection>',
        'sampled: each seed samples Byzantine nodes, if that fault is enabled; beyond: every seed has one more colluding node ' +
          'than the protocol tolerates, to show which invariants are violated, which does not count as a failure',
      )
        .choices(['sampled', 'beyond'])
        .default(defaultTask.byzantineNodes),
    )
    .option(
      '--actions <list>',
      "keep only these of the seed's sampled fault actions, such as crashes-3,pauses-1, or none",
      parseActions,
    )
    .addOption(
      new Option(
        '--checkpoints',
        'run each seed twice, rewinding to checkpoints the second time, and check that both traces are identical',
      )
        .default(false)
        .conflicts(['byzantine', 'transcript']),
    )
    .option(
      '--workers <n>',
      `number of threads (default: all cores for more than ${minSeedsForWorkers} seeds)`,
      createIntegerOptionParser(1, 256),
    )
    .option('--json', 'print one JSON line per seed', false)
    .option('--no-shrink', 'do not search for a smaller fault schedule after a violation')
    .option('--transcript', 'print a line-by-line transcript of one seed', false);
}

function parseFaults(text: string): ReadonlySet<FaultKind> {
  if (text === 'swarm') return new Set(faultKinds);
  if (text === 'none') return new Set();
  const kinds = text.split(',').map((word) => {
    const name = word.trim();
    const kind = faultKinds.find((known) => known === name);
    if (kind === undefined) {
      throw new InvalidArgumentError(
        `Unknown fault ${name}. Expected swarm, none, or a subset of ${faultKinds.join(', ')}.`,
      );
    }
    return kind;
  });
  return new Set(kinds);
}

function parseActions(text: string): ReadonlySet<string> {
  if (text === 'none') return new Set();
  const ids = text.split(',');
  for (const id of ids) {
    if (faultKinds.some((kind) => id.startsWith(`${kind}-`) && /^[1-9]\d*$/.test(id.slice(kind.length + 1))))
      continue;
    throw new InvalidArgumentError(
      `"${id}" is not an action. Expected a fault kind and a number, such as crashes-3.`,
    );
  }
  return new Set(ids);
}
