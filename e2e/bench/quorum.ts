import type { BrowserContext } from '@playwright/test';
import { majority } from '@quorate/protocols/core';
import type { QuorumLatencyHarness } from '../pages/quorum/harness.js';
import { frameKinds } from '../pages/quorum/protocol.js';
import {
  createHarnessCaller,
  type HarnessCaller,
  type ScriptablePage,
  serveHarness,
} from '../support/harness.js';
import type { BenchSampleSizes } from './options.js';
import { waitUntil } from './wait-until.js';

/** Approximate size of an AppendEntries message with one 64-byte value. */
export const frameBytes = 192;
const valuesPerFrame = 64;
const valueBytes = 64;
const framesInFlight = 4;

/** A Playwright or Puppeteer page. */
type RawPage = ScriptablePage & { goto(url: string): Promise<unknown>; close(): Promise<void> };

/**
 * Opens `tabs` pages that are linked by Quorate's WebRTC mesh but run no protocol or UI, runs `measure` on
 * the first and closes them.
 */
export async function withBareWebRtcMesh<Page extends RawPage, Result>(
  browser: { newPage(): Promise<Page> },
  tabs: number,
  measure: (
    first: HarnessCaller<QuorumLatencyHarness>,
    peers: readonly string[],
    pages: readonly Page[],
  ) => Promise<Result>,
): Promise<Result> {
  const server = await serveHarness('quorum');
  const pages: Page[] = [];
  try {
    const ids = Array.from({ length: tabs }, (_, i) => `tab-${i + 1}`);
    for (const id of ids) {
      const page = await browser.newPage();
      pages.push(page);
      await page.goto(`${server.url}?id=${id}`);
    }
    const calls = pages.map((page) => createHarnessCaller<QuorumLatencyHarness>(page));
    await Promise.all(calls.map((call) => call('connect', ids)));
    for (const call of calls)
      await waitUntil(async () => (await call('linksUp')) === tabs - 1, 'the links are up');
    const [first] = calls;
    const [, ...peers] = ids;
    if (first === undefined) throw new Error('Expected at least one tab.');
    return await measure(first, peers, pages);
  } finally {
    await Promise.all(pages.map((page) => page.close()));
    await server.close();
  }
}

/**
 * Latency and throughput of replication without a consensus protocol, in which a majority of tabs, including
 * the sender, writes each message to disk.
 */
export type DurableBaselineResult = { readonly tookMs: readonly number[]; readonly valuesPerSecond: number };

/**
 * Measures replication without a consensus protocol: one tab sends data to all others and waits until a
 * majority has written it to disk.
 * Latency is measured with one message in flight, and throughput with many.
 */
export function measureDurableBaseline(
  context: BrowserContext,
  tabs: number,
  { warmUp, roundTrips }: BenchSampleSizes,
): Promise<DurableBaselineResult> {
  return withBareWebRtcMesh(context, tabs, async (call, peers, pages) => {
    await pages[0]?.bringToFront();
    await Promise.all(
      pages.map((page) => createHarnessCaller<QuorumLatencyHarness>(page)('flushes', warmUp, frameBytes)),
    );
    const job = { peers, kind: frameKinds.store, answers: majority(tabs) };
    const single = { ...job, inFlight: 1, frameBytes };
    const load = { ...job, inFlight: framesInFlight, frameBytes: valuesPerFrame * valueBytes };
    await call('rounds', { ...single, rounds: warmUp });
    const { tookMs } = await call('rounds', { ...single, rounds: roundTrips });
    await call('rounds', { ...load, rounds: warmUp });
    const { allMs } = await call('rounds', { ...load, rounds: roundTrips });
    return { tookMs, valuesPerSecond: (roundTrips * valuesPerFrame) / (allMs / 1_000) };
  });
}

/** Measures the latency in ms of PBFT's messages and disk writes on four tabs, without the protocol. */
export function measureThreePhaseBaseline(
  context: BrowserContext,
  { warmUp, roundTrips }: BenchSampleSizes,
): Promise<readonly number[]> {
  return withBareWebRtcMesh(context, 4, async (call, peers, pages) => {
    await pages[0]?.bringToFront();
    for (const page of pages) {
      const callReplica = createHarnessCaller<QuorumLatencyHarness>(page);
      await callReplica('flushes', warmUp, frameBytes);
      await callReplica('becomeReplica', frameBytes);
    }
    const job = { peers, kind: frameKinds.prePrepare, answers: 2, inFlight: 1, frameBytes };
    return (await call('rounds', { ...job, rounds: warmUp + roundTrips })).tookMs.slice(warmUp);
  });
}
