import { expect } from 'vitest';
import { createLinkCutFaults } from '../../src/cluster/state/faults/partition-faults.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import {
  broadcastLab,
  getLab,
  haveConverged,
  press,
  required,
  type Scenarios,
  seatAtCluster,
  seatAtLab,
  seatFriends,
  startLab,
} from './setup.js';

type Kind = Parameters<typeof seatAtCluster>[1];

function listControls({ quorate, id }: VirtualTab, kind: Kind): readonly (() => Promise<unknown>)[] {
  const { groups } = quorate;
  return [
    () => quorate.pause(),
    () => quorate.speed.set(0.25),
    () =>
      quorate.faults.set(
        createLinkCutFaults([id], [id === quorate.status().leader ? '*' : required(quorate.status().leader)]),
      ),
    ...(kind === 'class'
      ? [() => quorate.stop(), () => groups.split(2), () => quorate.setStudentPermissions('nothing')]
      : [
          () => groups.restart(),
          () => groups.stop(),
          () => groups.start(broadcastLab),
          () => groups.setPaused(true),
        ]),
  ];
}

function describeActivity({ room: { document, run } }: VirtualTab) {
  return { assignment: document?.groupWork?.assignment, run };
}

/** A signer presses every control during an outage, while the others only commit a value. */
async function pressOffline(seed: number, kind: Kind): Promise<void> {
  const { room, put, get, wait, between, pick, skewClocks } = await seatAtCluster(seed, kind);
  const [unlucky, friend] = [required(room.students[0]), required(room.students[1])];
  const before = describeActivity(friend);
  const controls = listControls(unlucky, kind);
  // A stall delivers its messages late, and an outage loses them.
  room[pick(['stall', 'disconnect'] as const)](unlucky, 60_000);
  const presses: ReturnType<typeof press>[] = [];
  for (const control of controls)
    room.clock.after(pick([0, between(0, 40_000)]), () => presses.push(press(control)));
  await wait(10_000);
  expect((await put(friend, 'tea')).state).toBe('done');
  skewClocks();
  await wait(85_000);
  expect(presses.map(({ state }) => state)).toEqual(controls.map(() => 'refused'));
  expect(haveConverged(room.students)).toBe(true);
  expect(describeActivity(friend)).toEqual(before);
  expect(await get(unlucky)).toMatchObject({ value: 'tea' });
}

/** Phones that lose their network. */
export const offlinePresses: Scenarios = {
  'refuses every press of an offline friend': (seed) => pressOffline(seed, 'friends'),
  'refuses every press of an offline co-host while groups work': (seed) => pressOffline(seed, 'group'),
  'refuses every press of an offline co-host in a class without groups': (seed) =>
    pressOffline(seed, 'class'),

  'refuses every press of a friend who goes offline while the others are away': async (seed) => {
    const { room, wait, between, pick, shuffleStudents } = await seatAtCluster(seed, 'friends');
    const [unlucky, ...others] = shuffleStudents();
    const before = describeActivity(unlucky);
    for (const tab of others) room.lock(tab);
    await wait(pick([1_000, 6_000, 25_000]));
    room.disconnect(unlucky, 40_000);
    await wait(between(0, 10_000));
    const presses = listControls(unlucky, 'friends').map(press);
    await wait(10_000);
    for (const tab of others) room.unlock(tab);
    await wait(65_000);
    expect(presses.map(({ state }) => state)).toEqual(presses.map(() => 'refused'));
    expect(room.students.map(describeActivity)).toEqual(room.students.map(() => before));
  },

  'keeps a lab that its only teacher has ended offline': async (seed) => {
    const { room, idle, between, shuffleStudents } = await seatAtLab(2 * seed + 1);
    const [student] = shuffleStudents();
    const before = describeActivity(student);
    room.disconnect(room.host, 40_000);
    await idle(between(0, 25_000));
    const result = press(() => room.host.quorate.groups.stop());
    await idle(75_000);
    expect([result.state, describeActivity(student)]).toEqual(['refused', before]);
  },

  'keeps a later call for the teacher when a phone that ended an earlier one offline returns': async (
    seed,
  ) => {
    const { room, wait, shuffleStudents } = await seatAtCluster(seed, 'group');
    const [unlucky, friend] = shuffleStudents();
    await room.waitFor(friend.quorate.groups.callTeacher(true));
    await wait(2_000);
    room.disconnect(unlucky, 60_000);
    const result = press(() => unlucky.quorate.groups.callTeacher(false));
    for (const isCalling of [false, true]) {
      await wait(15_000);
      await room.waitFor(friend.quorate.groups.callTeacher(isCalling));
    }
    await wait(70_000);
    expect(result.state).toBe('refused');
    for (const { quorate } of room.students) expect(quorate.room().group?.isCalling).toBe(true);
  },

  'ignores the commands to other nodes that a stall has delayed': async (seed) => {
    const { room, wait, pick, shuffleStudents } = await seatAtCluster(seed, 'friends');
    const [unlucky, friend, other] = shuffleStudents();
    await room.waitFor(unlucky.quorate.groups.restart({ protocol: 'pbft' }));
    if (pick([true, false])) await room.waitFor(unlucky.quorate.restart(friend.id));
    room.stall(unlucky, 14_000);
    const crash = press(() => unlucky.quorate.crash(friend.id));
    press(() => unlucky.quorate.byzantine.add(other.id, 'colluding'));
    await wait(30_000);
    expect([crash.state, friend.room.nodeHandle?.alive]).toEqual(['refused', true]);
    expect(other.room.info().byzantineNodes).toEqual([]);
  },

  'ignores a student’s request to the teacher that a stall has delayed': async (seed) => {
    const { room, wait } = await seatAtCluster(seed, 'class');
    const student = required(room.students[1]);
    room.stall(student, 14_000);
    const cut = press(() => student.quorate.faults.add({ kind: 'cut', from: student.id, to: '*' }));
    await wait(30_000);
    expect([cut.value, room.host.room.run?.faults]).toMatchObject([{ code: 'unreachable' }, []]);
  },

  'drops a change of protocol whose author goes away while its spare starts': async (seed) => {
    const { room, wait, pick } = await seatAtCluster(seed, 'friends', 3);
    const author = pick(room.students);
    const before = describeActivity(author);
    const result = press(() => author.quorate.groups.restart({ protocol: 'pbft' }));
    while (author.room.document?.spares.length === 0) await wait(1);
    if (seed % 2) room.disconnect(author, 25_000);
    else room.lock(author);
    await wait(25_000);
    room.unlock(author);
    await wait(45_000);
    expect([result.state, describeActivity(author)]).toEqual(['refused', before]);
  },

  'applies a press promptly or never, whenever the network stalls': async (seed) => {
    const { room, wait, shuffleStudents } = await seatAtCluster(seed, seed % 2 ? 'group' : 'friends');
    const [unlucky, friend] = shuffleStudents();
    for (const [i, afterMs] of [0, 2, 20, 100, 200].entries()) {
      const speed = 1 / (i + 2);
      const result = press(() => unlucky.quorate.speed.set(speed));
      room.clock.after(afterMs, () => room.stall(unlucky, 10_000));
      await wait(8_000);
      const promptly = friend.room.run?.speed;
      await wait(12_000);
      expect([friend.room.run?.speed, unlucky.room.run?.speed]).toEqual([promptly, promptly]);
      if (result.state === 'done') expect(promptly).toBe(speed);
    }
  },

  'keeps the others’ run when a phone that changed the protocol offline returns': async (seed) => {
    const { room, put, get, wait, between, shuffleStudents } = await seatAtCluster(
      seed,
      seed % 2 ? 'group' : 'friends',
    );
    const [unlucky, friend] = shuffleStudents();
    room.disconnect(unlucky, 60_000);
    await wait(between(0, 6_000));
    press(() => unlucky.quorate.groups.restart({ protocol: 'zab' }));
    await wait(between(8_000, 12_000));
    await room.waitFor(friend.quorate.groups.restart({ protocol: 'multi-paxos' }));
    await wait(3_000);
    expect((await put(friend, 'tea')).state).toBe('done');
    await wait(85_000);
    expect(haveConverged(room.students)).toBe(true);
    expect(friend.room.run?.protocol).toBe('multi-paxos');
    expect(await get(friend)).toMatchObject({ value: 'tea' });
  },

  'keeps an absent co-host’s run when the teacher returns after locking the room offline': async (seed) => {
    const { room, put, get, wait } = await seatAtCluster(seed, 'class');
    const [coHost, student] = [required(room.students[0]), required(room.students[1])];
    room.disconnect(room.host, 60_000);
    await wait(25_000);
    await room.waitFor(coHost.quorate.stop());
    const voters = room.students.slice(1).map(({ id }) => id);
    await room.waitFor(coHost.quorate.start({ protocol: 'zab', voters }));
    expect((await put(student, 'tea')).state).toBe('done');
    coHost.close();
    await room.waitFor(room.host.quorate.members.lock());
    await wait(85_000);
    expect(student.room.info()).toMatchObject({ locked: true, lastProtocol: 'zab' });
    expect(await get(student)).toMatchObject({ value: 'tea' });
  },

  'keeps a solved round when a phone that started the lab offline returns': async (seed) => {
    const { table, room, playUntil, wait, between, shuffleStudents } = await seatFriends(seed);
    const [unlucky, friend] = shuffleStudents();
    const backAtMs = room.clock.now() + 120_000;
    room.disconnect(unlucky, 120_000);
    table.away.add(unlucky);
    await wait(between(0, 6_000));
    press(() => startLab(unlucky));
    await wait(between(6_000, 10_000));
    unlucky.setHidden(true);
    await room.waitFor(startLab(friend));
    await wait(2_000);
    await playUntil(({ round }) => round === 2);
    await wait(Math.max(0, backAtMs - room.clock.now()) + 35_000);
    expect(haveConverged(room.students)).toBe(true);
    expect(getLab(friend)).toMatchObject({ round: 2, solved: [1] });
  },

  'leaves the others’ attempt alone when the phone that was setting up a round returns': async (seed) => {
    const { room, idle, wait, driverOf, between } = await seatAtLab(seed, 'crash-raft');
    const starter = required(room.students[0]);
    await idle(2_000);
    await room.waitFor(driverOf(starter).start());
    const unlucky = required(room.findOwner(required(getLab(starter).players[0])));
    const friend = required(room.students.find((tab) => tab !== unlucky));
    await wait(between(0, 400));
    room.disconnect(unlucky, 50_000);
    await idle(22_000);
    if (getLab(friend).phase === 'predict') press(() => driverOf(friend).start());
    await idle(27_500);
    const read = () => {
      const { id, speed, paused, faults } = friend.room.run ?? {};
      return [getLab(friend).attemptId, getLab(friend).goal, id, speed, paused, faults];
    };
    const before = read();
    await idle(35_000);
    expect(haveConverged(room.students)).toBe(true);
    expect(read()).toEqual(before);
  },
};
