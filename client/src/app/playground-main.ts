import { restoreLanguage, runStrings, strings } from '../strings/index.js';
import {
  type App,
  mountApp,
  mountQuiz,
  mountRecordingViewer,
  onFileDropped,
  type QuizState,
} from './index.js';
import { ChallengeApp } from './live/challenge-app.js';
import { Playground } from './live/playground.js';
import {
  defaultTabCount,
  findRemovedFeatureUsedByLink,
  formatQuizQuery,
  initialPlaygroundState,
  isIncompatibleLink,
  parsePlaygroundHash,
  parsePlaygroundRoute,
  parseQuizRoute,
} from './live/playground-url.js';
import { createReplayProgressBar } from './live/replay-progress.js';
import { createSimulatedRoomWithNamedTab } from './live/simulated-app.js';
import { addVersionParam, findMismatchedVersionParam } from './live/url-version.js';

/*
 * Entry point of the standalone page, which needs no server or other tabs. It runs the playground, challenges
 * and quizzes, and displays recorded runs.
 */

const root = document.getElementById('app');
if (root === null) throw new Error('the page has no #app element');
root.replaceChildren();
const params = new URLSearchParams(location.search);

async function startChallengeOrPlayground(element: Element): Promise<void> {
  handleDroppedFiles(element);
  let unmount = (): void => element.replaceChildren();
  const show = (app: App): void => {
    unmount();
    unmount = mountApp(app, element);
    Object.assign(window, { quorate: app.quorate });
  };
  // The user has edited the fragment, for example by pasting the complete version of a truncated link.
  addEventListener('hashchange', () => location.reload());
  const removed = findRemovedFeatureUsedByLink(location.hash);
  if (removed !== null) {
    await restoreLanguage();
    element.before(notice(runStrings.peek().branches.removed[removed]));
  }
  const address = parsePlaygroundRoute(location.search);
  if (!('tabs' in address)) {
    const app = new ChallengeApp(address);
    show(app);
    return app.enter();
  }
  return startPlayground(address.tabs, show);
}

async function startPlayground(tabs: number, show: (app: App) => void): Promise<void> {
  const shown = parsePlaygroundHash(location.hash);
  await restoreLanguage();
  if (shown === null) {
    root?.before(notice(runStrings.peek().branches.damaged));
    // Reset the fragment, because the screen that it names would be empty.
    history.replaceState(null, '', '#');
  }
  // Show a notice first, because replaying a large room or a long run takes a while.
  const textContent = strings.peek().home.working;
  root?.replaceChildren(Object.assign(document.createElement('p'), { className: 'notice', textContent }));
  await new Promise((resolve) => setTimeout(resolve));
  const createRoom = () => createSimulatedRoomWithNamedTab('Kim', 0, tabs, true);
  await new Playground(tabs, createRoom, show, createReplayProgressBar(document.body)).enter(
    shown ?? initialPlaygroundState,
    history.state,
  );
}

/** Mounts the quiz. The simulator is loaded lazily while the learner reads the introduction. */
function startQuiz(first: QuizState, element: Element): void {
  mountQuiz(
    {
      first,
      play: async ({ protocol, seed }) =>
        (await import('../lessons/quiz/index.js')).generateQuiz(protocol, seed),
      updateUrl: (run) => history.replaceState(null, '', addVersionParam(formatQuizQuery(run))),
    },
    element,
  );
}

async function showRecorded(element: Element): Promise<void> {
  const runs = await recordedRuns();
  mountRecordingViewer(runs, element);
  await runs.enter(params);
}

/**
 * Loads the code that displays recorded runs. It is loaded on demand because it is large and the playground
 * does not need it.
 */
async function recordedRuns() {
  const { LocalRecordingLoader } = await import('./live/recorded-runs.js');
  return new LocalRecordingLoader();
}

/** Creates an alert to display above the page. */
function notice(text = ''): HTMLElement {
  const alert = document.createElement('p');
  alert.className = 'error notice';
  alert.role = 'alert';
  alert.textContent = text;
  return alert;
}

function showFailure(error: unknown): void {
  console.error(error);
  document.body.prepend(notice(error instanceof Error ? error.message : String(error)));
}

/**
 * Opens a recording that is dropped on the page. If the file is unreadable, it shows an error and leaves the
 * playground running.
 */
function handleDroppedFiles(element: Element): void {
  const alert = notice();
  const open = async (file: File): Promise<void> => {
    alert.remove();
    const runs = await recordedRuns();
    if (await runs.open(file)) return location.reload();
    alert.textContent = runs.error.peek();
    element.before(alert);
  };
  onFileDropped((file) => {
    open(file).catch(showFailure);
  });
}

const quizRoute = parseQuizRoute(location.search);
const isRecorded = quizRoute === null && ['seed', 'scenario', 'recording'].some((name) => params.has(name));

async function show(element: Element): Promise<void> {
  if (isIncompatibleLink(location.search, location.hash)) {
    await restoreLanguage();
    element.before(notice(runStrings.peek().branches.otherFormat));
    history.replaceState(null, '', `?tabs=${defaultTabCount}`);
    return startChallengeOrPlayground(element);
  }
  const other = isRecorded ? null : findMismatchedVersionParam(location.search);
  if (other !== null) {
    await restoreLanguage();
    element.before(notice(runStrings.peek().branches.otherVersion(other)));
  }
  if (quizRoute !== null) return startQuiz(quizRoute, element);
  return isRecorded ? showRecorded(element) : startChallengeOrPlayground(element);
}

show(root).catch(showFailure);
