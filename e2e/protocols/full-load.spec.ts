import { expect } from '@playwright/test';
import { checkLinearizability, type HistoryLine } from '@quorate/checkers/linearizability';
import { test } from '../support/live.js';
import {
  generousRaftTimeouts,
  generousZabTimeouts,
  getOtherTabs,
  openRoom,
  startRun,
  waitForLeader,
  waitForStoresToAgree,
} from '../support/tabs.js';

declare global {
  interface Window {
    /** The progress of `incrementCounters`. `commandsLeft` is unlimited until the test sets it. */
    load?: { results: number; commandsLeft: number };
  }
}

const counterCount = 128;

/**
 * Runs in the page. Keeps one compare-and-set in flight for each counter. Another tab competes for the same counters,
 * so conditions fail inside batches. Returns the log index of each increment.
 */
async function incrementCounters(count: number): Promise<number[]> {
  const load = { results: 0, commandsLeft: Number.POSITIVE_INFINITY };
  window.load = load;
  const indexes: number[] = [];
  const increment = async (path: string): Promise<void> => {
    let value = 0;
    while (load.commandsLeft-- > 0) {
      const result = await window.quorate.submit({ op: 'cas', path, from: value || null, to: value + 1 });
      load.results += 1;
      value = result.ok ? value + 1 : Number(result.value);
      if ('index' in result) indexes.push(result.index);
    }
    await window.quorate.submit({ op: 'get', path });
  };
  await Promise.all(Array.from({ length: count }, (_, i) => increment(`/counter/${i}`)));
  return indexes;
}

const protocols = {
  raft: generousRaftTimeouts,
  zab: generousZabTimeouts,
  'multi-paxos': generousRaftTimeouts,
};

for (const [protocol, options] of Object.entries(protocols))
  test(`${protocol} is linearizable when its leader is killed under full load @full`, async ({
    context,
    server,
  }) => {
    const tabs = await openRoom(context, server.url, ['ada', 'jun', 'minji']);
    const leader = await startRun(tabs, protocol, { ...options, oneEntryPerCommand: false });
    const clients = getOtherTabs(tabs, leader);
    const increments = Promise.all(clients.map(({ page }) => page.evaluate(incrementCounters, counterCount)));
    for (const { page } of clients) await page.waitForFunction(() => (window.load?.results ?? 0) > 1_000);
    await leader.page.close();
    for (const { page } of clients)
      await page.evaluate(() => Object.assign(window.load ?? {}, { commandsLeft: 1_000 }));
    const indexes = (await increments).flat();
    await waitForLeader(clients);
    await waitForStoresToAgree(clients);

    expect(new Set(indexes).size, 'commands share log entries').toBeLessThan(indexes.length / 2);
    const histories = await Promise.all(
      clients.map(({ page }) => page.evaluate(() => JSON.stringify(window.quorate.history()))),
    );
    const lines = histories.flatMap((text): HistoryLine[] => JSON.parse(text));
    expect(lines.some(({ type }) => type === 'fail')).toBe(true);
    expect(checkLinearizability(lines)).toEqual({ verdict: 'linearizable' });
  });
