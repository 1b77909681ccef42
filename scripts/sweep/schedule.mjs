// Divides a sweep's time among its searches, and accounts for what ran and what did not.
import { createHash } from 'node:crypto';
import { logToStderr } from '../process.mjs';

/**
 * @typedef {object} Job one run of a target with one seed
 * @property {string} command the command line that repeats the job
 * @property {boolean} isFinished false if the time limit ended the job
 * @property {readonly string[]} failures a command line that reproduces each failure
 *
 * @typedef {object} Target one part of a search, such as a protocol or a test file
 * @property {string} name
 * @property {(seed: number, timeLimitMs: number) => Promise<Job>} run
 *
 * @typedef {object} Search
 * @property {string} name
 * @property {readonly Target[]} targets
 * @property {number} workers maximum number of concurrent jobs
 * @property {boolean} repeats whether to run the targets again with new seeds for as long as there is time
 *
 * @typedef {object} Outcome
 * @property {Search} search
 * @property {number} finishedJobs
 * @property {readonly string[]} missed the names of the targets that have no finished job
 * @property {readonly string[]} interrupted the commands of the jobs that the time limit ended
 * @property {readonly string[]} failures
 */

/**
 * Runs the searches one after the other. Each gets an equal share of the remaining time, so the time that one leaves
 * unused goes to the later ones.
 * @param {readonly Search[]} searches
 * @param {number} seed determines the order of the targets and the seed of every job
 * @param {number} budgetMs
 */
export async function runSearches(searches, seed, budgetMs) {
  const deadlineMs = performance.now() + budgetMs;
  /** @type {Outcome[]} */
  const outcomes = [];
  for (const search of searches) {
    const shareMs = Math.max(0, deadlineMs - performance.now()) / (searches.length - outcomes.length);
    logToStderr(`\n--- ${search.name}: up to ${Math.round(shareMs / 1000)} s`);
    outcomes.push(await runSearch(search, seed, performance.now() + shareMs));
  }
  return outcomes;
}

/**
 * @param {Search} search
 * @param {number} seed
 * @param {number} deadlineMs
 * @returns {Promise<Outcome>}
 */
async function runSearch(search, seed, deadlineMs) {
  /** @type {(Job & { readonly target: Target })[]} */
  const jobs = [];
  /** @param {Target} target */
  const hasFailed = (target) => jobs.some((job) => job.target === target && job.failures.length > 0);
  const plan = planJobs(search, seed, hasFailed);
  const work = async () => {
    for (const { target, jobSeed } of plan) {
      const timeLimitMs = deadlineMs - performance.now();
      if (timeLimitMs <= 0) return;
      const job = await target.run(jobSeed, timeLimitMs);
      jobs.push({ ...job, target });
      const verdict = job.isFinished ? 'passed' : 'interrupted';
      logToStderr(`${job.failures.length > 0 ? 'FAILED' : verdict}: ${target.name}`);
      if (!job.isFinished) return;
    }
  };
  await Promise.all(Array.from({ length: search.workers }, work));
  const finished = jobs.filter((job) => job.isFinished);
  return {
    search,
    finishedJobs: finished.length,
    missed: search.targets
      .filter((each) => !finished.some(({ target }) => target === each))
      .map(({ name }) => name),
    interrupted: jobs.filter((job) => !job.isFinished).map((job) => job.command),
    failures: jobs.flatMap((job) => job.failures),
  };
}

/**
 * Yields the targets in turn, each with a new seed. The first one depends on `seed`, so that short sweeps do not all
 * miss the same targets. A target that has failed is not repeated, because it would mostly find the same bug.
 * @param {Search} search
 * @param {number} seed
 * @param {(target: Target) => boolean} hasFailed
 */
function* planJobs({ name, targets, repeats }, seed, hasFailed) {
  const first = seed % targets.length;
  const order = [...targets.slice(first), ...targets.slice(0, first)];
  for (let round = 0; round === 0 || (repeats && !order.every(hasFailed)); round += 1) {
    for (const target of order) {
      if (!hasFailed(target)) yield { target, jobSeed: deriveSeed(seed, name, target.name, round) };
    }
  }
}

/**
 * Returns an integer from 1 to 10^9 that depends only on the arguments.
 * @param {readonly (string | number)[]} parts
 */
function deriveSeed(...parts) {
  return 1 + (createHash('sha256').update(JSON.stringify(parts)).digest().readUInt32BE() % 1e9);
}

/**
 * Formats what a search covered and what it did not.
 * @param {Outcome} outcome
 */
export function formatOutcome({ search: { name, targets }, finishedJobs, missed, interrupted, failures }) {
  const covered = `${targets.length - missed.length} of ${targets.length} targets`;
  const maxNames = 10;
  const others = missed.length > maxNames ? ` and ${missed.length - maxNames} more` : '';
  return [
    `${name}: ${covered} covered in ${finishedJobs} jobs, ${failures.length} failed`,
    ...(missed.length === 0 ? [] : [`  not covered: ${missed.slice(0, maxNames).join('; ')}${others}`]),
    ...interrupted.map((command) => `  interrupted: ${command}`),
  ].join('\n');
}
