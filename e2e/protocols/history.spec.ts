import { writeFile } from 'node:fs/promises';
import { type BrowserContext, expect } from '@playwright/test';
import { checkLinearizability } from '@quorate/checkers/linearizability';
import type { Command } from '@quorate/protocols/commands';
import { nextInt, pickRandom, type RandomState, seedRandom } from '@quorate/protocols/core';
import type { Json } from '../../client/src/api/types.js';
import { sweepSeed } from '../../shared/protocols/testing/suite.js';
import { test } from '../support/live.js';
import { HistoryRecorder } from '../support/recorder.js';
import {
  getHostTab,
  getItemOrThrow,
  openRoom,
  openTab,
  startRaft,
  type Tab,
  waitForFullMesh,
  waitForLeader,
  waitForStoresToAgree,
} from '../support/tabs.js';

const names = ['ada', 'jun', 'minji', 'tomas', 'lea'];
const paths = ['/h/a', '/h/b', '/h/c'];
/** Number of commands that must be acknowledged between two rounds of kills. */
const commandsBetweenKills = 40;

/** A client that submits commands one at a time in a tab, until the tab is killed or the test ends. */
class WorkloadClient {
  readonly #context: BrowserContext;
  readonly #recorder: HistoryRecorder;
  readonly #random: RandomState;
  readonly #name: string;
  #incarnation = 0;
  #stopped = false;
  #client: Promise<void> = Promise.resolve();
  tab: Tab;

  constructor(context: BrowserContext, recorder: HistoryRecorder, name: string, tab: Tab, seed: number) {
    this.#context = context;
    this.#recorder = recorder;
    this.#random = seedRandom(seed, name);
    this.#name = name;
    this.tab = tab;
  }

  /**
   * Starts the client under a new name in the history that is checked for linearizability. The old name
   * cannot be reused, because its last operation may never have completed.
   */
  start(): void {
    this.#incarnation += 1;
    const [incarnation, tab] = [`${this.#name} ${this.#incarnation}`, this.tab];
    this.#client = this.#run(incarnation, tab);
  }

  async #run(incarnation: string, tab: Tab): Promise<void> {
    let seen: Json = null;
    for (let i = 0; !this.#stopped; i += 1) {
      const command = this.#randomCommand(`${incarnation}.${i}`, seen);
      const result = await this.#recorder.submit(tab, incarnation, command);
      if (result === null) return;
      if (result.ok && result.op === 'get') seen = result.value;
    }
  }

  /**
   * Samples a random command. Every written value is unique, so each read identifies the write that it
   * observed.
   */
  #randomCommand(value: string, seen: Json): Command {
    const path = pickRandom(this.#random, paths);
    const kind = nextInt(this.#random, 0, 9);
    if (kind < 4) return { op: 'get', path };
    if (kind < 7) return { op: 'put', path, value };
    if (kind < 9) return { op: 'cas', path, from: seen, to: value };
    return { op: 'delete', path };
  }

  /**
   * Closes the tab as a user would, or crashes its process as an out-of-memory kill would. The client stops
   * with it.
   */
  async kill(how: 'close' | 'crash'): Promise<void> {
    const { page } = this.tab;
    if (how === 'crash') {
      const crashed = page.waitForEvent('crash');
      const session = await this.#context.newCDPSession(page);
      // This request never completes, because the page is gone.
      const answered = session.send('Page.crash').then(
        () => 'answered',
        () => 'gone',
      );
      await crashed;
      await page.close();
      expect(await answered).toBe('gone');
    } else await page.close();
    await this.#client;
  }

  async reopen(address: string): Promise<void> {
    this.tab = await openTab(this.#context, address);
    this.start();
  }

  async end(): Promise<void> {
    this.#stopped = true;
    await this.#client;
  }
}

/** Runs clients in five tabs while killing one or two tabs per round, and returns the recorded history. */
async function runWithKills(
  context: BrowserContext,
  url: string,
  seed: number,
  rounds: number,
): Promise<HistoryRecorder> {
  const random = seedRandom(seed, 'kills');
  const recorder = new HistoryRecorder();
  const tabs = await openRoom(context, url, names);
  await startRaft(tabs);
  const clients = tabs.map((tab, i) => new WorkloadClient(context, recorder, names[i] ?? '', tab, seed));
  for (const client of clients) client.start();
  const waitForProgress = async (): Promise<void> => {
    const until = recorder.acknowledged + commandsBetweenKills;
    await expect.poll(() => recorder.acknowledged, { timeout: 45_000 }).toBeGreaterThan(until);
  };
  await waitForProgress();
  for (let round = 0; round < rounds; round += 1) {
    const leader = await waitForLeader(clients.map((client) => client.tab));
    const first =
      nextInt(random, 0, 1) === 0 ? clients.findIndex(({ tab }) => tab === leader) : nextInt(random, 0, 4);
    const second = nextInt(random, 0, 4);
    const victims = [...new Set([first, second])].flatMap((i) => clients[i] ?? []);
    const addresses = victims.map(({ tab }) => tab.page.url());
    for (const victim of victims) await victim.kill(pickRandom(random, ['close', 'crash']));
    await waitForProgress();
    await Promise.all(victims.map((victim, i) => victim.reopen(addresses[i] ?? '')));
    await waitForFullMesh(clients.map(({ tab }) => tab));
    await waitForProgress();
  }
  await Promise.all(clients.map((client) => client.end()));
  const all = clients.map(({ tab }) => tab);
  await waitForStoresToAgree(all);
  for (const [i, path] of paths.entries()) {
    const read = await recorder.submit(getItemOrThrow(all, i), `last ${i}`, { op: 'get', path });
    expect(read).toMatchObject({ ok: true });
  }
  expect(new Set(await Promise.all(all.map((tab) => tab.id())))).toEqual(
    new Set((await getHostTab(all).status()).voters),
  );
  return recorder;
}

async function expectLinearizable({ lines }: HistoryRecorder, file: string): Promise<void> {
  const verdict = checkLinearizability(lines);
  if (verdict.verdict !== 'linearizable')
    await writeFile(file, lines.map((line) => JSON.stringify(line)).join('\n'));
  expect(verdict, `The history was saved to ${file}.`).toEqual({ verdict: 'linearizable' });
}

test('the history is linearizable after rounds of random tab kills @full @sweep', async ({
  context,
  server,
}, info) => {
  test.slow();
  const recorder = await runWithKills(context, server.url, sweepSeed ?? 1, sweepSeed === null ? 3 : 15);
  await expectLinearizable(recorder, info.outputPath('history.jsonl'));
});
