import { assert, nextFloat, seedRandom } from '@quorate/protocols/core';
import { onTestFinished } from 'vitest';
import type { LabDriver } from '../../src/activities/lab/driver.js';
import { initialProgress, type LabProgress } from '../../src/api/labs.js';
import { yieldToEventLoop } from '../../src/browser/event-loop.js';
import { findLab } from '../../src/course/curriculum.js';
import { Checker } from '../lab-fuzzer/checker.js';
import { seatTable } from '../lab-fuzzer/fuzz-lab.js';
import { reopenTabs } from '../lab-fuzzer/moves.js';
import { PhoneRoom } from '../lab-fuzzer/phone-room.js';
import { Students } from '../lab-fuzzer/students.js';
import { Table } from '../lab-fuzzer/table.js';
import { raftActivity, startGroups } from '../simulated-room/groups.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

/** Accidents by the behaviour that they check. Each one takes a seed. */
export type Scenarios = { readonly [behaviour: string]: (seed: number) => Promise<void> };

export const broadcastLab = { kind: 'lab', id: 'get-the-message-through' } as const;
const maxClockErrorMs = 6 * 3_600_000;

export function required<Value>(value: Value | null | undefined): Value {
  assert(value !== null && value !== undefined, 'a value that the scenario needs is missing');
  return value;
}

/** Returns a scenario's random choices and its ways to let time pass. It also sets every phone's clock wrong. */
function createTools(room: PhoneRoom, seed: number) {
  const random = seedRandom(seed, 'accidents');
  const between = (min: number, max: number): number => Math.round(min + (max - min) * nextFloat(random));
  const pick = <Item>(items: readonly Item[]): Item => required(items[between(0, 1_000) % items.length]);
  const skewClocks = (): void => {
    for (const tab of room.tabs) tab.setClockOffset(between(-maxClockErrorMs, maxClockErrorMs));
  };
  const wait = async (ms: number): Promise<void> => {
    await room.advanceWithPromises(ms);
    await yieldToEventLoop();
  };
  /** Returns the four students in a random order. */
  const shuffleStudents = (): [VirtualTab, VirtualTab, VirtualTab, VirtualTab] => {
    const keyed = room.students.map((tab) => ({ tab, key: nextFloat(random) }));
    const [a, b, c, d] = keyed.sort((one, other) => one.key - other.key).map(({ tab }) => tab);
    return [required(a), required(b), required(c), required(d)];
  };
  /** Unlocks a phone within five seconds. A third of the phones have discarded their page, and reload it. */
  const wake = (tab: VirtualTab, withinMs = 5_000, reloads = pick([true, false, false])): void =>
    void room.clock.after(between(0, withinMs), () => {
      if (!reloads) return room.unlock(tab);
      tab.kill();
      tab.isHidden = false;
      tab.open();
    });
  const submit = async (tab: VirtualTab, command: Parameters<VirtualTab['quorate']['submit']>[0]) => {
    const result = press(() => tab.quorate.client.submit(command));
    for (let i = 0; i < 80 && result.state === 'pending'; i++) await wait(500);
    return result;
  };
  const put = (tab: VirtualTab, value: string) => submit(tab, { op: 'put', path: '/lunch', value });
  const get = async (tab: VirtualTab) => (await submit(tab, { op: 'get', path: '/lunch' })).value;
  skewClocks();
  return { room, between, pick, skewClocks, wait, shuffleStudents, wake, put, get };
}

/** Presses a button. The result changes once the page has acknowledged or refused the action. */
export function press(action: () => Promise<unknown>) {
  const result: { state: 'pending' | 'done' | 'refused'; value?: unknown } = { state: 'pending' };
  (async () => action())().then(
    (value) => Object.assign(result, { state: 'done', value }),
    (value: unknown) => Object.assign(result, { state: 'refused', value }),
  );
  return result;
}

export function getLab({ room }: VirtualTab): LabProgress {
  return room.document?.group?.lab ?? initialProgress;
}

export function hasAnswer({ room }: VirtualTab, by: VirtualTab, question: string): boolean {
  return (
    room.document?.group?.answers.some((each) => each.node === by.id && each.question === question) === true
  );
}

export function isNotified({ room }: VirtualTab): boolean {
  return room.info().rejectedUpdates.some(({ kind }) => kind === 'conflict' || kind === 'lost');
}

export function haveConverged(tabs: readonly VirtualTab[]): boolean {
  const describe = ({ room }: VirtualTab): string =>
    JSON.stringify([room.roomVersion?.digest, room.document?.group, room.document?.runs]);
  return new Set(tabs.map(describe)).size === 1;
}

/** Does what the button in `startActivity` does. */
export async function startLab({ quorate }: VirtualTab): Promise<void> {
  await quorate.speed.set(quorate.status().speed);
  await quorate.groups.start(broadcastLab);
}

function createLabTools(table: Table, seed: number) {
  const students = new Students(table);
  const idle = async (ms: number): Promise<void> => {
    for (let left = ms; left > 0; left -= 500) await table.turn();
    await yieldToEventLoop();
  };
  const playUntil = async (isDone: (progress: LabProgress) => boolean): Promise<void> => {
    const untilMs = table.nowMs + 240_000;
    while (!table.pages.slice(0, 1).some(({ driver }) => isDone(driver.progress))) {
      assert(table.nowMs < untilMs, 'the group is stuck');
      students.play();
      await idle(500);
    }
    reopenTabs(table);
    await idle(3_000);
  };
  const driverOf = (tab: VirtualTab): LabDriver => required(table.findPage(tab.id)).driver;
  return { ...createTools(table.room, seed), table, idle, playUntil, driverOf };
}

/** Seats four students at a lab, without a teacher if the seed is even. The lab fuzzer's oracle checks every verdict. */
export async function seatAtLab(seed: number, id: string = broadcastLab.id) {
  const table = await seatTable(id, 4, seed, { isStudyGroup: seed % 2 === 0 });
  const tools = { ...createLabTools(table, seed), checker: new Checker(table) };
  await tools.idle(1_000);
  return tools;
}

async function startFreeCluster(room: PhoneRoom): Promise<void> {
  await room.waitFor(room.host.quorate.groups.split(9, { includesHost: true }));
  await room.waitFor(room.host.quorate.groups.start(raftActivity));
}

/** Seats four friends in a cluster without a teacher. They can play a lab once they have started it. */
export async function seatFriends(seed: number) {
  const table = new Table(required(findLab(broadcastLab.id)), 4, seed, { isStudyGroup: true });
  onTestFinished(table.oracle.tap());
  const tools = createLabTools(table, seed);
  await startFreeCluster(table.room);
  await tools.wait(5_000);
  return tools;
}

/**
 * Starts Raft among `size` students: as friends, as a group in a class, or as a whole class. In a class, the first
 * student is a co-host. `late` more students have yet to arrive.
 */
export async function seatAtCluster(seed: number, kind: 'friends' | 'group' | 'class', size = 4, late = 0) {
  const maxDelayMs = required([3, 30, 150][Math.floor(seed / 2) % 3]);
  const room = new PhoneRoom(size + late, seed, maxDelayMs, { isStudyGroup: kind === 'friends' });
  const latecomers = room.students.splice(size);
  for (const tab of latecomers) {
    tab.close();
    tab.clearStorage();
  }
  const tools = createTools(room, seed);
  const { quorate } = room.host;
  await tools.wait(1_000);
  if (kind === 'friends') await startFreeCluster(room);
  else await room.waitFor(quorate.members.appoint(required(room.students[0]).id));
  if (kind === 'group') await startGroups(room, [room.students]);
  if (kind === 'class') await room.waitFor(quorate.start({ protocol: 'raft' }));
  await tools.wait(5_000);
  return { ...tools, latecomers };
}
