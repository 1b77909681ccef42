import { setTimeout as sleep } from 'node:timers/promises';
import { waitUntil } from '../wait-until.js';

export const nodeIndexes = [0, 1, 2, 3];
export const writeTimeoutMs = 20_000;
const writePauseMs = 150;
const failoverWriteEveryMs = 100;
/** How long a cluster runs before it is measured. */
const settleMs = 4_000;

/** A replicated store of four nodes, each with a client that reaches it without delay. */
export type ReplicatedStore = {
  /** Writes through a node. Resolves to the latency in ms, or to null if the write has failed. */
  write(node: number): Promise<number | null>;
  /** Resolves to the leader with the highest epoch, if any node is a leader. */
  findLeader(): Promise<{ readonly node: number; readonly epoch: number } | undefined>;
  /** Stops a node at once. Resolves to a function that brings it back. */
  kill(node: number): Promise<() => Promise<void>>;
};

async function settle(store: ReplicatedStore, forMs = settleMs): Promise<void> {
  const writeThroughAll = () => Promise.all(nodeIndexes.map((node) => store.write(node)));
  await waitUntil(async () => !(await writeThroughAll()).includes(null), 'every node can write');
  await sleep(forMs);
}

/** Writes through each node in turn, one command at a time. */
export async function measureWrites(store: ReplicatedStore, seconds: number) {
  await settle(store);
  const results: (number | null)[] = [];
  const epochs = new Set<number>();
  for (const endMs = performance.now() + seconds * 1_000; performance.now() < endMs; ) {
    const leader = await store.findLeader();
    if (leader !== undefined) epochs.add(leader.epoch);
    results.push(await store.write(results.length % nodeIndexes.length));
    await sleep(writePauseMs);
  }
  const samples = results.filter((ms) => ms !== null);
  return { samples, failed: results.length - samples.length, leaderChanges: Math.max(0, epochs.size - 1) };
}

/**
 * Measures the time from killing the leader to the next successful write. Writes start at short intervals, because
 * etcd does not retry one that it has forwarded to the dead leader.
 */
export async function measureFailovers(store: ReplicatedStore, runs: number, pauseMs = settleMs) {
  const samples: number[] = [];
  while (samples.length < runs) {
    await settle(store, pauseMs);
    const leader = await store.findLeader();
    if (leader === undefined) continue;
    const startMs = performance.now();
    const revive = await store.kill(leader.node);
    const successes: number[] = [];
    for (let i = 0; successes.length === 0; i++) {
      if (performance.now() - startMs > 3 * writeTimeoutMs) throw new Error('No new leader took over.');
      const survivor = (leader.node + 1 + (i % 3)) % nodeIndexes.length;
      const write = store
        .write(survivor)
        .then((ms) => ms !== null && successes.push(performance.now() - startMs));
      // The slower writes may still be pending when the cluster is closed.
      void Promise.allSettled([write]);
      await sleep(failoverWriteEveryMs);
    }
    samples.push(Math.min(...successes));
    await revive();
  }
  return { samples };
}
