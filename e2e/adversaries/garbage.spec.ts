import { expect } from '@playwright/test';
import type { ProtocolKind } from '@quorate/protocols/core';
import { findManifest, listProtocolNames, type ProtocolName } from '@quorate/protocols/manifest';
import { sweepSeed } from '../../shared/protocols/testing/suite.js';
import { broadcast } from '../support/broadcasts.js';
import { HostileTab, recordDataChannels } from '../support/hostile.js';
import { test } from '../support/live.js';
import { useSharedRoom } from '../support/shared-room.js';
import {
  getHostTab,
  getItemOrThrow,
  hasDeliveredMessages,
  type Tab,
  waitForFullMesh,
  waitForStoresToAgree,
} from '../support/tabs.js';
import { floodWithGarbage } from './garbage-flood.js';

const room = useSharedRoom(['ada', 'jun', 'minji'], (context) => context.addInitScript(recordDataChannels));
const correct = room.tabs;
let eve: HostileTab;

test.beforeAll(async ({ server }) => {
  eve = await HostileTab.open(room.context, `${server.url}/?room=${await room.host.code()}&name=eve`);
  await waitForFullMesh([...correct, eve.tab]);
});

/** The full suite sends a short flood with a fixed seed, and a sweep sends a long one with a fresh seed. */
const flood = { seed: sweepSeed ?? 1, frames: sweepSeed === null ? 2_000 : 40_000, uses: 10 };

type Workload = (count: number) => Promise<void>;

/** Returns the next well-behaved tab in round-robin order, leaving out the one that sends garbage. */
const nextCorrectTab = (count: number): Tab => getItemOrThrow(correct, count % correct.length);

const writeAndRead: Workload = async (count) => {
  const path = `/kept/${count % 8}`;
  expect(await nextCorrectTab(count).submit({ op: 'put', path, value: count })).toMatchObject({ ok: true });
  expect(await nextCorrectTab(count + 1).submit({ op: 'get', path })).toMatchObject({ value: count });
};

const broadcastToAll: Workload = async (count) => {
  const word = `word ${count}`;
  await broadcast(nextCorrectTab(count), word);
  for (const { page } of correct) await page.waitForFunction(hasDeliveredMessages, [word]);
};

const propose: Workload = async (count) => {
  const choice = await nextCorrectTab(count).page.evaluate((value) => window.quorate.propose(value), count);
  expect(choice.value).toBe(0);
};

const workloadByKind: Partial<Record<ProtocolKind, Workload>> = {
  log: writeAndRead,
  decision: propose,
  broadcast: broadcastToAll,
};

// Long timeouts, so that a busy machine does not cause elections.
const slowElections = { electionTimeoutMinMs: 3_000, electionTimeoutMaxMs: 6_000, heartbeatMs: 500 };
const optionsByProtocol: Partial<Record<ProtocolName, object>> = {
  raft: slowElections,
  'multi-paxos': slowElections,
  zab: { tickMs: 250, syncLimit: 20 },
  pbft: { viewTimeoutMs: 10_000 },
};

for (const protocol of listProtocolNames()) {
  const workload = workloadByKind[findManifest(protocol)?.kind ?? 'log'];
  if (workload === undefined) throw new Error(`there is no workload for ${protocol}`);
  const options = optionsByProtocol[protocol] ?? {};
  const toleratesByzantine = findManifest(protocol)?.faultModel.maxByzantineNodes !== undefined;
  test(`${protocol}: the cluster keeps working while one tab sends garbage @full @sweep`, async () => {
    // Eve is a voter only if the protocol tolerates a Byzantine one.
    const tabs = toleratesByzantine ? [...correct, eve.tab] : correct;
    const voters = await Promise.all(tabs.map((tab) => tab.id()));
    await getHostTab(correct).page.evaluate(
      (text) => window.quorate.start(JSON.parse(text)),
      JSON.stringify({ protocol, voters, options }),
    );
    for (const { page } of correct) await page.waitForFunction(() => window.quorate.status().running);
    await workload(0);
    // Eve's garbage is derived from her valid messages, so she sends a valid request first.
    if (workload === writeAndRead) await eve.tab.submit({ op: 'put', path: '/eve', value: 1 });
    await floodWithGarbage(eve, correct, protocol, flood, workload);

    for (const count of correct.keys()) await workload(count);
    if (workload === writeAndRead) await waitForStoresToAgree(correct);
    for (const tab of correct) expect(await tab.status()).toMatchObject({ running: true });
    await getHostTab(correct).page.evaluate(() => window.quorate.stop());
  });
}
