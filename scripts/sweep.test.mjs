import { mkdtempSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { escapeTestName, formatTestCommand } from './sweep/commands.mjs';
import { formatOutcome, runSearches } from './sweep/schedule.mjs';
import { runJob } from './sweep/searches.mjs';

beforeEach(() => {
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

describe('the schedule', () => {
  /**
   * Runs searches in virtual time. Each job takes 100 ms, and fails if its target is named `bad`.
   * @param {readonly { targets: readonly string[], repeats?: boolean, workers?: number }[]} definitions
   * @param {number} budgetMs
   */
  async function sweep(definitions, budgetMs, seed = 1) {
    vi.useFakeTimers();
    /** @type {string[]} */
    const commands = [];
    /** @type {(name: string) => import('./sweep/schedule.mjs').Target} */
    const createTarget = (name) => ({
      name,
      run: async (jobSeed, timeLimitMs) => {
        const command = `${name} ${jobSeed}`;
        commands.push(command);
        await new Promise((resolve) => setTimeout(resolve, Math.min(100, timeLimitMs)));
        return { command, isFinished: timeLimitMs >= 100, failures: name === 'bad' ? [command] : [] };
      },
    });
    const searches = definitions.map(({ targets, repeats = true, workers = 1 }) => ({
      name: 'search',
      targets: targets.map(createTarget),
      repeats,
      workers,
    }));
    const [outcomes] = await Promise.all([runSearches(searches, seed, budgetMs), vi.runAllTimersAsync()]);
    return { outcomes, commands };
  }

  it('divides the time that a search leaves unused equally among the later ones', async () => {
    const searches = [{ targets: ['a'], repeats: false }, { targets: ['b'] }, { targets: ['c'], workers: 2 }];
    const { outcomes } = await sweep(searches, 900);
    expect(outcomes.map(({ finishedJobs }) => finishedJobs)).toEqual([1, 4, 8]);
  });

  it('gives every job its own seed, and repeats them only for the same sweep seed', async () => {
    /** @param {number} seed */
    const run = async (seed) => (await sweep([{ targets: ['a', 'b'] }], 400, seed)).commands;
    const first = await run(1);
    expect(await run(1)).toEqual(first);
    expect(new Set([...first, ...(await run(2))].map((command) => command.slice(2))).size).toBe(8);
  });

  it('starts with a target that depends on the seed', async () => {
    const firstTargets = new Set();
    for (let seed = 0; seed < 3; seed += 1)
      firstTargets.add((await sweep([{ targets: ['a', 'b', 'c'] }], 100, seed)).commands[0]?.[0]);
    expect(firstTargets).toEqual(new Set(['a', 'b', 'c']));
  });

  it('reports the targets that it did not finish, and the job that it interrupted', async () => {
    const { outcomes, commands } = await sweep([{ targets: ['a', 'b', 'c'] }], 150);
    const missed = ['a', 'b', 'c'].filter((name) => name !== commands[0]?.[0]).join('; ');
    expect(outcomes.map(formatOutcome)).toEqual([
      `search: 1 of 3 targets covered in 1 jobs, 0 failed\n  not covered: ${missed}\n  interrupted: ${commands[1]}`,
    ]);
  });

  it('continues after a failure, without the target that failed', async () => {
    const { outcomes } = await sweep([{ targets: ['bad'] }, { targets: ['bad', 'good'] }], 600);
    const failures = [expect.stringMatching(/^bad \d+$/)];
    expect(outcomes).toMatchObject([
      { finishedJobs: 1, failures },
      { finishedJobs: 5, failures },
    ]);
  });
});

it.each([
  { code: 0, text: 'fine', isFinished: true, failures: [] },
  { code: 1, text: 'a crash', isFinished: true, failures: ['job'] },
  { code: 1, text: 'repeat: one\nrepeat: two', isFinished: true, failures: ['one', 'two'] },
  { code: 124, text: '', isFinished: false, failures: [] },
  { code: 124, text: 'repeat: one', isFinished: false, failures: ['one'] },
])(
  'a job that exits with $code after printing $text has the failures $failures',
  async ({ code, text, ...job }) => {
    const folder = mkdtempSync(path.join(tmpdir(), 'sweep-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const result = await runJob('job', path.join(folder, 'job.log'), async (output) => {
      writeSync(output, text);
      return code;
    });
    expect(result).toEqual({ command: 'job', ...job });
  },
);

it('selects a test whose name has special characters with a pattern that has none', () => {
  const name = '-1 "costs" $5 (a+b)! `x`';
  expect(name).toMatch(new RegExp(`^${escapeTestName(name)}$`));
  expect(formatTestCommand({ SEED: '7' }, ['vitest', 'a/b.ts', '-t', escapeTestName(name)])).toBe(
    'SEED=7 npx vitest a/b.ts -t ".1 .costs. .5 .a.b.. .x."',
  );
});
