import type { NodeId } from '@quorate/shared/core';
import type { LabProgress } from '../../api/labs.js';
import type { LabStep, RoundContext } from './lab.js';

/** What a round is waiting for: its coordinator's page, its cluster, or a player's move. */
export type LabWait = 'coordinator' | 'cluster' | 'move';

/** Returns what an attempt is waiting for. Returns null if it ends after a fixed time, or with a Continue button. */
export function classifyWait(
  progress: LabProgress,
  step: LabStep | undefined,
  context: RoundContext,
): LabWait | null {
  const { stage, players, answers, elapsedMs } = context;
  const { run } = stage.status;
  if (progress.phase === 'setUp') return run === null ? 'coordinator' : 'cluster';
  if (progress.phase !== 'play') return null;
  if (step === undefined || progress.step?.isReady !== true || run !== progress.run) return 'coordinator';
  if ((step.check ?? step.durationMs) === undefined || elapsedMs < (step.durationMs ?? 0)) return null;
  if (step.check?.(context) !== false) return 'coordinator';
  // Such a step has its own clock, and naming a quiet node could expose a secret role.
  if (step.View !== undefined) return null;
  const hasMoved = players.some((player) =>
    step.moves?.(context, player).some(({ answer }) => answer !== undefined && answer === answers[player]),
  );
  return hasMoved || listMovers(step, context).length === 0 ? 'cluster' : 'move';
}

/** Returns the players who can still make a move in a step, or close their tabs. */
function listMovers(step: LabStep, context: RoundContext): readonly NodeId[] {
  const canMove = (player: NodeId): boolean =>
    step.mayClose?.(context, player) === true ||
    step
      .moves?.(context, player)
      .some(({ answer }) => answer === undefined || answer !== context.answers[player]) === true;
  return context.players.filter((player) => context.stage.isUp(player) && canMove(player));
}

/** Returns the players that an overdue wait for the cluster or for a move is most likely for. */
export function listAwaitedPlayers(
  wait: LabWait,
  step: LabStep | undefined,
  context: RoundContext,
): readonly NodeId[] {
  const movers = step === undefined ? [] : listMovers(step, context);
  return wait === 'move' || movers.length === 1 ? movers : context.stage.listAwaited();
}
