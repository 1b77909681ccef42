import type { BrowserContext } from '@playwright/test';
import { describeMachine } from '../browser.js';
import { type BenchReport, createReport, log } from '../report-parts.js';
import { measureFailureDetection } from './failures.js';
import { observeFailureFreePeriod } from './quiet.js';
import { formatDetectorTable, type NetworkConditionResult } from './report.js';
import { BenchRoom } from './room.js';

type Size = { readonly endings: number; readonly stableMs: number; readonly lossyMs: number };
const sizes: { readonly full: Size; readonly quick: Size } = {
  full: { endings: 5, stableMs: 90_000, lossyMs: 240_000 },
  quick: { endings: 1, stableMs: 10_000, lossyMs: 10_000 },
};
const counts = { visible: 3, hidden: 2 } as const;
/** The detector's default heartbeat interval. */
const heartbeatMs = 500;
const lossRate = 0.2;

/**
 * Measures how long five tabs, two of them hidden, take to detect a closed, killed or frozen tab, and how often
 * they suspect a running one. The baseline is a fixed timeout that detects a killed tab equally fast.
 */
export async function benchmarkDetector(
  context: BrowserContext,
  url: string,
  size: keyof typeof sizes,
): Promise<BenchReport> {
  const machine = await describeMachine(context);
  const room = await BenchRoom.open(context, url, counts);
  await room.start();
  const lossless = await measureLossless(room, sizes[size]);
  await room.setLossRate(lossRate);
  const conditions = [lossless, await measureLossy(room, sizes[size])];
  await room.end();
  return createReport({ machine, conditions }, [
    'Times are median / worst.',
    '',
    formatDetectorTable(conditions),
  ]);
}

async function measureLossless(
  room: BenchRoom,
  { endings, stableMs }: Size,
): Promise<NetworkConditionResult> {
  log('no failures');
  const quiet = await observeFailureFreePeriod(room, stableMs);
  log('closing tabs');
  const closed = await measureFailureDetection(room, 'closed', endings, Math.random);
  log('killing tabs');
  const killed = await measureFailureDetection(room, 'killed', endings, Math.random);
  log('freezing tabs');
  const frozen = await measureFailureDetection(room, 'frozen', endings, Math.random);
  return { name: '5 tabs, 2 of them hidden', heartbeatMs, closed, killed, frozen, quiet };
}

async function measureLossy(room: BenchRoom, { endings, lossyMs }: Size): Promise<NetworkConditionResult> {
  log('20 % loss: no failures');
  const quiet = await observeFailureFreePeriod(room, lossyMs);
  log('killing tabs');
  const killed = await measureFailureDetection(room, 'killed', endings, Math.random);
  const name = '5 tabs, 2 of them hidden, 20 % loss';
  return { name, heartbeatMs, closed: null, killed, frozen: null, quiet };
}
