import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

/** Processes one input. A runner is not called again until its previous call has resolved. */
export type Runner<Input, Output> = (input: Input) => Promise<Output>;

/** What the threads of a seed pool run. */
export type SeedJob = {
  /** The URL of a module that exports `runSeed(task, seed)`, which returns a report. */
  readonly moduleUrl: string;
  /** The parameters that all seeds share, as plain data. */
  readonly task: unknown;
};

/**
 * Maximum number of results, per runner, that are buffered while an earlier input is still running. Some seeds
 * take a hundred times as long as others.
 */
const maxLookaheadPerRunner = 32;

/**
 * Enlarges V8's young generation in each thread. With the default size, a simulated room spends a third of
 * its time in garbage collection.
 */
const resourceLimits = { maxYoungGenerationSizeMb: 64 };

/** Returns `count` consecutive seeds. */
export function listSeeds(first: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => first + i);
}

/** Runs seeds on worker threads and yields the reports in seed order. The threads end with the iteration. */
export async function* runSeedsOnThreads<Report>(
  job: SeedJob,
  seeds: readonly number[],
  threads: number,
): AsyncGenerator<Report> {
  const workers = Array.from(
    { length: Math.min(threads, seeds.length) },
    () => new Worker(new URL('./seed-worker.js', import.meta.url), { workerData: job, resourceLimits }),
  );
  const runners = workers.map((worker) => async (seed: number): Promise<Report> => {
    worker.postMessage(seed);
    const [report] = await once(worker, 'message');
    return report;
  });
  try {
    yield* runInOrder(seeds, runners);
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

/** Assigns each input to the next idle runner, and yields the outputs in the order of the inputs. */
export async function* runInOrder<Input, Output>(
  inputs: readonly Input[],
  runners: readonly Runner<Input, Output>[],
): AsyncGenerator<Output> {
  const idle = [...runners];
  const waiting: ((runner: Runner<Input, Output>) => void)[] = [];
  const run = async (input: Input): Promise<Output> => {
    const runner =
      idle.pop() ?? (await new Promise<Runner<Input, Output>>((resolve) => waiting.push(resolve)));
    const output = await runner(input);
    const next = waiting.shift();
    if (next === undefined) idle.push(runner);
    else next(runner);
    return output;
  };
  const started: Promise<Output>[] = [];
  const maxStarted = runners.length === 1 ? 1 : runners.length * maxLookaheadPerRunner;
  for (const input of inputs) {
    const output = run(input);
    // A failure is thrown when its turn comes, and must not count as unhandled until then.
    output.catch(() => undefined);
    started.push(output);
    if (started.length === maxStarted) yield* started.splice(0, 1);
  }
  yield* started;
}
