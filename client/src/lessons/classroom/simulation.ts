import { withoutControl } from '../../cluster/cluster.js';
import { createStores, type Stores } from '../../stores/index.js';
import type { CourseEntry } from '../curriculum.js';
import { createLessonCluster, LessonSession } from '../player/lesson-session.js';
import { PlaybackClock } from '../player/playback-clock.js';
import { ClassStage } from './class-stage.js';

/* The code for teaching a lesson in a simulated cluster. It includes the simulator, so import it lazily. */

/** A page's own copy of a simulated lesson. Simulations are deterministic, so all pages show the same run. */
export type LessonSimulation = { readonly session: LessonSession; readonly stores: Stores };

/** Creates a page's copy of a simulated lesson. Its stores combine the simulated cluster with the page's room. */
export function createLessonSimulation(entry: CourseEntry, page: Stores): LessonSimulation {
  const session = new LessonSession(entry);
  const simulated = createStores({ cluster: withoutControl(session.cluster), room: null, connection: null });
  // The page's shortcuts act on its own stores, so Escape closes the inspector only if `selection` is shared.
  const { room, connection, commands, navigation, selection } = page;
  return { session, stores: { ...simulated, room, connection, commands, navigation, selection } };
}

/** Creates the stage on which a simulated lesson's script runs, without animation, and its clock. */
export function createSimulatedStage({ lesson }: CourseEntry): {
  stage: ClassStage;
  playback: PlaybackClock;
} {
  const cluster = createLessonCluster(lesson);
  const playback = new PlaybackClock(cluster);
  return { stage: new ClassStage(cluster, playback), playback };
}
