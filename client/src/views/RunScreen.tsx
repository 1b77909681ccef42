import { signal } from '@preact/signals';
import { loadKorean, strings } from '../strings/index.js';
import type { App } from './app.js';
import { loadedReducers } from './screens.js';

const loaded = signal<typeof import('./run-screens.js') | 'missing' | null>(null);

/** A function of its own: else Vite would have the styles fail outside of what is caught below. */
const runScreens = () => import('./run-screens.js');

/** Loads what `RunScreen` shows. A room goes on without its server, so this is for as soon as a tab is in it. */
export function loadRunScreens(room: App['room']): void {
  runScreens().then(
    (screens) => {
      screens.coverIn(room);
      loadedReducers.value = screens.reducers;
      loaded.value = screens;
      loadTheRest();
    },
    (cause: unknown) => {
      console.warn('The screens of a run could not be loaded:', cause);
      loaded.value = 'missing';
    },
  );
}

/** Preloads the chunks that a tab may first need after the server has gone offline. */
function loadTheRest(): void {
  Promise.all([loadKorean(), import('./parts/qr-drawing.js')]).catch((cause: unknown) =>
    console.warn('Some parts of the page could not be loaded:', cause),
  );
}

const shownBy = {
  stage: 'Stage',
  mine: 'MyNode',
  evidence: 'EvidenceList',
  question: 'QuestionPage',
  asked: 'AskedBar',
  answering: 'Answering',
  ask: 'AskOwn',
  wall: 'Wall',
  exercise: 'Exercise',
  keys: 'Keys',
  refused: 'RefusedList',
  size: 'ClassSize',
  notices: 'RoomNotices',
  rules: 'RulesToSet',
  start: 'StartPanel',
  groups: 'GroupPreview',
  mesh: 'Mesh',
  replays: 'Replays',
} as const;

/** A screen of what runs, or what stands above one. */
export function RunScreen(props: { readonly view: keyof typeof shownBy }) {
  const screens = loaded.value;
  const text = strings.value;
  const isPanel = props.view === 'start';
  const Around = isPanel ? 'section' : 'main';
  if (screens === null || screens === 'missing')
    // Parts of a screen leave it to the screen to say so.
    return ['notices', 'rules', 'size', 'replays', 'groups', 'mesh'].includes(props.view) ? null : (
      <Around class={isPanel ? 'panel start' : 'front'}>
        <p class="what" role={screens === null ? 'status' : 'alert'}>
          {/* Not tried again: browsers remember that an import has failed for as long as the page is there. */}
          {screens === null ? text.front.working : text.views.notLoaded}
        </p>
      </Around>
    );
  const Shown = screens[shownBy[props.view]];
  return <Shown />;
}
