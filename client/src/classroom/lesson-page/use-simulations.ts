import { signal } from '@preact/signals';
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { ExperimentSession } from '../../activities/lesson/experiment-session.js';
import { type CourseEntry, experimentStep, type Scene } from '../../activities/lesson/lesson.js';
import type { FigureSource } from '../../activities/lesson/use-snapshot.js';
import type { ExperimentControls } from '../../activities/lesson/views/ExperimentView.js';
import type { LessonView } from '../../api/types.js';
import { type Stores, useStores } from '../../workbench/stores/index.js';
import { createExperimentControls, findLatestTrial } from '../lesson/actions.js';
import { type ClassLesson, getShownLesson } from '../lesson/class-lesson.js';

export type ClassExperiment = {
  /** Null unless the experiment's step is shown. */
  readonly experiment: ExperimentSession | null;
  /** Null if this page only follows the choices. */
  readonly controls: ExperimentControls | null;
};

/** Plays the latest choice in this page's own simulation. */
export function useClassExperiment(lesson: ClassLesson): ClassExperiment {
  const { entry, scene, status } = getShownLesson(lesson);
  const stores = useStores();
  const [simulator, setSimulator] = useState<typeof import('../lesson/simulation.js') | null>(null);
  // Load the simulator at the lesson's start, so that the first choice plays at once.
  useEffect(
    () => stores.commands.actInBackground(async () => setSimulator(await import('../lesson/simulation.js'))),
    [],
  );
  const isShown = scene?.step === experimentStep && status === 'waiting';
  const experiment = useMemo(
    () => (isShown && simulator !== null ? new simulator.ExperimentSession(entry.lesson, stores) : null),
    [isShown, simulator, entry, stores],
  );
  const requested = useMemo(() => signal<LessonView['trial']>(), [experiment]);
  const latest = findLatestTrial(lesson, requested.value);
  // Once the room has caught up, it alone decides, even if a co-host then publishes a lower serial number.
  useLayoutEffect(() => {
    if (latest !== requested.peek()) requested.value = undefined;
  });
  const { index = -1, serial, isSkipped } = latest ?? {};
  const trialKey = [experiment, index, serial, formatVoterNames(stores)];
  useLayoutEffect(() => {
    stores.commands.actInBackground(async () => experiment?.choose(experiment.definition.values[index]));
    return () => experiment?.cancel();
  }, trialKey);
  useLayoutEffect(() => {
    if (isSkipped === true) experiment?.skip();
  }, [...trialKey, isSkipped]);
  return { experiment, controls: createExperimentControls(stores, lesson, requested) };
}

/** Simulates a lesson up to the last of these steps. Returns null until that is done, and if `scenes` is null. */
export function useSimulatedStep(entry: CourseEntry, scenes: readonly Scene[] | null): FigureSource | null {
  const stores = useStores();
  const [sources, setSources] = useState<{ readonly [key: string]: FigureSource | null }>({});
  const key = `${entry.id} ${JSON.stringify(scenes?.at(-1))} ${formatVoterNames(stores)}`;
  useLayoutEffect(() => {
    if (scenes === null || key in sources) return undefined;
    let isWanted = true;
    stores.commands.actInBackground(async () => {
      const source = await (await import('../lesson/simulation.js')).simulateStep(entry, scenes, stores);
      if (isWanted) setSources({ [key]: source });
    });
    return () => {
      isWanted = false;
    };
  }, [key]);
  return sources[key] ?? null;
}

/** Returns the names that a simulation copies. A page that has just joined learns them after the lesson. */
function formatVoterNames({ cluster, roster }: Stores): string {
  return cluster.status.value.voters.map((node) => roster.nameOf(node)).join();
}
