import { signal } from '@preact/signals';
import type { RoomSignals } from '../room/index.js';
import { loadedReducers } from '../stores/view-store.js';
import { strings } from '../strings/index.js';
import { preloadLanguages } from '../ui/text/language.js';

const loaded = signal<typeof import('./run-screens.js') | 'missing' | null>(null);

/**
 * Lazily imports the screens that show a running protocol. Keep this a separate function: if it is inlined,
 * Vite loads the styles outside the caller's error handler.
 */
const runScreens = () => import('./run-screens.js');

/**
 * Loads the lazy chunk with the components that `RunScreen` renders. Call it as soon as a tab joins a room,
 * because the server may be offline by the time they are needed.
 */
export function loadRunScreens(room: RoomSignals | null): void {
  runScreens().then(
    (screens) => {
      if (room !== null) screens.enableRedaction(() => room.info.value?.hiddenWords);
      loadedReducers.value = screens.reducers;
      loaded.value = screens;
      preloadRemainingChunks();
    },
    (cause: unknown) => {
      console.warn('The screens of a run could not be loaded:', cause);
      loaded.value = 'missing';
    },
  );
}

/** Preloads the chunks that a tab may first need after the server has gone offline. */
function preloadRemainingChunks(): void {
  Promise.all([preloadLanguages(), import('../ui/qr-drawing.js')]).catch((cause: unknown) =>
    console.warn('Some parts of the page could not be loaded:', cause),
  );
}

const componentNames = {
  cluster: 'ClusterView',
  'my-node': 'MyNodeScreen',
  evidence: 'EvidenceList',
  poll: 'PollPage',
  'poll-bar': 'PollBar',
  'poll-resolver': 'PollResolver',
  'new-poll': 'NewPollForm',
  projector: 'ProjectorView',
  challenge: 'ChallengePage',
  keys: 'ShortcutList',
  refused: 'RejectedUpdatesList',
  'playground-setup': 'PlaygroundSetup',
  notices: 'RoomNotices',
  permissions: 'PermissionsEditor',
  start: 'StartPanel',
  groups: 'GroupPreview',
  mesh: 'MeshDiagram',
  replays: 'ProjectorReplaySync',
} as const;

/** Renders a lazily loaded screen or component, or a placeholder until its chunk has loaded. */
export function RunScreen(props: { readonly view: keyof typeof componentNames }) {
  const screens = loaded.value;
  const text = strings.value;
  const isPanel = props.view === 'start';
  const Wrapper = isPanel ? 'section' : 'main';
  if (screens === null || screens === 'missing')
    // Smaller components render nothing, because the enclosing screen shows the loading message.
    return ['notices', 'permissions', 'playground-setup', 'replays', 'groups', 'mesh'].includes(
      props.view,
    ) ? null : (
      <Wrapper class={isPanel ? 'panel start' : 'home'}>
        <p class="intro" role={screens === null ? 'status' : 'alert'}>
          {/* There is no retry, because browsers cache a failed import until the page is reloaded. */}
          {screens === null ? text.home.working : text.views.notLoaded}
        </p>
      </Wrapper>
    );
  const Shown = screens[componentNames[props.view]];
  return <Shown />;
}
