import type { ManualChoice } from '@quorate/runtime/faults';
import { beforeEach, expect, test, vi } from 'vitest';
import { SuggestedTable } from '../../../testing/live/suggested-table.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { performAction } from '../../workbench/actions/action.js';
import { playNextRequest, sendChoices, submitValues } from '../../workbench/byzantine/manual/moves.js';
import { readTable } from '../../workbench/byzantine/manual/table.js';
import { listOwnTurns, listRecipients, suggestRequest } from '../../workbench/byzantine/manual/turn.js';
import { partitionNodes } from '../../workbench/inspector/actions.js';
import { getChosenOptions } from '../../workbench/setup/run-choices.js';
import { experiments, identify } from './experiments.js';

beforeEach(() => stubBrowser());
vi.setConfig({ testTimeout: 300_000 });

/** Starts a table that has finished every experiment before `first`. */
async function startTable(protocol: string, first = 'raft/commit', size = 4): Promise<SuggestedTable> {
  const table = await new SuggestedTable(size, 1).start(protocol);
  await table.awaitSuggestion();
  const ids = experiments.map(identify);
  await table.finish(...ids.slice(0, ids.indexOf(first)));
  return table;
}

/** Returns the moves of the person whom the card asks to choose messages, once they have pressed its button. */
async function beginPlay(table: SuggestedTable) {
  const { step } = (await table.awaitSuggestion()) ?? expect.fail();
  if (step.kind !== 'play') return table.fail(`${step.kind} is suggested`);
  const phone = table.getPhone(step.nodes[0] ?? '');
  expect(table.read(phone)?.joinsPlay).toBe(true);
  await table.follow();
  await table.pass(1_500);
  const { stores } = phone;
  const getTurn = () => listOwnTurns(stores, readTable(stores))[0] ?? expect.fail('no turn');
  const move = async (done: Promise<void>): Promise<void> => {
    await table.room.waitFor(done);
    await table.pass(4_000);
  };
  return {
    submit: () => move(submitValues(stores, getTurn())),
    nextRequest: () => move(playNextRequest(stores, [getTurn()])),
    send(phase: 'PrePrepare' | 'Prepare' | 'Commit', ...requests: readonly (0 | 1)[]): Promise<void> {
      const [turn, known] = [getTurn(), readTable(stores)];
      const choices = listRecipients(known, turn).map(
        (to, i) => ({ phase, to, request: requests[i] ?? suggestRequest(known, turn, to) }) as ManualChoice,
      );
      return move(sendChoices(stores, turn, choices));
    },
  };
}

test('choosing messages counts once they are a lie, and with a friend once agreement breaks', async () => {
  const table = await startTable('pbft', 'pbft/playAlone');
  const primary = await beginPlay(table);
  await primary.submit();
  await primary.send('PrePrepare', 0, 0, 0);
  await primary.send('Commit');
  expect(table.listFinished()).not.toContain('pbft/playAlone');
  await primary.nextRequest();
  await primary.submit();
  await primary.send('PrePrepare', 0, 0, 1);
  await primary.send('Commit');
  expect(table.listFinished()).toContain('pbft/playAlone');

  await primary.nextRequest();
  await primary.submit();
  const backup = await beginPlay(table);
  expect(table.listFinished()).not.toContain('pbft/playTogether');
  await primary.send('PrePrepare', 0, 1);
  await primary.send('Commit');
  await backup.send('Prepare');
  await backup.send('Commit');
  expect((await table.awaitSuggestion())?.step.kind).toBe('openRules');
  expect(table.readAnswer()).toBe('Your lies together broke PBFT.');
});

test('a lone visitor plays two nodes after one press', async () => {
  const table = await startTable('pbft', 'pbft/playTogether', 1);
  await table.follow();
  expect((await table.awaitSuggestion())?.step.kind).toBe('explore');
});

test('a table that has changed a rule is asked for its violation, and gets no answer about standard Raft', async () => {
  const table = await startTable('raft');
  await table.changeRules({ quorumSizes: { quorumSize: 2 } });
  expect((await table.awaitSuggestion())?.step).toEqual({ kind: 'explore', topic: 'quorum' });
  table.anyone.stores.commands.sendMessage('pizza');
  await table.pass(15_000);
  expect([table.listFinished(), table.readAnswer()]).toEqual([['raft/invite'], null]);

  const { leader, voters } = table.anyone.tab.quorate.status();
  const side = [leader ?? '', voters.find((id) => id !== leader) ?? ''];
  performAction(partitionNodes(side), table.anyone.stores);
  await table.pass(15_000);
  for (const { stores, tab } of table.phones)
    stores.commands.sendMessage(side.includes(tab.id) ? 'tea' : 'soup');
  await table.pass(15_000);
  expect(table.listFinished()).toEqual(['changeRule', 'raft/invite']);
  expect(table.readAnswer()).toBe('Safety depends on that rule.');
  expect(table.read(table.anyone)?.question).toBe('Set up restores the standard rules.');
  await table.followUntilDone('raft/commit');
  expect(table.readAnswer()).toBe('“pizza” needed a majority: 3 of 4.');
});

test('a safe quorum is not offered as a way to a violation', async () => {
  const table = await startTable('raft');
  await table.changeRules({ quorumSizes: { quorumSize: 4 } });
  await table.awaitSuggestion();
  expect(table.read(table.anyone)?.isQuiet).toBe(true);
});

test('a table whose rules are locked is asked neither to change them nor to restore them', async () => {
  const table = await startTable('raft', 'changeRule');
  const lock = async (changes: object): Promise<void> => {
    const options = { ...getChosenOptions('raft'), ...changes };
    const { groups } = table.room.host.quorate;
    await table.room.waitFor(groups.start({ kind: 'protocol', protocol: 'raft', options, locksRules: true }));
    await table.pass(3_000);
  };
  await lock({});
  expect((await table.awaitSuggestion())?.experiment.question).toBe('emptyDisk');
  await lock({ unsafeDisabledRules: ['save-vote'] });
  expect((await table.awaitSuggestion())?.step).toEqual({ kind: 'explore', topic: 'save-vote' });
  await table.finish('changeRule');
  expect(await table.awaitSuggestion()).toBeNull();
});

test('one empty disk is refilled, and all of them lose a committed value', async () => {
  const table = await startTable('raft', 'emptyDisk', 3);
  await table.followUntilDone('emptyDisk');
  expect(table.taken).toEqual(['emptyDisk submit', 'emptyDisk wipe']);
  expect(table.readAnswer()).toBe('It got “pizza” back.');
  expect((await table.awaitSuggestion())?.step).toEqual({ kind: 'explore', topic: 'empty-disk' });
  const { quorate } = table.anyone.tab;
  const { voters } = quorate.status();
  await table.room.waitFor(Promise.all(voters.map((node) => quorate.restart(node, { emptyDisk: true }))));
  await table.pass(15_000);
  table.anyone.stores.commands.sendMessage('tea');
  await table.pass(15_000);
  expect(table.listFinished()).toContain('loseDisks');
});

test.each(['multi-paxos', 'zab', 'pbft'])(
  'a %s table that loses a disk by itself sees it refilled',
  async (protocol) => {
    const table = await startTable(protocol);
    table.anyone.stores.commands.sendMessage('pizza');
    await table.pass(20_000);
    const { quorate } = table.anyone.tab;
    const { leader, voters } = quorate.status();
    await table.room.waitFor(
      quorate.restart(
        voters.find((id) => id !== leader),
        { emptyDisk: true },
      ),
    );
    await table.followUntilDone('emptyDisk');
    expect(table.taken.filter((step) => step !== 'emptyDisk submit')).toEqual([]);
    expect(table.listFinished()).not.toContain('loseDisks');
  },
);
