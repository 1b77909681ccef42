import type { TraceEvent } from '@quorate/shared/trace';
import { expect, test } from 'vitest';
import { virtualClass } from '../solo/virtual-class.js';
import { courseMaxMs, type Deed, readCourse, writeCourse } from './course.js';
import { Play } from './play.js';
import { actions } from './recorded.js';

const begin = () => virtualClass(4, 1);
const pace = 1 / 10;

/** Collects all trace events of a simulation from now on. */
function listen({ lesson }: Play): readonly TraceEvent[] {
  const heard: TraceEvent[] = [];
  lesson.host.room.trace.telemetry.on((events) => heard.push(...events));
  return heard;
}

/** Runs a simulation with several actions, while polling the trace as the UI would. */
async function played(): Promise<{ readonly play: Play; readonly heard: readonly TraceEvent[] }> {
  const play = new Play(begin());
  const heard = listen(play);
  play.listen();
  const { quorate, lesson } = play;
  const [, second = '', third = ''] = lesson.tabs.map(({ id }) => id);
  const wait = async (ms: number): Promise<void> => {
    for (let passedMs = 0; passedMs < ms; passedMs += 7.3) {
      await play.pass(7.3);
      quorate.trace();
      quorate.safety();
    }
  };
  const started = quorate.start({ protocol: 'raft' }).then(() => quorate.pace.set(pace));
  await wait(6_000);
  await started;
  const watched = quorate.watch('/a', () => undefined);
  const done = [quorate.submit({ op: 'put', path: '/a', value: 1 }), quorate.crash(second)];
  await wait(2_000);
  await Promise.all([watched, ...done]);
  await expect(quorate.crash('nobody')).rejects.toThrow();
  const isCut = quorate.faults.add({ kind: 'cut', from: third, to: '*' });
  await wait(3_000);
  await isCut;
  return { play, heard };
}

test('replaying a decoded action log reproduces the same trace and room documents', async () => {
  const { play, heard } = await played();
  expect(heard.length).toBeGreaterThan(500);
  const course = readCourse(writeCourse(play));
  const other = new Play(begin());
  const heardThere = listen(other);
  await other.follow(course?.deeds ?? [], course?.nowMs ?? 0);
  expect(heardThere).toEqual(heard);
  expect(other.lesson.tabs.map(({ version }) => version)).toEqual(
    play.lesson.tabs.map(({ version }) => version),
  );
});

test('pauseNow stops all nodes at the exact current time', async () => {
  const { play } = await played();
  const atMs = 7_000;
  const branch = new Play(begin());
  await branch.follow(play.deeds, atMs);
  await branch.standStill();
  expect(branch.quorate.status().paused).toBe(true);
  expect(Math.max(...branch.quorate.trace().map((event) => event.atMs))).toBeLessThan(atMs);
});

test('a simulation that skipped detailed events recovers the full trace, without duplicates, from another one', async () => {
  const { play } = await played();
  const sent = play.told.all.findLast(({ type }) => type === 'sent') ?? expect.fail();
  // At this time the event has occurred but has not reached the host yet.
  const untoldMs = play.nowMs - (play.lesson.host.room.page.wallMs() - sent.wallMs) + 1;
  for (const sinceMs of [1_000, 7_000, untoldMs]) {
    const follower = new Play(begin());
    follower.skim();
    await follower.follow(play.deeds, sinceMs);
    expect(follower.quorate.trace().filter(({ type }) => type === 'sent')).toEqual([]);
    follower.listen(play);
    await follower.follow(play.deeds, play.nowMs);
    expect(follower.told.all).toEqual(play.told.all);
    expect(follower.quorate.safety()?.rules).toEqual(play.quorate.safety()?.rules);
  }
});

test('round-trips a valid action log and decodes invalid text as null', () => {
  const deed = (action: string): Deed => ({ atMs: 5, action, given: ['a', undefined, { b: 1 }] });
  const course = { deeds: [deed('crash')], nowMs: 10 };
  expect(readCourse(writeCourse(course))).toEqual(course);
  expect(readCourse(writeCourse({ ...course, deeds: [deed('constructor')] }))).toBeNull();
  expect(readCourse(writeCourse({ ...course, nowMs: -1 }))).toBeNull();
  for (const letters of ['', '%', 'AAAA', 'abc', writeCourse(course).slice(2)])
    expect(readCourse(letters)).toBeNull();
});

test('every API method is either recorded or read-only', () => {
  const { quorate } = begin().host;
  const questions = 'nodeId room status history safety trace evidence inputs groups.list attach'.split(' ');
  const callsOf = (api: object, within = ''): string[] =>
    Object.getOwnPropertyNames(Object.getPrototypeOf(api)).flatMap((name) =>
      name === 'constructor' ? [] : [`${within}${name}`],
    );
  const parts = Object.entries(quorate).flatMap(([name, part]) =>
    name === 'pace' ? ['pace.set'] : callsOf(part, `${name}.`),
  );
  const members = Object.keys(quorate.members).map((name) => `members.${name}`);
  const all = [...callsOf(quorate), ...parts.filter((name) => !name.startsWith('members.')), ...members];
  expect(new Set(all)).toEqual(new Set([...actions, ...questions]));
});

test('truncates an action log that exceeds the maximum duration when encoding it', () => {
  const [early, late] = [1_000, courseMaxMs + 1].map((atMs): Deed => ({ atMs, action: 'calm', given: [] }));
  if (early === undefined || late === undefined) throw new Error('expected two actions');
  const written = writeCourse({ deeds: [early, late], nowMs: courseMaxMs + 2 });
  expect(readCourse(written)).toEqual({ deeds: [early], nowMs: courseMaxMs });
});
