import { type NodeId, serverInstanceName } from '@quorate/protocols/core';
import { slowMotionTransitMs } from '@quorate/runtime';
import { type Nodes, takeNodes, without } from '../../activities/stage/nodes.js';
import type { Stage } from '../../activities/stage/stage.js';
import { setUpSpeed, startRun, watchingSpeed } from '../../activities/stage/start.js';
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

/* Elections in which the nodes' own timers select the candidate. */

/** The range of election timeouts that the paper recommends, which is also the default. */
export const timeoutRange = { minMs: 150, maxMs: 300 };
/** The speed at which an election timeout takes two to five seconds. */
export const countdownSpeed = 1 / 15;

const heartbeat = { event: 'send', kind: 'AppendEntries' } as const;
/** In about a third of all rounds, a given follower's timer is far enough ahead of the other's. */
const maxHeartbeatRounds = 20;
/** Maximum number of runs to start. In more than half of all runs, the first two timeouts are far enough apart. */
const maxStarts = 20;

/** Sorts paused nodes by the time left on their election timers, shortest first. */
function sortByTimeLeft(stage: Stage, nodes: readonly NodeId[]): readonly NodeId[] {
  return nodes.toSorted((a, b) => getTimeLeftMs(stage, a) - getTimeLeftMs(stage, b));
}

function getTimeLeftMs(stage: Stage, node: NodeId): number {
  const events = stage.events().filter((event) => event.node === node);
  const timer = events
    .filter((event) => event.type === 'state' || event.type === 'keyframe')
    .findLast(({ instance }) => instance === serverInstanceName)?.timers[electionTimeout.timer];
  return timer === undefined ? 0 : timer.dueAtMs - (events.at(-1)?.atMs ?? 0);
}

/** Returns whether the RequestVote of `early` would arrive before `late` times out. */
function canRequestVoteInTime(stage: Stage, early: NodeId, late: NodeId): boolean {
  // Figures show whole milliseconds.
  return Math.floor(getTimeLeftMs(stage, late) - getTimeLeftMs(stage, early)) > slowMotionTransitMs;
}

/**
 * Starts three followers with their timeouts held, and starts again until the first two timers are more than a
 * message delay apart. Pauses, and returns the nodes in the order in which they would time out.
 * If `wantedFirst` is a voter, it runs until only that node's timer has expired instead.
 */
export async function startWithDifferentTimers(stage: Stage, wantedFirst?: unknown): Promise<Nodes<3>> {
  for (let attempt = 1; ; attempt++) {
    const voters = await startRun(stage, 'raft', 3, {}, setUpSpeed);
    const first = voters.find((node) => node === wantedFirst);
    if (first !== undefined) return expireFirst(stage, first, takeNodes(2, without(voters, first)));
    await stage.hold(electionTimeout);
    await stage.untilEach(voters, (node) => stage.observe(node) !== undefined);
    await stage.pause();
    const sorted = takeNodes(3, sortByTimeLeft(stage, voters));
    if (canRequestVoteInTime(stage, sorted[0], sorted[1]) || attempt === maxStarts) return sorted;
  }
}

/** Pauses once the timer of `first` has expired, and restarts those of the others that expired earlier. */
async function expireFirst(stage: Stage, first: NodeId, others: Nodes<2>): Promise<Nodes<3>> {
  await stage.hold(electionTimeout, [first]);
  const earlier = await stage.hold(electionTimeout, others);
  await stage.setSpeed(countdownSpeed);
  await stage.untilEach([first], (node) => hasTimedOut(stage, node));
  await stage.pause();
  await earlier.release();
  await stage.hold(electionTimeout, others);
  return [first, ...others];
}

/** Pauses just before the node's next heartbeat. A candidate sends its first one when it wins. */
export async function runToHeartbeat(stage: Stage, node: NodeId): Promise<void> {
  await stage.runTo(heartbeat, [node]);
}

/**
 * Plays a few heartbeats, and stops early once two followers' timers are more than a message delay apart.
 * If `wantedFirst` is one of them, its timer must be the shorter. Returns the followers in the order in which
 * they would time out.
 */
export async function runUntilTimersDiffer(
  stage: Stage,
  leader: NodeId,
  followers: readonly NodeId[],
  wantedFirst?: unknown,
): Promise<Nodes<2>> {
  await stage.setSpeed(watchingSpeed);
  for (let round = 1; ; round++) {
    await stage.runFor(slowMotionTransitMs);
    await runToHeartbeat(stage, leader);
    const [early, late] = takeNodes(2, sortByTimeLeft(stage, followers));
    const isReady = late !== wantedFirst && canRequestVoteInTime(stage, early, late);
    if (isReady || round === maxHeartbeatRounds) return [early, late];
  }
}

/**
 * Runs until the nodes' timers have expired, and fires them together, because the clocks of real tabs are not
 * exactly in step. Returns the new term.
 */
export async function runToTimeout(stage: Stage, ...nodes: readonly NodeId[]): Promise<number> {
  await stage.setSpeed(countdownSpeed);
  await stage.resume();
  await stage.untilEach(nodes, (node) => hasTimedOut(stage, node));
  const term = await startElection(stage, ...nodes);
  await stage.setSpeed(watchingSpeed);
  return term;
}
