import { electionOf, type Goal, placeOfSetback, replayOf, type Setback } from '../../story/index.js';
import { isolated, quoted, runStrings } from '../../strings/index.js';
import type { HomeworkDesk } from '../app.js';
import { labAt } from '../model/clock.js';
import { Button } from '../parts/Button.js';
import { Sentence } from '../parts/Sentence.js';
import { type Screen, useScreen } from '../screen.js';
import { Answers } from './Answers.js';
import { HandIn } from './HandIn.js';
import { Hint } from './Hint.js';
import { Player } from './Player.js';

/** What a teacher has set to be brought about in a class of one. */
export function Homework() {
  const screen = useScreen();
  const text = runStrings.value.home;
  const desk = useDesk();
  if (desk === null) return null;
  const standing = desk.standing.value;
  return (
    <div class="homework">
      <div class="homework-goal">
        <p>
          {text.homework}:{' '}
          <strong>
            <Sentence text={goalText(desk.goal, screen)} />
          </strong>
        </p>
        {desk.note !== '' && <p class="homework-note">{desk.note}</p>}
      </div>
      {standing !== 'reached' && (
        <>
          <Player lab={desk} />
          <Button
            kind="quiet"
            title={runStrings.value.exercises.answersTitle}
            onClick={() => {
              screen.overlay.value = 'answers';
            }}
          >
            {text.forTeachers}
          </Button>
        </>
      )}
      <Outcome desk={desk} />
      {standing === 'reached' && <HandIn lab={desk} isOpen />}
    </div>
  );
}

/** That it is solved, or what has prevented that. */
function Outcome({ desk }: { readonly desk: HomeworkDesk }) {
  const screen = useScreen();
  const { lab } = screen.app;
  const { home, exercises } = runStrings.value;
  const [{ goal }, standing, setback] = [desk, desk.standing.value, desk.setback.value];
  const election = electionOf(screen.app.status.value.protocol);
  const name = (id: string): string => isolated(screen.nameOf(id));
  const why = (of: Setback): string => {
    if (of.kind === 'luck') return home.because.luck(name(of.node), name(of.rival));
    if (of.kind === 'leads') return home.because[election](name(of.node));
    return `${home.because[of.kind](quoted(of.word.text))} ${home.lost}`;
  };
  // It changes with all that is done.
  if (lab?.exercise === null) void lab.branches.value;
  const moves = lab?.exercise === null ? lab.done().length : 0;
  return (
    <div class="homework-outcome" role="status">
      {standing === 'reached' && <p class="solved">{exercises.solved}</p>}
      {standing !== 'reached' && setback !== null && (
        <>
          <p>
            <Sentence text={why(setback)} />
          </p>
          <ShowHow setback={setback} />
        </>
      )}
      {standing !== 'reached' && (
        <Hint
          text={
            goal.kind === 'leads'
              ? home.hints[election](name(goal.node))
              : home.hints[goal.kind](quoted(goal.word))
          }
          failures={desk.failures.value}
          moves={moves}
        />
      )}
      {(moves > 0 || setback !== null) && (
        <Button kind="quiet" onClick={() => desk.again()}>
          {exercises.again}
        </Button>
      )}
    </div>
  );
}

/** Shows once more what has led to it. From there the class can go on in another way. */
function ShowHow({ setback }: { readonly setback: Setback }) {
  const screen = useScreen();
  const { story, clock } = screen.store.now.value;
  const replay = replayOf(story.moments, placeOfSetback(story.moments, setback), clock.pace);
  const { lab } = screen.app;
  if (replay === null || lab?.exercise !== null) return null;
  const show = (): void => {
    // What was before, in class, nobody can change.
    screen.replay({ ...replay, fromMs: Math.max(replay.fromMs, labAt(clock, lab.beganMs())) });
    // On a phone the picture stands below the screen's end.
    document.querySelector('.arena')?.scrollIntoView({ block: 'nearest' });
  };
  return <Button onClick={show}>{runStrings.value.exercises.showTurn}</Button>;
}

/** What has come back of it. */
export function HomeworkAnswers() {
  const desk = useDesk();
  return desk === null ? null : <Answers lab={desk} answers={desk.answers.value ?? []} />;
}

function useDesk(): HomeworkDesk | null {
  const { lab } = useScreen().app;
  return lab?.exercise === null ? lab.homework : null;
}

export function goalText(goal: Goal, screen: Screen): string {
  const text = runStrings.value.home.goals;
  return goal.kind === 'leads'
    ? text.leads(isolated(screen.nameOf(goal.node)))
    : text[goal.kind](quoted(goal.word));
}
