import type { NodeId } from '@quorate/shared/core';
import { closeUpSpeed, startRun } from '../common/start.js';
import type { Nodes } from '../stage/nodes.js';
import type { Hold, Stage } from '../stage/stage.js';
import { findSlot } from './queries.js';

export const viewTimeout = { event: 'timeout', timer: 'view' } as const;

/**
 * PBFT options that make the primary order one batch at a time, and keep clients from retransmitting during a
 * slow set-up.
 */
const options = { pipelineMax: 1, retryMinMs: 2_000 };

/** A batch to which the primary has assigned a sequence number. Its PRE-PREPAREs are held. */
export type HeldProposal = {
  readonly sequence: number;
  /** Switches to `closeUpSpeed` and sends the PRE-PREPAREs. The run stays paused. */
  send(): Promise<void>;
};

/**
 * Starts PBFT without view changes or status messages. Returns the replicas in the order in which they become
 * the primary.
 */
export async function startPbft<Count extends number>(stage: Stage, count: Count): Promise<Nodes<Count>> {
  const replicas = await startRun(stage, 'pbft', count, options);
  await stage.hold(viewTimeout);
  await stage.hold({ event: 'timeout', timer: 'status' });
  await untilExecuted(stage, stage.status.voters, 0);
  return replicas;
}

/** Waits until the replicas have executed this sequence number. */
export async function untilExecuted(
  stage: Stage,
  replicas: readonly NodeId[],
  sequence: number,
): Promise<void> {
  await stage.until(() => replicas.every((node) => (stage.observe(node)?.slots?.executed ?? -1) >= sequence));
}

/** Makes the primary propose the run's first command, and pauses. */
export async function proposeFirst(stage: Stage, client: NodeId, command: string): Promise<HeldProposal> {
  const replies = await openSession(stage, client, command);
  return holdNextProposal(stage, () => replies.release());
}

/** Makes the primary propose another command of a client that has a session, and pauses. */
export function proposeNext(stage: Stage, client: NodeId, command: string): Promise<HeldProposal> {
  return holdNextProposal(stage, async () => stage.beginSubmit(client, command));
}

/**
 * Makes the primary propose the run's first two commands as one batch, in this order, and pauses. They come
 * from different clients, because a primary cannot reorder the commands within one signed request.
 */
export async function proposeBatch(
  stage: Stage,
  [firstClient, first]: readonly [client: NodeId, command: string],
  [secondClient, second]: readonly [client: NodeId, command: string],
): Promise<HeldProposal> {
  const primary = await stage.untilLeader();
  const untilPending = (count: number) =>
    stage.until(() => stage.observe(primary)?.detail['waiting'] === count);
  const replies = await openSession(stage, secondClient, second);
  // The primary cannot execute the request that opens the other session, so both commands queue behind it.
  const commits = await stage.hold({ event: 'send', kind: 'Commit', to: [primary] });
  stage.beginSubmit(firstClient, first);
  await untilPending(2);
  await replies.release();
  await untilPending(3);
  return holdNextProposal(stage, () => commits.release());
}

/** Runs until every replica has accepted a PRE-PREPARE, and pauses. Returns the hold on their PREPAREs. */
export async function runPrePreparePhase(stage: Stage, { sequence, send }: HeldProposal): Promise<Hold> {
  const prepares = await stage.hold({ event: 'send', kind: 'Prepare' });
  await send();
  await stage.resume();
  await stage.until(() => stage.status.voters.every((node) => findSlot(stage.observe(node), sequence)));
  await stage.pause();
  return prepares;
}

/**
 * Opens the run's first session, which takes sequence number 1. The client sends its command once the
 * returned hold is released.
 */
async function openSession(stage: Stage, client: NodeId, command: string): Promise<Hold> {
  const replies = await stage.hold({ event: 'send', kind: 'Reply', to: [client] });
  stage.beginSubmit(client, command);
  await untilExecuted(stage, stage.status.voters, 1);
  return replies;
}

/** Calls `cause`, and pauses once the primary has proposed another batch and all earlier ones are executed. */
async function holdNextProposal(stage: Stage, cause: () => Promise<void>): Promise<HeldProposal> {
  const primary = await stage.untilLeader();
  const sequence = (stage.observe(primary)?.slots?.last ?? 0) + 1;
  const prePrepares = await stage.hold({ event: 'send', kind: 'PrePrepare' });
  await stage.resume();
  await cause();
  await stage.until(() => findSlot(stage.observe(primary), sequence));
  await untilExecuted(stage, stage.status.voters, sequence - 1);
  await stage.pause();
  return {
    sequence,
    send: async () => {
      await stage.setSpeed(closeUpSpeed);
      await prePrepares.release();
    },
  };
}
