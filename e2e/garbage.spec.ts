import { type BrowserContext, expect } from '@playwright/test';
import type { ProtocolKind, ProtocolName } from '@quorate/shared/core';
import { findFacts, runnableProtocols } from '@quorate/shared/facts';
import { flood } from './support/garbage.js';
import { HostileTab, recordChannels } from './support/hostile.js';
import { quiet, test } from './support/live.js';
import { broadcast } from './support/sides.js';
import { agreed, hasHeard, host, meshed, nth, openRoom, type Tab } from './support/tabs.js';

const minuteMs = 60_000;

let context: BrowserContext;
let honest: Tab[];
let eve: HostileTab;

test.beforeAll(async ({ browser, server }) => {
  context = await browser.newContext(quiet);
  await context.addInitScript(recordChannels);
  honest = await openRoom(context, server.url, ['ada', 'jun', 'minji']);
  eve = await HostileTab.open(context, `${server.url}/?room=${await host(honest).code()}&name=eve`);
  await meshed([...honest, eve.tab]);
});

test.afterAll(() => context.close());

type Use = (count: number) => Promise<void>;

/** Picks the correct tabs in round-robin order. */
const turn = (count: number): Tab => nth(honest, count % honest.length);

const writeAndRead: Use = async (count) => {
  const path = `/kept/${count % 8}`;
  expect(await turn(count).submit({ op: 'put', path, value: count })).toMatchObject({ ok: true });
  expect(await turn(count + 1).submit({ op: 'get', path })).toMatchObject({ value: count });
};

const tellAll: Use = async (count) => {
  const word = `word ${count}`;
  await broadcast(turn(count), word);
  for (const { page } of honest) await page.waitForFunction(hasHeard, [word]);
};

const propose: Use = async (count) => {
  const choice = await turn(count).page.evaluate((value) => window.quorate.propose(value), count);
  expect(choice.value).toBe(0);
};

const useByKind: Record<ProtocolKind, Use> = { log: writeAndRead, decision: propose, broadcast: tellAll };

// Long timeouts, so that a busy machine does not cause elections.
const slowElections = { electionTimeoutMinMs: 3_000, electionTimeoutMaxMs: 6_000, heartbeatMs: 500 };
const optionsByProtocol: Record<ProtocolName, object> = {
  raft: slowElections,
  'multi-paxos': slowElections,
  zab: { tickMs: 250, syncLimit: 20 },
  pbft: { viewTimeoutMs: 10_000 },
  paxos: {},
  'best-effort': {},
  reliable: {},
  gossip: {},
};

for (const protocol of runnableProtocols()) {
  const use = useByKind[findFacts(protocol)?.kind ?? 'log'];
  const options = optionsByProtocol[protocol];
  test(`${protocol}: the cluster keeps working while one tab sends garbage for a minute @full`, async () => {
    // Only PBFT tolerates a Byzantine voter. With the other protocols, Eve is a non-voter.
    const tabs = protocol === 'pbft' ? [...honest, eve.tab] : honest;
    const voters = await Promise.all(tabs.map((tab) => tab.id()));
    await host(honest).page.evaluate(
      (text) => window.quorate.start(JSON.parse(text)),
      JSON.stringify({ protocol, voters, options }),
    );
    for (const { page } of honest) await page.waitForFunction(() => window.quorate.status().running);
    await use(0);
    // Eve's garbage is derived from her valid messages, so she sends a valid request first.
    if (use === writeAndRead) await eve.tab.submit({ op: 'put', path: '/eve', value: 1 });
    const written = await flood(eve, honest, protocol, { ms: minuteMs, uses: 10 }, use);
    expect(written).toBeGreaterThan(1_000);

    for (const count of honest.keys()) await use(count);
    if (use === writeAndRead) await agreed(honest);
    for (const tab of honest) expect(await tab.status()).toMatchObject({ running: true });
    await host(honest).page.evaluate(() => window.quorate.stop());
  });
}
