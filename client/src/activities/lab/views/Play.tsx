import { getOwn } from '@quorate/shared/core';
import { Button } from '../../../ui/Button.js';
import { CheckIcon } from '../../../ui/icons.js';
import { Menu } from '../../../ui/Menu.js';
import { Sentence } from '../../../ui/Sentence.js';
import { useRoster } from '../../../workbench/stores/index.js';
import { TextWithTerms } from '../../glossary/TextWithTerms.js';
import { playerText } from '../../lesson/text.js';
import { StepQuestion } from '../../lesson/views/StepView.js';
import type { LabStepText } from '../lab.js';
import { findStep } from '../progress.js';
import { labsText } from '../text.js';
import { findOverdue, type LabView, type LabViewProps } from './lab-view.js';
import { Proceed } from './Proceed.js';
import { findTurn, listPlayerMoves, type PlayerMove } from './player-moves.js';
import { RoundScreen } from './RoundScreen.js';
import './lab.css';

/** These moves have their own place in the action bar, so that none replaces Submit under a finger. */
const faultMoves = ['crash', 'restart', 'cut', 'reconnect'];

/** Shows the current step: its instruction, its picture and the player's moves. */
export function Play({ view }: LabViewProps) {
  const text = labsText.value;
  const roster = useRoster();
  const { driver, progress, round, self } = view;
  const step = findStep(driver.lab, progress);
  const stepText = getOwn(round.text().steps, progress.step?.name ?? '')?.(view.textFacts);
  if (step === undefined || stepText === undefined)
    return (
      <p class="lab-text" role="alert">
        {text.unknown}
      </p>
    );
  const moves = self === null || view.isPaused ? [] : listPlayerMoves(driver, self);
  const turn = self === null ? undefined : findTurn(stepText, moves, roster.nameOf(self));
  const instruction = turn ?? stepText.body;
  const isLive = step.View === undefined;
  const status = findStatus(view, moves) ?? (isLive ? text.goal(round.text().goal) : undefined);
  return (
    <RoundScreen
      view={view}
      View={step.View}
      sentence={
        <>
          {turn !== undefined && (
            <>
              <mark>{text.yourTurn}</mark>{' '}
            </>
          )}
          <TextWithTerms key={instruction} text={instruction} />
        </>
      }
      actions={
        <>
          {view.isAlone && isLive && !view.isPaused ? (
            <PlayerSwitch view={view} />
          ) : (
            status !== undefined && (
              <p class="lab-status" role="status">
                {status}
              </p>
            )
          )}
          {!view.isProjector && (isLive || moves.length > 0) && (
            <Moves view={view} moves={moves} hint={stepText.hint ?? text.defaultHint} />
          )}
          <Question view={view} stepText={stepText} answer={step.answer} />
          <Proceed view={view} />
        </>
      }
    />
  );
}

/** Returns the most urgent remark for the line above the buttons. */
function findStatus(view: LabView, moves: readonly PlayerMove[]): string | undefined {
  const text = labsText.value;
  const { self, member, progress, driver } = view;
  if (view.isPaused) return text.paused;
  if (self === null && member !== null)
    return progress.excluded?.includes(member) ? text.excluded : text.latecomer;
  const isAwaited = driver.awaited.value?.includes(self ?? '') === true;
  const overdue = isAwaited && moves.length > 0 ? undefined : findOverdue(view)?.status;
  // The node is stored under this page's origin, which can differ from the address in the invitation.
  const address = location.host + location.pathname.replace(/\/$/, '');
  if (overdue !== undefined || !moves.some(({ name }) => name === 'crash')) return overdue;
  return view.spares.length > 0 ? text.sharedTab(view.formatNames(view.spares)) : text.howToReturn(address);
}

/** Lets a learner who plays alone choose the member to act as. */
function PlayerSwitch({ view: { driver, self } }: LabViewProps) {
  const roster = useRoster();
  const { playAs } = labsText.value;
  return (
    <fieldset class="lab-players" aria-label={playAs}>
      <span aria-hidden="true">{playAs}</span>
      {roster.tabs.map(({ id }) => (
        <Button key={id} pressed={id === self} onClick={() => driver.cluster.control?.setOwnNode?.(id)}>
          {roster.nameOf(id)}
        </Button>
      ))}
    </fieldset>
  );
}

function Moves({
  view,
  moves,
  hint,
}: LabViewProps & { readonly moves: readonly PlayerMove[]; readonly hint: string }) {
  const text = labsText.value;
  const { driver, progress, self, act } = view;
  const renderMoves = (isFault: boolean) =>
    moves
      .filter(({ name }) => faultMoves.includes(name) === isFault)
      .map((move) => (
        <Button
          key={move.name}
          kind={isFault ? 'plain' : 'main'}
          disabledReason={move.isDone ? text.done : null}
          onClick={() => self !== null && act(() => driver.play(self, move, progress))}
        >
          {move.isDone && <CheckIcon />} {move.label}
        </Button>
      ));
  return (
    <div class="lab-slots">
      <div>{renderMoves(false)}</div>
      <div>{renderMoves(true)}</div>
      {view.spares.length > 0 && <SpareMoves view={view} />}
      <Menu key={progress.step?.name} title={text.hint}>
        <p>
          <Sentence text={hint} />
        </p>
      </Menu>
    </div>
  );
}

/** The moves of the spare nodes in this tab. */
function SpareMoves({ view: { driver, progress, spares, isPaused, formatNames, act } }: LabViewProps) {
  const text = labsText.value;
  const moves = spares.flatMap((spare) =>
    listPlayerMoves(driver, spare).flatMap((move) => (move.isDone || isPaused ? [] : { spare, move })),
  );
  if (moves.length === 0) return <div />;
  return (
    <Menu title={text.spareMoves}>
      {moves.map(({ spare, move }) => (
        <Button
          key={spare + move.name}
          onClick={() => act(() => driver.play(spare, move, progress))}
        >{`${formatNames([spare])}: ${move.label}`}</Button>
      ))}
    </Menu>
  );
}

function Question({
  view,
  stepText,
  answer,
}: LabViewProps & { readonly stepText: LabStepText; readonly answer: string | undefined }) {
  const { driver, progress, self, act } = view;
  if (stepText.question === undefined) return null;
  const chosen = driver.context.answers[self ?? ''];
  const reply = answer && getOwn(stepText.choices, chosen ?? '')?.reply;
  return (
    <div class="lab-question">
      <StepQuestion
        text={stepText}
        chosen={chosen}
        onChoose={self === null ? null : (choice) => act(() => driver.answer(self, choice, progress))}
      />
      <p class="lab-status" role="status">
        {reply && (
          <>
            <strong>{playerText.value[chosen === answer ? 'correct' : 'incorrect']}</strong> {reply}
          </>
        )}
      </p>
    </div>
  );
}
