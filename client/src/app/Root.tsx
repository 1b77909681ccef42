import { useEffect } from 'preact/hooks';
import { usesRelay } from '../api/link-path.js';
import type { App, AppError } from '../screens/app.js';
import { HomePage } from '../screens/home/HomePage.js';
import { Lobby } from '../screens/lobby/Lobby.js';
import { NodeFailureNotice } from '../screens/parts/NodeFailureNotice.js';
import { ReopenedRoomPrompt } from '../screens/parts/ReopenedRoomPrompt.js';
import { PreferenceButtons, TopBar } from '../screens/parts/TopBar.js';
import { type Screen, ScreenProvider, useScreen } from '../screens/screen.js';
import { formatDateTime, language, strings } from '../strings/index.js';
import { Button } from '../ui/Button.js';
import { keepScreenAwake } from '../ui/keep-awake.js';
import { loadFonts } from '../ui/mount-page.js';
import { Overlay } from '../ui/Overlay.js';
import { loadRunScreens, RunScreen } from './RunScreen.js';

/** The root component of the application. */
export function Root(props: { readonly screen: Screen }) {
  const { screen } = props;
  const isWrongHost = screen.app.room.value?.hostMismatch ?? false;
  const isRoom = screen.app.page.value === 'room' && !isWrongHost;
  const isChallenge = screen.app.playground?.challenge?.value != null;
  const shown = isChallenge
    ? 'challenge'
    : isRoom
      ? screen.view.value
      : isWrongHost
        ? 'error'
        : screen.app.page.value;
  useEffect(() => {
    document.documentElement.dataset['screen'] = shown;
  }, [shown]);
  useEffect(() => {
    if (!isRoom) return;
    loadRunScreens(screen.app.room);
    void keepScreenAwake();
  }, [isRoom]);
  const isJoining = screen.app.page.value === 'joining';
  useEffect(() => {
    if (!isJoining) loadFonts();
  }, [isJoining]);
  const isProjector = screen.isProjector && isRoom;
  useEffect(() => {
    document.documentElement.classList.toggle('projected', isProjector);
  }, [isProjector]);
  return (
    <ScreenProvider value={screen}>
      {isRoom ? (
        !isProjector && !isChallenge && <TopBar />
      ) : (
        <header class="bar">
          <span class="brand">Quorate</span>
          <span class="muted">{strings.value.tagline}</span>
          <span class="space" />
          <PreferenceButtons />
        </header>
      )}
      <NoticeLine app={screen.app} />
      {isRoom && <RunScreen view="notices" />}
      {isProjector && <RunScreen view="replays" />}
      {isRoom && <SignalingNotice app={screen.app} />}
      {isRoom && <ReopenedRoomPrompt />}
      {isRoom && <NodeFailureNotice />}
      {isWrongHost && screen.app.page.value === 'room' ? <WrongHostPage /> : <Page app={screen.app} />}
      {isRoom && screen.poll.value?.phase === 'closed' && screen.isPollOwner && (
        <RunScreen view="poll-resolver" />
      )}
      <Overlay />
    </ScreenProvider>
  );
}

function NoticeLine(props: { readonly app: App }) {
  const notice = props.app.notice.value;
  if (notice === null) return null;
  return (
    <p class="error notice" role="alert">
      {strings.value.notices[notice]}
    </p>
  );
}

function SignalingNotice(props: { readonly app: App }) {
  const room = props.app.room.value;
  if (room?.signalingEnabled !== false) return null;
  return (
    <p class="notice info" role="status">
      {strings.value.signaling[usesRelay(room.tabs) ? 'stillRelays' : 'stopped']}
    </p>
  );
}

function Page(props: { readonly app: App }) {
  const screen = useScreen();
  const view = screen.view.value;
  switch (props.app.page.value) {
    case 'home':
      return <HomePage />;
    case 'joining':
      return <Joining />;
    case 'error':
      return <ProblemPage />;
    case 'room':
      if (screen.app.playground?.challenge?.value != null) return <RunScreen view="challenge" />;
      if (screen.isPollFullScreen) return <RunScreen view="poll" />;
      if (screen.isProjector) return <RunScreen view="projector" />;
      if (view !== 'lobby') return <RunScreen view={view} />;
      return (
        <>
          {screen.isPollOwner && <RunScreen view="poll-bar" />}
          <Lobby />
        </>
      );
  }
}

/**
 * The error page for when the server connects this tab to a room whose host differs from the one in the
 * invitation link.
 */
function WrongHostPage() {
  const screen = useScreen();
  const text = strings.value.control;
  return (
    <main class="home">
      <h1>{text.hostMismatch}</h1>
      <p class="intro" role="alert">
        {text.hostMismatchText(screen.app.room.value?.code ?? '')}
      </p>
      <p class="muted">{text.hostMismatchAdvice}</p>
      <div>
        <Button kind="main" onClick={() => screen.act(() => screen.app.leave())}>
          {strings.value.bar.leave}
        </Button>
      </div>
    </main>
  );
}

function Joining() {
  const screen = useScreen();
  const { app } = screen;
  const text = strings.value.joining;
  return (
    <main class="home">
      <h1>{text.title}</h1>
      <p class="intro" role="status">
        {app.progress.value ?? strings.value.home.working}
      </p>
      <div>
        <Button onClick={() => screen.act(() => app.leave())}>{text.leave}</Button>
      </div>
    </main>
  );
}

function ProblemPage() {
  const { app } = useScreen();
  const text = strings.value;
  const problem = app.problem.value;
  // The URL still holds the room code, so the home page can offer it for correction.
  const asked = problem?.code === 'unknown-room' ? new URLSearchParams(location.search).get('room') : null;
  // An ended room cannot be rejoined, so offer to open a new one under the name in the URL.
  const isOver = problem?.code === 'ended';
  const name = isOver ? new URLSearchParams(location.search).get('name') : null;
  const isRemoved = problem?.code === 'removed';
  return (
    <main class="home">
      <h1>{problem === null ? text.problem.title : headingOf(problem)}</h1>
      {problem !== null && (
        <>
          <p class="intro" role="alert">
            {text.errors[problem.code]}
          </p>
          <ProblemDetail problem={problem} asked={asked} />
        </>
      )}
      <div class="buttons">
        {name !== null && (
          <a class="button main" href={`?${new URLSearchParams({ host: '1', name })}`}>
            {text.problem.openNew}
          </a>
        )}
        {isRemoved && (
          <a class="button main" href={`./${location.search}`}>
            {text.problem.retry}
          </a>
        )}
        <a
          class={name === null && !isRemoved ? 'button main' : 'button'}
          href={asked === null ? './' : `?room=${encodeURIComponent(asked)}`}
        >
          {text.problem.home}
        </a>
      </div>
    </main>
  );
}

/**
 * Returns the heading of the error page. If the host ended the room or removed this tab, the heading does not
 * call that a failure.
 */
function headingOf({ code }: AppError): string {
  const text = strings.value.problem;
  return code === 'ended' || code === 'removed' ? text.closedTitles[code] : text.title;
}

/**
 * Shows the detail that suits an error, such as the time at which the room ended or the room code that was
 * not found.
 */
function ProblemDetail(props: { readonly problem: AppError; readonly asked: string | null }) {
  const text = strings.value;
  const { problem, asked } = props;
  if (problem.atMs !== undefined && problem.atMs !== null)
    return <p class="muted">{text.problem.endedAt(formatDateTime(problem.atMs))}</p>;
  if (asked !== null) return <p class="muted">{text.problem.typed(asked)}</p>;
  const addsDetail =
    language.value === 'en' && problem.message !== '' && problem.message !== text.errors[problem.code];
  return addsDetail ? <p class="muted">{problem.message}</p> : null;
}
