import { quorateVersion } from '@quorate/runtime/util';
import { type FaultKind, faultKinds } from '../faults/fault-kinds.js';
import { maxFaultPhaseMs } from '../faults/schedule.js';
import { findSimulatedProtocol, listSimulatedProtocolNames } from '../simulated.js';
import type { SeedSimulationOptions, SeedSimulationReport } from './run-seed.js';

/**
 * The parameters of a batch of simulations that differ only in their random seed. They are plain data, so
 * they can be sent to another thread or put in a URL.
 */
export type SimulationTask = {
  readonly protocol: string;
  readonly nodes: number;
  readonly steps: number;
  readonly until: number;
  readonly faults: ReadonlySet<FaultKind>;
  readonly byzantineNodes: 'sampled' | 'beyond';
  /** Ids of the scheduled faults to inject, or null for all. */
  readonly actions: ReadonlySet<string> | null;
  readonly checkpoints: boolean;
};

/**
 * Returns the options for simulating `task` with one random seed. Throws a `RangeError` for an unknown
 * protocol.
 */
export function createSeedOptions(task: SimulationTask, seed: number): SeedSimulationOptions {
  const { nodes, steps, until, faults, actions, checkpoints } = task;
  const byzantineNodes = task.byzantineNodes === 'beyond' ? task.byzantineNodes : undefined;
  const protocol = findSimulatedProtocol(task.protocol);
  if (protocol === null)
    throw new RangeError(
      `there is no protocol ${task.protocol}: write ${listSimulatedProtocolNames().join(' or ')}`,
    );
  return {
    protocol,
    nodes,
    seed,
    steps,
    untilMs: until,
    faults,
    byzantineNodes,
    actions: actions ?? undefined,
    checkpoints,
  };
}

/**
 * Formats the parameters of one simulation as a URL query string, from which it can be replayed. It includes
 * a hash of the execution, so that a replay can detect that it ran differently.
 */
export function formatSeedQuery(
  task: SimulationTask,
  { seed, hash }: Pick<SeedSimulationReport, 'seed' | 'hash'>,
): string {
  const { protocol, nodes, steps, until, faults, byzantineNodes, actions } = task;
  const fields = [
    ['protocol', protocol],
    ['nodes', nodes],
    ['seed', seed],
    ['steps', steps],
    ...(until < maxFaultPhaseMs ? [['until', until]] : []),
    ...(faults.size < faultKinds.length ? [['faults', [...faults].join()]] : []),
    ...(byzantineNodes === 'beyond' ? [['byzantine', byzantineNodes]] : []),
    ...(actions === null ? [] : [['actions', [...actions].join()]]),
    ['hash', hash],
    ['version', quorateVersion],
  ];
  return fields.map(([name, value]) => `${name}=${value}`).join('&');
}

/** Parses the output of `formatSeedQuery`. Throws a `RangeError` with a readable message if it is invalid. */
export function parseSeedQuery(get: (name: string) => string | null): {
  readonly task: SimulationTask;
  readonly seed: number;
  readonly hash: string | null;
} {
  const number = (name: string, max: number, fallback?: number): number => {
    const given = get(name);
    const value = given === null && fallback !== undefined ? fallback : Number(given ?? Number.NaN);
    if (Number.isSafeInteger(value) && value >= 0 && value <= max) return value;
    throw new RangeError(`${name} has to be a whole number up to ${max}, but is ${given ?? 'missing'}`);
  };
  const list = (name: string): readonly string[] | null =>
    get(name)
      ?.split(',')
      .filter((word) => word !== '') ?? null;
  const faults = list('faults')?.map((word) => {
    const kind = faultKinds.find((known) => known === word);
    if (kind === undefined) throw new RangeError(`there is no fault ${word}`);
    return kind;
  });
  const actions = list('actions');
  return {
    task: {
      protocol: get('protocol') ?? '',
      nodes: Math.max(1, number('nodes', maxSimulatedNodes)),
      steps: number('steps', maxSimulatedSteps),
      until: number('until', maxFaultPhaseMs, maxFaultPhaseMs),
      faults: new Set(faults ?? faultKinds),
      byzantineNodes: get('byzantine') === 'beyond' ? 'beyond' : 'sampled',
      actions: actions === null ? null : new Set(actions),
      checkpoints: false,
    },
    seed: number('seed', maxSeed),
    hash: get('hash'),
  };
}

export const maxSeed = 0xffffffff;
export const maxSimulatedNodes = 16;
export const maxSimulatedSteps = 10_000_000;
