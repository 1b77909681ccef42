import { signal } from '@preact/signals';
import { manualPhases, type NodeId } from '@quorate/shared/core';
import type { RoundViewProps } from '../../../activities/lab/lab.js';
import { labsText } from '../../../activities/lab/text.js';
import { without } from '../../../activities/stage/nodes.js';
import { Button } from '../../../ui/Button.js';
import { ChoiceForm, listKnownPlayers } from '../../../workbench/byzantine/manual/ChoiceForm.js';
import { ReceivedMessages, SlotPicture } from '../../../workbench/byzantine/manual/SlotTables.js';
import { findRequest, listSenders } from '../../../workbench/byzantine/manual/slot-messages.js';
import { manualText, phaseNames } from '../../../workbench/byzantine/manual/text.js';
import { useCluster, useRoster } from '../../../workbench/stores/index.js';
import { decodeHistory, getSlot, type SecretFacts } from './facts.js';
import { listCandidates, listSuspects } from './suspects.js';
import { text } from './text.js';
import { VotePrediction } from './VotePrediction.js';
import './break-pbft.css';

type Props = RoundViewProps<SecretFacts>;
type PhaseProps = Props & { readonly sentCount: number };

/**
 * The user's answer to "who is Byzantine?", where a null suspect means "cannot know". It never leaves this page,
 * because only correct members are asked.
 */
const accusation = signal<{ readonly run: string | null; readonly suspect: NodeId | null } | null>(null);

/** Returns the screen for the step in which the messages of `sentCount` phases have been sent. */
export function createPhaseView(sentCount: number, durationMs: number) {
  return function PhaseView(props: Props) {
    const { self, facts, isSolo } = props;
    const isReplica = self !== null && facts.replicas.includes(self);
    const isPlayer = listKnownPlayers(useCluster()).includes(self ?? '');
    if (isSolo) return <SoloPhase {...props} sentCount={sentCount} />;
    return (
      <div class="secret-round">
        <Countdown sentCount={sentCount} leftMs={Math.max(0, durationMs)} durationMs={durationMs} />
        {!isReplica && <Spectator {...props} />}
        {isReplica && isPlayer && <Player {...props} sentCount={sentCount} nodes={[self]} />}
        {isReplica && !isPlayer && <CorrectMember {...props} sentCount={sentCount} node={self} />}
      </div>
    );
  };
}

/**
 * Shows a member's role before the clock starts. Every role has the same rules to read and the same layout, so
 * that neither the reading time nor a glance at a screen identifies a Byzantine player.
 */
export function Briefing(props: Props) {
  const { self, facts, isSolo } = props;
  const { briefing } = text.value;
  const players = listKnownPlayers(useCluster());
  const node = facts.replicas.find((each) => (isSolo ? players.includes(each) : each === self));
  return (
    <div class="secret-round">
      {node === undefined ? (
        <Spectator {...props} />
      ) : (
        <details class="secret-details" open={isSolo}>
          <summary>{isSolo ? briefing.role : briefing.hideScreen}</summary>
          <h2>{describeRole(node === facts.primary, players.includes(node))}</h2>
          <Aim facts={facts} node={node} />
        </details>
      )}
      <p>{briefing.byzantine}</p>
      {!isSolo && <p>{briefing.correct}</p>}
      {!isSolo && <p>{briefing.clock}</p>}
    </div>
  );
}

/** Says what the member who plays `node` has to do, and with whom. */
function Aim({ facts, node }: { readonly facts: SecretFacts; readonly node: NodeId }) {
  const roster = useRoster();
  const { play } = text.value;
  const players = listKnownPlayers(useCluster());
  if (!players.includes(node)) return <p>{play.ownMessagesOnly}</p>;
  const [partner] = without(players, node);
  const [first = '', second = ''] = without(facts.replicas, ...players).map((each) => roster.nameOf(each));
  return <p>{partner === undefined ? play.aim : play.collude(roster.nameOf(partner), first, second)}</p>;
}

function describeRole(isPrimary: boolean, isByzantine: boolean): string {
  const { play } = text.value;
  if (isByzantine) return isPrimary ? play.byzantinePrimary : play.byzantineBackup;
  return isPrimary ? play.correctPrimary : play.correctBackup;
}

/** Keeps the cluster diagram off the screen until the reveal is complete. */
export function EmptyView() {
  return null;
}

function Countdown(props: {
  readonly sentCount: number;
  readonly leftMs: number;
  readonly durationMs: number;
}) {
  const phase = manualPhases[props.sentCount];
  const seconds = Math.ceil(props.leftMs / 1_000);
  const { sentIn, revealIn } = text.value.play;
  return (
    <label class="secret-countdown">
      {phase === undefined ? revealIn(seconds) : sentIn(phaseNames[phase], seconds)}
      <progress max={props.durationMs} value={props.leftMs} />
    </label>
  );
}

function Spectator({ facts, self }: Props) {
  const roster = useRoster();
  const { play } = text.value;
  return (
    <>
      <h2>{play.among(facts.playerCount, facts.replicas.map((node) => roster.nameOf(node)).join(', '))}</h2>
      <p>{self === null ? play.spectator : play.client}</p>
    </>
  );
}

/** A learner who is alone plays the Byzantine replicas, and then sees the result as a correct replica does. */
function SoloPhase(props: PhaseProps) {
  const { facts, sentCount, onComplete } = props;
  const players = listKnownPlayers(useCluster());
  const phase = manualPhases[sentCount];
  const isChoosing =
    phase !== undefined && listSenders(facts.replicas, phase).some((node) => players.includes(node));
  return (
    <div class="secret-round">
      {phase === undefined ? (
        <CorrectMember {...props} node={getSoloObserver(facts.replicas, players)} />
      ) : (
        <Player {...props} nodes={players} />
      )}
      <Button kind="main" onClick={() => onComplete()}>
        {isChoosing ? manualText.value.send : labsText.value.continue}
      </Button>
    </div>
  );
}

function getSoloObserver(replicas: readonly NodeId[], players: readonly NodeId[]): NodeId {
  return without(replicas, ...players).at(-1) ?? '';
}

/** The screen of whoever plays `nodes`. It uses no red, which neighbours would notice. */
function Player({ facts, sentCount, nodes }: PhaseProps & { readonly nodes: readonly NodeId[] }) {
  const roster = useRoster();
  const { play } = text.value;
  const players = listKnownPlayers(useCluster());
  const [own = ''] = nodes;
  const [partner] = without(players, own);
  const [first = '', second = ''] = without(facts.replicas, ...players).map((node) => roster.nameOf(node));
  const phase = manualPhases[sentCount];
  const senders =
    phase === undefined ? [] : listSenders(facts.replicas, phase).filter((node) => nodes.includes(node));
  return (
    <>
      <h2>{describeRole(own === facts.primary, true)}</h2>
      <Aim facts={facts} node={own} />
      {phase !== undefined && senders.map((node) => <ChoiceForm key={node} player={node} phase={phase} />)}
      {senders.length === 0 && <p class="muted">{play.idle}</p>}
      {partner !== undefined && phase !== undefined && (
        <details class="secret-details">
          <summary>{play.showHint}</summary>
          <p>{play.hint(first, second)}</p>
        </details>
      )}
      {nodes.length === 1 && (
        <ReceivedMessages
          node={own}
          slot={getSlot(facts)}
          phases={manualPhases.slice(0, sentCount)}
          players={players}
        />
      )}
    </>
  );
}

function CorrectMember({ facts, sentCount, node, isSolo }: PhaseProps & { readonly node: NodeId }) {
  const roster = useRoster();
  const { run } = useCluster().status.value;
  const { play } = text.value;
  const role = describeRole(node === facts.primary, false);
  return (
    <>
      <h2>{isSolo ? play.nowYouAre(roster.nameOf(node)) : role}</h2>
      {sentCount === 0 && <p>{play.ownMessagesOnly}</p>}
      <ReceivedMessages node={node} slot={getSlot(facts)} phases={manualPhases.slice(0, sentCount)} />
      {sentCount === manualPhases.length && (
        <fieldset class="secret-options">
          <legend>
            {facts.playerCount === 1 ? play.who : play.whoColludes(roster.nameOf(facts.primary))}
          </legend>
          {[...listCandidates(facts.replicas, node, facts.playerCount), null].map((suspect) => (
            <Button
              key={suspect ?? ''}
              pressed={accusation.value?.run === run && accusation.value.suspect === suspect}
              onClick={() => {
                accusation.value = { run, suspect };
              }}
            >
              {suspect === null ? play.cannotKnow : roster.nameOf(suspect)}
            </Button>
          ))}
        </fieldset>
      )}
      {!isSolo && <VotePrediction {...{ facts, node, sentCount }} />}
    </>
  );
}

/** Draws the whole run, and says what a correct member could have known. */
export function Reveal(props: Props) {
  const { facts, self, isSolo } = props;
  const correct = without(facts.replicas, ...facts.byzantine);
  const observer = isSolo
    ? getSoloObserver(facts.replicas, facts.byzantine)
    : correct.find((node) => node === self);
  return (
    <div class="secret-round">
      <SlotPicture history={decodeHistory(facts)} players={facts.byzantine} />
      {observer !== undefined && <Deduction facts={facts} observer={observer} />}
    </div>
  );
}

function Deduction({ facts, observer }: { readonly facts: SecretFacts; readonly observer: NodeId }) {
  const roster = useRoster();
  const { run } = useCluster().status.value;
  const { deduction } = text.value;
  const history = decodeHistory(facts);
  const isAnyMissing = manualPhases.some((phase) =>
    without(listSenders(history.replicas, phase), observer).some(
      (from) => findRequest(history, phase, from, observer) === null,
    ),
  );
  const suspects = listSuspects(history, observer, facts.playerCount);
  const names = suspects.map((node) => roster.nameOf(node));
  const answer = suspects.length === 1 ? suspects[0] : null;
  const given = accusation.value?.run === run ? accusation.value.suspect : undefined;
  const mistake = facts.byzantine.includes(given ?? '') ? deduction.lucky : deduction.wrong;
  return (
    <p>
      {given !== undefined && <strong>{given === answer ? deduction.right : mistake} </strong>}
      {deduction[answer === null ? 'ambiguous' : 'certain'](roster.nameOf(observer), names)}{' '}
      {answer === null && isAnyMissing && deduction.missing}
    </p>
  );
}
