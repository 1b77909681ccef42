import type { Tab } from '../../support/tabs.js';
import type { Cluster } from '../cluster.js';
import { findEndOfLongestGap } from '../statistics.js';

/**
 * How a tab is terminated. `closed`: the user closes it. `killed`: its process crashes, including the worker,
 * without notifying its peers.
 */
export type TabTermination = 'closed' | 'killed';

/** Number of commits to observe before the leader is terminated, and again under the next leader. */
const commitsToObserve = 20;

/**
 * Terminates the leader's tab `count` times. Returns the milliseconds from each termination to the next
 * commit acknowledged at another tab.
 */
export async function measureFailovers(
  cluster: Cluster,
  termination: TabTermination,
  count: number,
): Promise<readonly number[]> {
  const tookMs: number[] = [];
  while (tookMs.length < count) {
    const took = await failOver(cluster, await cluster.leader(), termination);
    if (took !== null) tookMs.push(took);
  }
  return tookMs;
}

/**
 * Terminates a tab. For `killed`, the DevTools command is not awaited, because a crashed page cannot respond.
 */
async function terminate({ page }: Tab, termination: TabTermination): Promise<void> {
  if (termination === 'closed') return page.close({ runBeforeUnload: false });
  const session = await page.context().newCDPSession(page);
  const crashed = page.waitForEvent('crash');
  session.send('Page.crash').catch(() => 'the page crashed before it could respond');
  await crashed;
}

/**
 * Terminates the leader's tab and returns the failover time in milliseconds. Returns null if the tab had
 * already lost leadership.
 */
async function failOver(cluster: Cluster, leader: Tab, termination: TabTermination): Promise<number | null> {
  const observer = await cluster.follower();
  const oldLeader = await leader.id();
  await observe(observer);
  if ((await observer.status()).leader !== oldLeader || (await leader.status()).role !== 'leader') {
    await stopObserving(observer);
    return null;
  }
  const endedAtMs = performance.timeOrigin + performance.now();
  await terminate(leader, termination);
  const acknowledged = await waitForNewLeaderCommits(observer, oldLeader);
  const resumedAtMs = findEndOfLongestGap(endedAtMs, acknowledged);
  if (resumedAtMs === null) throw new Error('No commit was acknowledged after the leader was terminated.');
  if (!leader.page.isClosed()) await leader.close();
  await cluster.reopen(leader);
  return resumedAtMs - endedAtMs;
}

declare global {
  interface Window {
    /**
     * State of the write loop that measures the failover. It holds the Unix time in ms of each acknowledged
     * commit, the number of commits when the leader changed, and a stop flag.
     */
    benchFailover?: { readonly acknowledgedMs: number[]; countAtLeaderChange?: number; stop: boolean };
  }
}

/** Starts a loop of sequential puts and waits until several have been acknowledged. */
async function observe({ page }: Tab): Promise<void> {
  await page.evaluate(() => {
    const observed: Window['benchFailover'] = { acknowledgedMs: [], stop: false };
    window.benchFailover = observed;
    const run = async (): Promise<void> => {
      for (let i = 0; !observed.stop; i += 1) {
        await window.quorate.submit({ op: 'put', path: '/bench/failover', value: i });
        observed.acknowledgedMs.push(performance.timeOrigin + performance.now());
      }
    };
    run().catch((error: unknown) => console.error(`The observer loop failed: ${error}`));
  });
  await page.waitForFunction(
    (least) => (window.benchFailover?.acknowledgedMs.length ?? 0) >= least,
    commitsToObserve,
  );
}

async function stopObserving({ page }: Tab): Promise<void> {
  await page.evaluate(() => {
    if (window.benchFailover !== undefined) window.benchFailover.stop = true;
  });
}

/** Waits until commits continue under a new leader, and returns the times of all acknowledgements. */
async function waitForNewLeaderCommits({ page }: Tab, oldLeader: string): Promise<readonly number[]> {
  const handle = await page.waitForFunction(
    ([old, wanted]) => {
      const observed = window.benchFailover;
      const { leader } = window.quorate.status();
      if (observed === undefined || leader === null || leader === old) return null;
      observed.countAtLeaderChange ??= observed.acknowledgedMs.length;
      if (observed.acknowledgedMs.length < observed.countAtLeaderChange + wanted) return null;
      observed.stop = true;
      return observed.acknowledgedMs;
    },
    [oldLeader, commitsToObserve] as const,
    { timeout: 60_000 },
  );
  return (await handle.jsonValue()) ?? [];
}
