import type { AnyProtocol } from '@quorate/shared/core';
import { h } from 'preact';
import {
  parseLessonPosition,
  parsePlaygroundRoute,
  parseQuizRoute,
  type QuizRoute,
} from '../activities/routes.js';
import { readPlaygroundScript } from '../browser/drafts.js';
import { requireControl } from '../cluster/cluster.js';
import { createSimulationApi } from '../cluster/simulated/script-api.js';
import { findLab, findLesson, findQuiz } from '../course/curriculum.js';
import { Playground } from '../features/playground/playground.js';
import {
  defaultTabCount,
  hasRunSavedFromClass,
  isIncompatibleLink,
} from '../features/playground/playground-url.js';
import { createReplayProgressBar } from '../features/playground/replay-progress.js';
import { branchesText } from '../features/playground/text.js';
import { findMismatchedVersionParam } from '../features/playground/url-version.js';
import { homeText } from '../screens/home/text.js';
import { chooseOptions, chooseProtocol } from '../screens/lobby/protocol-choice.js';
import { startRunAndShowCluster } from '../screens/lobby/StartPanel.js';
import { loadFonts, mountPage } from '../ui/mount-page.js';
import { onFileDropped } from '../ui/platform/file-drop.js';
import { formatEditorUrl } from '../ui/platform/page-urls.js';
import { restoreLanguage } from '../ui/text/language.js';
import { ContentsPage } from './contents/ContentsPage.js';
import { NextLink } from './contents/NextLink.js';
import { mountCluster } from './mount.js';
import { mountRecordingViewer } from './mount-recording.js';
import { startLab } from './start-lab.js';
import { openLessonInPlayground, startLesson } from './start-lesson.js';

/*
 * Entry point of the standalone page, which needs no server or other tabs. It shows the table of contents,
 * runs the lessons, the playground, labs and quizzes, and displays recorded runs.
 */

const root = document.getElementById('app');
if (root === null) throw new Error('the page has no #app element');
root.replaceChildren();
const params = new URLSearchParams(location.search);

async function startPlaygroundOrShowContents(element: Element): Promise<void> {
  handleDroppedFiles(element);
  if (hasRunSavedFromClass(location.hash)) {
    await restoreLanguage();
    element.before(notice(branchesText.peek().savedFromClass));
  }
  const address = parsePlaygroundRoute(location.search);
  if (address === null) return showContents(element);
  // The user has edited the fragment, for example by pasting the complete version of a truncated link.
  addEventListener('hashchange', () => location.reload());
  return startPlayground(address.tabs, element);
}

function showContents(element: Element): void {
  // A lesson or lab that exists would have been opened instead.
  const unknownId = params.get('lesson') || params.get('lab') || params.get('quiz') || null;
  loadFonts();
  mountPage(
    h(ContentsPage, { unknownId, isChallengeLink: params.has('challenge') || params.has('grade') }),
    element,
  );
}

async function startPlayground(nodeCount: number, element: Element): Promise<void> {
  await restoreLanguage();
  // Show a notice first, because replaying a long run takes a while.
  const textContent = homeText.peek().working;
  element.replaceChildren(Object.assign(document.createElement('p'), { className: 'notice', textContent }));
  const assignment = params.get('play');
  let customProtocol: AnyProtocol | undefined;
  if (assignment !== null) {
    // A link carries no code, and cannot start a draft for which the user has not pressed Play.
    const script = readPlaygroundScript(assignment);
    if (script === null) return location.replace(formatEditorUrl({ assignment }));
    customProtocol = await chooseDraft(assignment, script);
  }
  let unmount = (): void => element.replaceChildren();
  const playground: Playground = new Playground({
    nodeCount,
    customProtocol,
    onProgress: createReplayProgressBar(document.body),
    show: (stores, cluster) => {
      unmount();
      unmount = mountCluster(stores, element, { playground });
      Object.assign(window, { quorate: createSimulationApi(cluster) });
    },
  });
  const isIntact = await playground.enter();
  if (!isIntact) element.before(notice(branchesText.peek().damaged));
  const { stores } = playground;
  if (assignment !== null && stores.cluster.rewind?.branches.peek().length === 0)
    await startRunAndShowCluster(stores, (choice) => requireControl(stores.cluster).start(choice));
}

/** Loads the user's draft of an assignment, and selects it for the playground's next run. */
async function chooseDraft(assignment: string, script: string) {
  const { loadDraftProtocol } = await import('../features/playground/draft-protocol.js');
  chooseProtocol('custom');
  chooseOptions('custom', { assignment });
  return loadDraftProtocol(assignment, script);
}

async function showFigure(element: Element): Promise<void> {
  try {
    const assignment = params.get('play') ?? '';
    const script = assignment === '' ? null : readPlaygroundScript(assignment);
    const { startFigure } = await import('./start-figure.js');
    await startFigure(element, script === null ? undefined : await chooseDraft(assignment, script));
  } catch (error) {
    // The export dialog may be waiting for an image.
    parent.postMessage('failed', '*');
    throw error;
  }
}

async function startQuiz(first: QuizRoute, element: Element): Promise<void> {
  const found = findQuiz(first.quiz);
  if (found === undefined) return showContents(element);
  const { QuizPage } = await import('../activities/quiz/views/QuizPage.js');
  loadFonts();
  mountPage(
    h(QuizPage, { ...found, first, nextLink: h(NextLink, { after: `quiz:${first.quiz}` }) }),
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
  const { LocalRecordingLoader } = await import('../features/recordings/recording-loader.js');
  return new LocalRecordingLoader();
}

/** Creates an alert to display above the page. */
function notice(text = ''): HTMLElement {
  const alert = document.createElement('p');
  alert.className = 'error notice';
  alert.setAttribute('role', 'alert');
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
const isRecorded = quizRoute === null && ['seed', 'recording'].some((name) => params.has(name));

async function show(element: Element): Promise<void> {
  // In other builds, the editor is a page of its own, and the bundler removes this branch.
  if (import.meta.env.MODE === 'file' && params.has('assignment'))
    return (await import('../features/editor/mount.js')).mountEditor(element);
  if (params.has('figure')) return showFigure(element);
  if (isIncompatibleLink(location.search, location.hash)) {
    await restoreLanguage();
    element.before(notice(branchesText.peek().otherFormat));
    history.replaceState(null, '', `?tabs=${defaultTabCount}`);
    return startPlaygroundOrShowContents(element);
  }
  const other = isRecorded ? null : findMismatchedVersionParam(location.search);
  if (other !== null) {
    await restoreLanguage();
    element.before(notice(branchesText.peek().otherVersion(other)));
  }
  const labId = params.get('lab');
  const lab = findLab(labId);
  if (labId !== null && lab !== undefined) return startLab(labId, lab, Number(params.get('round')), element);
  const lesson = findLesson(params.get('lesson'));
  if (lesson !== undefined && params.get('open') === 'playground') return openLessonInPlayground(lesson);
  if (lesson !== undefined) return startLesson(lesson, parseLessonPosition(location.search), element);
  if (quizRoute !== null) return startQuiz(quizRoute, element);
  return isRecorded ? showRecorded(element) : startPlaygroundOrShowContents(element);
}

show(root).catch(showFailure);
