import { assert } from '@quorate/protocols/core';
import { describe, expect, test } from 'vitest';
import { createLinkCutFaults } from '../../src/cluster/state/faults/partition-faults.js';
import { promisify } from '../../src/room/index.js';
import { startGroupRun } from '../../src/room/upkeep/index.js';
import { raftActivity, returnWithoutStorage } from '../simulated-room/groups.js';
import { getTabByIndex } from '../simulated-room/room-helpers.js';
import { openTable } from './open-table.js';

describe('under Raft', () => {
  test('friends who join one by one become voters of the same run, and the spares leave', async () => {
    const { room, ada, bo, cy, di, ed, put, get, expectVoters } = await openTable(1);
    await put(ada, 'pizza');
    const { run } = ada.quorate.status();
    bo.open();
    expectVoters('Ada', 'Bo', 'spare', 'spare');
    cy.open();
    expectVoters('Ada', 'Bo', 'Cy');
    di.open();
    ed.open();
    expectVoters('Ada', 'Bo', 'Cy', 'Di', 'Ed');
    ada.close();
    room.advance(1_000);
    expect(await get(ed)).toMatchObject({ value: 'pizza' });
    expect(ed.quorate.status().run).toBe(run);
  });

  test.each(['lock', 'close', 'cut'] as const)(
    'friends commit and join although the only original voter is gone after a %s',
    async (how) => {
      const { room, ada, bo, cy, di, put, expectVoters } = await openTable(1);
      await put(ada, 'pizza');
      bo.open();
      cy.open();
      expectVoters('Ada', 'Bo', 'Cy');
      await room.waitFor(ada.quorate.transferLeadership(ada.id));
      room.advance(3_000);
      await room.waitFor(ada.quorate.speed.set(1 / 40));
      if (how === 'lock') room.lock(ada);
      else if (how === 'close') ada.close();
      else await room.waitFor(ada.quorate.faults.set(createLinkCutFaults([ada.id], ['*'])));
      room.advanceUntil(() => ![null, ada.id].includes(bo.quorate.status().leader));
      room.advance(2_000);
      const write = { op: 'put', path: '/lunch', value: 'tea' } as const;
      // A request that is sent to the wrong server is repeated only after a longer time.
      await room.waitFor(cy.quorate.submit(write), 8_000);
      di.open();
      room.advanceUntil(() => di.isOpen && di.room.run !== null);
      const early = di.quorate.submit(write);
      room.advanceUntil(() => bo.quorate.status().voters.includes(di.id), 20_000);
      await room.waitFor(early, 8_000);
    },
  );

  test('a friend joins the same run although its log is empty, within 12 s at the usual speed', async () => {
    const { room, ada, bo } = await openTable(1);
    const { run } = ada.quorate.status();
    await room.waitFor(ada.quorate.speed.set(1 / 40));
    room.advanceUntil(() => ada.quorate.status().leader !== null);
    bo.open();
    room.advanceUntil(() => ada.quorate.status().voters.includes(bo.id), 12_000);
    expect(ada.quorate.status().run).toBe(run);
  });

  test.each([
    ['stalls', 1 / 40],
    ['locks', 1 / 10],
  ])('the first command survives the arrival of a friend whose phone %s', async (how, speed) => {
    const { room, ada, bo, put, get } = await openTable(1);
    await room.waitFor(ada.quorate.speed.set(speed));
    await room.advanceWithPromises(9_000);
    bo.open();
    await room.advanceWithPromises(500);
    if (how === 'stalls') room.stall(bo, 4_000);
    else room.lock(bo);
    await room.advanceWithPromises(1_100);
    await put(ada, 'pizza');
    await room.advanceWithPromises(10_000);
    expect(await get(ada)).toMatchObject({ value: 'pizza' });
  });

  test('a friend waits while there is no quorum, and is added once there is one', async () => {
    const { room, ada, bo, cy, di, put, get, expectVoters } = await openTable(3);
    await put(ada, 'pizza');
    bo.close();
    cy.close();
    di.open();
    room.advance(30_000);
    expect(ada.quorate.status().newcomers).toEqual([di.id]);
    bo.open();
    expectVoters('Ada', 'Bo', 'Cy', 'Di');
    expect(await get(di)).toMatchObject({ value: 'pizza' });
  });

  test('a friend is added although the acting member’s node is cut off', async () => {
    const { room, ada, di, put, expectVoters } = await openTable(3);
    await put(ada, 'pizza');
    await room.waitFor(ada.quorate.faults.set(createLinkCutFaults([ada.id], ['*'])));
    di.open();
    expectVoters('Ada', 'Bo', 'Cy', 'Di');
  });

  test('a friend whose links are cut does not block the next', async () => {
    const { room, ada, di, ed, put, expectVoters } = await openTable(3);
    await put(ada, 'pizza');
    di.open();
    room.advanceUntil(() => ada.quorate.status().newcomers.length > 0);
    await room.waitFor(ada.quorate.faults.set(createLinkCutFaults([di.id], ['*'])));
    ed.open();
    room.advanceUntil(() => ada.quorate.status().voters.includes(ed.id));
    await room.waitFor(ada.quorate.faults.set([]));
    expectVoters('Ada', 'Bo', 'Cy', 'Di', 'Ed');
  });

  test('a word that commits while spares start is kept', async () => {
    const { room, ada, cy, put, get, leave, expectVoters } = await openTable(3);
    room.advanceUntil(() => ada.quorate.status().leader !== null);
    await room.waitFor(ada.quorate.transferLeadership(ada.id));
    const { isCut } = room.network;
    const isPerson = (node: string) => room.tabs.some(({ id }) => id === node);
    room.network.isCut = (one, other) => !isPerson(one) || !isPerson(other);
    leave(cy);
    room.advance(2_000);
    await put(ada, 'pizza');
    room.network.isCut = isCut;
    expectVoters('Ada', 'Bo', 'spare', 'spare');
    expect(await get(ada)).toMatchObject({ value: 'pizza' });
  });

  test('a friend who closes the tab while catching up does not block the next', async () => {
    const { room, ada, di, ed, put, expectVoters } = await openTable(3);
    await put(ada, 'pizza');
    di.open();
    room.advanceUntil(() => ada.quorate.status().learners.length > 0);
    di.close();
    ed.open();
    expectVoters('Ada', 'Bo', 'Cy', 'Ed');
    di.open();
    expectVoters('Ada', 'Bo', 'Cy', 'Di', 'Ed');
  });

  test('spares take the place of a friend who leaves, and the log is kept', async () => {
    const { ada, bo, cy, put, get, leave, expectVoters } = await openTable(3);
    await put(ada, 'pizza');
    leave(cy);
    expectVoters('Ada', 'Bo', 'spare', 'spare');
    expect(ada.quorate.room().group?.members).toEqual([ada.id, bo.id]);
    cy.open();
    expectVoters('Ada', 'Bo', 'Cy');
    expect(await get(cy)).toMatchObject({ value: 'pizza' });
  });

  test('a new run starts if the holder of the spares leaves at once with the quorum', async () => {
    const { ada, bo, put, leave, expectVoters } = await openTable(2);
    await put(ada, 'pizza');
    leave(ada);
    expectVoters('Bo', 'spare', 'spare', 'spare');
    expect(bo.quorate.room().turnover).toEqual({ joined: [], left: [ada.id] });
  });

  test('a friend who returns without a disk replaces their old node, which never votes again', async () => {
    const { room, ada, cy, put, get, expectVoters } = await openTable(3);
    await put(ada, 'pizza');
    await returnWithoutStorage(room, cy);
    expectVoters('Ada', 'Bo', 'Cy');
    expect(await get(cy)).toMatchObject({ value: 'pizza' });
  });
});

test.each(['pbft', 'zab', 'multi-paxos', 'paxos', 'gossip'])(
  'under %s, a friend’s arrival starts a new run at the same speed',
  async (protocol) => {
    const { room, ada, ed, expectVoters } = await openTable(4, protocol);
    room.advance(3_000);
    ed.open();
    expectVoters('Ada', 'Bo', 'Cy', 'Di', 'Ed');
    expect(ada.room.run).toMatchObject({ protocol, speed: 1 / 10, turnover: { joined: [ed.id], left: [] } });
  },
);

test('an arrival ends neither a Byzantine behaviour nor a cut, but starting over does', async () => {
  const { room, ada, bo, cy, di, ed, put, expectVoters } = await openTable(4, 'pbft');
  await room.waitFor(ada.quorate.byzantine.add(bo.id, 'silent'));
  await room.waitFor(ada.quorate.reveal(bo.id));
  await room.waitFor(cy.quorate.faults.set(createLinkCutFaults([cy.id], ['*'])));
  ed.open();
  expectVoters('Ada', 'Bo', 'Cy', 'Di', 'Ed');
  // Five replicas tolerate either fault, but not both.
  const write = ada.quorate.submit({ op: 'put', path: '/lunch', value: 'pizza' });
  await expect(room.waitFor(write, 5_000)).rejects.toThrow('did not settle');
  expect(ed.quorate.room().byzantineNodes).toMatchObject([{ node: bo.id, ended: false }]);
  await room.waitFor(di.quorate.groups.restart());
  expect(await put(di, 'tea')).toMatchObject({ ok: true });
  expect([bo.quorate.room().byzantineNodes, bo.room.run?.faults]).toEqual([[], []]);
});

test('a new run waits for the command in flight', async () => {
  const { room, ada, ed, put, expectVoters } = await openTable(4, 'pbft');
  await room.waitFor(ada.quorate.speed.set(1 / 40));
  room.clock.after(1_500, () => ed.open());
  expect(await put(ada, 'pizza')).toMatchObject({ ok: true });
  expectVoters('Ada', 'Bo', 'Cy', 'Di', 'Ed');
});

describe('an absent person', () => {
  test.each(['close', 'lock'] as const)(
    'is a crashed voter in a new run after a %s, and returns to it',
    async (how) => {
      const { room, bo, put, expectVoters } = await openTable(4);
      const absent = getTabByIndex(room.students, 0);
      if (how === 'close') absent.close();
      else room.lock(absent, true);
      room.advance(25_000);
      await room.waitFor(bo.quorate.groups.restart({ protocol: 'pbft' }));
      expectVoters('Ada', 'Bo', 'Cy', 'Di');
      const { run } = bo.quorate.status();
      if (how === 'close') absent.open();
      else room.unlock(absent);
      room.advance(20_000);
      await put(absent, 'tea');
      expect(absent.quorate.status().run).toBe(run);
    },
  );

  test('stays out of later runs once the group continues without them, until they return', async () => {
    const { room, ada, di, put, get, expectVoters } = await openTable(4);
    await put(ada, 'pizza');
    await expect(ada.quorate.groups.continueWithout(di.id)).rejects.toMatchObject({ code: 'not-allowed' });
    di.close();
    room.advance(1_000);
    await room.waitFor(ada.quorate.groups.continueWithout(di.id));
    expectVoters('Ada', 'Bo', 'Cy');
    expect(await get(ada)).toMatchObject({ value: 'pizza' });
    await room.waitFor(ada.quorate.groups.restart({ protocol: 'zab' }));
    expectVoters('Ada', 'Bo', 'Cy');
    di.open();
    expectVoters('Ada', 'Bo', 'Cy', 'Di');
  });

  test('stays out although the acting member reloads, and after a lab', async () => {
    const { room, ada, ed, expectVoters } = await openTable(5, 'pbft');
    room.lock(ed);
    room.advance(6_000);
    await room.waitFor(ada.quorate.groups.continueWithout(ed.id));
    room.advanceUntil(() => ada.quorate.status().voters.length === 4);
    const { run } = ada.quorate.status();
    ada.close();
    ada.open();
    room.advance(10_000);
    expect(ada.quorate.status().run).toBe(run);
    ed.kill();
    for (const activity of [{ kind: 'lab', id: 'crash-raft' } as const, raftActivity]) {
      await room.waitFor(ada.quorate.groups.start(activity));
      room.advance(3_000);
      expect(ada.quorate.room().excluded).toEqual([ed.id]);
    }
    expectVoters('Ada', 'Bo', 'Cy', 'Di');
  });

  test('does not cost the log if a new run would have no quorum either', async () => {
    const { room, ada, cy, di, ed, put, get, expectVoters } = await openTable(5);
    await put(ada, 'pizza');
    for (const tab of [cy, di, ed]) tab.close();
    room.advance(1_000);
    await room.waitFor(ada.quorate.groups.continueWithout(ed.id));
    room.advance(10_000);
    cy.open();
    expectVoters('Ada', 'Bo', 'Cy', 'Di');
    expect(await get(cy)).toMatchObject({ value: 'pizza' });
  });

  test('is left out by a new run if the group continues without a quorum', async () => {
    const { room, ada, cy, di, put, expectVoters } = await openTable(4);
    await put(ada, 'pizza');
    cy.close();
    di.close();
    room.advance(1_000);
    await room.waitFor(ada.quorate.groups.continueWithout(di.id));
    expectVoters('Ada', 'Bo', 'Cy');
    expect(await put(ada, 'tea')).toMatchObject({ ok: true });
  });
});

test.each([
  ['is reported as lost if the other half of the table had changed the activity', true],
  ['is not reported if the activity changes afterwards', false],
])('a witnessed change of the protocol %s', async (_, isSplit) => {
  const { room, ada, bo, cy, di, expectVoters } = await openTable(4);
  const startLab = () => room.waitFor(ada.quorate.groups.start({ kind: 'lab', id: 'crash-raft' }));
  expectVoters('Ada', 'Bo', 'Cy', 'Di');
  room.advance(5_000);
  if (isSplit) {
    for (const tab of [cy, di]) tab.close();
    await startLab();
    for (const tab of [ada, bo]) tab.close();
    for (const tab of [cy, di]) tab.open();
    room.advance(10_000);
  }
  await room.waitFor(cy.quorate.groups.restart({ protocol: 'zab' }));
  room.advance(10_000);
  if (isSplit) ada.open();
  else await startLab();
  room.advance(10_000);
  expect(cy.quorate.room().groupWork?.assignment?.activity.kind).toBe('lab');
  const notified = room.openTabs.filter(({ quorate }) =>
    quorate.room().rejectedUpdates.some(({ kind }) => kind === 'conflict'),
  );
  expect(notified.map(({ name }) => name)).toEqual(isSplit ? ['Cy'] : []);
});

test('a witnessed change of the protocol is reported as lost if the other half of the table had been to a lab and back', async () => {
  const { room, ada, bo, cy, di, expectVoters } = await openTable(4);
  expectVoters('Ada', 'Bo', 'Cy', 'Di');
  for (const tab of [cy, di]) tab.close();
  for (const activity of [{ kind: 'lab', id: 'crash-raft' } as const, raftActivity])
    await room.waitFor(ada.quorate.groups.start(activity));
  for (const tab of [ada, bo]) tab.close();
  for (const tab of [cy, di]) tab.open();
  room.advance(10_000);
  await room.waitFor(cy.quorate.groups.restart({ protocol: 'zab' }));
  room.advance(10_000);
  ada.open();
  room.advance(10_000);
  expect(cy.quorate.status().protocol).toBe('raft');
  const notified = room.openTabs.filter(({ quorate }) =>
    quorate.room().rejectedUpdates.some(({ kind }) => kind === 'conflict'),
  );
  expect(notified.map(({ name }) => name)).toEqual(['Cy']);
});

test('a run that a tab starts by itself does not replace the one that its user has just chosen', async () => {
  const { room, ada, bo } = await openTable(4, 'pbft');
  room.advance(2_000);
  const { document } = ada.room;
  assert(document !== null, 'there is no document');
  const start = (protocol: string, isStillDue?: () => boolean) =>
    promisify((done) => startGroupRun(ada.room, document, { protocol }, done, isStillDue));
  const outcomes = await room.waitFor(Promise.allSettled([start('zab'), start('pbft', () => true)]));
  room.advance(2_000);
  expect(outcomes.map(({ status }) => status)).toEqual(['fulfilled', 'rejected']);
  expect(bo.quorate.status().protocol).toBe('zab');
});

test('a run that a tab starts by itself does not end the pause that its user has just requested', async () => {
  const { room, ada, bo } = await openTable(4, 'pbft');
  room.advance(2_000);
  const { document, run } = ada.room;
  assert(document !== null && run !== null, 'there is no run');
  const next = { protocol: 'pbft', turnover: { joined: [], left: [] } };
  const pausing = promisify((done) =>
    ada.room.change({ kind: 'pause', run: run.id, paused: true, until: null }, done),
  );
  const starting = promisify((done) => startGroupRun(ada.room, document, next, done, () => true));
  await room.waitFor(Promise.allSettled([pausing, starting]));
  room.advance(2_000);
  expect(bo.quorate.status()).toMatchObject({ run: run.id, paused: true });
});
