import { effect } from '@preact/signals';
import { chooseByKey, createLessonActions } from '../activities/lesson/actions.js';
import type { CourseEntry } from '../activities/lesson/lesson.js';
import { type LessonPosition, LessonSession } from '../activities/lesson/lesson-session.js';
import { playerText } from '../activities/lesson/text.js';
import { LessonPage } from '../activities/lesson/views/LessonPage.js';
import { RehearsedWording } from '../activities/lesson/wording.js';
import { saveBookmark } from '../activities/progress.js';
import { findPlannedWording } from '../classroom/plans/plan.js';
import { withoutControl } from '../cluster/cluster.js';
import { formatRoute, type RouteParams } from '../ui/platform/routes.js';
import { restoreLanguage } from '../ui/text/language.js';
import { createStores } from '../workbench/stores/index.js';
import { NextLink } from './contents/NextLink.js';
import { mountCluster } from './mount.js';

/** Replays a whole lesson, and replaces the page with the playground in the lesson's final state. */
export async function openLessonInPlayground(entry: CourseEntry): Promise<void> {
  await restoreLanguage();
  const session = new LessonSession(entry);
  await session.replayTo({ step: Number.POSITIVE_INFINITY, choices: {} });
  location.replace(session.formatPlaygroundLink());
}

/** Shows a lesson in a simulated cluster, and keeps the learner's position in the URL and in a bookmark. */
export async function startLesson(
  entry: CourseEntry,
  first: LessonPosition & Pick<RouteParams<'lesson'>, 'plan'>,
  element: Element,
): Promise<void> {
  // The lesson's example commands depend on the language.
  await restoreLanguage();
  const wording = findPlannedWording(entry.id, first.plan);
  let close = (): void => undefined;
  const open = async (position: LessonPosition): Promise<void> => {
    const session = new LessonSession(entry);
    // An action by the learner would make the lesson's text untrue, so the screens can only observe.
    const stores = createStores({ cluster: withoutControl(session.cluster), room: null, connection: null });
    await session.replayTo(position);
    const actions = createLessonActions(session, () =>
      open({ ...session.position, step: session.position.step - 1 }),
    );
    close();
    const unmount = mountCluster(stores, element, {
      page: {
        name: 'lesson',
        content: (
          <RehearsedWording.Provider value={wording}>
            <LessonPage
              session={session}
              actions={actions}
              nextLink={
                wording === undefined ? <NextLink after={`lesson:${entry.id}`} /> : <BackToPlanLink />
              }
            />
          </RehearsedWording.Provider>
        ),
      },
      actions: [...Object.values(actions), chooseByKey],
    });
    const stopSavingPosition = effect(() => {
      history.replaceState(
        null,
        '',
        formatRoute('lesson', { lesson: entry.id, ...session.position, plan: first.plan }),
      );
      // Merely opening a lesson at its first step must not discard the step that the learner reached earlier.
      if (session.position.step > 1 || position !== first)
        saveBookmark({ lesson: entry.id, ...session.position });
    });
    close = () => {
      stopSavingPosition();
      unmount();
    };
  };
  await open(first);
}

function BackToPlanLink() {
  return (
    <a class="button main" href={formatRoute('contents', {})}>
      {playerText.value.backToPlan}
    </a>
  );
}
