import { setTimeout as sleep } from 'node:timers/promises';

const maxWaitMs = 120_000;
const pollIntervalMs = 200;

/** Polls until the condition is true. Throws an error that mentions `what` after two minutes. */
export async function waitUntil(condition: () => Promise<boolean>, what: string): Promise<void> {
  const endMs = performance.now() + maxWaitMs;
  while (!(await condition())) {
    if (performance.now() > endMs) throw new Error(`Timed out waiting until ${what}.`);
    await sleep(pollIntervalMs);
  }
}
