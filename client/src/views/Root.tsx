import { useEffect } from 'preact/hooks';
import { needsServer } from '../api/link-path.js';
import { language, strings, when } from '../strings/index.js';
import type { App, Problem } from './app.js';
import { Front } from './front/Front.js';
import { keepAwake } from './keep-awake.js';
import { Lobby } from './lobby/Lobby.js';
import { Button } from './parts/Button.js';
import { NodeFailureNotice } from './parts/NodeFailureNotice.js';
import { Overlay } from './parts/Overlay.js';
import { Reopened } from './parts/Reopened.js';
import { Preferences, TopBar } from './parts/TopBar.js';
import { loadRunScreens, RunScreen } from './RunScreen.js';
import { type Screen, ScreenProvider, useScreen } from './screen.js';

/**
 * Loads the web fonts. They would add 50% to what a phone downloads to join, so system fonts are used until
 * it has joined.
 */
function loadFonts(): void {
  import('./fonts.js').catch((cause: unknown) => console.warn('The fonts could not be loaded:', cause));
}

/** The root component of the application. */
export function Root(props: { readonly screen: Screen }) {
  const { screen } = props;
  const isAstray = screen.app.room.value?.astray ?? false;
  const isRoom = screen.app.page.value === 'room' && !isAstray;
  useEffect(() => {
    document.documentElement.lang = language.value;
  }, [language.value]);
  const isExercise = screen.app.lab?.exercise?.value != null;
  const shown = isExercise
    ? 'exercise'
    : isRoom
      ? screen.view.value
      : isAstray
        ? 'error'
        : screen.app.page.value;
  useEffect(() => {
    document.documentElement.dataset['screen'] = shown;
  }, [shown]);
  useEffect(() => {
    if (!isRoom) return;
    loadRunScreens(screen.app.room);
    void keepAwake();
  }, [isRoom]);
  const isJoining = screen.app.page.value === 'joining';
  useEffect(() => {
    if (!isJoining) loadFonts();
  }, [isJoining]);
  const isWall = screen.isWall && isRoom;
  useEffect(() => {
    document.documentElement.classList.toggle('projected', isWall);
  }, [isWall]);
  return (
    <ScreenProvider value={screen}>
      {isRoom ? (
        !isWall && !isExercise && <TopBar />
      ) : (
        <header class="bar">
          <span class="brand">Quorate</span>
          <span class="soft">{strings.value.tagline}</span>
          <span class="space" />
          <Preferences />
        </header>
      )}
      <NoticeLine app={screen.app} />
      {isRoom && <RunScreen view="notices" />}
      {isWall && <RunScreen view="replays" />}
      {isRoom && <IntroductionsLine app={screen.app} />}
      {isRoom && <Reopened />}
      {isRoom && <NodeFailureNotice />}
      {isAstray && screen.app.page.value === 'room' ? <Astray /> : <Page app={screen.app} />}
      {isRoom && screen.question.value?.phase === 'closed' && screen.hasAsked && (
        <RunScreen view="answering" />
      )}
      <Overlay />
    </ScreenProvider>
  );
}

function NoticeLine(props: { readonly app: App }) {
  const notice = props.app.notice.value;
  if (notice === null) return null;
  return (
    <p class="trouble notice" role="alert">
      {strings.value.notices[notice]}
    </p>
  );
}

function IntroductionsLine(props: { readonly app: App }) {
  const room = props.app.room.value;
  if (room?.introductions !== false) return null;
  return (
    <p class="notice news" role="status">
      {strings.value.introductions[needsServer(room.tabs) ? 'stillRelays' : 'stopped']}
    </p>
  );
}

function Page(props: { readonly app: App }) {
  const screen = useScreen();
  const view = screen.view.value;
  switch (props.app.page.value) {
    case 'front':
      return <Front />;
    case 'joining':
      return <Joining />;
    case 'error':
      return <ProblemPage />;
    case 'room':
      if (screen.app.lab?.exercise?.value != null) return <RunScreen view="exercise" />;
      if (screen.isAsked) return <RunScreen view="question" />;
      if (screen.isWall) return <RunScreen view="wall" />;
      if (view !== 'lobby') return <RunScreen view={view} />;
      return (
        <>
          {screen.hasAsked && <RunScreen view="asked" />}
          <Lobby />
        </>
      );
  }
}

/**
 * The error page for when the server connects this tab to a room whose host differs from the one in the
 * invitation link.
 */
function Astray() {
  const screen = useScreen();
  const text = strings.value.control;
  return (
    <main class="front">
      <h1>{text.lied}</h1>
      <p class="what" role="alert">
        {text.liedText(screen.app.room.value?.code ?? '')}
      </p>
      <p class="soft">{text.liedNext}</p>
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
    <main class="front">
      <h1>{text.title}</h1>
      <p class="what" role="status">
        {app.progress.value ?? strings.value.front.working}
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
  const isOut = problem?.code === 'removed';
  return (
    <main class="front">
      <h1>{problem === null ? text.problem.title : headingOf(problem)}</h1>
      {problem !== null && (
        <>
          <p class="what" role="alert">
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
        {isOut && (
          <a class="button main" href={`./${location.search}`}>
            {text.problem.retry}
          </a>
        )}
        <a
          class={name === null && !isOut ? 'button main' : 'button'}
          href={asked === null ? './' : `?room=${encodeURIComponent(asked)}`}
        >
          {text.problem.again}
        </a>
      </div>
    </main>
  );
}

/** Returns the heading of the error page. A deliberate ending or removal is not presented as a failure. */
function headingOf({ code }: Problem): string {
  const text = strings.value.problem;
  return code === 'ended' || code === 'removed' ? text.overTitles[code] : text.title;
}

/**
 * Shows details of an error: when the room ended, the room code that was entered, or the error's own message
 * if the UI is in English.
 */
function ProblemDetail(props: { readonly problem: Problem; readonly asked: string | null }) {
  const text = strings.value;
  const { problem, asked } = props;
  if (problem.atMs !== undefined && problem.atMs !== null)
    return <p class="soft">{text.problem.endedAt(when(problem.atMs))}</p>;
  if (asked !== null) return <p class="soft">{text.problem.typed(asked)}</p>;
  const isNews =
    language.value === 'en' && problem.message !== '' && problem.message !== text.errors[problem.code];
  return isNews ? <p class="soft">{problem.message}</p> : null;
}
