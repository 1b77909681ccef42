import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { stubLocalStorage } from '../../../testing/live/virtual-browser.js';
import { returnWithoutStorage, startGroups } from '../../../testing/simulated-room/groups.js';
import { createSimulatedRoom, type SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { RoomSignals } from '../../room/index.js';
import { type Attendance, followAttendance, maxStudents, recordAttendance } from './attendance.js';
import { recordPollResult } from './record-poll.js';
import { formatRecords } from './save-record.js';

const storage = new Map<string, string>();
beforeEach(() => {
  storage.clear();
  stubLocalStorage(storage);
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

/** Lets the room settle and the host record it. Returns the totals in the CSV file, by the index of the tab. */
function record(sim: SimulatedRoom) {
  sim.advance(3_000);
  const info = sim.host.quorate.room();
  const signals = new RoomSignals(sim.host.quorate);
  signals.info.value = info;
  followAttendance(signals)();
  const rows = formatRecords(info.code)
    .slice(1)
    .map((row) => /"participation","(.*)",(.*\w),+$/.exec(row) ?? []);
  return Object.fromEntries(
    rows.map(([, name, totals]) => [sim.tabs.findIndex((tab) => tab.name === name), totals]),
  );
}

async function ask(
  sim: SimulatedRoom,
  respondents: readonly number[],
  { choice = 0, owner = sim.host } = {},
) {
  await sim.waitFor(
    owner.quorate.polls.open({ topic: 'own', about: ['Lunch?'], choices: ['kimbap', 'tea'] }),
  );
  sim.advance(1_000);
  for (const i of respondents) await sim.waitFor(sim.tab(i).quorate.polls.answer(choice));
  return record(sim);
}

async function openRecordedRoom(tabs: number) {
  const sim = createSimulatedRoom(tabs, 1);
  await sim.waitFor(sim.host.quorate.recordParticipation(true));
  return sim;
}

test('lists those present at once, and counts only the polls that open while they see the notice', async () => {
  const sim = createSimulatedRoom(4, 1);
  await ask(sim, [1, 2, 3]);
  expect(storage.size).toBe(0);
  sim.tab(3).close();
  sim.openWatcher();
  await sim.waitFor(sim.host.quorate.recordParticipation(true));
  expect(record(sim)).toEqual({ 1: '0,0,0,0,false', 2: '0,0,0,0,false' });
  const counted = { 1: '1,1,0,0,false', 2: '0,1,0,0,false' };
  expect(await ask(sim, [1])).toEqual(counted);
  await sim.waitFor(sim.host.quorate.recordParticipation(false));
  sim.tab(3).open();
  expect(await ask(sim, [1, 2])).toEqual(counted);
});

test('counts each answer once across the host’s reload, and keeps the row of a removed tab', async () => {
  const sim = await openRecordedRoom(3);
  await ask(sim, [1, 1, 2]);
  sim.host.close();
  sim.host.open();
  record(sim);
  expect(await ask(sim, [1])).toEqual({ 1: '2,2,0,0,false', 2: '1,2,0,0,false' });
  await sim.waitFor(sim.host.quorate.members.remove([sim.tab(2).id]));
  expect(record(sim)).toEqual({ 1: '2,2,0,0,false', 2: '1,2,0,0,true' });
});

test('stores the same bytes whatever the students chose, and in whichever order', async () => {
  await ask(await openRecordedRoom(3), [1, 2]);
  const first = [...storage];
  storage.clear();
  await ask(await openRecordedRoom(3), [2, 1], { choice: 1 });
  expect([...storage]).toEqual(first);
});

test('the host records a co-host’s poll in a large room', async () => {
  const sim = await openRecordedRoom(14);
  await sim.waitFor(sim.host.quorate.members.appoint(sim.tab(1).id));
  sim.advance(1_000);
  expect(await ask(sim, [5, 13], { owner: sim.tab(1) })).toMatchObject({
    5: '1,1,0,0,false',
    6: '0,1,0,0,false',
    13: '1,1,0,0,false',
  });
});

test('counts a lab once for each member who made a prediction', async () => {
  const sim = await openRecordedRoom(4);
  await startGroups(sim, 3, { kind: 'lab', id: 'crash-raft' });
  for (const question of ['first', 'second']) {
    await sim.waitFor(sim.tab(2).quorate.groups.answer(question, 'yes'));
    expect(record(sim)).toEqual({ 1: '0,0,0,1,false', 2: '0,0,1,1,false', 3: '0,0,0,1,false' });
  }
});

test('a student who takes their seat back with a new key is one student', async () => {
  const sim = await openRecordedRoom(4);
  await ask(sim, [2]);
  await startGroups(sim, 3, { kind: 'lab', id: 'crash-raft' });
  for (const question of ['first', 'second']) {
    await sim.waitFor(sim.tab(2).quorate.groups.answer(question, 'yes'));
    record(sim);
    await returnWithoutStorage(sim, sim.tab(2));
    expect(record(sim)).toMatchObject({ 2: '1,1,1,1,false' });
    expect(formatRecords(undefined)).toHaveLength(4);
  }
});

test('a group’s report is the same whichever member made which prediction', async () => {
  const sim = await openRecordedRoom(4);
  await startGroups(sim, 3, { kind: 'lab', id: 'crash-raft' });
  const report = async (choices: readonly string[]) => {
    for (const [i, choice] of choices.entries())
      await sim.waitFor(sim.tab(i + 1).quorate.groups.answer('lunch', choice));
    sim.advance(3_000);
    return sim.host.quorate.groups.list()[0]?.report?.answers;
  };
  const first = await report(['tea', 'pizza']);
  expect(await report(['pizza', 'tea'])).toEqual(first);
  expect(first).toMatchObject([{ choices: ['pizza', 'tea'] }]);
});

function answeredBy(names: readonly string[], serial = 1): Attendance {
  const members = names.map((name) => ({ id: name, name }));
  return {
    roomCode: 'room',
    members,
    replaced: [],
    removed: [],
    present: [],
    activity: { kind: 'polls', serial, respondents: names },
  };
}

test('starts a record on each day without counting the previous day’s poll, and escapes formulas', () => {
  vi.setSystemTime(new Date(2026, 2, 2));
  recordAttendance(answeredBy(['민지']));
  vi.setSystemTime(new Date(2026, 2, 6));
  recordAttendance(answeredBy(['민지']));
  recordAttendance(answeredBy(['=1+1'], 2));
  expect(formatRecords('room').slice(1)).toEqual([
    expect.stringMatching(/^"2026-03-02".*"민지",1,1,0,0,false,+$/),
    expect.stringMatching(/^"2026-03-06".*"'=1\+1",1,1,0,0,false,+$/),
  ]);
});

test('lists today’s students in today’s record, although the previous day’s poll is still open', () => {
  vi.setSystemTime(new Date(2026, 2, 2));
  recordAttendance(answeredBy(['Ada']));
  vi.setSystemTime(new Date(2026, 2, 6));
  const today = { ...answeredBy(['Ada']), members: answeredBy(['Ada', 'Jun']).members, present: ['Jun'] };
  for (const attendance of [today, today]) recordAttendance(attendance);
  expect(formatRecords('room').slice(1)).toEqual([
    expect.stringMatching(/^"2026-03-02".*"Ada",1,1,0,0,false,+$/),
    expect.stringMatching(/^"2026-03-06".*"Jun",0,0,0,0,false,+$/),
  ]);
});

test('merges the answers that a new key gave before its claim, and counts the current poll once', () => {
  for (const [i, names] of [['old'], ['Jun'], ['old', 'new']].entries())
    recordAttendance(answeredBy(names, i));
  recordAttendance({ ...answeredBy(['new'], 2), replaced: [{ node: 'old', by: 'new' }] });
  expect(formatRecords('room').slice(1)).toEqual([
    expect.stringContaining('"Jun",1,3,'),
    expect.stringContaining('"new",2,3,'),
  ]);
});

test('the file starts with the students in alphabetical order', () => {
  const poll = {
    serial: 1,
    phase: 'revealed',
    counts: { first: null, last: [2] },
    correctChoice: 0,
  } as const;
  recordPollResult('room', poll, { question: 'Which?', choices: ['pizza'] });
  recordAttendance(answeredBy(['Jun', 'Ada']));
  expect(formatRecords('room').map((row) => row.split(',').slice(2, 4).join())).toEqual([
    'type,name',
    '"participation","Ada"',
    '"participation","Jun"',
    '"poll",',
  ]);
});

test('limits the number of students', () => {
  recordAttendance(answeredBy(Array.from({ length: maxStudents + 1 }, (_, i) => `Student ${i}`)));
  expect(formatRecords('room').slice(1)).toHaveLength(maxStudents);
});
