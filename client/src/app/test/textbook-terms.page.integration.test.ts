import { beforeEach, expect, test } from 'vitest';
import { omitUnknown } from '../../../testing/api-fixtures.js';
import { SimulatedConnection } from '../../../testing/dev/simulated-connection.js';
import { createTabStores } from '../../../testing/live/stores.js';
import { advanceTimeUntilFound, stubBrowser } from '../../../testing/live/virtual-browser.js';
import { getLobbyText } from '../../classroom/lobby/lobby-text.js';
import { getProtocolKind } from '../../cluster/cluster.js';
import { createPartitionFaults } from '../../cluster/state/faults/partition-faults.js';
import { listClaimants } from '../../room/observation/nodes/leader.js';
import { parseSentenceMarkup } from '../../ui/text/sentence.js';
import { chooseHeadline } from '../../workbench/headline/choose-headline.js';
import { getPicture } from '../../workbench/picture/use-picture.js';
import { getChosenOptions } from '../../workbench/setup/run-choices.js';

beforeEach(() => stubBrowser());

async function start(protocol: string, tabs: number, options = getChosenOptions(protocol)) {
  const app = new SimulatedConnection(tabs);
  await app.host('Ada');
  const stores = createTabStores(app);
  const narration = () => stores.viewStore.now.value.narration;
  await app.sim.waitFor(app.quorate.start({ protocol, options }));
  await advanceTimeUntilFound('all nodes run', () => omitUnknown(narration().nodeTable).size === tabs);
  if (getProtocolKind(stores.cluster) === 'log')
    await advanceTimeUntilFound('there is a leader', () => listClaimants(narration().nodeTable)[0]);
  const [leader = ''] = listClaimants(narration().nodeTable);
  const others = app.sim.tabs.flatMap(({ id }) => (id === leader ? [] : id));
  const waitForHeadline = (pattern: RegExp) =>
    advanceTimeUntilFound(`the headline matches ${pattern}`, () => {
      const { text = '', why = '' } = chooseHeadline(stores) ?? {};
      const shown = parseSentenceMarkup(`${text} ${why}`).map((piece) => piece.text);
      return pattern.exec(shown.join(''))?.input;
    });
  return { app, stores, leader, others, waitForHeadline };
}

test('PBFT: the on-screen headline reports a view change without revealing which node is Byzantine', async () => {
  const { app, stores, leader, others, waitForHeadline } = await start('pbft', 4);
  await waitForHeadline(/the primary\. .*4 replicas tolerate 1 Byzantine node/);
  await app.sim.waitFor(app.quorate.byzantine.add(leader, 'silent'));
  await app.sim.waitFor(app.quorate.speed.set(1 / 20));
  stores.commands.act(() => app.quorate.submitAt(others[0] ?? '', { op: 'put', path: '/a', value: 1 }));
  const during = await waitForHeadline(/^View change: .* View 1 needs VIEW-CHANGE from a quorum \(3 of 4\)/);
  expect(during).not.toContain(stores.roster.nameOf(leader));
  expect(during).not.toContain('Byzantine');
  await waitForHeadline(/A view change made .* the primary of view 1/);
});

test('Multi-Paxos: the UI describes commands as "chosen" rather than "committed"', async () => {
  const { stores, waitForHeadline } = await start('multi-paxos', 3);
  stores.commands.sendMessage('pizza');
  expect(await waitForHeadline(/“pizza” is chosen\./)).not.toContain('commit');
});

test('Raft with the lobby’s default options: a leader in a minority partition stays leader after a new one is elected', async () => {
  const { app, stores, leader, others, waitForHeadline } = await start('raft', 3);
  await app.sim.waitFor(app.quorate.faults.set(createPartitionFaults([leader], others, [])));
  await waitForHeadline(/is a stale leader/);
  app.sim.advance(3_000);
  expect(stores.cluster.readStatus().nodes[leader]?.observation?.role).toBe('leader');
});

test('Raft with the lobby’s default options: the headline explains a partitioned follower’s rising term and still reports commits', async () => {
  const { app, stores, leader, others, waitForHeadline } = await start('raft', 3);
  const [majority, minority] = [[leader, ...others.slice(0, 1)], others.slice(1)];
  await app.sim.waitFor(app.quorate.faults.set(createPartitionFaults(minority, majority, [])));
  await waitForHeadline(/keeps timing out and is now in term \d+/);
  stores.commands.act(() => app.quorate.submitAt(leader, { op: 'put', path: '/a', value: 'pizza' }));
  await waitForHeadline(/“pizza” is committed/);
});

test('Raft: after agreement is violated, the UI neither mentions 3f + 1 nor reports that the sender’s command is safe', async () => {
  const { app, leader, waitForHeadline, stores } = await start('raft', 3);
  await app.sim.waitFor(app.quorate.byzantine.add(leader, 'equivocating'));
  await app.sim.waitFor(app.quorate.reveal(leader));
  stores.commands.sendMessage('pizza');
  expect(await waitForHeadline(/^Agreement violated.*Raft tolerates only crashes/)).not.toContain('3f');
  await advanceTimeUntilFound(
    'the command is committed',
    () => stores.commands.visibleLastMessage?.outcome.type === 'sent',
  );
  expect(chooseHeadline(stores)?.isViolation).toBe(true);
});

test('Raft with CheckQuorum: the headline explains why a leader in a minority steps down', async () => {
  const { app, stores, leader, others, waitForHeadline } = await start('raft', 3, { checkQuorum: true });
  await app.sim.waitFor(app.quorate.speed.set(1 / 20));
  await app.sim.waitFor(app.quorate.faults.set(createPartitionFaults([leader], others, [])));
  expect(await waitForHeadline(/lost contact with a quorum/)).toContain(stores.roster.nameOf(leader));
});

test('broadcast protocols: the UI labels each node by whether it has delivered the latest message', async () => {
  const { app, stores, others, waitForHeadline } = await start('best-effort', 4);
  const [from = '', , ...unreached] = others;
  await app.sim.waitFor(app.quorate.faults.set(unreached.map((to) => ({ kind: 'cut', from, to }))));
  await waitForHeadline(/^Some links are cut\./);
  stores.commands.sendMessage('pizza');
  await waitForHeadline(/^Some links are cut\. “pizza” can’t reach [^,]+ and [^,]+\./);
  const labels = getPicture(stores).actors.map(({ role }) => role?.text);
  expect(labels.sort()).toEqual(['delivered pizza', 'lacks pizza', 'lacks pizza', 'sender of pizza']);
  expect(getLobbyText(stores).counts(4, 1, 0)).toBe('4 core nodes, 1 other node');
});

test.each([
  ['raft', /^2 votes, needs 3/],
  ['paxos', /^2 promises, needs 3/],
])('%s: a node in a minority of two counts its own reply', async (protocol, label) => {
  const { app, stores, others } = await start(protocol, 5);
  const minority = others.slice(0, 2);
  const majority = app.sim.tabs.flatMap(({ id }) => (minority.includes(id) ? [] : id));
  for (const from of minority)
    for (const to of majority)
      await app.sim.waitFor(app.quorate.faults.add({ kind: 'cut', from: to, to: from }));
  if (protocol === 'paxos') stores.commands.sendMessage('pizza');
  await advanceTimeUntilFound(`a label matches ${label}`, () =>
    getPicture(stores).actors.find(({ status }) => label.test(status?.text ?? '')),
  );
});

test('gossip starts with a fan-out below the number of peers in a small room', () => {
  expect([3, 5, 40].map((nodes) => getChosenOptions('gossip', nodes)['fanOutMax'])).toEqual([
    1,
    2,
    undefined,
  ]);
});
