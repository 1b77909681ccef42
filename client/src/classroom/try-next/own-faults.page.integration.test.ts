import { beforeEach, expect, test, vi } from 'vitest';
import { SuggestedTable } from '../../../testing/live/suggested-table.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { type Action, performAction } from '../../workbench/actions/action.js';
import { togglePause } from '../../workbench/actions/page-actions.js';
import { adoptStrategy } from '../../workbench/byzantine/actions.js';
import { switchProtocol } from '../../workbench/frame/ProtocolMenu.js';
import { partitionNodes, restoreAllLinks } from '../../workbench/inspector/actions.js';

beforeEach(() => stubBrowser());
vi.setConfig({ testTimeout: 300_000 });

/** Starts a table of four, and follows the cards until an experiment is done. */
async function startTable(protocol: string, until?: string) {
  const table = await new SuggestedTable(4, 1).start(protocol);
  await (until === undefined ? table.awaitSuggestion() : table.followUntilDone(until));
  while (protocol === 'raft' && table.anyone.tab.quorate.status().leader === null) await table.pass(1_000);
  const { leader, voters } = table.anyone.tab.quorate.status();
  const [one = '', other = ''] = voters.filter((id) => id !== leader);
  const act = async (action: Action): Promise<void> => {
    performAction(action, table.anyone.stores);
    await table.pass(2_000);
  };
  const crash = (...nodes: readonly string[]): Promise<unknown> =>
    table.room.waitFor(Promise.all(nodes.map((node) => table.anyone.tab.quorate.crash(node))));
  table.taken.length = 0;
  return { table, leader: leader ?? '', one, other, act, crash };
}

test('a paused table is asked for nothing, and gets its suggestion back when it resumes', async () => {
  const { table, act } = await startTable('raft');
  await act(togglePause);
  for (const phone of table.phones) {
    expect(table.read(phone)).toMatchObject({ instruction: 'Take your time.', isQuiet: true });
    expect(table.read(phone)?.action).toBeUndefined();
  }
  await act(togglePause);
  expect((await table.awaitSuggestion())?.step.kind).toBe('submit');
});

test('a table that has crashed a follower goes on to lose its quorum, and only later closes the leader’s tab', async () => {
  const { table, one, crash } = await startTable('raft', 'raft/commit');
  await crash(one);
  await table.followUntilDone('raft/loseLeader');
  expect(table.taken).toEqual([
    'raft/loseQuorum crash',
    'raft/loseQuorum submit',
    'raft/regainQuorum restart',
    'raft/loseLeader closeTab',
  ]);
});

test('a table that has lost its leader and its quorum at once sees its value wait and commit', async () => {
  const { table, leader, crash } = await startTable('raft', 'raft/commit');
  const followers = table.phones.filter(({ tab }) => tab.id !== leader);
  await crash(leader, followers[0]?.tab.id ?? '');
  await table.followUntilDone('raft/regainQuorum');
  expect(table.taken).toEqual(['raft/loseQuorum submit', 'raft/regainQuorum restart']);
});

test('a lying follower is offered the leadership, with which it breaks Raft', async () => {
  const { table, one, act } = await startTable('raft');
  await act(adoptStrategy(one, 'equivocating'));
  await table.followUntilDone('raft/lyingLeader');
  expect(table.taken).toEqual(['raft/lyingLeader promote', 'raft/lyingLeader submit']);
});

test.each(['leader', 'other'] as const)(
  'a backup that colludes with the %s needs only values, and that does not count as surviving a lie',
  async (partner) => {
    const { table, act, ...nodes } = await startTable('pbft');
    table.anyone.stores.commands.sendMessage('pizza');
    await table.pass(20_000);
    for (const node of [nodes.one, nodes[partner]]) await act(adoptStrategy(node, 'colluding'));
    await table.followUntilDone('pbft/collusion');
    expect([...new Set(table.taken)]).toEqual(['pbft/collusion submit']);
    expect(table.listFinished()).toEqual(['pbft/collusion']);
    expect(table.readAnswer()).toBe('Too many lying nodes break PBFT.');
    expect(table.read(table.anyone)).toMatchObject({ isQuiet: true, question: 'Set up starts a new run.' });
  },
);

test('the card is quiet about faults that fit no experiment, and one press clears them all', async () => {
  const { table, one, other, act } = await startTable('raft');
  await act(partitionNodes([one]));
  await act(adoptStrategy(other, 'silent'));
  await table.awaitSuggestion();
  expect(table.read(table.anyone)).toMatchObject({
    instruction: 'Later: How many nodes must store a value?',
    question: 'Set up clears the faults.',
    isQuiet: true,
  });
  await table.followUntilDone('raft/commit');
  expect(table.taken).toEqual(['raft/commit setUp', 'raft/commit submit']);
});

test('a lone visitor whose node has crashed is not sent to a friend', async () => {
  const table = await new SuggestedTable(1, 1).start();
  await table.awaitSuggestion();
  await table.finish('raft/invite', 'raft/loseLeader', 'raft/loseQuorum');
  await table.room.waitFor(table.anyone.tab.quorate.crash());
  expect(table.read(table.anyone)?.instruction).not.toContain('friend');
  await table.awaitSuggestion();
  expect(table.read(table.anyone)).toMatchObject({ question: 'Set up restarts crashed nodes.' });
});

test.each([
  ['raft/loseLeader', 'raft/comeBack'],
  ['raft/loseQuorum', 'raft/regainQuorum'],
  ['raft/partition', 'raft/heal'],
])('a new run after %s neither ticks nor suggests %s', async (fault, repair) => {
  const { table, act } = await startTable('raft');
  const earlier = ['raft/commit', 'raft/loseLeader', 'raft/loseQuorum', 'raft/partition'];
  await table.finish(...earlier.slice(0, earlier.indexOf(fault)));
  await table.followUntilDone(fault);
  await act(switchProtocol('raft'));
  await table.pass(15_000);
  expect((await table.awaitSuggestion())?.experiment.follows).toBeUndefined();
  for (const phone of table.phones) if (!phone.tab.isOpen) table.bringBack(phone);
  await table.awaitSuggestion();
  expect(table.listFinished()).not.toContain(repair);
  expect(table.readAnswer()).toBeNull();
});

test('a follower’s return and a harmless cut tick nothing', async () => {
  const { table, one, act, crash } = await startTable('raft', 'raft/commit');
  await table.finish('raft/loseLeader', 'raft/loseQuorum', 'raft/partition');
  const before = table.listFinished();
  await crash(one);
  await table.pass(3_000);
  await table.room.waitFor(table.anyone.tab.quorate.restart(one));
  await act(partitionNodes([one]));
  await act(restoreAllLinks);
  await table.awaitSuggestion();
  expect(table.listFinished()).toEqual(before);
});

test('a table that splits and heals its network before it is asked has both ticked and answered', async () => {
  const { table, leader, act } = await startTable('raft');
  await act(partitionNodes([leader]));
  expect((await table.awaitSuggestion())?.experiment.question).toBe('heal');
  expect(table.readAnswer()).toBe('Two can lead, in different terms.');
  await act(restoreAllLinks);
  expect((await table.awaitSuggestion())?.experiment.question).toBe('commit');
  expect(table.listFinished()).toEqual(['raft/heal', 'raft/invite', 'raft/partition']);
});

test('an answer names its own value, also when a later one is lost', async () => {
  const { table } = await startTable('best-effort', 'best-effort/broadcast');
  expect(table.readAnswer()).toBe('The sender sent each copy of “pizza”.');
  await table.followUntilDone('best-effort/loseBroadcast');
  expect(table.readAnswer()).toBe('Not every node got “tea”.');
});

test('a proposal after the choice does not count as a race', async () => {
  const { table } = await startTable('paxos', 'paxos/choose');
  table.phones.at(-1)?.stores.commands.sendMessage('tea');
  await table.pass(20_000);
  expect(table.listFinished()).toEqual(['paxos/choose']);
});

test('the ticks of version 2.2 still count', async () => {
  const { table } = await startTable('raft');
  const raft = ['commit', 'loseLeader', 'comeBack', 'loseQuorum', 'regainQuorum', 'partition', 'heal'];
  await table.finish(...raft.map((question) => `raft/${question}`));
  expect((await table.awaitSuggestion())?.experiment.question).toBe('lyingLeader');
});
