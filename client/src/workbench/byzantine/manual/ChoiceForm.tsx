import type { NodeId } from '@quorate/protocols/core';
import type { ManualPhase } from '@quorate/runtime/faults';
import { type Cluster, getRunId, requireControl } from '../../../cluster/cluster.js';
import { Button } from '../../../ui/Button.js';
import { useStores } from '../../stores/index.js';
import { manualText, phaseNames } from '../text.js';
import { formatRequest } from './SlotTables.js';
import { findChosenRequest, listOfferedChoices } from './slot-messages.js';
import './manual.css';

/** Returns the nodes that are played by hand, as far as this page may know. */
export function listKnownPlayers({ byzantineNodes }: Cluster): readonly NodeId[] {
  return byzantineNodes.value.flatMap(({ node, strategy, ended }) =>
    strategy === 'manual' && !ended ? node : [],
  );
}

/** Lets a player choose a phase's message for each recipient. Renders nothing if the node sends none in it. */
export function ChoiceForm({ player, phase }: { readonly player: NodeId; readonly phase: ManualPhase }) {
  const { cluster, commands, roster } = useStores();
  const text = manualText.value;
  const { voters } = cluster.status.value;
  const play = cluster.byzantineNodes.value.find((each) => each.node === player && each.play)?.play;
  const offered = listOfferedChoices(voters, listKnownPlayers(cluster), player, phase);
  if (play === undefined || offered.length === 0) return null;
  const findChosen = (of: ManualPhase, to: NodeId) => findChosenRequest(play, of, to);
  const firstPhase = player === voters[0] ? 'PrePrepare' : 'Prepare';
  const title = text.messageFrom(phaseNames[phase], roster.nameOf(player));
  return (
    <section class="manual-choices" aria-label={title}>
      <h3>{title}</h3>
      {offered.map(({ to, alternatives }) => (
        <fieldset key={to}>
          <legend>
            <strong>{text.to(roster.nameOf(to))}</strong>{' '}
            {phase === 'Commit' &&
              text.earlier(phaseNames[firstPhase], formatRequest(findChosen(firstPhase, to)))}
          </legend>
          {alternatives.map((choice) => (
            <Button
              key={String(choice.request)}
              pressed={choice.request === findChosen(phase, to)}
              disabledReason={commands.historyDisabledReason()}
              onClick={() =>
                commands.act(() =>
                  requireControl(cluster).byzantine.choose(player, choice, getRunId(cluster)),
                )
              }
            >
              {formatRequest(choice.request)}
            </Button>
          ))}
        </fieldset>
      ))}
    </section>
  );
}
