import path from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import type { Page } from '@playwright/test';
import { repositoryRoot } from '../support/root.js';
import { createProfile, describeMachine } from './browser.js';
import { type SampleSummary, summariseSamples } from './statistics.js';

const usage = `npm run bench -- branches [--minutes N] [--slow N] [--json]

Runs five nodes in the offline playground, with a command every five seconds and a leader crash every hundred. Then seeks
to earlier times, starts a branch at each, and measures the time from each input until the cluster view is drawn. The
baseline is a reload, which replays the whole run.

  --minutes  duration of the run (default: 10)
  --slow     slowdown relative to real time (default: 20)`;

const file = pathToFileURL(path.join(repositoryRoot, 'client/dist/file/playground/index.html')).href;
const sampleCount = 20;
/** Pause between actions. A user would not act any faster. */
const thinkTimeMs = 5_000;

async function runWorkload(page: Page, minutes: number, slow: number): Promise<void> {
  await page.evaluate(
    async ([seconds, pace]) => {
      const { quorate } = window;
      // Calls fail while the node is crashed.
      const ignoreErrors = (call: Promise<unknown>): void => void call.catch(() => undefined);
      await quorate.start({ protocol: 'raft' });
      await quorate.pace.set(pace);
      for (let second = 0; second < seconds; second += 5) {
        const { leader } = quorate.status();
        if (second % 100 === 50 && leader !== null) ignoreErrors(quorate.crash(leader));
        else if (second % 100 === 80) ignoreErrors(quorate.clearFaults().then(() => quorate.pace.set(pace)));
        else ignoreErrors(quorate.submit({ op: 'put', path: '/word', value: second }));
        await new Promise((resolve) => setTimeout(resolve, 5_000));
      }
      await quorate.pause();
    },
    [minutes * 60, 1 / slow] as const,
  );
}

/**
 * Rewinds the playground's simulation to the fraction `share` (0 to 1) of its duration, and forks a new
 * branch there.
 * Returns how many milliseconds the UI took to show the result of each input.
 */
function branchAt(
  page: Page,
  share: number,
): Promise<{ readonly backMs: number; readonly branchMs: number }> {
  return page.evaluate(async (of) => {
    const waitForRender = (): Promise<void> =>
      new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 0)));
    const button = (name: string): HTMLButtonElement | undefined =>
      [...document.querySelectorAll('button')].find(({ textContent }) => textContent === name);
    const timed = async (press: () => void, isShown: () => boolean): Promise<number> => {
      const startMs = performance.now();
      press();
      do await waitForRender();
      while (!isShown());
      return performance.now() - startMs;
    };
    const slider = document.querySelector<HTMLInputElement>('.timeline input');
    if (slider === null) throw new Error('The timeline slider was not found.');
    const backMs = await timed(
      () => {
        slider.valueAsNumber = Number(slider.min) + (Number(slider.max) - Number(slider.min)) * of;
        slider.dispatchEvent(new Event('input', { bubbles: true }));
      },
      () => button('Branch from here') !== undefined,
    );
    const branchMs = await timed(
      () => button('Branch from here')?.click(),
      () =>
        button('New branch')?.ariaCurrent === 'true' && document.querySelector('.timeline input') !== null,
    );
    return { backMs, branchMs };
  }, share);
}

async function reload(page: Page): Promise<number> {
  await page.reload();
  await page.locator('.timeline input').waitFor({ state: 'attached', timeout: 0 });
  return page.evaluate(() => performance.now());
}

function line(name: string, { p50, max }: SampleSummary): string {
  return `${name.padEnd(20)} ${p50.toFixed(0).padStart(6)} ${max.toFixed(0).padStart(6)}`;
}

async function main(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      minutes: { type: 'string', default: '10' },
      slow: { type: 'string', default: '20' },
      json: { type: 'boolean', default: false },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  if (values.help) return void process.stdout.write(`${usage}\n`);
  const [minutes, slow] = [Number(values.minutes), Number(values.slow)];
  if (!(minutes > 0 && slow >= 1))
    throw new Error('--minutes must be greater than 0, and --slow must be at least 1.');
  const profile = await createProfile();
  try {
    const context = await profile.context();
    const machine = await describeMachine(context);
    const page = await context.newPage();
    await page.goto(`${file}?tabs=5`);
    await page.waitForFunction(() => window.quorate !== undefined);
    await runWorkload(page, minutes, slow);
    const taken = [];
    for (let i = 0; i < sampleCount; i++) {
      await page.waitForTimeout(thinkTimeMs);
      // Spread the positions, alternating between early and late ones.
      taken.push(await branchAt(page, (0.97 + i * 0.377) % 1));
      await page.waitForTimeout(thinkTimeMs);
      await page.getByRole('button', { name: 'First branch' }).click();
    }
    await page.waitForTimeout(thinkTimeMs);
    const session = await context.newCDPSession(page);
    await session.send('HeapProfiler.collectGarbage');
    const heap = await session.send('Runtime.getHeapUsage');
    const megabytes = Math.round((heap.usedSize + heap.backingStorageSize) / 1e6);
    const back = summariseSamples(taken.map(({ backMs }) => backMs));
    const branch = summariseSamples(taken.map(({ branchMs }) => branchMs));
    const reference = summariseSamples([await reload(page)]);
    const { date, browser, cores, loadBefore } = machine;
    const text = [
      `${date}, ${browser}, ${cores} cores, load before ${loadBefore.toFixed(2)}`,
      '',
      `ms ${' '.repeat(21)}p50    max`,
      line('seek back', back),
      line('branch', branch),
      line('reload', reference),
      `slowest branch / reload: ${(branch.max / reference.max).toFixed(2)}; page memory: ${megabytes} MB`,
    ];
    process.stdout.write(
      values.json
        ? `${JSON.stringify({ machine, back, branch, reference, megabytes })}\n`
        : `${text.join('\n')}\n`,
    );
  } finally {
    await profile.close();
  }
}

main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
