import { LiveCluster } from '../../src/cluster/live-cluster.js';
import { type TeachingOptions, TeachingSession } from '../../src/lessons/classroom/teaching-session.js';
import type { CourseEntry } from '../../src/lessons/curriculum.js';
import { RoomSignals } from '../../src/room/index.js';
import type { SimulatedRoom } from '../simulated-room/simulated-room.js';

/** Timeout for one lesson step, in virtual ms. It is longer than any timeout in a lesson script. */
const stepTimeoutMs = 300_000;

/** Starts a lesson in a tab of a simulated room. Returns its session, its cluster and a function that presses Next. */
export async function teachLesson(
  sim: SimulatedRoom,
  entry: CourseEntry,
  teacher = sim.host,
  options?: TeachingOptions,
) {
  const room = new RoomSignals(teacher.quorate);
  room.setTraceScope('run');
  room.follow(teacher.room);
  const cluster = new LiveCluster(room);
  const session = new TeachingSession(room, cluster, entry, {
    advance: (ms) => new Promise((resolve) => void teacher.room.page.scheduler.after(ms, resolve)),
    waitFor: (call) => call,
  });
  await sim.waitFor(session.start(options), stepTimeoutMs);
  const next = async (times = 1): Promise<void> => {
    for (let i = 0; i < times; i++) await sim.waitFor(session.next(), stepTimeoutMs);
  };
  return { session, cluster, next };
}
