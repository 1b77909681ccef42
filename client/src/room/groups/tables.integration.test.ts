import { describe, expect, test } from 'vitest';
import { createSigner } from '../../../testing/room/fixtures.js';
import {
  raftActivity,
  returnWithoutStorage,
  seatLatecomer,
  startGroups,
} from '../../../testing/simulated-room/groups.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { findGroupOf } from '../../api/seating.js';
import type { SeatingOptions } from '../../api/types.js';
import { changeRoomDocument } from '../api/async-commands.js';
import { encodeControlMessage } from '../transport/control-plane/messages.js';

const lab = { kind: 'lab', id: 'crash-raft' } as const;
const denied = { code: 'not-host' };

/** Starts two groups of three. Ada is in the first and Eve in the second, and two more tabs open afterwards. */
async function startClass(seating: SeatingOptions['seating'] = 'dealt', activity = raftActivity) {
  const sim = createSimulatedRoom(9, 1, { isFast: true });
  const extras = sim.tabs.slice(7);
  for (const tab of extras) {
    tab.close();
    tab.clearStorage();
  }
  const teacher = sim.host.quorate;
  const tables = [1, 4].map((first) => sim.tabs.slice(first, first + 3).map(({ id }) => id));
  await sim.waitFor(teacher.groups.split(tables, { seating }));
  await sim.waitFor(teacher.groups.start(activity));
  for (const tab of extras) tab.open();
  await sim.advanceWithPromises(5_000);
  const readWork = () => teacher.room().groupWork ?? expect.fail('no groups');
  const groupOf = ({ id }: VirtualTab) => findGroupOf(readWork().groups, id)?.number;
  const listRenewed = () =>
    readWork()
      .assignment?.generations?.map(({ number }) => number)
      .sort();
  const people = { ada: sim.tab(1), eve: sim.tab(4), extra: sim.tab(7), extras };
  return { sim, teacher, ...people, readWork, groupOf, listRenewed };
}

describe.each(['dealt', 'choice'] as const)('once a class with %s seating has started', (seating) => {
  test('extra tabs reach no group, even after the activity has changed', async () => {
    const { sim, teacher, ada, extra, extras, groupOf } = await startClass(seating);
    await sim.waitFor(extra.quorate.groups.claimSeat(null));
    await sim.waitFor(extra.quorate.groups.join(1));
    for (const change of [
      () => teacher.groups.start(lab),
      () => teacher.groups.stop(),
      () => teacher.groups.start(raftActivity),
    ]) {
      await sim.waitFor(change());
      await sim.advanceWithPromises(3_000);
      expect(extras.map(groupOf)).toEqual([undefined, undefined]);
    }
    for (const tab of extras) await expect(sim.waitFor(tab.quorate.stop())).rejects.toThrow();
    expect(ada.room.run).not.toBeNull();
  });

  test('a student who leaves and returns has the same table, and can choose no other', async () => {
    const { sim, teacher, ada, eve, groupOf } = await startClass(seating);
    await sim.waitFor(teacher.members.lock());
    ada.close();
    eve.room.leave();
    await sim.advanceWithPromises(1_000);
    eve.close();
    await sim.advanceWithPromises(3_000);
    for (const change of [
      () => teacher.groups.stop(),
      () => teacher.groups.start(raftActivity),
      () => teacher.groups.stop(),
    ])
      await sim.waitFor(change());
    eve.open();
    await sim.advanceWithPromises(3_000);
    await expect(sim.waitFor(eve.quorate.groups.join(1))).rejects.toMatchObject(denied);
    await expect(sim.waitFor(eve.quorate.groups.claimSeat(ada.id))).rejects.toThrow();
    expect(groupOf(eve)).toBe(2);
  });
});

describe('a claim to a new seat', () => {
  test('is confirmed only by that group or the teacher, and only by the teacher for a new group or in a locked room', async () => {
    const { sim, teacher, ada, eve, extra, groupOf } = await startClass();
    const confirm = (by: VirtualTab, group: number) =>
      sim.waitFor(by.quorate.groups.answerClaim({ node: extra.id, seat: null, group }, true));
    for (const group of [3, 1]) {
      await sim.waitFor(extra.quorate.groups.join(group));
      for (const tab of [eve, extra]) await expect(confirm(tab, group)).rejects.toMatchObject(denied);
      await expect(confirm(eve, 2)).rejects.toMatchObject({ code: 'conflict' });
    }
    await sim.waitFor(teacher.members.lock());
    await expect(confirm(ada, 1)).rejects.toMatchObject(denied);
    expect(groupOf(extra)).toBeUndefined();
    await confirm(sim.host, 1);
    await confirm(sim.host, 1);
    expect(groupOf(extra)).toBe(1);
  });

  test('is not displaced by other keys’ claims', async () => {
    const { sim, ada, extra, groupOf } = await startClass('dealt', lab);
    await sim.waitFor(extra.quorate.groups.join(1));
    for (let i = 0; i < 70; i++)
      await sim.waitFor(
        changeRoomDocument(sim.host.room, { kind: 'join', node: createSigner().node, group: 2 }),
      );
    await sim.waitFor(ada.quorate.groups.answerClaim({ node: extra.id, seat: null, group: 1 }, true));
    expect(groupOf(extra)).toBe(1);
  });
});

test('a removal renews every group in which the student has sat, whatever has happened since', async () => {
  const { sim, teacher, ada, eve, extra, listRenewed } = await startClass('dealt', lab);
  await seatLatecomer(sim, extra, 3);
  await sim.waitFor(teacher.groups.join(3, eve.id));
  for (let i = 0; i < 34; i++) await sim.waitFor(teacher.groups.join(2 - (i % 2), ada.id));
  await sim.waitFor(teacher.groups.start(lab));
  await returnWithoutStorage(sim, eve);
  await sim.waitFor(teacher.members.remove(eve.id));
  expect(listRenewed()).toEqual([2, 3]);
});

test('a group that keeps replacing its keys does not use up the other groups’ replacements', async () => {
  const { sim, ada, eve, extra } = await startClass('dealt', lab);
  extra.close();
  for (let i = 0; i < 32; i++) await returnWithoutStorage(sim, sim.tab(5), eve);
  await expect(returnWithoutStorage(sim, sim.tab(5), eve)).rejects.toMatchObject(denied);
  await returnWithoutStorage(sim, sim.tab(2), ada);
});

test('a group that the teacher has opened cannot act on the teacher’s node, or lead the teacher to another group’s', async () => {
  const { sim, teacher, ada, eve } = await startClass();
  teacher.groups.show(2);
  await sim.advanceWithPromises(3_000);
  const command = { type: 'node', action: 'crash' } as const;
  eve.mesh.send(sim.host.id, 'control', encodeControlMessage({ type: 'command', id: 1_000_000, command }));
  await expect(sim.waitFor(teacher.crash(ada.id))).rejects.toMatchObject(denied);
  sim.advance(1_000);
  expect([sim.host, ada].map(({ room }) => room.nodeHandle?.alive)).toEqual([true, true]);
});

test('a group that reuses the id of another group’s run does not change what the teacher sees of that run', async () => {
  const { sim, teacher, ada, eve } = await startClass();
  sim.host.room.trace.setScope('run');
  const run = { ...(eve.room.run ?? expect.fail('no run')), id: ada.room.run?.id ?? '' };
  await sim.waitFor(changeRoomDocument(eve.room, { kind: 'start', run, replaces: true }));
  await sim.advanceWithPromises(2_000);
  await sim.waitFor(ada.quorate.submit({ op: 'put', path: '/lunch', value: 'pizza' }));
  for (const group of [2, 1]) {
    teacher.groups.show(group);
    await sim.advanceWithPromises(4_000);
  }
  const { leader, voters, commitIndex } = ada.quorate.status();
  expect(teacher.status()).toMatchObject({ leader, voters, commitIndex });
  expect(teacher.trace().filter((event) => event.node === eve.id && event.run === run.id)).toEqual([]);
});

test('forming the groups again keeps a student whose phone is locked, and omits one who has left', async () => {
  const sim = createSimulatedRoom(7, 1, { isFast: true });
  const { groups } = sim.host.quorate;
  const [locked, leaver] = [sim.tab(1), sim.tab(2)];
  await startGroups(sim, 3);
  leaver.room.leave();
  sim.advance(200);
  leaver.close();
  await sim.waitFor(groups.stop());
  sim.advance(5_000);
  // A phone that stays locked loses its links and its socket without a goodbye.
  sim.server.setMemberListMutator((members) => members.filter(({ nodeId }) => nodeId !== locked.id));
  locked.kill();
  sim.advanceUntil(() => sim.host.room.getAvailability(locked.id) === 'closed', 600_000);
  await sim.waitFor(groups.split(5));
  const staying = sim.tabs.slice(1).filter((tab) => tab !== leaver);
  expect(groups.list().map(({ members }) => members.toSorted())).toEqual([
    staying.map(({ id }) => id).sort(),
  ]);
});
