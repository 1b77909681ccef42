import { isFull } from '@quorate/protocols/testing/suite.js';
import { beforeEach, expect, test } from 'vitest';
import { SuggestedTable } from '../../../testing/live/suggested-table.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { performAction } from '../../workbench/actions/action.js';
import { skipSuggestion } from './actions.js';
import { experiments, identify } from './experiments.js';

beforeEach(() => stubBrowser());

const timeout = 300_000;

test('four friends who only follow the cards break Raft and PBFT in 16 actions, and each lie is the other value', {
  timeout,
}, async () => {
  const table = await new SuggestedTable(4, 1).start();
  const listProposals = (number: number) =>
    [...table.anyone.stores.viewStore.now.value.narration.proposals.values()]
      .flatMap(({ sequence, epoch, commands }) =>
        sequence === number && epoch === 0 ? commands[0]?.text : [],
      )
      .sort();
  await table.followUntilDone('pbft/lyingPrimary');
  expect(listProposals(2)).toEqual(['pizza', 'tea']);
  await table.followUntilDone('pbft/collusion');
  expect(listProposals(3)).toEqual(['soup', 'tea']);
  expect(table.answers).toEqual([
    '“pizza” needed a majority: 3 of 4.',
    'The others still have “pizza”.',
    'Old leaders lead only if re-elected.',
    'No majority, so “tea” must wait.',
    '“tea” waited, and is committed.',
    'Two can lead, in different terms.',
    'The older term’s leader steps down.',
    'One lying leader can break Raft.',
    '“pizza” committed despite the lie.',
    '“tea” survived a lying primary.',
  ]);
  expect(table.taken).toEqual([
    'raft/commit submit',
    'raft/loseLeader closeTab',
    'raft/comeBack return',
    'raft/loseQuorum crash',
    'raft/loseQuorum crash',
    'raft/loseQuorum submit',
    'raft/regainQuorum restart',
    'raft/partition partition',
    'raft/heal heal',
    'raft/lyingLeader lie',
    'pbft/lyingBackup switch',
    'pbft/lyingBackup lie',
    'pbft/lyingPrimary lie',
    'pbft/collusion collude',
    'pbft/collusion collude',
  ]);
  expect(table.actionCount).toBe(16);
  expect(table.listFinished()).toEqual(
    expect.arrayContaining(['raft/loseLeader', 'raft/loseQuorum', 'raft/lyingLeader', 'pbft/lyingBackup']),
  );
});

test.each(isFull ? [1, 2, 3, 4, 5, 6] : [1])(
  'a table of %i can do every experiment',
  { timeout },
  async (size) => {
    const table = await new SuggestedTable(size, 1).start();
    await table.followUntilDone('zab/comeBack');
    const all = experiments.map(identify).filter((id) => id !== 'recover');
    expect(table.listFinished()).toEqual(all.sort());
    expect(await table.awaitSuggestion()).toBeNull();
    // A lone visitor's tab takes all spares along.
    if (size === 1) expect(table.taken.filter((step) => step.endsWith('closeTab'))).toEqual([]);
  },
);

test('a skip and an unprompted experiment count on every phone, after a new run and after every tab has closed', async () => {
  const table = await new SuggestedTable(3, 1).start();
  const first = (await table.awaitSuggestion()) ?? expect.fail('no suggestion');
  performAction(skipSuggestion(first), table.anyone.stores);
  expect((await table.awaitSuggestion())?.experiment.question).toBe('loseLeader');
  await table.room.waitFor(table.anyone.tab.quorate.groups.restart({ protocol: 'zab' }));
  await table.awaitSuggestion();
  await table.room.waitFor(table.anyone.tab.quorate.broadcast('bulgogi'));
  await table.awaitSuggestion();
  for (const phone of table.phones) table.close(phone);
  await table.pass(1_000);
  for (const phone of table.phones) table.bringBack(phone);
  await table.awaitSuggestion();
  for (const phone of table.phones)
    expect(table.listFinished(phone)).toEqual(['raft/commit', 'raft/invite', 'zab/commit']);
});

test('declining a protocol skips all of its experiments', async () => {
  const table = await new SuggestedTable(4, 1).start();
  await table.finish(...experiments.filter(({ protocol }) => protocol === 'raft').map(identify));
  const offer = (await table.awaitSuggestion()) ?? expect.fail('no suggestion');
  expect(offer.step).toEqual({ kind: 'switch', protocol: 'pbft' });
  performAction(skipSuggestion(offer), table.anyone.stores);
  expect((await table.awaitSuggestion())?.step).toEqual({ kind: 'openRules' });
});

test('a table whose primary has lied first can still do the experiment with a lying backup', async () => {
  const table = await new SuggestedTable(4, 1).start('pbft');
  await table.awaitSuggestion();
  const { quorate, id } = table.getPhone(table.anyone.tab.quorate.status().leader ?? '').tab;
  await table.room.waitFor(quorate.byzantine.add(id, 'equivocating'));
  await table.room.waitFor(quorate.reveal(id));
  await table.room.waitFor(quorate.broadcast('pizza'));
  await table.awaitSuggestion();
  expect(table.listFinished()).toContain('pbft/lyingPrimary');
  expect(table.listFinished()).not.toContain('pbft/lyingBackup');
  await table.finish('pbft/collusion');
  await table.followUntilDone('pbft/lyingBackup');
  expect(table.taken).toEqual(['pbft/lyingBackup setUp', 'pbft/lyingBackup lie']);
});

test('the card asks for a value that is not yet in the log', async () => {
  const table = await new SuggestedTable(3, 1).start();
  await table.awaitSuggestion();
  await table.room.waitFor(table.anyone.tab.quorate.broadcast('tea'));
  await table.finish('raft/loseLeader', 'raft/comeBack');
  await table.follow();
  await table.follow();
  await table.awaitSuggestion();
  expect(table.read(table.anyone)?.instruction).toContain('soup');
});
