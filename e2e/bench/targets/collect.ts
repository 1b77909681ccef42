import { log } from '../report-parts.js';

/** Number of failed runs after which a measurement is abandoned. */
const maxFailures = 3;

/**
 * Repeats a measurement until it has succeeded `runs` times, and passes each result to `keep` at once. Logs each
 * failure, and returns false if there were too many.
 */
export async function collectRuns<Result>(
  name: string,
  runs: number,
  measure: () => Promise<Result>,
  keep: (result: Result) => void,
): Promise<boolean> {
  let [done, failures] = [0, 0];
  while (done < runs && failures < maxFailures) {
    log(`${name}, run ${done + 1} of ${runs}`);
    const [outcome] = await Promise.allSettled([measure()]);
    if (outcome.status === 'fulfilled') {
      done += 1;
      keep(outcome.value);
    } else {
      failures += 1;
      log(`${name} failed: ${outcome.reason instanceof Error ? outcome.reason.stack : outcome.reason}`);
    }
  }
  return done === runs;
}
