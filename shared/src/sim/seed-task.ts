import { quorateVersion } from '../core/index.js';
import { type FaultKind, faultKinds } from './fault-kinds.js';
import type { SeedOptions, SeedReport } from './run-seed.js';
import { faultyMsMax } from './schedule.js';
import { findSimulated, simulated } from './simulated.js';

/**
 * The parameters shared by all seeds of a simulation task, as plain data that can be sent to another thread
 * or put in a URL.
 */
export type SeedTask = {
  readonly protocol: string;
  readonly nodes: number;
  readonly steps: number;
  readonly until: number;
  readonly faults: ReadonlySet<FaultKind>;
  readonly liars: 'drawn' | 'beyond';
  /** Ids of the sampled fault actions to perform, or null for all. */
  readonly actions: ReadonlySet<string> | null;
  readonly images: boolean;
};

/** Returns the options for one seed of a task. Throws a `RangeError` for an unknown protocol. */
export function seedOptions(task: SeedTask, seed: number): SeedOptions {
  const { nodes, steps, until, faults, actions, images } = task;
  const liars = task.liars === 'beyond' ? task.liars : undefined;
  const protocol = findSimulated(task.protocol);
  if (protocol === null)
    throw new RangeError(`there is no protocol ${task.protocol}: write ${simulated().join(' or ')}`);
  return {
    protocol,
    nodes,
    seed,
    steps,
    untilMs: until,
    faults,
    liars,
    actions: actions ?? undefined,
    images,
  };
}

/**
 * Formats one seed's run as a URL query string. Includes the run's hash, so that a replay with different code
 * can be detected.
 */
export function seedQuery(task: SeedTask, { seed, hash }: Pick<SeedReport, 'seed' | 'hash'>): string {
  const { protocol, nodes, steps, until, faults, liars, actions } = task;
  const fields = [
    ['protocol', protocol],
    ['nodes', nodes],
    ['seed', seed],
    ['steps', steps],
    ...(until < faultyMsMax ? [['until', until]] : []),
    ...(faults.size < faultKinds.length ? [['faults', [...faults].join()]] : []),
    ...(liars === 'beyond' ? [['liars', liars]] : []),
    ...(actions === null ? [] : [['actions', [...actions].join()]]),
    ['hash', hash],
    ['version', quorateVersion],
  ];
  return fields.map(([name, value]) => `${name}=${value}`).join('&');
}

/** Parses the output of `formatSeedQuery`. Throws a `RangeError` with a readable message if it is invalid. */
export function readSeedQuery(get: (name: string) => string | null): {
  readonly task: SeedTask;
  readonly seed: number;
  readonly hash: string | null;
} {
  const number = (name: string, most: number, otherwise?: number): number => {
    const given = get(name);
    const value = given === null && otherwise !== undefined ? otherwise : Number(given ?? Number.NaN);
    if (Number.isSafeInteger(value) && value >= 0 && value <= most) return value;
    throw new RangeError(`${name} has to be a whole number up to ${most}, but is ${given ?? 'missing'}`);
  };
  const words = (name: string): readonly string[] | null =>
    get(name)
      ?.split(',')
      .filter((word) => word !== '') ?? null;
  const faults = words('faults')?.map((word) => {
    const kind = faultKinds.find((known) => known === word);
    if (kind === undefined) throw new RangeError(`there is no fault ${word}`);
    return kind;
  });
  const actions = words('actions');
  return {
    task: {
      protocol: get('protocol') ?? '',
      nodes: Math.max(1, number('nodes', nodesMax)),
      steps: number('steps', stepsMax),
      until: number('until', faultyMsMax, faultyMsMax),
      faults: new Set(faults ?? faultKinds),
      liars: get('liars') === 'beyond' ? 'beyond' : 'drawn',
      actions: actions === null ? null : new Set(actions),
      images: false,
    },
    seed: number('seed', seedMax),
    hash: get('hash'),
  };
}

export const seedMax = 0xffffffff;
export const nodesMax = 16;
export const stepsMax = 10_000_000;
