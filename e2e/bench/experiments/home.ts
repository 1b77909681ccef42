import type { Browser, Page } from '@playwright/test';

/** A home connection and a slow processor. Throughput is in bytes per second. */
const network = { offline: false, latency: 40, downloadThroughput: 1_250_000, uploadThroughput: 1_250_000 };
const cpuSlowdown = 4;
const timeoutMs = 120_000;

/**
 * Runs in a page before its own scripts. Sets the mark `cluster` in the frame that first draws the cluster, and `moves`
 * when the picture has an animation.
 */
function watchPicture(): void {
  const findPicture = () => document.querySelector('.nodes-picture');
  const watchMotion = (): void => {
    if (findPicture()?.getAnimations({ subtree: true }).length) performance.mark('moves');
    else setTimeout(watchMotion, 20);
  };
  const watchFrame = (): void => {
    if (findPicture()?.querySelector('svg text')) {
      performance.mark('cluster');
      watchMotion();
    } else requestAnimationFrame(watchFrame);
  };
  requestAnimationFrame(watchFrame);
}

/**
 * Runs in a page before its own scripts. Presses "Start a cluster" as soon as it has been painted, and sets the mark
 * `started` when the app acts on the press.
 */
function pressStart(): void {
  const pushState = history.pushState.bind(history);
  history.pushState = (...entry) => {
    performance.mark('started');
    pushState(...entry);
  };
  const watchFrame = (): void => {
    const button = document.querySelector<HTMLElement>('main button.main');
    if (button === null) requestAnimationFrame(watchFrame);
    else setTimeout(() => button.click());
  };
  requestAnimationFrame(watchFrame);
}

/** Runs in a page. Returns when the cluster was on screen, and the bytes received by then, including unfinished files. */
function readFirstPicture() {
  const times = ['cluster', 'first-contentful-paint'].flatMap((name) => performance.getEntriesByName(name));
  const atMs = Math.max(...times.map(({ startTime }) => startTime));
  let bytes = 0;
  for (const entry of performance.getEntries()) {
    if (!(entry instanceof PerformanceResourceTiming) || entry.responseStart >= atMs) continue;
    const share = (atMs - entry.responseStart) / (entry.responseEnd - entry.responseStart);
    bytes += entry.transferSize * Math.min(1, share);
  }
  return { atMs, bytes };
}

/** Opens the home page with an empty cache, and resolves to the page and the time of its mark with this name. */
async function loadUntil(
  mark: string,
  browser: Browser,
  url: string,
  script: () => void,
): Promise<[Page, number]> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', network);
  await session.send('Emulation.setCPUThrottlingRate', { rate: cpuSlowdown });
  await page.addInitScript(script);
  await page.goto(url, { timeout: timeoutMs });
  const time = await page.waitForFunction((name) => performance.getEntriesByName(name)[0]?.startTime, mark, {
    polling: 250,
    timeout: timeoutMs,
  });
  return [page, Number(await time.jsonValue())];
}

/** Measures two cold loads of the home page. Times count from the start of the navigation. */
export async function* measureHome({ browser, url }: { readonly browser: Browser; readonly url: string }) {
  const [watched, movesMs] = await loadUntil('moves', browser, url, watchPicture);
  const { atMs, bytes } = await watched.evaluate(readFirstPicture);
  await watched.close();
  yield ['Home page: shows its cluster (ms)', atMs] as const;
  yield ['Home page: received by then (kB)', bytes / 1_000] as const;
  yield ['Home page: the picture moves (ms)', movesMs] as const;
  const [, startedMs] = await loadUntil('started', browser, url, pressStart);
  yield ['Home page: Start a cluster works (ms)', startedMs] as const;
}
