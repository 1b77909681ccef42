import { effect } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { chooseByKey, createLessonActions, previousStepShortcut } from '../activities/lesson/actions.js';
import { findLessonPlaces, startFreePlay } from '../activities/lesson/free-play.js';
import type { CourseEntry } from '../activities/lesson/lesson.js';
import { type LessonPosition, LessonSession } from '../activities/lesson/lesson-session.js';
import { RehearsedWording } from '../activities/lesson/step-text.js';
import { playerText } from '../activities/lesson/text.js';
import { FreePlayPage } from '../activities/lesson/views/FreePlayPage.js';
import { LessonPage } from '../activities/lesson/views/LessonPage.js';
import { saveBookmark } from '../activities/progress.js';
import { findPlannedWording } from '../classroom/plans/plan.js';
import type { Cluster } from '../cluster/cluster.js';
import { runInRealTime } from '../cluster/real-time.js';
import { withoutControl } from '../cluster/without-control.js';
import { browserScheduler } from '../net/index.js';
import { formatRoute, type Route } from '../ui/platform/routes.js';
import { restoreLanguage } from '../ui/text/language.js';
import type { Action } from '../workbench/actions/action.js';
import { togglePause } from '../workbench/actions/page-actions.js';
import { createStores } from '../workbench/stores/index.js';
import { NextLink } from './contents/NextLink.js';
import { mountCluster } from './mount.js';

/** Shows a lesson in a simulated cluster, and keeps the learner's position in the URL and in a bookmark. */
export async function startLesson(
  entry: CourseEntry,
  route: Route<'lesson' | 'freePlay'>,
  element: Element,
): Promise<void> {
  // The lesson's example commands depend on the language.
  await restoreLanguage();
  const { plan } = route;
  const wording = findPlannedWording(entry.id, plan);
  const lastStep = Object.keys(entry.lesson.steps).length;
  let cleanUps: (() => void)[] = [];
  const show = (cluster: Cluster, content: ComponentChildren, actions: readonly Action[]): void => {
    for (const cleanUp of cleanUps) cleanUp();
    const stores = createStores({ cluster, room: null, connection: null });
    cleanUps = [mountCluster(stores, element, { page: { name: 'lesson', content }, actions })];
  };

  const replay = async (position: LessonPosition): Promise<LessonSession> => {
    const session = new LessonSession(entry);
    await session.replayTo(position);
    return session;
  };

  const openStep = async (position: LessonPosition): Promise<void> => {
    const session = await replay(position);
    const actions = createLessonActions(session, (step) =>
      step === 'freePlay' ? openFreePlay(session) : openStep({ ...session.position, step }),
    );
    show(
      // Any other action than a step's own would make the lesson's text untrue.
      withoutControl(session.cluster),
      <RehearsedWording.Provider value={wording}>
        <LessonPage session={session} actions={actions} />
      </RehearsedWording.Provider>,
      [...Object.values(actions), chooseByKey],
    );
    cleanUps.push(
      effect(() => {
        history.replaceState(
          null,
          '',
          formatRoute('lesson', { lesson: entry.id, ...session.position, plan }),
        );
        // Merely opening a lesson at its first step must not discard the step that the learner reached earlier.
        if (session.position.step > 1 || position !== route)
          saveBookmark({ lesson: entry.id, ...session.position });
      }),
    );
  };

  const openFreePlay = async (session: LessonSession): Promise<void> => {
    const cluster = await startFreePlay(session);
    const back: Action = {
      label: () => playerText.value.back,
      shortcut: previousStepShortcut,
      perform: () => openStep(session.position),
    };
    const startOver: Action = {
      label: () => playerText.value.startOver,
      perform: () => openFreePlay(session),
    };
    const nextLink = wording === undefined ? <NextLink after={`lesson:${entry.id}`} /> : <BackToPlanLink />;
    const places = findLessonPlaces(session);
    show(cluster, <FreePlayPage {...{ entry, places, back, startOver, nextLink }} />, [back, togglePause]);
    cleanUps.push(runInRealTime(browserScheduler, (ms) => cluster.advance(ms)));
    history.replaceState(null, '', formatRoute('freePlay', { lesson: entry.id, plan }));
  };

  if (route.page === 'lesson') await openStep(route);
  else await openFreePlay(await replay({ step: lastStep, choices: {} }));
}

function BackToPlanLink() {
  return (
    <a class="button main" href={formatRoute('contents', {})}>
      {playerText.value.backToPlan}
    </a>
  );
}
