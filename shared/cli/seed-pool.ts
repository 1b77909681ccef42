/** Runs one seed. A runner is not called again until its previous call has resolved. */
export type SeedRunner<Report> = (seed: number) => Promise<Report>;

/**
 * Maximum number of finished results, per runner, that are buffered while an earlier seed is still running.
 */
const maxLookaheadPerRunner = 16;

/** Runs seeds concurrently on all runners and yields the reports in seed order. */
export async function* runSeedsInOrder<Report>(
  seeds: readonly number[],
  runners: readonly SeedRunner<Report>[],
): AsyncGenerator<Report> {
  const pool = new RunnerPool(runners);
  const started: Promise<Report>[] = [];
  const startedMax = runners.length === 1 ? 1 : runners.length * maxLookaheadPerRunner;
  for (const seed of seeds) {
    started.push(pool.run(seed));
    if (started.length < startedMax) continue;
    const first = started.shift();
    if (first !== undefined) yield await first;
  }
  for (const report of started) yield await report;
}

/** Assigns each seed to the next idle runner. */
class RunnerPool<Report> {
  readonly #free: SeedRunner<Report>[];
  readonly #waiting: ((runner: SeedRunner<Report>) => void)[] = [];

  constructor(runners: readonly SeedRunner<Report>[]) {
    this.#free = [...runners];
  }

  async run(seed: number): Promise<Report> {
    const runner =
      this.#free.pop() ?? (await new Promise<SeedRunner<Report>>((free) => this.#waiting.push(free)));
    try {
      return await runner(seed);
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#free.push(runner);
      else next(runner);
    }
  }
}
