import type { NodeId } from '@quorate/protocols/core';
import { slowMotionTransitMs } from '@quorate/runtime';
import type { Nodes } from '../../activities/stage/nodes.js';
import type { Hold, Stage } from '../../activities/stage/stage.js';
import { startRun, watchingSpeed } from '../../activities/stage/start.js';
import { findSlot } from './queries.js';

export const viewTimeout = { event: 'timeout', timer: 'view' } as const;

/**
 * PBFT options that make the primary order one request at a time, and keep clients from
 * retransmitting during a slow set-up.
 */
const lessonOptions = { pipelineMax: 1, retryMinMs: 2_000 };

/** Time in which the replicas of a new run connect to each other. */
const connectMs = 100;

/** Cluster time in which one phase's messages arrive in slow motion, and their receivers write to disk. */
export const phaseMs = 1.5 * slowMotionTransitMs;

/**
 * Starts PBFT without view changes or status messages. Returns the replicas in the order in which they become
 * the primary.
 */
export async function startPbft<Count extends number>(
  stage: Stage,
  count: Count,
  options: object = {},
): Promise<Nodes<Count>> {
  const replicas = await startRun(stage, 'pbft', count, { ...lessonOptions, ...options });
  await stage.hold(viewTimeout);
  await stage.hold({ event: 'timeout', timer: 'status' });
  await untilExecuted(stage, stage.status.voters, 0);
  // Replicas exchange status messages when they connect. One that arrived late would cause retransmissions.
  await stage.sleep(connectMs);
  return replicas;
}

/** Waits until the replicas have executed this sequence number. */
export async function untilExecuted(
  stage: Stage,
  replicas: readonly NodeId[],
  sequence: number,
): Promise<void> {
  // `untilEach` would name the replicas that lack a vote, instead of the one that has not sent it.
  await stage.until(() => replicas.every((node) => (stage.observe(node)?.slots?.executed ?? -1) >= sequence));
}

/** Resumes in slow motion, and makes the last replica's client submit a command. */
export async function submitSlowly(stage: Stage, command: string): Promise<void> {
  await stage.setSpeed(watchingSpeed);
  await stage.resume();
  stage.beginSubmit(stage.status.voters.at(-1) ?? '', command);
}

/** Waits until the replicas have executed this sequence number, lets their replies arrive, and pauses. */
export async function finishRequest(
  stage: Stage,
  replicas: readonly NodeId[],
  sequence: number,
): Promise<void> {
  await untilExecuted(stage, replicas, sequence);
  await stage.runFor(phaseMs);
}

/** Calls `cause`, and pauses once every replica has accepted a PRE-PREPARE. Returns the hold on their PREPAREs. */
export async function runPrePreparePhase(
  stage: Stage,
  sequence: number,
  cause: () => Promise<void>,
): Promise<Hold> {
  const prepares = await stage.hold({ event: 'send', kind: 'Prepare' });
  await cause();
  await stage.resume();
  await stage.until(() =>
    stage.status.voters.every((node) => findSlot(stage.observe(node), sequence) !== undefined),
  );
  await stage.pause();
  return prepares;
}
