import { describe, expect, test } from 'vitest';
import {
  claimSeat,
  listGroupTabs,
  raftActivity,
  returnWithoutStorage,
  seatLatecomer,
  startGroups,
} from '../../../testing/simulated-room/groups.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { initialProgress } from '../../api/labs.js';
import type { DocumentChange } from '../state/changes/changes.js';
import { encodeControlMessage } from '../transport/control-plane/messages.js';
import { findReturningStudent } from '../upkeep/seat-claims.js';

async function startClass(activity = raftActivity) {
  const sim = createSimulatedRoom(8, 1, { isFast: true });
  const tabs = {
    ada: sim.tab(1),
    jun: sim.tab(2),
    kim: sim.tab(3),
    outsider: sim.tab(4),
    newcomer: sim.tab(7),
  };
  tabs.newcomer.close();
  tabs.newcomer.clearStorage();
  await startGroups(sim, [sim.tabs.slice(1, 4), sim.tabs.slice(4, 7)], activity);
  const teacher = sim.host.quorate;
  /** Asks the host for a change as a modified tab would, without the sender's own checks. */
  const forge = ({ mesh }: VirtualTab, change: DocumentChange): void => {
    mesh.want(sim.host.id, 'attack');
    sim.advance(1_000);
    const command = { type: 'change', change } as const;
    mesh.send(sim.host.id, 'control', encodeControlMessage({ type: 'command', id: 1_000_000, command }));
    sim.advance(1_000);
  };
  const claim = { node: tabs.newcomer.id, seat: tabs.ada.id };
  const confirmation = {
    kind: 'answerClaim',
    claim,
    isConfirmed: true,
    admitted: [],
    checkpoint: null,
  } as const;
  const firstSeat = () => teacher.groups.list()[0]?.members[0];
  return { sim, ...tabs, teacher, forge, claim, confirmation, firstSeat };
}

const lab = { kind: 'lab', id: 'crash-raft' } as const;

describe('a student who returns without their key', () => {
  test('gets their seat and name back, and votes as a new node', async () => {
    const { sim, ada, jun, kim, teacher } = await startClass();
    const {
      id: former,
      room: { run },
    } = ada;
    await sim.waitFor(teacher.members.rename(former, 'Ada'));
    await returnWithoutStorage(sim, ada, kim);
    expect(ada.room.run).toMatchObject({ id: run?.id, voters: run?.voters });
    expect(teacher.room().removed).toEqual([]);
    for (const { quorate } of [ada, jun])
      expect(quorate.room().tabs.filter(({ name }) => name === 'Ada')).toMatchObject([
        { id: ada.id, presence: 'here' },
        { id: former, presence: 'crashed', replacedBy: ada.id },
      ]);
    sim.advanceUntil(() => ada.room.run?.retired.includes(former) === true);
    expect(ada.quorate.status().voters).toEqual([ada.id, jun.id, kim.id]);
  });

  test('replaces their former tab in a room without groups, if the teacher confirms', async () => {
    const sim = createSimulatedRoom(3, 1, { isFast: true });
    const [teacher, ada, seat] = [sim.host.quorate, sim.tab(1), sim.tab(1).id];
    ada.close();
    ada.clearStorage();
    ada.open();
    sim.advance(3_000);
    const claim = { node: ada.id, seat };
    expect(findReturningStudent(teacher.room().tabs)).toEqual(claim);
    await expect(sim.waitFor(ada.quorate.groups.answerClaim(claim, true))).rejects.toMatchObject({
      code: 'not-host',
    });
    await sim.waitFor(teacher.groups.answerClaim(claim, true));
    expect(
      teacher
        .room()
        .tabs.map(({ name }) => name)
        .sort(),
    ).toEqual(sim.tabs.map(({ name }) => name).sort());
    expect(sim.host.room.admission.policy).toMatchObject({
      removed: [seat],
      admission: { replaced: [seat] },
    });
    await sim.waitFor(teacher.members.remove(ada.id));
    expect(sim.host.room.admission.policy.admission.replaced).toEqual([]);
  });

  test('is not dealt a second seat at the start', async () => {
    const { sim, ada, teacher } = await startClass(lab);
    const { groups } = teacher.room().groupWork ?? {};
    ada.kill();
    ada.clearStorage();
    ada.open();
    sim.advance(2_000);
    await sim.waitFor(teacher.groups.start(lab));
    expect(teacher.room().groupWork?.groups).toEqual(groups);
  });

  test('has one answer in a poll', async () => {
    const { sim, ada, jun } = await startClass(lab);
    await sim.waitFor(ada.quorate.polls.open({ topic: 'lesson', about: ['step'], choices: ['a', 'b'] }));
    await sim.waitFor(ada.quorate.polls.answer(0));
    sim.advance(500);
    await returnWithoutStorage(sim, ada, jun);
    expect(ada.quorate.room().poll).toMatchObject({ answered: 1, ownAnswer: 0 });
    await sim.waitFor(ada.quorate.polls.answer(1));
    sim.advance(500);
    await sim.waitFor(jun.quorate.polls.reveal(0));
    expect(jun.quorate.room().poll?.counts?.last).toEqual([0, 1]);
  });

  test('is removed only under their current key, which restarts the round and keeps the verdicts', async () => {
    const { sim, ada, jun, teacher } = await startClass(lab);
    const selected = ada.id;
    await sim.waitFor(
      ada.quorate.groups.setLab({ ...initialProgress, revision: 1, attempt: 99, verdicts: ['committed'] }),
    );
    sim.advance(500);
    await returnWithoutStorage(sim, ada, jun);
    await returnWithoutStorage(sim, ada, jun);
    await expect(sim.waitFor(teacher.members.remove(selected))).rejects.toMatchObject({ code: 'conflict' });
    await sim.waitFor(teacher.members.remove(ada.id));
    sim.advance(5_000);
    expect(ada.endReason).toBe('removed');
    expect(jun.quorate.room().group?.lab).toMatchObject({ attempt: 0, verdicts: ['committed'] });
  });

  test.each([
    ['founder', 0],
    ['co-host', 2],
  ])('gets back the seat of a study group’s %s', async (role, index) => {
    const sim = createSimulatedRoom(3, 1, { isFast: true });
    const { groups, members } = sim.host.quorate;
    for (const { id } of sim.tabs.slice(1)) await sim.waitFor(members.appoint(id));
    await sim.waitFor(groups.split([sim.tabs.map(({ id }) => id)], { includesHost: true }));
    await sim.waitFor(groups.start(lab));
    sim.advance(3_000);
    const [student, friend, former] = [sim.tab(index), sim.tab(1), sim.tab(index).id];
    await returnWithoutStorage(sim, student, friend);
    expect(student.quorate.room().group?.members).toEqual(sim.tabs.map(({ id }) => id));
    expect(student.quorate.room().tabs.find(({ self }) => self)?.name).toBe(student.name);
    expect(friend.room.document?.removed).toEqual(role === 'founder' ? [] : [former]);
    await sim.waitFor(friend.quorate.groups.stop());
  });
});

describe('a claim', () => {
  test('needs a tablemate’s confirmation, which revokes the former key', async () => {
    const { sim, ada, jun, outsider, newcomer, teacher, forge, confirmation, firstSeat } =
      await startClass(lab);
    const admitted = teacher.members.list().length;
    ada.close();
    await claimSeat(sim, newcomer, ada.id);
    for (const tab of [newcomer, outsider]) forge(tab, confirmation);
    expect(firstSeat()).toBe(ada.id);
    forge(jun, confirmation);
    expect(firstSeat()).toBe(newcomer.id);
    expect(teacher.members.list()).toHaveLength(admitted);
    ada.open();
    expect(ada.refusal).toBe('removed');
  });

  test.each([false, true])(
    'cannot be confirmed by someone who sat down after the student had left (teacher reloads: %s)',
    async (reloads) => {
      const { sim, ada, outsider, newcomer, teacher, forge, confirmation, firstSeat } = await startClass(lab);
      ada.close();
      sim.advance(1_000);
      await sim.waitFor(teacher.groups.join(1, outsider.id));
      if (reloads) {
        sim.advance(1_000);
        sim.host.close();
        sim.host.open();
        sim.advance(5_000);
      }
      const claim = await claimSeat(sim, newcomer, ada.id);
      await expect(sim.waitFor(outsider.quorate.groups.answerClaim(claim, true))).rejects.toMatchObject({
        code: 'not-host',
      });
      forge(outsider, confirmation);
      expect(firstSeat()).toBe(ada.id);
    },
  );

  test('is accepted while the teacher still has a silent link to the closed tab', async () => {
    const { sim, ada } = await startClass();
    const { room, mesh } = sim.host;
    const seat = ada.id;
    sim.advanceUntil(() => room.reachability.peers.has(seat));
    ada.kill();
    sim.advanceUntil(() => mesh.links().get(seat)?.state === 'silent');
    const claim = {
      kind: 'answerClaim',
      claim: { node: 'new', seat },
      isConfirmed: true,
      admitted: [],
      checkpoint: null,
    } as const;
    expect(room.commands.checkClaim(claim, sim.host.id)).toMatchObject({ code: 'not-allowed' });
    room.setMembers(room.reachability.members.filter(({ nodeId }) => nodeId !== seat));
    expect(room.commands.checkClaim(claim, sim.host.id)).toBeNull();
  });

  test('cannot take the seat of a student who has come back', async () => {
    const { sim, ada, jun, newcomer, outsider, teacher, forge, claim, confirmation, firstSeat } =
      await startClass(lab);
    for (const tab of [ada, outsider]) tab.close();
    await claimSeat(sim, newcomer, ada.id);
    ada.open();
    forge(jun, confirmation);
    await expect(sim.waitFor(teacher.groups.answerClaim(claim, true))).rejects.toMatchObject({
      code: 'not-allowed',
    });
    expect(firstSeat()).toBe(ada.id);
  });

  test('is confirmed only by the teacher in a locked room', async () => {
    const { sim, ada, jun, newcomer, teacher, forge, claim, confirmation, firstSeat } = await startClass(lab);
    ada.close();
    await sim.waitFor(teacher.members.lock());
    newcomer.open();
    forge(jun, { kind: 'claimSeat', ...claim });
    forge(jun, { ...confirmation, admitted: [newcomer.id] });
    expect(newcomer.refusal).toBe('room-locked');
    await sim.waitFor(teacher.members.admit(newcomer.id));
    await claimSeat(sim, newcomer, ada.id);
    forge(jun, confirmation);
    expect(firstSeat()).toBe(ada.id);
    await sim.waitFor(teacher.groups.answerClaim(claim, true));
    expect(firstSeat()).toBe(newcomer.id);
  });

  test('cannot come from a seated student, an observer or another tab', async () => {
    const { sim, ada, jun, outsider, teacher, forge, claim } = await startClass(lab);
    ada.close();
    for (const tab of [outsider, sim.openWatcher()])
      forge(tab, { kind: 'claimSeat', node: tab.id, seat: ada.id });
    forge(jun, { kind: 'claimSeat', ...claim });
    expect(teacher.room().groupWork?.claims).toBeUndefined();
  });

  test.each(['node', 'seat'] as const)('ends when its %s is removed', async (field) => {
    const { sim, ada, newcomer, teacher, claim } = await startClass(lab);
    ada.close();
    await claimSeat(sim, newcomer, ada.id);
    await sim.waitFor(teacher.members.remove(claim[field]));
    await expect(sim.waitFor(teacher.groups.answerClaim(claim, true))).rejects.toMatchObject({
      code: 'conflict',
    });
  });

  test('can be declined, and its tab can then ask for a new seat', async () => {
    const { sim, ada, jun, newcomer, teacher, claim, firstSeat } = await startClass(lab);
    ada.close();
    await claimSeat(sim, newcomer, ada.id);
    await sim.waitFor(jun.quorate.groups.answerClaim(claim, false));
    expect(teacher.room().groupWork?.claims).toEqual([]);
    await sim.waitFor(newcomer.quorate.groups.claimSeat(null));
    await seatLatecomer(sim, newcomer, 1, jun);
    expect(listGroupTabs(sim)[0]).toContain(newcomer);
    expect(firstSeat()).toBe(ada.id);
  });
});
