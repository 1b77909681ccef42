import type { BrowserContext } from '@playwright/test';
import type { RenderingHarness } from '../pages/rendering/harness.js';
import { createHarnessCaller, serveHarness } from '../support/harness.js';
import type { MachineInfo } from './browser.js';
import type { RenderingOptions } from './options.js';
import { alignColumns, formatMachine, formatMs, log } from './report-parts.js';
import { summariseSamples } from './statistics.js';

/** The rendering cost of the cluster view. */
export type RenderingResult = {
  readonly eventsPerSecond: number;
  /** Number of frames in which anything was drawn. */
  readonly drawnFrames: number;
  /**
   * Main-thread CPU time of each frame in milliseconds: scripts, layout, paint and, without a GPU, canvas
   * drawing.
   */
  readonly tookMs: readonly number[];
};

/** Time available for one frame at 60 frames per second. */
const budgetMs = 1_000 / 60;
const recordedSeconds = 6;
/**
 * Number of warm-up frames before measuring, so that the code is JIT-compiled and the UI's panels have filled
 * with data.
 */
const warmUpFrames = 120;

/** Records a trace of thirty gossip nodes, then measures how long the cluster view takes to render it. */
export async function measureRendering(
  context: BrowserContext,
  { size }: RenderingOptions,
): Promise<RenderingResult> {
  const server = await serveHarness('rendering');
  try {
    const page = await context.newPage();
    await page.setViewportSize({ width: 1_280, height: 800 });
    await page.goto(server.url);
    const call = createHarnessCaller<RenderingHarness>(page);
    log('recording');
    const eventsPerSecond = await call('record', recordedSeconds);
    await call('show');
    await call('play', warmUpFrames);
    log('rendering');
    const session = await context.newCDPSession(page);
    await session.send('Performance.enable', { timeDomain: 'threadTicks' });
    const spentMs = async (): Promise<number> => {
      const { metrics } = await session.send('Performance.getMetrics');
      return 1_000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN);
    };
    const tookMs: number[] = [];
    let drawnFrames = 0;
    let beforeMs = await spentMs();
    while (tookMs.length < size.drawnFrames) {
      drawnFrames += await call('play', 1);
      const nowMs = await spentMs();
      tookMs.push(nowMs - beforeMs);
      beforeMs = nowMs;
    }
    await page.close();
    return { eventsPerSecond, drawnFrames, tookMs };
  } finally {
    await server.close();
  }
}

export function formatRenderingReport(figures: RenderingResult & { readonly machine: MachineInfo }): string {
  const { machine, eventsPerSecond, drawnFrames, tookMs } = figures;
  const { p50, p95 } = summariseSamples(tookMs);
  const mean = tookMs.reduce((sum, ms) => sum + ms, 0) / tookMs.length;
  const inTime = tookMs.filter((ms) => ms <= budgetMs).length;
  const rows = [
    ['mean', mean],
    ['median', p50],
    ['p95', p95],
  ] as const;
  return [
    `Main-thread time per frame with 30 gossip nodes, ${Math.round(eventsPerSecond)} events per second, ${machine.date}`,
    formatMachine(machine),
    '',
    ...alignColumns([
      ['', 'per frame', `x ${formatMs(budgetMs)}`],
      ...rows.map(([name, ms]) => [name, formatMs(ms), (ms / budgetMs).toFixed(2)]),
    ]),
    '',
    `Drawn: ${drawnFrames} of ${tookMs.length} frames, ${inTime} of them within the budget for 60 frames per second.`,
  ].join('\n');
}
