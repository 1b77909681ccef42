import type { BrowserContext } from '@playwright/test';
import { majority } from '@quorate/shared/core';
import type { QuorumLatencyHarness } from '../pages/quorum/harness.js';
import { frameKinds } from '../pages/quorum/protocol.js';
import {
  createHarnessCaller,
  type HarnessCaller,
  type ScriptablePage,
  serveHarness,
} from '../support/harness.js';
import { waitUntil } from './detector/room.js';
import type { BenchSampleSizes } from './options.js';

/** Baseline measurements of the browser and mesh without a protocol. Durations are in milliseconds. */
export type BaselineResult = {
  readonly roundTripMs: readonly number[];
  readonly workerRoundTripMs: readonly number[];
  readonly quorumMs: readonly number[];
  /** Time to append one record to an OPFS file and flush it, in an otherwise idle worker. */
  readonly flushMs: readonly number[];
  readonly valuesPerSecond: number;
};

/** Approximate size of an AppendEntries message with one 64-byte value. */
export const frameBytes = 192;
const valuesPerFrame = 64;
const valueBytes = 64;
const framesInFlight = 4;

/**
 * Measures the network between `tabs` pages that run no consensus protocol, as a baseline. It times round
 * trips over one link and to a majority of the pages.
 */
export function measureBaseline(
  context: BrowserContext,
  tabs: number,
  size: BenchSampleSizes,
): Promise<BaselineResult> {
  return withBareWebRtcMesh(context, tabs, (call, peers) => measureFrom(call, peers, size));
}

/** Measures raw round trips in milliseconds for each of the given quorum sizes, which include the sender. */
export function measureQuorumRoundTrips(
  context: BrowserContext,
  tabs: number,
  quorums: readonly number[],
  size: BenchSampleSizes,
): Promise<readonly (readonly number[])[]> {
  return withBareWebRtcMesh(context, tabs, async (call, peers) => {
    const tookMs: (readonly number[])[] = [];
    for (const quorum of quorums) tookMs.push(await measureQuorum(call, peers, quorum, size));
    return tookMs;
  });
}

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
 * Sends one frame to all peers and measures the time until a quorum has responded. The sender's own vote
 * takes no time.
 */
async function measureQuorum(
  call: HarnessCaller<QuorumLatencyHarness>,
  peers: readonly string[],
  quorum: number,
  { warmUp, roundTrips }: BenchSampleSizes,
): Promise<readonly number[]> {
  const job = { peers, kind: frameKinds.echo, inFlight: 1, frameBytes, answers: quorum - 1 };
  await call('rounds', { ...job, rounds: warmUp });
  return (await call('rounds', { ...job, rounds: roundTrips })).tookMs;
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

async function measureFrom(
  call: HarnessCaller<QuorumLatencyHarness>,
  peers: readonly string[],
  size: BenchSampleSizes,
): Promise<BaselineResult> {
  const { warmUp, roundTrips } = size;
  const [peer = ''] = peers;
  const quorum = majority(peers.length + 1);
  const single = (rounds: number) =>
    call('rounds', { peers: [peer], kind: frameKinds.echo, rounds, inFlight: 1, frameBytes, answers: 1 });
  const load = {
    peers,
    kind: frameKinds.acknowledge,
    inFlight: framesInFlight,
    frameBytes: valuesPerFrame * valueBytes,
    answers: quorum - 1,
  };
  await call('roundTrips', peer, warmUp, frameBytes);
  const roundTripMs = await call('roundTrips', peer, roundTrips, frameBytes);
  await single(warmUp);
  const workerRoundTripMs = (await single(roundTrips)).tookMs;
  const quorumMs = await measureQuorum(call, peers, quorum, size);
  await call('flushes', warmUp, frameBytes);
  const flushMs = (await call('flushes', roundTrips, frameBytes)).tookMs;
  await call('rounds', { ...load, rounds: warmUp });
  const { allMs } = await call('rounds', { ...load, rounds: roundTrips });
  return {
    roundTripMs,
    workerRoundTripMs,
    quorumMs,
    flushMs,
    valuesPerSecond: (roundTrips * valuesPerFrame) / (allMs / 1_000),
  };
}
