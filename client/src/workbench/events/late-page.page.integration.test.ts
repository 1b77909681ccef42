import { beforeEach, expect, test } from 'vitest';
import { SimulatedConnection } from '../../../testing/dev/simulated-connection.js';
import { openPhones } from '../../../testing/live/phones.js';
import { createTabStores } from '../../../testing/live/stores.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { getRunProtocolText } from '../run-protocol.js';
import { listLaneEvents } from './message-rows.js';

beforeEach(() => stubBrowser());

test('a page that opens late marks each crash before the elections that followed it', async () => {
  const { sim, quorate, phones, leader, student, other, pass } = await openPhones('raft');
  const late = other.tab;
  const crashed = [leader.id, student.id];
  for (const id of crashed) await sim.waitFor(quorate.crash(id));
  await pass(1_000);
  late.close();
  await pass(20_000);
  late.open();
  const connection = new SimulatedConnection(4);
  connection.attach(sim, late);
  const { viewStore, cluster } = createTabStores(connection);
  await pass(5_000);
  const scope = { nodes: phones.map(({ id }) => id), untilMs: viewStore.liveMs() };
  const events = listLaneEvents(viewStore.now.value, scope, getRunProtocolText(cluster));
  const crashes = events.filter(({ at, text }) => text === 'crashed' && at !== late.id);
  expect(crashes.map(({ at }) => at).sort()).toEqual(crashed.sort());
  const election = events.findLast(({ text }) => text === 'leader');
  const next = events.find(({ text, atMs }) => text.includes('candidate') && atMs > (election?.atMs ?? 0));
  for (const { atMs } of crashes) expect(atMs).toBeLessThan(next?.atMs ?? 0);
});
