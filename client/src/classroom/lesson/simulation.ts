import type { CourseEntry, Scene } from '../../activities/lesson/lesson.js';
import { createLessonCluster, LessonSession } from '../../activities/lesson/lesson-session.js';
import { PlaybackClock } from '../../activities/lesson/playback-clock.js';
import { createRenamer, createSimulationStores } from '../../activities/lesson/simulation-stores.js';
import { getStepSource } from '../../activities/lesson/step-figure.js';
import { type FindNodeName, mapFacts } from '../../activities/lesson/step-text.js';
import type { FigureSource } from '../../activities/lesson/use-snapshot.js';
import { without } from '../../activities/stage/nodes.js';
import { rankTabs } from '../../activities/stage/start.js';
import type { Stores } from '../../workbench/stores/index.js';
import type { ClassLesson } from './class-lesson.js';
import { ClassStage } from './class-stage.js';

/* The code for teaching a lesson in a simulated cluster. It includes the simulator, so import it lazily. */

export { ExperimentSession } from '../../activities/lesson/experiment-session.js';

/** A page's own copy of a simulated lesson. Simulations are deterministic, so all pages show the same run. */
export type LessonSimulation = { readonly session: LessonSession; readonly stores: Stores };

/** Creates a page's copy of a simulated lesson. Its stores combine the simulated cluster with the page's room. */
export function createLessonSimulation(
  { entry, formerVoters = [] }: Pick<ClassLesson, 'entry' | 'formerVoters'>,
  page: Stores,
): LessonSimulation {
  const session = new LessonSession(entry);
  return { session, stores: createSimulationStores(session.cluster, page, formerVoters, entry.lesson) };
}

/** Returns the source of the last scene's figure, for a page that did not see that step. */
export async function simulateStep(
  entry: CourseEntry,
  scenes: readonly Scene[],
  page: Stores,
): Promise<FigureSource | null> {
  const session = new LessonSession(entry);
  await session.replayTo({ step: scenes.length, choices: {} });
  const scene = session.scenes.peek().at(-1);
  if (scene === undefined) return null;
  const namesakes = matchVoters(
    { voters: session.cluster.readStatus().voters, scenes: session.scenes.peek() },
    { voters: page.cluster.status.peek().voters, scenes },
  );
  return getStepSource(createSimulationStores(session.cluster, page, namesakes), entry.lesson, scene, false);
}

/** All steps of a lesson, as every group's simulation produces them. */
export type SimulatedLesson = {
  readonly entry: CourseEntry;
  readonly scenes: readonly Scene[];
  /** Returns the simulated nodes, with the names that they have in a group. */
  listNodes(namesakes: readonly string[], findName: FindNodeName): readonly { id: string; name: string }[];
};

export async function simulateLesson(entry: CourseEntry): Promise<SimulatedLesson> {
  const session = new LessonSession(entry);
  await session.follow(Number.POSITIVE_INFINITY, false);
  // A group's page assigns the names before the script has chosen its voters.
  const unstarted = createLessonCluster(entry.lesson);
  return {
    entry,
    scenes: session.scenes.peek(),
    listNodes: (namesakes, findName) =>
      createRenamer(unstarted, namesakes, findName, entry.lesson)(unstarted.nodes.peek()),
  };
}

type Roles = { readonly voters: readonly string[]; readonly scenes: readonly Scene[] };

/**
 * Prepares a simulation to replace a run on the room's tabs. Returns the real voters in the order in which they
 * name the simulated ones, and the simulated steps so far with the real voters in their facts.
 */
export async function transferRoles(entry: CourseEntry, real: Roles): Promise<Roles> {
  const session = new LessonSession(entry);
  const simulatedVoters = rankTabs(session.cluster.nodes.peek(), []);
  await session.follow(real.scenes.length, false);
  const scenes = session.scenes.peek();
  const voters = matchVoters({ voters: simulatedVoters, scenes }, real);
  const unstarted = createLessonCluster(entry.lesson);
  const nodes = createRenamer(unstarted, voters, (id) => id, entry.lesson)(unstarted.nodes.peek());
  const rename = (value: string): string =>
    nodes.find(({ id, name }) => id === value && voters.includes(name))?.name ?? value;
  return { voters, scenes: scenes.map((scene) => ({ ...scene, facts: mapFacts(scene.facts, rename) })) };
}

/**
 * Returns, for each simulated voter, the real voter that has its role. Another node may have won a real election.
 * If the steps disagree, the later one decides.
 */
export function matchVoters(simulated: Roles, real: Roles): readonly string[] {
  const matches = new Map<unknown, string>();
  for (const [step, { facts }] of [...simulated.scenes.entries()].reverse())
    for (const [name, value] of Object.entries(facts))
      for (const [i, node] of [value].flat().entries()) {
        const fact = [real.scenes[step]?.facts[name]].flat()[i];
        const match = without(real.voters, ...matches.values()).find((voter) => voter === fact);
        if (match !== undefined && !matches.has(node)) matches.set(node, match);
      }
  const others = [...without(real.voters, ...matches.values())];
  return simulated.voters.flatMap((voter) => matches.get(voter) ?? others.shift() ?? []);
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
