import type { TraceEvent } from '@quorate/shared/trace';
import { useEffect, useRef } from 'preact/hooks';
import { isolated, runStrings } from '../../strings/index.js';
import type { ExerciseLab, Exercising } from '../app.js';
import { labAt } from '../model/clock.js';
import { Button } from '../parts/Button.js';
import { Sentence } from '../parts/Sentence.js';
import { Tabs } from '../parts/Tabs.js';
import { Preferences } from '../parts/TopBar.js';
import { useScreen } from '../screen.js';
import { Cluster } from '../stage/Cluster.js';
import { Leases } from '../stage/Leases.js';
import { Shown as Record } from '../stage/Record.js';
import { Answers } from './Answers.js';
import { HandIn } from './HandIn.js';
import { Heard } from './Heard.js';
import { Hint } from './Hint.js';
import { Player } from './Player.js';

/**
 * The time span of the lease chart in cluster ms, enough for a few moves. Longer leases extend beyond the
 * chart.
 */
const leasesMs = 4_800;

/** The page of a challenge: its goal, the cluster diagram and up to four moves. */
export function Exercise() {
  const { lab } = useScreen().app;
  if (lab === null || lab.exercise === null) return null;
  const exercise = lab.exercise.value;
  return exercise === null ? null : <Shown lab={lab} exercise={exercise} />;
}

type Props = { readonly lab: ExerciseLab; readonly exercise: Exercising };

function Shown({ lab, exercise }: Props) {
  const screen = useScreen();
  const text = runStrings.value.exercises;
  const words = text.all[exercise.name];
  const cast = exercise.cast.map((id) => isolated(screen.nameOf(id)));
  useEffect(() => {
    if (exercise.isPlaying) screen.goToNow();
  }, [exercise.isPlaying]);
  if (words === undefined) return null;
  const off = exercise.isPlaying ? text.plays : null;
  const answers = lab.answers?.value ?? null;
  return (
    <>
      <header class="bar">
        <span class="brand">Quorate</span>
        <Tabs
          label={text.title}
          of={exercise.all.map((name, i) => [name, String(i + 1)])}
          shown={answers === null ? exercise.name : ''}
          show={(name) => screen.act(() => lab.open(name))}
          arePages
        />
        <span class="space" />
        {import.meta.env.MODE !== 'file' && (
          <a
            class="button"
            href="../file/alone/index.html"
            download="quorate-alone.html"
            title={text.saveTitle}
          >
            {text.save}
          </a>
        )}
        <Button title={runStrings.value.beNode.buttonTitle} onClick={() => screen.act(() => lab.beNode())}>
          {runStrings.value.beNode.title}
        </Button>
        <Button title={text.freePlayTitle} onClick={() => screen.act(() => lab.playFreely())}>
          {text.freePlay}
        </Button>
        <Preferences />
      </header>
      {answers === null ? (
        <main class="exercise">
          <section class="exercise-goal" aria-label={text.goal}>
            <h1>
              <Sentence text={words.goal(cast)} />
            </h1>
            <p>
              <Sentence text={words.now(cast)} />
            </p>
            <Player lab={lab} />
          </section>
          <Cluster />
          <section class="panel exercise-moves" aria-label={text.moves}>
            {exercise.moves.map((move, i) => (
              <Button key={move} off={off} onClick={() => screen.act(() => lab.press(i))}>
                <span>
                  <Sentence text={words.moves[move]?.(cast) ?? move} />
                </span>
                <kbd>{i + 1}</kbd>
              </Button>
            ))}
            <Outcome {...{ lab, exercise, cast }} />
            <div class="exercise-record">{exercise.shows !== 'heard' && <Record />}</div>
            <ol class="exercise-done" aria-label={text.done}>
              {exercise.done.map((move, i) => (
                <li key={i}>
                  <kbd>{move + 1}</kbd>
                </li>
              ))}
            </ol>
            <div class="buttons">
              <Button
                off={exercise.done.length === 0 ? text.nothingDone : off}
                onClick={() => screen.act(() => lab.undo())}
              >
                {text.undo} <kbd>Z</kbd>
              </Button>
              <Button
                off={exercise.done.length === 0 ? text.nothingDone : off}
                onClick={() => screen.act(() => lab.again())}
              >
                {text.again}
              </Button>
            </div>
          </section>
          {exercise.shows === 'leases' && <Leases spanMaxMs={leasesMs} />}
          {exercise.shows === 'heard' && <Heard />}
        </main>
      ) : (
        <Answers table={answers} onPaste={(pasted) => screen.act(() => lab.readAnswers(pasted))} />
      )}
    </>
  );
}

/** Shows whether the challenge is solved or failed, and why. */
function Outcome({ lab, exercise, cast }: Props & { readonly cast: readonly string[] }) {
  const screen = useScreen();
  const text = runStrings.value.exercises;
  const words = text.all[exercise.name];
  const { is, because, turn } = exercise.verdict;
  const others = turn?.nodes.map((id) => isolated(screen.nameOf(id))) ?? [];
  const why = because === null ? '' : (words?.because[because]?.(cast, others) ?? '');
  const next = exercise.all[exercise.all.indexOf(exercise.name) + 1];
  const failures = exercise.tries - (is === 'lost' ? 0 : 1);
  const verdict = useRef<HTMLDivElement>(null);
  const isTold = !exercise.isPlaying && because !== null;
  // On a phone the verdict is below the moves and may be off screen.
  useEffect(() => {
    if (isTold) verdict.current?.scrollIntoView({ block: 'nearest' });
  }, [isTold, exercise.verdict]);
  return (
    <div class="exercise-verdict" role="status" ref={verdict}>
      {exercise.isPlaying ? (
        <p class="soft">{text.plays}</p>
      ) : (
        <>
          {is === 'solved' && <p class="solved">{text.solved}</p>}
          <p>
            <Sentence text={is === 'lost' ? `${why} ${text.lost}` : why} />
          </p>
          {turn !== undefined && <Turn event={turn.event} />}
          {is === 'solved' && next !== undefined && (
            <Button kind="main" onClick={() => screen.act(() => lab.open(next))}>
              {text.next}
            </Button>
          )}
          {is === 'solved' && <HandIn lab={lab} />}
        </>
      )}
      {is !== 'solved' && (
        <Hint text={words?.hint(cast) ?? ''} failures={failures} moves={exercise.done.length} />
      )}
    </div>
  );
}

/** Maximum delay between an event and the node's report of its new state, in ms. */
const toldWithinMs = 50;

/**
 * A replay covers enough cluster time for a few round trips, and stretches it over several seconds of real
 * time.
 */
const ledToMs = 100;
const replayMs = 5_000;

/** A button that replays the lead-up to the event that decided the challenge, or returns to the live view. */
function Turn({ event }: { readonly event: TraceEvent }) {
  const screen = useScreen();
  const { past, panels } = screen.store;
  if (past.shown.value !== null)
    return <Button onClick={() => screen.goToNow()}>{runStrings.value.safety.toNow}</Button>;
  const goThere = (): void => {
    const numberOf = ({ node, life, seq }: TraceEvent): string => `${node} ${life} ${seq}`;
    const heard = past.heard.find(({ what }) => 'event' in what && numberOf(what.event) === numberOf(event));
    if (heard === undefined) return;
    const toMs = labAt(panels.peek().clock, heard.localMs + toldWithinMs);
    screen.replay({ fromMs: toMs - ledToMs, toMs, forMs: replayMs });
  };
  return <Button onClick={goThere}>{runStrings.value.exercises.showTurn}</Button>;
}
