import {
  beginning,
  nodeRunIn,
  nodeSearch,
  parseAloneAddress,
  removedFeatureIn,
  shownIn,
} from './live/alone-address.js';
import { ExerciseApp } from './live/exercise-app.js';
import { FreePlay } from './live/free-play.js';
import { otherMaker, signed } from './live/made-by.js';
import { showingTheWay } from './live/on-the-way.js';
import { classWith } from './live/solo-app.js';
import { restoreLanguage, runStrings, strings } from './strings/index.js';
import { type App, mount, mountNode, mountRecorded, type NodeRun, onDropped } from './views/index.js';

/*
 * Entry point of the standalone page, which needs no server or other tabs. It runs the playground, challenges
 * and quizzes, and displays recorded runs.
 */

const place = document.getElementById('app');
if (place === null) throw new Error('the page has no #app element');
place.replaceChildren();
const params = new URLSearchParams(location.search);

async function playAlone(element: Element): Promise<void> {
  openDropped(element);
  let takeAway = (): void => element.replaceChildren();
  const show = (app: App): void => {
    takeAway();
    takeAway = mount(app, element);
    Object.assign(window, { quorate: app.quorate });
  };
  // The user has edited the fragment, for example by pasting the complete version of a truncated link.
  addEventListener('hashchange', () => location.reload());
  const removed = removedFeatureIn(location.hash);
  if (removed !== null) {
    await restoreLanguage();
    element.before(notice(runStrings.peek().branches.removed[removed]));
  }
  const address = parseAloneAddress(location.search);
  if (!('tabs' in address)) {
    const app = new ExerciseApp(address);
    show(app);
    return app.enter();
  }
  return playFreely(address.tabs, show);
}

async function playFreely(tabs: number, show: (app: App) => void): Promise<void> {
  const shown = shownIn(location.hash);
  await restoreLanguage();
  if (shown === null) {
    place?.before(notice(runStrings.peek().branches.damaged));
    // Reset the fragment, because the screen that it names would be empty.
    history.replaceState(null, '', '#');
  }
  // Show a notice first, because replaying a large room or a long run takes a while.
  const textContent = strings.peek().front.working;
  place?.replaceChildren(Object.assign(document.createElement('p'), { className: 'notice', textContent }));
  await new Promise((resolve) => setTimeout(resolve));
  const begin = () => classWith('Kim', 0, tabs, true);
  await new FreePlay(tabs, begin, show, showingTheWay(document.body)).enter(
    shown ?? beginning,
    history.state,
  );
}

/** Mounts the quiz. The simulator is loaded lazily while the learner reads the introduction. */
function beNode(first: NodeRun, element: Element): void {
  mountNode(
    {
      first,
      play: async ({ protocol, seed }) => (await import('./be-node/index.js')).playStops(protocol, seed),
      showAddress: (run) => history.replaceState(null, '', signed(nodeSearch(run))),
    },
    element,
  );
}

async function showRecorded(element: Element): Promise<void> {
  const runs = await recordedRuns();
  mountRecorded(runs, element);
  await runs.enter(params);
}

/**
 * Loads the recording viewer lazily, because it includes the simulator, which the playground does not need.
 */
async function recordedRuns() {
  const { OpenedRuns } = await import('./live/recorded-runs.js');
  return new OpenedRuns();
}

/** Creates an alert to display above the page. */
function notice(text = ''): HTMLElement {
  const said = document.createElement('p');
  said.className = 'trouble notice';
  said.role = 'alert';
  said.textContent = text;
  return said;
}

function showFailure(error: unknown): void {
  console.error(error);
  document.body.prepend(notice(error instanceof Error ? error.message : String(error)));
}

/**
 * Opens a recording that is dropped on the page. If the file is unreadable, it shows an error and leaves the
 * playground running.
 */
function openDropped(element: Element): void {
  const said = notice();
  const open = async (file: File): Promise<void> => {
    said.remove();
    const runs = await recordedRuns();
    if (await runs.open(file)) return location.reload();
    said.textContent = runs.trouble.peek();
    element.before(said);
  };
  onDropped((file) => {
    open(file).catch(showFailure);
  });
}

const nodeRun = nodeRunIn(location.search);
const isRecorded = nodeRun === null && ['seed', 'scenario', 'recorded'].some((name) => params.has(name));

async function show(element: Element): Promise<void> {
  const other = isRecorded ? null : otherMaker(location.search);
  if (other !== null) {
    await restoreLanguage();
    element.before(notice(runStrings.peek().branches.otherVersion(other)));
  }
  if (nodeRun !== null) return beNode(nodeRun, element);
  return isRecorded ? showRecorded(element) : playAlone(element);
}

show(place).catch(showFailure);
