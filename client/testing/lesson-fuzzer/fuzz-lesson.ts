import type { CourseEntry } from '../../src/activities/lesson/lesson.js';
import { without } from '../../src/activities/stage/nodes.js';
import type { LessonReplay } from '../../src/api/lessons.js';
import { yieldToEventLoop } from '../../src/browser/event-loop.js';
import {
  type ClassLesson,
  findAbsentNodes,
  findWayForward,
  getCurrentTask,
  getTargetStep,
  isLastStep,
  isPollOpen,
  resolveClassLesson,
} from '../../src/classroom/lesson/class-lesson.js';
import { TeachingSession } from '../../src/classroom/lesson/teaching-session.js';
import { LiveCluster } from '../../src/cluster/live-cluster.js';
import { course } from '../../src/course/curriculum.js';
import { followRoom, resumeLesson } from '../lessons/teach-lesson.js';
import { RevealChecker } from './reveal-checker.js';
import { deadlineMs, stepLimitMs, tasksPerTurn, turnMs, UnrulyRoom } from './unruly-room.js';

type FuzzCase = { readonly name: string; run(seed: number): Promise<void> };

/** Every lesson in a class. */
export const fuzzCases: readonly FuzzCase[] = [
  ...course.map((entry) => ({
    name: `${entry.id} in a class`,
    run: (seed: number) => fuzzLesson(entry, seed),
  })),
];

/** The longest playback of a simulated step. On the room's tabs, playback counts towards the deadline. */
const playbackMs = 15_000;

/** The screen and the buttons of the teacher. */
type Controls = {
  read(): ClassLesson | null;
  getCluster(): LiveCluster;
  press(request: 'next' | LessonReplay): void;
};

/**
 * Plays a lesson to its end in an unruly room. Throws if a step neither completes nor offers a working way forward,
 * or if a reveal contradicts its poll.
 */
async function fuzzLesson(entry: CourseEntry, seed: number): Promise<void> {
  const count = entry.lesson.nodeCount;
  const sizes = [count - 1, count, count + 1, count + 2, 13];
  const room = new UnrulyRoom(`${entry.id} class`, seed, sizes);
  const checker = await RevealChecker.create(entry);
  const controls = await teachClass(room, entry);
  let lesson = await untilWaiting(room, controls, null);
  while (!isLastStep(lesson)) {
    checker.check(lesson, controls.getCluster());
    await doStudentsPart(room, lesson);
    const before = controls.read() ?? lesson;
    lesson = await untilWaiting(room, controls, before);
    if (before.poll === null || lesson.scenes.length === before.scenes.length) continue;
    const total = lesson.result?.poll.counts?.last.reduce((sum, each) => sum + each) ?? -1;
    room.check(total >= before.poll.answered, 'answers were lost');
  }
}

async function teachClass(room: UnrulyRoom, entry: CourseEntry): Promise<Controls> {
  const { sim } = room;
  await sim.waitFor(
    sim.host.quorate.setStudentPermissions(
      room.choose([sim.host.quorate.room().studentPermissions, 'everything'] as const),
    ),
  );
  let page = followRoom(sim.host);
  const read = () => resolveClassLesson(sim.host.quorate.room());
  let session: TeachingSession | undefined;
  const press = (request: 'next' | LessonReplay): void => {
    const cluster = new LiveCluster(page.room);
    if (request === 'next') {
      const lesson = read();
      const task = lesson === null || lesson.isSimulated ? undefined : getCurrentTask(lesson);
      const closed = task?.action === 'reopenTab' ? findAbsentNodes(cluster, task.nodes) : [];
      if (lesson !== null && closed.length > 0)
        return press({ step: getTargetStep(lesson) + 1, without: closed });
      return room.act(() => session?.next());
    }
    session?.end();
    session = new TeachingSession(page.room, cluster, entry, page.clock);
    room.act(() => session?.start(request));
  };
  room.onTeacherPage = () => {
    session?.end();
    page = followRoom(sim.host);
    const reloaded = resumeLesson(sim.host, page);
    session = reloaded.session;
    room.act(() => reloaded.resumed);
  };
  press({ step: 1 });
  return { read, press, getCluster: () => new LiveCluster(page.room) };
}

/** Answers the poll, and does the step's task in one way or another. */
async function doStudentsPart(room: UnrulyRoom, lesson: ClassLesson): Promise<void> {
  if (isPollOpen(lesson)) for (const { quorate } of room.awake) room.act(() => quorate.polls.answer(0));
  const task = getCurrentTask(lesson);
  for (const tab of room.students.filter(({ id }) => task?.nodes.includes(id))) {
    const ways =
      task?.action === 'closeTab' && room.awake.includes(tab) && room.awake.length > 2
        ? (['close', 'kill', null] as const)
        : (['open', 'open', null] as const);
    const way = room.choose(ways);
    room.note(`${tab.name} responds to ${task?.action} with ${way}`);
    if (way !== null) tab[way]();
  }
  for (let ms = room.choose([750, 3_500, 7_500]); ms > 0; ms -= turnMs) await room.turn();
}

/** Presses Next at `before`, and waits for its effect. It takes each offered way forward, some only after a while. */
async function untilWaiting(
  room: UnrulyRoom,
  controls: Controls,
  before: ClassLesson | null,
): Promise<ClassLesson> {
  const identify = (lesson: ClassLesson | null) =>
    `${lesson?.scenes.length ?? 0} ${lesson?.poll?.serial} ${lesson?.poll?.phase}`;
  const startMs = room.nowMs;
  const reactionMs = room.choose([2_000, 10_000, 60_000]);
  let [offeredAtMs, ignoredMs] = [startMs, 0];
  for (;;) {
    const lesson = controls.read();
    const offer = lesson && findWayForward(lesson);
    if (lesson !== null) {
      const { status, scenes, replayTo, awaited, excluded, isSimulated, by } = lesson;
      room.note(
        JSON.stringify({
          step: scenes.length,
          status,
          replayTo,
          awaited,
          excluded,
          isSimulated,
          by,
        }),
      );
      room.check(scenes.length >= (before?.scenes.length ?? 0), 'a step has left the screen');
      if (offer !== null && ignoredMs === 0 && awaited !== undefined) {
        const excused = [...(excluded ?? []), ...scenes.flatMap(({ task }) => task?.nodes ?? [])];
        room.checkNames(awaited, without(controls.getCluster().readStatus().voters, ...excused));
      }
      if (status === 'waiting') {
        if (replayTo === undefined && identify(lesson) !== identify(before)) return lesson;
        controls.press('next');
      }
      if (isSimulated) for (let i = 0; i < tasksPerTurn; i++) await yieldToEventLoop();
    }
    ignoredMs = offer === null ? 0 : ignoredMs + turnMs;
    if (offer !== null) offeredAtMs = room.nowMs;
    if (offer !== null && ignoredMs % reactionMs === 0) controls.press(offer);
    // A simulated step plays again if the page that paces it is lost.
    const waitedMs = lesson?.isSimulated
      ? room.nowMs - Math.max(offeredAtMs, room.accidentAtMs) - playbackMs
      : room.nowMs - offeredAtMs;
    room.check(waitedMs <= deadlineMs, 'the step has neither completed nor offered a way forward');
    room.check(room.nowMs - startMs <= stepLimitMs, 'the ways forward do not work');
    await room.turn();
  }
}
