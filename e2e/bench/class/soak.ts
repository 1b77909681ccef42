import { formatResults } from '@quorate/simulator/cli/output.js';
import type { CDPSession, Page } from 'puppeteer-core';
import { startServer } from '../../support/server.js';
import { generousRaftTimeouts, getItemOrThrow } from '../../support/tabs.js';
import { putAtFixedRate } from '../commits.js';
import { type BenchReport, log } from '../report-parts.js';
import { waitOptions, withClassroom } from './classroom.js';

const tabs = 5;
/**
 * The write rate. It is far higher than in a real class, so that logs are compacted and buffers fill up
 * within minutes.
 */
const putsPerSecond = 20;

/** Returns the live heap and array buffers of a page or worker, in MB. */
async function measureMemory(session: CDPSession): Promise<number> {
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize, embedderHeapUsedSize, backingStorageSize } = await session.send('Runtime.getHeapUsage');
  return (usedSize + embedderHeapUsedSize + backingStorageSize) / 1e6;
}

/** Returns the mean size of a tab's files and databases, in MB. All tabs share one origin. */
async function measureDisk(page: Page): Promise<number> {
  const { usage = Number.NaN } = await page.evaluate(() => navigator.storage.estimate());
  return usage / tabs / 1e6;
}

/** Runs Raft on real tabs under a steady load, and samples their memory and disk use once a minute. */
export async function benchmarkSoak(minutes: number): Promise<BenchReport> {
  const server = await startServer();
  const rows: number[][] = [];
  await withClassroom(server.url, tabs, async ({ teacher, students }) => {
    await teacher.evaluate(
      (options) => window.quorate.start({ protocol: 'raft', options }),
      generousRaftTimeouts,
    );
    await teacher.waitForFunction(() => window.quorate.status().leader !== null, waitOptions);
    const sessions: CDPSession[] = [];
    for (const page of [teacher, getItemOrThrow(students, 0)])
      sessions.push(await page.createCDPSession(), getItemOrThrow(page.workers(), 0).client);
    for (let minute = 1; minute <= minutes; minute++) {
      await putAtFixedRate(teacher, putsPerSecond, 60_000);
      const sizes = await Promise.all([...sessions.map(measureMemory), measureDisk(teacher)]);
      rows.push([minute, ...sizes.map((size) => Number(size.toFixed(1)))]);
      log(`minute ${rows.at(-1)?.join(' ')}`);
    }
  }).finally(() => server.stop());
  const columns = ['Minute', 'Visible page (MB)', 'Its worker', 'Hidden page', 'Its worker', 'Disk per tab'];
  return { text: formatResults([columns, ...rows]), json: JSON.stringify({ columns, rows }) };
}
