import { getOwn } from '@quorate/shared/core';
import { requireControl } from '../../../cluster/cluster.js';
import { markUpNodeName } from '../../../ui/text/sentence.js';
import type { LabDriver } from '../driver.js';
import type { LabMove, LabStepText } from '../lab.js';
import { labsText } from '../text.js';

export type PlayerMove = LabMove & { readonly isDone?: boolean };

/** Returns a player's moves in the current step, including the crash and the restart of their node. */
export function listPlayerMoves(driver: LabDriver, player: string): readonly PlayerMove[] {
  // The instructions speak of tabs, and a learner who is alone must not close the real one.
  const labels = labsText.value[driver.cluster.hasSharedClock ? 'simulatedTab' : 'ownNode'];
  const { context } = driver;
  const control = requireControl(driver.cluster);
  if (!context.stage.isUp(player))
    return [{ name: 'restart', label: labels.restart, play: () => control.restart(player) }];
  const moves = driver.listMoves(player).map((move) => ({
    ...move,
    // A reload loses a pending request, so an overdue move can be repeated.
    isDone:
      driver.awaited.value === null && move.answer !== undefined && move.answer === context.answers[player],
  }));
  return driver.playableStep?.mayClose?.(context, player) === true
    ? [...moves, { name: 'crash', label: labels.crash, play: () => control.crash(player) }]
    : moves;
}

/** Returns the instruction for a player who has these moves, or undefined if it is not that player's turn. */
export function findTurn({ turns }: LabStepText, moves: readonly PlayerMove[], playerName: string) {
  const open = moves.filter(({ isDone }) => !isDone).map(({ name }) => name);
  return open
    .map((move) => getOwn(turns, `${move} ${markUpNodeName(playerName)}`) ?? getOwn(turns, move))
    .find((turn) => turn !== undefined);
}
