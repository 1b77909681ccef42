import { getOwn, type NodeId } from '@quorate/shared/core';
import { requireControl } from '../../../cluster/cluster.js';
import { describeMemberState, useClusterMembers } from '../../../screens/members.js';
import { useRoster } from '../../../stores/index.js';
import { Button } from '../../../ui/Button.js';
import { CheckIcon } from '../../../ui/icons.js';
import { redact } from '../../../ui/redaction/redact.js';
import { Sentence } from '../../../ui/Sentence.js';
import { ChoiceReply, StepBody, StepQuestion } from '../../lesson/views/StepView.js';
import { findSummary } from '../common/cluster.js';
import type { LabMove } from '../lab.js';
import { findStep } from '../progress.js';
import { labsText } from '../text.js';
import type { LabViewProps } from './lab-view.js';
import './lab.css';

type PlayerProps = LabViewProps & { readonly self: NodeId };

/** How long a group tries a step before its hint appears. */
const hintAfterMs = 30_000;

/** Shows the current step's instruction, the player's node and the player's buttons. */
export function Play({ view }: LabViewProps) {
  const text = labsText.value;
  const { driver, active, shared, progress, round, self, act } = view;
  const step = findStep(active.lab, progress);
  const stepText = getOwn(round.text().steps, progress.step?.name ?? '')?.(view.textFacts);
  if (step === undefined || stepText === undefined) return <p role="alert">{text.unknown}</p>;
  const { answers, elapsedMs } = active.context;
  const isTimed = step.durationMs !== undefined;
  const hint = stepText.hint ?? (step.check === undefined || isTimed || step.View ? null : text.defaultHint);
  const chosen = answers[self ?? ''];
  return (
    <>
      <div aria-live="polite">
        <StepBody text={stepText} />
      </div>
      {self === null && view.member !== null && (
        <p class="lab-note">{progress.excluded?.includes(view.member) ? text.excluded : text.latecomer}</p>
      )}
      {view.isSolo && step.View === undefined && <PlayerSwitch view={view} />}
      {self !== null && step.View === undefined && <OwnNode view={view} self={self} />}
      <StepQuestion
        text={stepText}
        chosen={chosen}
        onChoose={self === null ? null : (choice) => act(() => active.answer(self, choice, progress))}
      />
      {step.answer !== undefined && stepText.choices !== undefined && chosen !== undefined && (
        <div key={chosen} ref={scrollToReply} class="lab-reply">
          <ChoiceReply
            choices={stepText.choices}
            chosen={chosen}
            isCorrect={chosen === step.answer}
            formatCaption={text.yourAnswer}
          />
        </div>
      )}
      {shared.progress.pause !== null && (
        <p class="lab-note" role="status">
          {text.paused}
        </p>
      )}
      {view.hasControls && (
        <div class="lab-buttons">
          {shared.progress.pause !== null && (
            <Button kind="main" onClick={() => act(() => driver.resume(shared.progress))}>
              {text.resume}
            </Button>
          )}
          {self !== null && !view.isPaused && <Moves view={view} self={self} />}
        </div>
      )}
      {hint !== null && elapsedMs >= hintAfterMs && (
        <p class="lab-note" role="status">
          <strong>{text.hint}</strong> <Sentence text={hint} />
        </p>
      )}
      {self !== null && !view.isSolo && mayClose({ view, self }) && <HowToReturn view={view} self={self} />}
    </>
  );
}

/** Waits for the next frame, because the buttons below the reply have yet to be laid out. */
function scrollToReply(element: HTMLElement | null): void {
  requestAnimationFrame(() => element?.scrollIntoView({ block: 'nearest' }));
}

function mayClose({ view: { active }, self }: PlayerProps): boolean {
  const { context } = active;
  return context.stage.isUp(self) && active.playableStep?.mayClose?.(context, self) === true;
}

/** Lets a learner who plays alone choose the member to act as. */
function PlayerSwitch({ view: { active, progress, self } }: LabViewProps) {
  const roster = useRoster();
  return (
    <fieldset class="lab-players">
      <legend>{labsText.value.playAs}</legend>
      {progress.players.map((node) => (
        <Button key={node} pressed={node === self} onClick={() => active.cluster.control?.setOwnNode?.(node)}>
          {roster.nameOf(node)}
        </Button>
      ))}
    </fieldset>
  );
}

function OwnNode({ view: { active, round }, self }: PlayerProps) {
  const text = labsText.value;
  const roster = useRoster();
  const member = useClusterMembers().find(({ id }) => id === self);
  const state = member === undefined ? '' : describeMemberState({ ...member, isSelf: false });
  const decided = findSummary(active.context.stage, self)?.decided;
  return (
    <p class="lab-own-node">
      <span>
        <strong>{text.ownNode(roster.nameOf(self))}</strong> {state !== '' && `· ${state}`}
      </span>
      {decided !== undefined && (
        <span>
          {text.decided[round.panel === 'deliveries' ? 'delivered' : 'committed']}{' '}
          <strong>{decided.map(redact).join(', ') || text.nothing}</strong>
        </span>
      )}
    </p>
  );
}

function Moves({ view, self }: PlayerProps) {
  const text = labsText.value;
  const { active, progress, isSolo, act } = view;
  const control = requireControl(active.cluster);
  const { stage, answers } = active.context;
  // A reload loses a pending request, so an overdue move can be repeated.
  const isDone = ({ answer }: LabMove): boolean =>
    active.awaited.value === null && answer !== undefined && answer === answers[self];
  if (!stage.isUp(self))
    return (
      <Button onClick={() => act(() => control.restart(self))}>
        {isSolo ? text.reopenSimulated : text.restartNode}
      </Button>
    );
  return (
    <>
      {active.listMoves(self).map((move, i) => (
        <Button
          key={move.name}
          kind={i === 0 ? 'main' : 'plain'}
          disabledReason={isDone(move) ? text.done : null}
          onClick={() => act(() => active.play(self, move, progress))}
        >
          {isDone(move) && <CheckIcon />} {move.label}
        </Button>
      ))}
      {isSolo && mayClose({ view, self }) && (
        <Button kind="fault" onClick={() => act(() => control.crash(self))}>
          {text.closeSimulated}
        </Button>
      )}
    </>
  );
}

function HowToReturn({ view: { active, act }, self }: PlayerProps) {
  const text = labsText.value;
  // The node is stored under this page's origin, which can differ from the address in the invitation.
  const address = location.host + location.pathname.replace(/\/$/, '');
  return (
    <div class="lab-aside">
      <p>{text.howToReturn(address)}</p>
      <Button kind="quiet" onClick={() => act(() => requireControl(active.cluster).crash(self))}>
        {text.crash}
      </Button>
    </div>
  );
}
