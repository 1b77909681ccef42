import type { BrowserContext } from '@playwright/test';
import { describeMachine } from './browser.js';
import { type BenchReport, createReport } from './report-parts.js';
import { summariseSamples } from './statistics.js';

const targetMs = 1_500;
const sampleCount = 5;
const bytesPerSecond = 10e6 / 8;
const roundTripMs = 40;

/** Resolves to the time since navigation at which the drawn cluster first changes. It runs in the page. */
async function waitForMovement(): Promise<number> {
  const nextFrame = () => new Promise(requestAnimationFrame);
  const readPicture = (): string =>
    [...document.querySelectorAll<HTMLCanvasElement>('.demo canvas')].map((each) => each.toDataURL()).join();
  while (document.querySelector('.demo .disc') === null) await nextFrame();
  await nextFrame();
  const first = readPicture();
  while (readPicture() === first) await nextFrame();
  return performance.now();
}

async function measureFirstVisit(context: BrowserContext, url: string): Promise<number> {
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.clearBrowserCache');
  await session.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: roundTripMs,
    downloadThroughput: bytesPerSecond,
    uploadThroughput: bytesPerSecond,
  });
  await page.goto(url, { waitUntil: 'commit' });
  const elapsedMs = await page.evaluate(waitForMovement);
  await page.close();
  return elapsedMs;
}

/** Measures how long a first visitor on a throttled connection waits until the home page's cluster moves. */
export async function benchmarkHome(context: BrowserContext, url: string): Promise<BenchReport> {
  const machine = await describeMachine(context);
  const samples: number[] = [];
  for (let i = 0; i < sampleCount; i++) samples.push(await measureFirstVisit(context, url));
  const { p50, max } = summariseSamples(samples);
  return createReport({ machine, samples }, [
    `The cluster moves after ${p50.toFixed(0)} ms (slowest: ${max.toFixed(0)} ms).`,
    `slowest / target of ${targetMs} ms: ${(max / targetMs).toFixed(2)}`,
  ]);
}
