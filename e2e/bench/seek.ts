import type { BrowserContext, Page } from '@playwright/test';
import { openSimulatedRoom, serveSimulatedRoom } from '../support/simulated-room.js';
import { describeMachine } from './browser.js';
import { type BenchReport, createReport } from './report-parts.js';
import { type SampleSummary, summariseSamples } from './statistics.js';

const minutes = 10;
const sampleCount = 40;

/** Simulates ten minutes of a run as fast as possible and returns the number of trace events. */
async function runWorkload(page: Page): Promise<number> {
  return page.evaluate(async (seconds) => {
    const { sim } = window.dev;
    const { quorate } = sim.host;
    const ignoreErrors = (call: Promise<unknown>): void => void call.catch(() => undefined);
    for (let second = 0; second < seconds; second++) {
      sim.advance(1_000);
      if (second % 5 === 0) ignoreErrors(sim.tab(1 + (second % 7)).quorate.broadcast(`word ${second}`));
      const { leader } = quorate.status();
      if (second % 100 === 50 && leader !== null) ignoreErrors(quorate.crash(leader));
      if (second % 100 === 80) ignoreErrors(quorate.clearFaults().then(() => quorate.speed.set(1 / 20)));
      // Yield, so that the cluster view can process the new events between frames.
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
    ignoreErrors(quorate.pause());
    sim.advance(1_000);
    return quorate.status().traceCursor;
  }, minutes * 60);
}

/**
 * Seeks on the timeline or toggles the theme `times` times. Returns the milliseconds from each input to the
 * end of the next frame.
 */
async function measureLatencies(
  page: Page,
  what: 'seek' | 'theme',
  times: number,
): Promise<readonly number[]> {
  return page.evaluate(
    async ([pressed, count]) => {
      const slider = document.querySelector<HTMLInputElement>('.timeline input');
      if (slider === null) throw new Error('The timeline slider was not found.');
      const waitForRender = (): Promise<void> =>
        new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 0)));
      const taken: number[] = [];
      for (let i = 0; i < count; i++) {
        const startMs = performance.now();
        if (pressed === 'theme') dispatchEvent(new KeyboardEvent('keydown', { key: 't' }));
        else {
          // Spread the positions, so that consecutive seeks do not use the same checkpoint.
          slider.valueAsNumber =
            Number(slider.min) + (Number(slider.max) - Number(slider.min)) * ((i * 0.377) % 1);
          slider.dispatchEvent(new Event('input', { bubbles: true }));
        }
        await waitForRender();
        taken.push(performance.now() - startMs);
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
      return taken;
    },
    [what, times] as const,
  );
}

function line(name: string, { p50, max }: SampleSummary): string {
  return `${name.padEnd(30)} ${p50.toFixed(0).padStart(5)} ${max.toFixed(0).padStart(5)}`;
}

/**
 * Simulates a room for ten minutes at 1/20 speed, and measures how long the cluster view takes to show
 * earlier times. The baseline is the time that the same view takes to redraw in the other theme.
 */
export async function benchmarkSeek(context: BrowserContext): Promise<BenchReport> {
  const server = await serveSimulatedRoom();
  try {
    const machine = await describeMachine(context);
    const page = await context.newPage();
    await openSimulatedRoom(server, page, 'tabs=9&voters=5&slow=20&commands=0');
    const events = await runWorkload(page);
    const seek = summariseSamples(await measureLatencies(page, 'seek', sampleCount));
    const reference = summariseSamples(await measureLatencies(page, 'theme', sampleCount));
    return createReport({ machine, events, seek, reference }, [
      `${events} events`,
      `ms ${' '.repeat(29)}p50   max`,
      line('seek to an earlier time', seek),
      line('toggle the theme', reference),
      `ratio of the medians: ${(seek.p50 / reference.p50).toFixed(1)}`,
    ]);
  } finally {
    await server.close();
  }
}
