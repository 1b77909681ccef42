import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '@playwright/test';
import { checkLinearizability } from '@quorate/checkers/linearizability';
import type { Command } from '@quorate/protocols/commands';
import { HistoryRecorder } from '../support/recorder.js';
import { type Tab, waitForStoresToAgree } from '../support/tabs.js';

/**
 * Raft timeouts, in milliseconds of cluster time, that avoid elections when two browsers and their server
 * share two cores.
 */
export const slowRaftOptions = {
  electionTimeoutMinMs: 3000,
  electionTimeoutMaxMs: 6000,
  heartbeatMs: 300,
} as const;

/**
 * Maximum number of commands by which a tab may be ahead of the slowest. All tabs share one machine, whose
 * processors the leader's tab would otherwise use up.
 */
const maxLead = 10;

/**
 * A workload in which every tab reads and writes two keys sequentially, with unique values, until `end` is
 * called.
 */
export class ReadWriteWorkload {
  readonly #tabs: readonly Tab[];
  readonly #recorder = new HistoryRecorder();
  readonly #answered: number[];
  readonly #clients: Promise<unknown>;
  #isOver = false;

  constructor(tabs: readonly Tab[]) {
    this.#tabs = tabs;
    this.#answered = tabs.map(() => 0);
    this.#clients = Promise.all(tabs.map((tab, client) => this.#run(tab, client)));
  }

  /** Waits until each tab has completed `count` more commands. */
  async waitForCommands(count: number): Promise<void> {
    const before = [...this.#answered];
    const fewest = () => Math.min(...this.#answered.map((now, client) => now - (before[client] ?? 0)));
    await expect.poll(fewest, { timeout: 180_000 }).toBeGreaterThanOrEqual(count);
  }

  /** Stops the workload and asserts that all stores agree and that the history is linearizable. */
  async end(): Promise<void> {
    this.#isOver = true;
    await this.#clients;
    await waitForStoresToAgree(this.#tabs);
    console.log(`${this.#recorder.acknowledged} operations acknowledged`);
    expect(checkLinearizability(this.#recorder.lines)).toEqual({ verdict: 'linearizable' });
  }

  async #run(tab: Tab, client: number): Promise<void> {
    // After an operation with an unknown outcome, the client continues under a new process name.
    for (let [i, incarnation] = [0, 0]; !this.#isOver && incarnation < 100; i += 1) {
      while (!this.#isOver && (this.#answered[client] ?? 0) > Math.min(...this.#answered) + maxLead)
        await sleep(50);
      const path = `/load/${i % 2}`;
      const command: Command =
        (i + client) % 3 === 0 ? { op: 'get', path } : { op: 'put', path, value: `${client}.${i}` };
      if ((await this.#recorder.submit(tab, `${client} ${incarnation}`, command)) !== null) {
        this.#answered[client] = (this.#answered[client] ?? 0) + 1;
        continue;
      }
      incarnation += 1;
      const nodeState = async () => (await tab.room()).tabs.find(({ self }) => self)?.nodeState;
      await expect.poll(nodeState, { timeout: 0 }).toBe('running');
    }
  }
}
