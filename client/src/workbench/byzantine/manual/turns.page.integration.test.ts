import type { ManualChoice } from '@quorate/runtime/faults';
import { beforeEach, expect, test } from 'vitest';
import { SuggestedTable } from '../../../../testing/live/suggested-table.js';
import { stubBrowser } from '../../../../testing/live/virtual-browser.js';
import { stripMarkup } from '../../../ui/text/sentence.js';
import { isActionAvailable, performAction } from '../../actions/action.js';
import { getPicture } from '../../picture/use-picture.js';
import { describeViolation } from '../../safety/describe-violation.js';
import { getChosenOptions } from '../../setup/run-choices.js';
import type { Stores } from '../../stores/index.js';
import { chooseMessages } from '../actions.js';
import { describeTurn } from './describe-turn.js';
import { playNextRequest, playNextView, sendChoices, stopPlaying, submitValues } from './moves.js';
import { readTable } from './table.js';
import { listOwnTurns, listRecipients, suggestRequest, type Turn } from './turn.js';

beforeEach(() => stubBrowser());

/** Starts a free cluster of four replicas at the default speed. Spares play those for which there is no person. */
async function openTable(
  people: number,
  options?: { readonly quorumSize: number } | { readonly unsafeDisabledRules: readonly string[] },
) {
  const table = await new SuggestedTable(people, 1).start('pbft');
  await table.pass(12_000);
  if (options !== undefined) {
    const { quorate } = table.anyone.tab;
    await table.room.waitFor(quorate.stop());
    await table.room.waitFor(
      quorate.start({ protocol: 'pbft', options: { ...getChosenOptions('pbft'), ...options } }),
    );
    await table.pass(5_000);
  }
  const { voters } = table.anyone.stores.cluster.readStatus();
  expect(voters).toHaveLength(4);
  const read = (stores: Stores): string => {
    const { title, reason, lines = [] } = describeTurn(stores, readTable(stores)) ?? {};
    const text = [title, reason, ...lines].join(' ');
    return voters.reduce(
      (named, node, i) => named.replaceAll(stores.roster.nameOf(node), `R${i}`),
      stripMarkup(text),
    );
  };
  /** Makes a replica Byzantine on its owner's phone, or on the first phone if it is a spare. */
  const play = async (position: number) => {
    const node = voters[position] ?? '';
    const phone = table.phones.find(({ tab }) => tab.id === node) ?? table.anyone;
    let { stores } = phone;
    const listTurns = () => listOwnTurns(stores, readTable(stores));
    const awaitStep = async (step: Turn['step']): Promise<Turn> => {
      for (let ms = 0; listTurns()[0]?.step !== step && ms < 20_000; ms += 500) await table.pass(500);
      expect(listTurns()[0]?.step, read(stores)).toBe(step);
      return listTurns()[0] ?? expect.fail();
    };
    const perform = async (move: Promise<void>): Promise<void> => {
      await table.room.waitFor(move);
      await table.pass(3_000);
      expect(stores.commands.actionError.value).toBeNull();
    };
    expect(isActionAvailable(chooseMessages(node), stores)).toBe(true);
    performAction(chooseMessages(node), stores);
    await table.pass(1_500);
    return {
      read: () => read(stores),
      awaitStep,
      submit: async () => perform(submitValues(stores, await awaitStep('submit'))),
      /** Sends one request to each recipient, or else what the rows start with. */
      async send(phase: ManualChoice['phase'], ...requests: readonly ManualChoice['request'][]) {
        const [turn, known] = [await awaitStep(phase), readTable(stores)];
        const choices = listRecipients(known, turn).map((to, i) => {
          const request = requests.length > 0 ? requests[i] : suggestRequest(known, turn, to);
          return { phase, to, request } as ManualChoice;
        });
        await perform(sendChoices(stores, turn, choices));
      },
      async reload() {
        table.close(phone);
        await table.pass(1_000);
        table.bringBack(phone);
        stores = phone.stores;
        await table.pass(10_000);
      },
      nextRequest: () => perform(playNextRequest(stores, listTurns())),
      nextView: () => perform(playNextView(stores, listTurns())),
      stop: () => perform(stopPlaying(stores, [node])),
    };
  };
  const readCluster = () => readTable(table.anyone.stores);
  return { table, voters, play, read, readCluster };
}

test('a primary takes its time, reads what defeated two lies, and is replaced once it sends nothing', async () => {
  const { table, voters, play, read, readCluster } = await openTable(4);
  const primary = await play(0);
  await primary.submit();
  await table.pass(30_000);
  const { stores: other } = table.getPhone(voters[1] ?? '');
  expect(read(other)).toContain('R0 is choosing what to send.');
  await primary.send('PrePrepare', 0, 0, 1);
  await primary.send('Commit');
  for (const text of [primary.read(), read(other)]) {
    expect(text).toContain('R1 and R2 executed “pizza” with a quorum of 3 COMMITs.');
    expect(text).toContain('At R3, “tea” got 1 PREPARE and needs 2, to make a quorum of 3');
    expect(text).toContain('Any two quorums of 3 among 4 share a correct node');
    expect(text).toContain('Why 4 nodes? A quorum must form even if 1 stays silent. Among 3 it would be 2');
  }

  await primary.nextRequest();
  await primary.submit();
  expect(await primary.awaitStep('PrePrepare')).toMatchObject({ epoch: 0, sequence: 2 });
  await primary.send('PrePrepare', null, null, null);
  expect(primary.read()).toContain('cannot vote without a PRE-PREPARE');
  await primary.nextView();
  await primary.send('ViewChange');
  expect(await primary.awaitStep('Prepare')).toMatchObject({ epoch: 1, sequence: 2 });

  await primary.stop();
  await table.pass(15_000);
  const { view, turns, states } = readCluster();
  expect([view, turns]).toEqual([1, []]);
  expect([...states.values()].map(({ slots }) => slots?.executed)).toEqual([3, 3, 3, 3]);
});

test('two friends break agreement, and read why', async () => {
  const { table, play } = await openTable(4);
  const primary = await play(0);
  await primary.submit();
  const backup = await play(2);
  await primary.send('PrePrepare', 0, 1);
  await primary.send('Commit');
  expect(primary.read()).toContain('R2 is choosing what to send.');
  await backup.send('Prepare');
  expect(describeViolation(table.anyone.stores)?.text).toMatchObject({
    verdict: { invariant: 'one-prepared' },
  });
  await backup.send('Commit');
  expect(describeViolation(table.anyone.stores)?.text).toEqual({ kind: 'agreement-violated', index: 1 });
  for (const { read } of [primary, backup])
    expect(read()).toMatch(
      /Agreement is broken.*R1 executed “pizza”.*R3 executed “tea”.*only 2 nodes, and 2 are/,
    );
  expect(table.anyone.stores.cluster.safety()?.invariants).toContainEqual(
    expect.objectContaining({ invariant: 'agreement', verdict: 'violated' }),
  );
});

test('a primary breaks agreement alone with a quorum of two, and reads that quorum', async () => {
  const { play } = await openTable(4, { quorumSize: 2 });
  const primary = await play(0);
  await primary.submit();
  await primary.send('PrePrepare', 0, 1, null);
  await primary.send('Commit');
  expect(primary.read()).toMatch(/quorum of 2 COMMITs.*Two quorums of 2 among 4 need not share a node/);
});

test('a backup reads whose signature and certificate defeated its vote and its VIEW-CHANGE', async () => {
  const { table, voters, play } = await openTable(4);
  const backup = await play(3);
  await backup.submit();
  await backup.send('Prepare', 0, 1, 1);
  await table.room.waitFor(table.getPhone(voters[3] ?? '').tab.quorate.crash(voters[0]));
  await backup.send('Commit', null, 0, 1);
  expect(backup.read()).toMatch(/did not count R3’s PREPARE for “\w+”: the primary had signed “\w+”/);
  await backup.nextView();
  await backup.send('ViewChange', 'hide', 'hide', 'hide');
  await backup.awaitStep('Prepare');
  expect(backup.read()).toContain('Hiding failed: another VIEW-CHANGE had the certificate');
});

test('a spare hides its certificate, and contradicts the others’ as the new primary', async () => {
  const { table, voters, play } = await openTable(1);
  const spare = await play(1);
  await spare.submit();
  const { slot } = await spare.awaitStep('Prepare');
  await spare.send('Prepare');
  await table.room.waitFor(table.anyone.tab.quorate.crash(voters[0]));
  await spare.send('Commit', null, null, null);
  expect(spare.read()).toMatch(/is prepared, but got 2 COMMITs and needs 3/);
  await spare.nextView();
  expect(spare.read()).toMatch(/has a certificate for “(pizza|tea)”/);
  const other = spare.read().includes('pizza') ? 1 : 0;
  await spare.send('ViewChange', 'hide', 'hide', 'hide');
  expect((await spare.awaitStep('NewView')).slot).toEqual({ ...slot, epoch: 1 });
  await spare.send('NewView', other, other, other);
  expect(spare.read()).toMatch(/R2 and R3 checked the NEW-VIEW against the signed certificates/);
});

test('a primary that stops before it has lied stays the primary', async () => {
  const { table, play, readCluster } = await openTable(4);
  const primary = await play(0);
  await primary.submit();
  await primary.stop();
  await table.pass(15_000);
  expect(readCluster()).toMatchObject({ view: 0, nextSequence: 3 });
});

test('every page’s cards show the sequence number of the verdict until the player stops', async () => {
  const { table, play, readCluster } = await openTable(4);
  const backup = await play(3);
  await backup.submit();
  await backup.send('Prepare', null, null, null);
  await backup.send('Commit');
  await table.pass(5_000);
  expect(readCluster().nextSequence).toBe(3);
  const [, first] = /Only “(\w+)” is executed at sequence number 1/.exec(backup.read()) ?? [];
  const readCards = () =>
    new Set(table.phones.flatMap(({ stores }) => getPicture(stores).actors.map(({ value }) => value)));
  expect(readCards()).toEqual(new Set([first]));
  await backup.stop();
  expect(readCards()).toEqual(new Set([first === 'pizza' ? 'tea' : 'pizza']));
});

test('a lie that fails under an unsafe quorum is not called impossible', async () => {
  const { play } = await openTable(4, { quorumSize: 2 });
  const primary = await play(0);
  await primary.submit();
  await primary.send('PrePrepare', 0, 0, null);
  await primary.send('Commit');
  expect(primary.read()).toContain('Another lie can work: two quorums of 2 among 4');
  expect(primary.read()).not.toContain('Why 4 nodes?');
});

test('without the commit phase, the result says why hiding failed and what a violation takes', async () => {
  const { table, play } = await openTable(1, { unsafeDisabledRules: ['commit-phase'] });
  const primary = await play(0);
  await primary.submit();
  await primary.send('PrePrepare', 1, 0, 0);
  await primary.nextView();
  await primary.send('ViewChange', 'hide', 'hide', 'hide');
  await primary.send('Prepare', 1, 1, 1);
  expect(primary.read()).toMatch(/Hiding failed.*messages must be lost/);
  const { stores } = table.anyone;
  expect(describeTurn(stores, readTable(stores))?.counterexample).toBe('commit-phase');
});

test('a primary whose reload has lost the pending requests reads how to get its view change', async () => {
  const { play } = await openTable(1);
  const primary = await play(0);
  await primary.submit();
  await primary.send('PrePrepare', 0, 0, 1);
  await primary.send('Commit', 0, null, 1);
  await primary.nextView();
  await primary.reload();
  await primary.send('ViewChange', 'hide', 'hide', 'hide');
  expect(primary.read()).toMatch(/No correct node wants a view change.*Next request and send nothing/);
  await primary.nextRequest();
  await primary.submit();
  await primary.send('PrePrepare', null, null, null);
  await primary.nextView();
  await primary.send('ViewChange');
  expect(await primary.awaitStep('Prepare')).toMatchObject({ epoch: 1 });
});
