import type { Stores } from '../../stores/index.js';
import type { CourseEntry } from '../curriculum.js';
import { createLessonCluster, LessonSession } from '../player/lesson-session.js';
import { PlaybackClock } from '../player/playback-clock.js';
import { createSimulationStores } from '../player/simulation-stores.js';
import { getStepSource } from '../player/step-source.js';
import type { FigureSource } from '../player/use-snapshot.js';
import type { ClassLesson } from './class-lesson.js';
import { ClassStage } from './class-stage.js';

/* The code for teaching a lesson in a simulated cluster. It includes the simulator, so import it lazily. */

export { ExperimentSession } from '../player/experiment-session.js';

/** A page's own copy of a simulated lesson. Simulations are deterministic, so all pages show the same run. */
export type LessonSimulation = { readonly session: LessonSession; readonly stores: Stores };

/** Creates a page's copy of a simulated lesson. Its stores combine the simulated cluster with the page's room. */
export function createLessonSimulation(
  { entry, formerVoters = [] }: ClassLesson,
  page: Stores,
): LessonSimulation {
  const session = new LessonSession(entry);
  return { session, stores: createSimulationStores(session.cluster, page, formerVoters) };
}

/** Returns the source of an earlier step's figure, for a page that did not see that step. */
export async function simulateStep(
  entry: CourseEntry,
  step: number,
  page: Stores,
): Promise<FigureSource | null> {
  const session = new LessonSession(entry);
  await session.replayTo({ step, choices: {} });
  const stores = createSimulationStores(session.cluster, page, page.cluster.status.peek().voters);
  const scene = session.scenes.peek().at(-1);
  return scene === undefined ? null : getStepSource(stores, entry.lesson, scene, false);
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
