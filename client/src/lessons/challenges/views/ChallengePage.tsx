import type { TraceEvent } from '@quorate/shared/trace';
import { useEffect, useRef } from 'preact/hooks';
import { LeasesPanel } from '../../../features/leases/LeasesPanel.js';
import { playgroundSetupText } from '../../../features/playground/text.js';
import { localToClusterTime } from '../../../model/view-state/clock.js';
import { ClusterPanel } from '../../../screens/cluster/diagram/ClusterPanel.js';
import { MergedLog, NodeStates } from '../../../screens/cluster/results/ResultsPane.js';
import { safetyText } from '../../../screens/cluster/safety/text.js';
import { ContentsLink } from '../../../screens/frame/ContentsLink.js';
import { PreferenceButtons } from '../../../screens/frame/PreferenceButtons.js';
import { useCommands, useRoster, useTimeline, useViewStore } from '../../../stores/index.js';
import { Button } from '../../../ui/Button.js';
import { Sentence } from '../../../ui/Sentence.js';
import { markUpNodeName } from '../../../ui/text/sentence.js';
import { NextLink } from '../../contents/NextLink.js';
import { locateChallenge, units } from '../../curriculum.js';
import { playerText } from '../../player/text.js';
import { unitsText } from '../../text.js';
import { type ChallengeName, challenges } from '../all.js';
import type { ChallengeControls, ChallengeState } from '../session/context.js';
import { challengesText } from '../text.js';
import { ChallengeHint } from './ChallengeHint.js';
import { DeliveredCommands } from './DeliveredCommands.js';
import { StudentName } from './StudentName.js';
import { SubmissionsTable } from './SubmissionsTable.js';
import { SubmitSolution } from './SubmitSolution.js';
import './challenge.css';

/**
 * The page of a challenge (a puzzle in a simulated cluster): its goal, the cluster diagram and buttons for up
 * to four moves.
 */
export function ChallengePage({ controls }: { readonly controls: ChallengeControls }) {
  const challenge = controls.state.value;
  return challenge === null ? null : <ChallengeLayout controls={controls} challenge={challenge} />;
}

type Props = { readonly controls: ChallengeControls; readonly challenge: ChallengeState };

function ChallengeLayout({ controls, challenge }: Props) {
  const roster = useRoster();
  const commands = useCommands();
  const timeline = useTimeline();
  const text = challengesText.value;
  const texts = challenges[challenge.name].text.value;
  const actors = challenge.actors.map((id) => markUpNodeName(roster.nameOf(id)));
  useEffect(() => {
    if (challenge.isPlaying) timeline.goToNow();
  }, [challenge.isPlaying]);
  const answers = controls.answers?.value ?? null;
  return (
    <>
      <header class="bar">
        <span class="brand">Quorate</span>
        <ContentsLink />
        {answers === null && <ChallengeTitle name={challenge.name} />}
        <span class="space" />
        <PreferenceButtons />
      </header>
      {answers === null ? (
        <main class="challenge">
          <section class="challenge-goal" aria-label={text.goal}>
            <h1>
              <Sentence text={texts.goal(actors)} />
            </h1>
            <p>
              <Sentence text={texts.now(actors)} />
            </p>
            {controls.name !== '' && <StudentName submissions={controls} />}
          </section>
          <ClusterPanel />
          <MovesPanel {...{ controls, challenge, actors }} />
          <div class="challenge-results">
            {challenge.shows === null && <NodeStates />}
            {challenge.shows === 'deliveries' && <DeliveredCommands />}
            {challenge.shows === 'leases' && (
              <>
                <LeasesPanel />
                <div class="panel challenge-log">
                  <MergedLog />
                </div>
              </>
            )}
          </div>
        </main>
      ) : (
        <SubmissionsTable
          table={answers}
          onPaste={(pasted) => commands.act(() => controls.readAnswers(pasted))}
        />
      )}
    </>
  );
}

/**
 * Shows a button for each move of a challenge. The verdict appears below them, so that the buttons never
 * shift.
 */
function MovesPanel({ controls, challenge, actors }: Props & { readonly actors: readonly string[] }) {
  const commands = useCommands();
  const text = challengesText.value;
  const labels = challenges[challenge.name].text.value.moves;
  const whilePlaying = challenge.isPlaying ? text.watch : null;
  const beforeFirstMove = challenge.done.length === 0 ? text.nothingDone : whilePlaying;
  return (
    <section class="panel challenge-moves" aria-label={text.moves}>
      {challenge.moves.map((move, i) => (
        <Button
          key={move}
          disabledReason={whilePlaying}
          onClick={() => commands.act(() => controls.playMove(i))}
        >
          <span>
            <Sentence text={labels[move]?.(actors) ?? move} />
          </span>
          <kbd>{i + 1}</kbd>
        </Button>
      ))}
      <div class="buttons">
        <Button disabledReason={beforeFirstMove} onClick={() => commands.act(() => controls.undo())}>
          {text.undo} <kbd>Z</kbd>
        </Button>
        <Button disabledReason={beforeFirstMove} onClick={() => commands.act(() => controls.restart())}>
          {playgroundSetupText.value.again}
        </Button>
        {challenge.isPlaying && <Button onClick={() => controls.skipAhead()}>{playerText.value.skip}</Button>}
      </div>
      <ol class="challenge-done" aria-label={text.done}>
        {challenge.done.map((move, i) => (
          <li key={i}>
            <kbd>{move + 1}</kbd>
          </li>
        ))}
      </ol>
      <Outcome {...{ controls, challenge, actors }} />
      <SubmitSolution submissions={controls} isSolved={challenge.verdict.state === 'solved'} />
    </section>
  );
}

function ChallengeTitle({ name }: { readonly name: ChallengeName }) {
  const { unit, number } = locateChallenge(name);
  return (
    <p class="challenge-title">
      <strong>{challenges[name].text.value.title}</strong>
      <span class="muted">
        {challengesText.value.place(unitsText.value[unit].title, number, units[unit].challenges.length)}
      </span>
    </p>
  );
}

/** Shows whether the challenge is solved or failed, and why. */
function Outcome({ controls, challenge, actors }: Props & { readonly actors: readonly string[] }) {
  const roster = useRoster();
  const text = challengesText.value;
  const texts = challenges[challenge.name].text.value;
  const { state, reason, decisiveEvent } = challenge.verdict;
  const others = decisiveEvent?.nodes.map((id) => markUpNodeName(roster.nameOf(id))) ?? [];
  const why = reason === null ? '' : (texts.reasons[reason]?.(actors, others) ?? '');
  const failures = challenge.attempts - (state === 'lost' ? 0 : 1);
  const verdict = useRef<HTMLDivElement>(null);
  const hasVerdict = !challenge.isPlaying && reason !== null;
  // On a phone the verdict is below the moves and may be off screen.
  useEffect(() => {
    if (hasVerdict) verdict.current?.scrollIntoView({ block: 'nearest' });
  }, [hasVerdict, challenge.verdict]);
  return (
    <div class="challenge-verdict" role="status" ref={verdict}>
      {challenge.isPlaying ? (
        <p class="muted">{text.watch}</p>
      ) : (
        <>
          {state === 'solved' && <p class="solved">{text.solved}</p>}
          <p>
            <Sentence text={state === 'lost' ? `${why} ${text.lost}` : why} />
          </p>
          {decisiveEvent !== undefined && <ReplayDecisiveEventButton event={decisiveEvent.event} />}
          {state === 'solved' && (
            <NextLink after={`challenge:${challenge.name}`} studentName={controls.name} />
          )}
        </>
      )}
      {state !== 'solved' && (
        <ChallengeHint text={texts.hint(actors)} failures={failures} moves={challenge.done.length} />
      )}
    </div>
  );
}

/** Maximum delay between an event and the node's report of its new state, in ms. */
const stateReportDelayMs = 50;

/** The span of cluster time, in ms, that a slow-motion replay covers. It is enough for a few round trips. */
const replaySpanMs = 100;
const replayDurationMs = 5_000;

/**
 * A button that replays the moments before the challenge was solved or lost. During the replay, it returns to
 * the live view instead.
 */
function ReplayDecisiveEventButton({ event }: { readonly event: TraceEvent }) {
  const viewStore = useViewStore();
  const timeline = useTimeline();
  const { past, now } = viewStore;
  if (past.shown.value !== null)
    return <Button onClick={() => timeline.goToNow()}>{safetyText.value.toNow}</Button>;
  // The view lags behind a move that was replayed from the URL. Reading `now` renders again once it catches up.
  const { clock } = now.value;
  const numberOf = ({ node, incarnation, seq }: TraceEvent): string => `${node} ${incarnation} ${seq}`;
  const received = past.receivedEvents.findLast(
    ({ what }) => 'event' in what && numberOf(what.event) === numberOf(event),
  );
  if (received === undefined) return null;
  const goThere = (): void => {
    const toMs = localToClusterTime(clock, received.localMs + stateReportDelayMs);
    timeline.replay({ fromMs: toMs - replaySpanMs, toMs, durationMs: replayDurationMs });
  };
  return <Button onClick={goThere}>{challengesText.value.showTurn}</Button>;
}
