import { assert } from '@quorate/protocols/core';
import type { CourseEntry } from '../../src/activities/lesson/lesson.js';
import type { StageClock } from '../../src/activities/stage/stage.js';
import { setCurriculum } from '../../src/classroom/curriculum.js';
import { resolveClassLesson } from '../../src/classroom/lesson/class-lesson.js';
import { type TeachingOptions, TeachingSession } from '../../src/classroom/lesson/teaching-session.js';
import { LiveCluster } from '../../src/cluster/live-cluster.js';
import { curriculum } from '../../src/course/curriculum.js';
import { RoomSignals } from '../../src/room/index.js';
import type { SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

setCurriculum(curriculum);

/** Timeout for one lesson step, in virtual ms. It is longer than any timeout in a lesson script. */
const stepTimeoutMs = 300_000;

/** Starts a lesson in a tab of a simulated room. Returns its session, cluster and room, and a function that presses Next. */
export async function teachLesson(
  sim: SimulatedRoom,
  entry: CourseEntry,
  teacher = sim.host,
  options?: TeachingOptions,
) {
  const { room, clock } = followRoom(teacher);
  const cluster = new LiveCluster(room);
  const session = new TeachingSession(room, cluster, entry, clock);
  await sim.waitFor(session.start(options), stepTimeoutMs);
  const next = async (times = 1): Promise<void> => {
    for (let i = 0; i < times; i++) await sim.waitFor(session.next(), stepTimeoutMs);
  };
  return { session, cluster, room, next };
}

/** Continues the lesson in a teacher's reopened tab, as its page does. */
export function resumeLesson(teacher: VirtualTab, { room, clock } = followRoom(teacher)) {
  const lesson = resolveClassLesson(teacher.quorate.room());
  assert(lesson !== null, 'the reload has lost the lesson');
  const session = new TeachingSession(room, new LiveCluster(room), lesson.entry, clock);
  return { session, resumed: session.resume(lesson) };
}

/** Returns the signals of a page that displays a lesson, and a clock that stops when that page does. */
export function followRoom(tab: VirtualTab): { room: RoomSignals; clock: StageClock } {
  const room = new RoomSignals(tab.quorate);
  room.setTraceScope('run');
  room.follow(tab.room);
  const { scheduler } = tab.room.page;
  return {
    room,
    clock: {
      advance: (ms) => new Promise((resolve) => void scheduler.after(ms, resolve)),
      waitFor: (call) => call,
    },
  };
}
