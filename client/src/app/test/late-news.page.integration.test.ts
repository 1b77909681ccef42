import { beforeEach, expect, test } from 'vitest';
import { SimulatedConnection } from '../../../testing/dev/simulated-connection.js';
import { openPhones } from '../../../testing/live/phones.js';
import { createTabStores } from '../../../testing/live/stores.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { createBidirectionalFaults } from '../../cluster/state/faults/node-faults.js';
import { stripMarkup } from '../../ui/text/sentence.js';
import { chooseHeadline } from '../../workbench/headline/choose-headline.js';

beforeEach(() => stubBrowser());

test('a page that opens late does not take an old delay for the cause of a later crash', async () => {
  const { sim, quorate, leader, student, other, pass } = await openPhones('raft');
  await sim.waitFor(quorate.faults.set(createBidirectionalFaults('delay', leader.id, other.id)));
  await pass(5_000);
  await sim.waitFor(student.tab.quorate.crash());
  await other.shows(/ has crashed/);
  await pass(5_000);
  const connection = new SimulatedConnection(4);
  connection.attach(sim, sim.openWatcher());
  const stores = createTabStores(connection);
  const read = (): string => stripMarkup(chooseHeadline(stores)?.text ?? '');
  for (let turn = 0; turn < 50; turn += 1) await pass(100).then(read);
  expect(read()).toMatch(/ has crashed/);
});

test('a phone that wakes up does not take a delay that it has missed for news', async () => {
  const { sim, quorate, leader, student, other, pass } = await openPhones('raft', 1 / 40);
  student.tab.freeze();
  await pass(5_000);
  await sim.waitFor(quorate.faults.set(createBidirectionalFaults('delay', leader.id, other.id)));
  await pass(5_000);
  student.tab.thaw();
  await pass(4_000);
  expect(student.read()).toMatch(/^Your node is back/);
});

test('a phone that wakes up does not take a Byzantine behaviour that it has missed for news', async () => {
  const { sim, quorate, student, other, pass } = await openPhones('raft', 1 / 40);
  student.tab.freeze();
  await pass(5_000);
  await sim.waitFor(quorate.byzantine.add(other.id, 'silent'));
  await sim.waitFor(quorate.reveal(other.id));
  await pass(5_000);
  student.tab.thaw();
  await pass(4_000);
  expect(student.read()).toMatch(/^Your node is back/);
});
