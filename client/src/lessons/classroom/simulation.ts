import { computed } from '@preact/signals';
import type { NodeInfo } from '../../api/types.js';
import { withoutControl } from '../../cluster/cluster.js';
import { createStores, type Stores } from '../../stores/index.js';
import { rankTabs } from '../common/start.js';
import type { CourseEntry } from '../curriculum.js';
import { createLessonCluster, LessonSession } from '../player/lesson-session.js';
import { PlaybackClock } from '../player/playback-clock.js';
import type { ClassLesson } from './class-lesson.js';
import { ClassStage } from './class-stage.js';

/* The code for teaching a lesson in a simulated cluster. It includes the simulator, so import it lazily. */

/** A page's own copy of a simulated lesson. Simulations are deterministic, so all pages show the same run. */
export type LessonSimulation = { readonly session: LessonSession; readonly stores: Stores };

/** Creates a page's copy of a simulated lesson. Its stores combine the simulated cluster with the page's room. */
export function createLessonSimulation(
  { entry, formerVoters = [] }: ClassLesson,
  page: Stores,
): LessonSimulation {
  const session = new LessonSession(entry);
  const names = formerVoters.map((node) => page.roster.nameOf(node));
  const nodes = computed(() => renameVoters(session.cluster.nodes.value, names));
  const simulated = createStores({
    cluster: { ...withoutControl(session.cluster), nodes },
    room: null,
    connection: null,
  });
  // The page's shortcuts act on its own stores, so Escape closes the inspector only if `selection` is shared.
  const { room, connection, commands, navigation, selection } = page;
  return { session, stores: { ...simulated, room, connection, commands, navigation, selection } };
}

/** Gives these names to the nodes that become the voters, so that an earlier question still matches the picture. */
function renameVoters(nodes: readonly NodeInfo[], names: readonly string[]): readonly NodeInfo[] {
  const ranked = rankTabs(nodes, []);
  const unused = nodes.map(({ name }) => name).filter((name) => !names.includes(name));
  return nodes.map((node) => ({
    ...node,
    name: names[ranked.indexOf(node.id)] ?? unused.shift() ?? node.name,
  }));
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
