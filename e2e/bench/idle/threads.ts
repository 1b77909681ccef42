import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from 'puppeteer-core';

/**
 * CPU time of a page's process in milliseconds, split into the main thread, the workers and all other threads
 * (WebRTC, compilation, garbage collection).
 */
export type CpuTime = { readonly main: number; readonly workers: number; readonly others: number };

/** The ID of a page's process and the IDs of its worker threads. */
export type PageThreads = { readonly processId: number; readonly workerIds: readonly string[] };

/**
 * Length of the clock tick in which Linux reports CPU time to programs, regardless of the kernel's own tick
 * rate.
 */
const tickMs = 10;

/**
 * Finds the process and worker threads of each page. Each page must have its own process and a running
 * worker.
 */
export async function findPageThreads(pages: readonly Page[]): Promise<readonly PageThreads[]> {
  const threads: PageThreads[] = [];
  for (const page of pages) {
    // Only a performance trace reveals a page's process ID, and a browser records one trace at a time.
    await page.tracing.start({ categories: ['disabled-by-default-devtools.timeline'] });
    const trace = new TextDecoder().decode(await page.tracing.stop());
    const processId = Number(/"processId":(\d+)/.exec(trace)?.[1]);
    const workerIds = readdirSync(`/proc/${processId}/task`).filter((id) =>
      readFileSync(`/proc/${processId}/task/${id}/comm`, 'utf8').startsWith('DedicatedWorker'),
    );
    if (workerIds.length === 0) throw new Error(`${page.url()} has no worker`);
    threads.push({ processId, workerIds });
  }
  return threads;
}

/**
 * Starts measuring a page's CPU time. The returned function gives the time used since then, divided by
 * `seconds`.
 */
export function startCpuMeter(threads: PageThreads): (seconds: number) => CpuTime {
  const before = readCpuTime(threads);
  return (seconds) => {
    const now = readCpuTime(threads);
    const rate = (kind: keyof CpuTime): number => (now[kind] - before[kind]) / seconds;
    return { main: rate('main'), workers: rate('workers'), others: rate('others') };
  };
}

/** Reads the CPU time used since the process started. */
function readCpuTime({ processId, workerIds }: PageThreads): CpuTime {
  const threadMs = (id: string | number): number =>
    Number(readFileSync(`/proc/${processId}/task/${id}/schedstat`, 'utf8').split(' ')[0]) / 1e6;
  const main = threadMs(processId);
  const workers = workerIds.reduce((sum, id) => sum + threadMs(id), 0);
  // Use the process total, which includes threads that have exited. It is in fields 14 and 15, and field 2 is
  // a name in brackets.
  const stat = readFileSync(`/proc/${processId}/stat`, 'utf8');
  const [user = 0, system = 0] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(12, 14).map(Number);
  return { main, workers, others: (user + system) * tickMs - main - workers };
}

/** Returns the mean CPU time of the tabs, over all their threads. */
export function meanTotalMs(tabs: readonly CpuTime[]): number {
  return tabs.reduce((sum, { main, workers, others }) => sum + main + workers + others, 0) / tabs.length;
}
