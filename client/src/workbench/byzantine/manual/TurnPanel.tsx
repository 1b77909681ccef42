import { signal } from '@preact/signals';
import type { NodeId } from '@quorate/protocols/core';
import type { ContestedSlot, ManualChoice } from '@quorate/runtime/faults';
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { canControl } from '../../../cluster/cluster.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { Button, type ButtonKind } from '../../../ui/Button.js';
import { usePeriodicRerender, useSustainedCondition, useTransientText } from '../../../ui/hooks/timers.js';
import { redact } from '../../../ui/redaction/redact.js';
import { Sentence } from '../../../ui/Sentence.js';
import { commonText } from '../../../ui/text/common.text.js';
import { getValueFill } from '../../../ui/theme.js';
import { isShowingNow } from '../../actions/run-actions.js';
import { colourValue } from '../../colour-value.js';
import { Headline } from '../../headline/Headline.js';
import { ShowMeLink } from '../../rules/ShowMeLink.js';
import { useStores } from '../../stores/index.js';
import { manualText, phaseNames } from '../text.js';
import { describeTurn, type TurnDescription } from './describe-turn.js';
import {
  endTurns,
  listMissingValues,
  playNextRequest,
  playNextView,
  sendChoices,
  stopPlaying,
  submitValues,
} from './moves.js';
import { listKnownPlayers, listTurns } from './players.js';
import { findReport, readTable, type Table } from './table.js';
import { turnText } from './text.js';
import { listOwnTurns, listPhases, listRecipients, type Phase, suggestRequest, type Turn } from './turn.js';
import './turn-panel.css';

const refreshIntervalMs = 300;
/** How long a turn outlasts its player's node, in real ms. A page learns of the two at different times. */
const abandonedAfterMs = 2_000;

/** The next step appears before its breakpoint is in place, and two moves at once would remove each other's. */
const isMoving = signal(false);

/** Returns the current table while a player chooses messages. Breakpoints and the trace are not signals. */
function useTable(): Table | null {
  const stores = useStores();
  const hasTurns = listTurns(stores.cluster).length > 0;
  usePeriodicRerender(hasTurns || listKnownPlayers(stores.cluster).length > 0 ? refreshIntervalMs : null);
  const isPlaying = stores.cluster.byzantineNodes.value.some(({ play, ended }) => play?.holdsAll && !ended);
  return (hasTurns || isPlaying) && isShowingNow(stores) ? readTable(stores) : null;
}

export function TurnHeadline() {
  const [stores, table] = [useStores(), useTable()];
  const description = table && describeTurn(stores, table);
  return <Headline replacement={description?.title} reason={description?.reason} />;
}

/** Lets a player choose their messages and read the result. Other people see whom the cluster waits for. */
export function TurnPanel() {
  const [stores, table] = [useStores(), useTable()];
  useEndOfAbandonedTurns();
  const description = table && describeTurn(stores, table);
  if (table === null || description === null) return null;
  const turns = listOwnTurns(stores, table);
  const [turn] = turns;
  const replaced = turn !== undefined ? 'logs actions' : description.lines.length > 0 ? 'logs' : '';
  return (
    <section
      class={turn === undefined ? 'turn-panel' : 'turn-panel own'}
      data-replaces={`suggestion ${replaced}`}
      aria-label={turnText.value.label}
    >
      {turn === undefined ? (
        <Lines description={description} />
      ) : (
        <OwnTurn
          key={[turn.player, turn.epoch, turn.sequence, turn.step].join()}
          {...{ table, turn, turns, description }}
        />
      )}
    </section>
  );
}

/** Releases the cluster if a player's node has crashed, left or been given another behaviour. */
function useEndOfAbandonedTurns(): void {
  const stores = useStores();
  const { cluster, roster, commands } = stores;
  const absent = listTurns(cluster)
    .map(({ player }) => player)
    .filter((player) => !roster.isUp(player) || !listKnownPlayers(cluster).includes(player));
  const isDue = useSustainedCondition(
    absent.length > 0 && canControl(cluster) && isShowingNow(stores),
    abandonedAfterMs,
  );
  useEffect(() => {
    if (isDue) commands.actInBackground(() => endTurns(stores, absent));
  }, [isDue, absent.join()]);
}

function Lines({
  description: { lines, awaited, counterexample },
}: {
  readonly description: TurnDescription;
}) {
  const stores = useStores();
  return (
    <div class="turn-lines">
      {lines.map((line) => (
        <p key={line}>
          <Sentence text={line} quote={(value) => colourValue(value)} />
        </p>
      ))}
      {counterexample !== undefined && (
        <ShowMeLink protocol="pbft" topic={counterexample} name={turnText.value.commitPhase} />
      )}
      {awaited.length > 0 && canControl(stores.cluster) && (
        <MoveButton move={() => endTurns(stores, awaited)}>
          {turnText.value.continueWithout(awaited.map((node) => stores.roster.nameOf(node)))}
        </MoveButton>
      )}
    </div>
  );
}

type TurnProps = { readonly table: Table; readonly turn: Turn };

function OwnTurn(
  props: TurnProps & { readonly turns: readonly Turn[]; readonly description: TurnDescription },
) {
  const { table, turn, turns, description } = props;
  const stores = useStores();
  const text = turnText.value;
  const stop = (
    <MoveButton
      move={() =>
        stopPlaying(
          stores,
          turns.map(({ player }) => player),
        )
      }
    >
      {text.stop}
    </MoveButton>
  );
  if (turn.step !== 'submit' && turn.step !== 'timers' && turn.step !== 'result')
    return <Choices table={table} turn={turn} phase={turn.step} slot={turn.slot} stop={stop} />;
  const isDecided = table.nextSequence > turn.sequence;
  const hasViewEnded = table.view > turn.epoch;
  const isEarly = table.view < turn.epoch;
  return (
    <>
      <Lines description={description} />
      <div class="turn-buttons">
        {stop}
        {turn.step === 'submit' ? (
          <SubmitButton table={table} turn={turn} />
        ) : (
          description.awaited.length === 0 && (
            <>
              {!isEarly && (
                <MoveButton
                  kind={isDecided || turn.step === 'timers' ? 'plain' : 'main'}
                  move={() => playNextView(stores, turns)}
                >
                  {hasViewEnded ? text.joinView(table.view) : text.nextView}
                </MoveButton>
              )}
              {(isDecided || isEarly) && (
                <MoveButton
                  kind={turn.step === 'timers' ? 'plain' : 'main'}
                  move={() => playNextRequest(stores, turns)}
                >
                  {text.nextRequest}
                </MoveButton>
              )}
            </>
          )
        )}
      </div>
    </>
  );
}

function SubmitButton({ table, turn }: TurnProps) {
  const stores = useStores();
  // The requests take a moment to reach the player's node.
  const [waiting, setWaiting] = useTransientText();
  const submit = (): Promise<void> => {
    setWaiting(commonText.value.working);
    return submitValues(stores, turn);
  };
  return (
    <MoveButton kind="main" disabledReason={waiting} move={submit}>
      {waiting ?? turnText.value.submit(listMissingValues(stores, table, turn.player).map(redact))}
    </MoveButton>
  );
}

/** One row of alternatives for each recipient of a phase. */
function Choices(
  props: TurnProps & {
    readonly phase: Phase;
    readonly slot: ContestedSlot;
    readonly stop: ComponentChildren;
  },
) {
  const { table, turn, phase, slot } = props;
  const stores = useStores();
  const text = turnText.value;
  const [changed, setChanged] = useState<ReadonlyMap<NodeId, ManualChoice>>(new Map());
  const rows = listRecipients(table, turn).map((to) => {
    const alternatives: readonly ManualChoice[] =
      phase === 'ViewChange'
        ? (['report', 'hide', null] as const).map((request) => ({ phase, to, request }))
        : ([0, 1, null] as const).map((request) => ({ phase, to, request }));
    const { request } = changed.get(to) ?? { request: suggestRequest(table, turn, to) };
    return { to, alternatives, chosen: alternatives.filter((each) => each.request === request) };
  });
  const phases = listPhases(table, turn.player, turn.play, turn.epoch);
  const getValue = (i: 0 | 1): string =>
    redact(table.findValue(slot.digests[i]) ?? slot.digests[i].slice(0, 8));
  return (
    <>
      <div class="turn-heading">
        <ol class="turn-phases">
          {(phase === 'ViewChange' ? [phase, ...phases] : phases).map((each) => (
            <li key={each} aria-current={each === phase ? 'step' : undefined}>
              {phaseNames[each]}
            </li>
          ))}
        </ol>
        <span class="clip">
          {[
            ...(turn.player === stores.roster.self?.id ? [] : [stores.roster.nameOf(turn.player)]),
            `#${turn.sequence}`,
          ].join(' · ')}
        </span>
      </div>
      <div class="turn-rows">
        {rows.map(({ to, alternatives, chosen }) => (
          <fieldset key={to} aria-label={text.to(stores.roster.nameOf(to))}>
            <Recipient table={table} turn={turn} node={to} />
            {alternatives.map((choice) => {
              const { request } = choice;
              const colours =
                typeof request === 'number' ? getValueFill(getValueTone(getValue(request))) : undefined;
              return (
                <div
                  key={request}
                  style={colours && { '--chosen': colours.fill, '--on-chosen': colours.text }}
                >
                  <Button
                    pressed={chosen.includes(choice)}
                    onClick={() => setChanged(new Map(changed).set(to, choice))}
                  >
                    <span class="clip">
                      {request === null
                        ? manualText.value.nothing
                        : typeof request === 'number'
                          ? getValue(request)
                          : text[request]}
                    </span>
                  </Button>
                </div>
              );
            })}
          </fieldset>
        ))}
      </div>
      <div class="turn-buttons">
        {props.stop}
        <MoveButton
          kind="main"
          move={() =>
            sendChoices(
              stores,
              turn,
              rows.flatMap(({ chosen }) => chosen),
            )
          }
        >
          {text.send}
        </MoveButton>
      </div>
    </>
  );
}

/** A row's heading: the recipient, and how far it has come with which request. */
function Recipient({ table, turn, node }: TurnProps & { readonly node: NodeId }) {
  const { roster } = useStores();
  const text = turnText.value;
  const isBetweenViews = turn.step === 'ViewChange' || turn.step === 'NewView';
  const report = findReport(table, node, { ...turn, epoch: turn.epoch - Number(isBetweenViews) });
  const value = report && !table.byzantine.includes(node) && table.findValue(report.digest);
  const stage =
    report?.phase === 'executed' ? 'executed' : report?.phase === 'pre-prepared' ? 'accepted' : 'prepared';
  return (
    <div class="turn-recipient">
      <strong class="clip">{text.to(roster.nameOf(node))}</strong>
      {value && <small class="clip">{text.has[stage](redact(value))}</small>}
    </div>
  );
}

/** A button that makes a move, unless another is in progress. */
function MoveButton(props: {
  readonly move: () => Promise<void>;
  readonly kind?: ButtonKind;
  readonly disabledReason?: string | null;
  readonly children: ComponentChildren;
}) {
  const { commands } = useStores();
  const perform = (): void => {
    isMoving.value = true;
    commands.act(() =>
      props.move().finally(() => {
        isMoving.value = false;
      }),
    );
  };
  return (
    <Button
      kind={props.kind}
      disabledReason={isMoving.value ? commonText.value.working : props.disabledReason}
      onClick={perform}
    >
      {props.children}
    </Button>
  );
}
