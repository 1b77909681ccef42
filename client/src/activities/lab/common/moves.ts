import type { NodeId } from '@quorate/shared/core';
import { createLinkCutFaults } from '../../../cluster/state/faults/partition-faults.js';
import { redact } from '../../../ui/redaction/redact.js';
import type { Stage } from '../../stage/stage.js';
import type { LabMove } from '../lab.js';
import { labsText } from '../text.js';

/** Returns the move that submits or broadcasts a value. The value becomes the player's answer. */
export function createSubmitMove(
  stage: Stage,
  player: NodeId,
  value: string,
  name: 'submit' | 'broadcast' = 'submit',
): LabMove {
  return {
    name,
    label: labsText.value[name](redact(value)),
    answer: value,
    play: () => stage.beginSubmit(player, value),
  };
}

/** Returns the move that cuts all of a player's links or, if they are cut, restores them. */
export function createLinksMove(stage: Stage, player: NodeId): LabMove {
  const text = labsText.value;
  if (!isIsolated(stage, player))
    return {
      name: 'cut',
      label: text.cut,
      play: () => stage.addFaults(createLinkCutFaults([player], ['*'])),
    };
  const play = async (): Promise<void> => {
    await stage.control(({ faults }) => Promise.all(listCuts(stage, player).map((id) => faults.remove(id))));
  };
  return { name: 'reconnect', label: text.reconnect, play };
}

/** Returns the move that restores a player's links, or no move if they are not cut. */
export function listReconnectMoves(stage: Stage, player: NodeId): readonly LabMove[] {
  return isIsolated(stage, player) ? [createLinksMove(stage, player)] : [];
}

export function isIsolated(stage: Stage, player: NodeId): boolean {
  return listCuts(stage, player).length > 0;
}

function listCuts({ cluster }: Stage, player: NodeId): readonly string[] {
  return cluster.faults.value.flatMap(({ id, fault }) =>
    'from' in fault && (fault.from === player || fault.to === player) ? id : [],
  );
}
