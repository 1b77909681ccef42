import type { FunctionComponent } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Scene } from '../../activities/lesson/lesson.js';
import type { LessonInfo } from '../../api/types.js';
import { type Stores, StoresProvider, useStores } from '../../workbench/stores/index.js';
import { getRoomInfo, getTabs } from '../../workbench/stores/room.js';
import { type ClassLesson, resolveClassLesson } from '../lesson/class-lesson.js';
import type { LessonSimulation } from '../lesson/simulation.js';

type Props = {
  readonly lesson: ClassLesson & LessonInfo;
  readonly Page: FunctionComponent<{ readonly lesson: ClassLesson }>;
};

/**
 * Renders a lesson's page on the room's cluster or, if the lesson is simulated, on this page's simulation. The
 * previous picture stays until a new simulation has caught up. The polls are always the room's.
 */
export function LessonCluster({ lesson, Page }: Props) {
  const stores = useStores();
  const simulation = useSimulation(lesson);
  const shown = useRef({ entry: lesson.entry, simulation, scenes: [] as readonly Scene[] });
  const own = simulation?.session.scenes.value ?? [];
  const hasCaughtUp =
    simulation !== null &&
    (own.length >= countPlayedSteps(lesson) || shown.current.simulation === simulation);
  const isCurrent = lesson.isSimulated !== true || hasCaughtUp;
  if (isCurrent || shown.current.entry !== lesson.entry)
    shown.current = {
      entry: lesson.entry,
      simulation,
      scenes: lesson.isSimulated === true ? mergeScenes(stores, lesson, own) : lesson.scenes,
    };
  const { scenes } = shown.current;
  const status = isCurrent && scenes.length === lesson.scenes.length ? lesson.status : 'running';
  const poll = getRoomInfo(stores.room)?.poll ?? null;
  return (
    <StoresProvider stores={shown.current.simulation?.stores ?? stores}>
      <Page lesson={resolveClassLesson({ lesson: { ...lesson, scenes, status }, poll }) ?? lesson} />
    </StoresProvider>
  );
}

/**
 * Prefers the page's own steps, which match its figure. Steps that ran on the room's tabs stay as the class saw them.
 */
function mergeScenes({ room }: Stores, { scenes }: ClassLesson, own: readonly Scene[]): readonly Scene[] {
  const namesTab = ({ facts }: Scene): boolean =>
    getTabs(room).some(({ id }) => Object.values(facts).flat().includes(id));
  return scenes.slice(0, own.length).map((scene, i) => (namesTab(scene) ? scene : (own[i] ?? scene)));
}

/** Returns the number of steps that a simulation skips without animation. */
function countPlayedSteps({ scenes, replayTo }: ClassLesson): number {
  return replayTo === undefined ? scenes.length : replayTo - 1;
}

/** Runs a simulation that follows the teacher's steps. Returns null until it has loaded, and if none is needed. */
function useSimulation(lesson: ClassLesson): LessonSimulation | null {
  const { entry, status, replayTo, isSimulated = false } = lesson;
  const stores = useStores();
  const [latest, setLatest] = useState<LessonSimulation | null>(null);
  const played = countPlayedSteps(lesson);
  // A simulation only moves forward, so it is replaced when the teacher goes back or repeats a step.
  const replaced = useMemo(() => (replayTo === undefined ? null : latest), [replayTo]);
  const maxStep = played + Number(status !== 'waiting');
  const isUsable = latest?.session.entry === entry && latest.session.scenes.value.length <= maxStep;
  const simulation = isSimulated && isUsable && latest !== replaced ? latest : null;
  useEffect(() => {
    if (!isSimulated) return setLatest(null);
    stores.commands.actInBackground(async () => {
      if (simulation !== null) return simulation.session.follow(played, status === 'running');
      setLatest((await import('../lesson/simulation.js')).createLessonSimulation(lesson, stores));
    });
  }, [simulation, isSimulated, entry, played, status]);
  useEffect(() => () => latest?.session.cancel(), [latest]);
  return simulation;
}
