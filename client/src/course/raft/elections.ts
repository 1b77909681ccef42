import type { NodeId } from '@quorate/protocols/core';
import type { Stage } from '../../activities/stage/stage.js';
import { electionTimeout } from './set-up.js';

/* Elections in a run whose election timeouts are held, as they are after `startRaft`. */

/** Returns a node's current term, or 0 if it is down. */
export function getTerm(stage: Stage, node: NodeId): number {
  return stage.observe(node)?.epoch ?? 0;
}

/**
 * Returns whether a follower's or candidate's election timer has expired but a breakpoint keeps it from
 * firing.
 */
export function hasTimedOut(stage: Stage, node: NodeId): boolean {
  return stage.isTimerStopped(node, electionTimeout.timer);
}

/** Returns whether each of the voters has granted or refused the candidate its vote. */
export function hasResponses(stage: Stage, candidate: NodeId, voters: readonly NodeId[]): boolean {
  return voters.every((voter) => stage.observe(candidate)?.votes?.[voter] !== undefined);
}

/**
 * Pauses the run and makes the given nodes candidates in a new term, higher than any running voter's. Returns
 * that term. Each node's election timer is fired as often as needed to reach it.
 */
export async function startElection(stage: Stage, ...candidates: readonly NodeId[]): Promise<number> {
  if (!stage.status.paused) await stage.pause();
  await stage.until(() => candidates.every((node) => stage.observe(node) !== undefined));
  const term = Math.max(...stage.status.voters.map((node) => getTerm(stage, node))) + 1;
  for (const node of candidates)
    for (let current = getTerm(stage, node); current < term; current++)
      await stage.fireTimer(node, electionTimeout.timer);
  await stage.until(() => candidates.every((node) => getTerm(stage, node) >= term));
  return term;
}

/**
 * Makes `candidate` start elections until `hasOutcome` is true (by default, until it wins). Then pauses the
 * run and returns the term. Retries are needed because a restarted node's links may not be up yet.
 */
export async function campaign(
  stage: Stage,
  candidate: NodeId,
  hasOutcome = (): boolean => stage.isLeader(candidate),
): Promise<number> {
  do {
    await startElection(stage, candidate);
    await stage.resume();
    await stage.until(() => hasOutcome() || hasTimedOut(stage, candidate));
    await stage.pause();
  } while (!hasOutcome());
  return getTerm(stage, candidate);
}
