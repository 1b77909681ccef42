import type { NodeId } from '@quorate/protocols/core';
import type { MultiPaxosOptions } from '@quorate/protocols/multi-paxos';
import type { Nodes } from '../../activities/stage/nodes.js';
import type { Stage } from '../../activities/stage/stage.js';
import { startRun, watchingSpeed } from '../../activities/stage/start.js';
import type { Command } from '../../api/types.js';

export const electionTimer = 'election';
/** The key whose old value a partitioned leader returns in a stale read. */
export const path = '/lunch';

/** Keeps a client from resending a request that is only slow because the learner is watching it. */
const slowClientRetries = { retryMinMs: 5_000, retryMaxMs: 5_000 };

/**
 * Starts Multi-Paxos in slow motion with three voters, and returns them. Election timeouts are held back, so
 * no node starts phase 1 until `electLeader` is called.
 */
export async function startMultiPaxos(stage: Stage, options: Partial<MultiPaxosOptions>): Promise<Nodes<3>> {
  // At full speed, an election timer could expire before the hold is in place.
  const voters = await startRun(stage, 'multi-paxos', 3, { ...slowClientRetries, ...options }, watchingSpeed);
  await stage.hold({ event: 'timeout', timer: electionTimer });
  await stage.until(() => voters.every((node) => stage.observe(node) !== undefined));
  return voters;
}

/** Makes a node run phase 1, and waits until it is the leader. Any lease grants must have expired. */
export async function electLeader(stage: Stage, node: NodeId): Promise<void> {
  await stage.pause();
  await stage.fireTimer(node, electionTimer);
  await stage.resume();
  await stage.until(() => stage.isLeader(node));
}

/** Submits a command at the leader, and waits until the learners have it in their logs. Returns its slot. */
export async function submitUntilLearned(
  stage: Stage,
  leader: NodeId,
  command: Command | string,
  learners: readonly NodeId[],
): Promise<number> {
  const since = stage.status.traceCursor;
  await stage.resume();
  await stage.submit(leader, command);
  const slot = await stage.until(
    () =>
      stage
        .events(since)
        .flatMap((event) => (event.type === 'entryText' && event.node === leader ? event.entries : []))
        .at(-1)?.[0],
  );
  await stage.until(() => learners.every((node) => (stage.observe(node)?.commitIndex ?? 0) >= slot));
  return slot;
}
