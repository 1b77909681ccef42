import type { NodeId } from '@quorate/protocols/core';
import { findSummary, labSpeed, shortcutMs } from '../../activities/lab/round-parts.js';
import { takeNodes } from '../../activities/stage/nodes.js';
import type { Stage } from '../../activities/stage/stage.js';
import { areConnected } from '../../activities/stage/start.js';
import { electionTimeout } from './set-up.js';

/** Clients retry without backoff, which would make a group wait for up to 20 seconds. */
const clientOptions = { retryMinMs: 250, retryMaxMs: 250 };

/** The speed of the first election. At full speed, a slow phone's timeout would expire and depose the new leader. */
const electionSpeed = 1 / 10;

/** Makes the first player a candidate without waiting for an election timeout. If it loses, Raft retries as usual. */
async function startFirstElection(stage: Stage, players: readonly NodeId[]): Promise<void> {
  const [first] = takeNodes(1, players);
  const isBeforeElection = () => players.every((node) => stage.observe(node)?.epoch === 0);
  await stage.waitAtMost(shortcutMs, () => areConnected(stage, players));
  if (!isBeforeElection()) return;
  await stage.pause();
  if (isBeforeElection()) await stage.fireTimer(first, electionTimeout.timer);
  await stage.resume();
}

/** Starts Raft on the players' nodes, and returns the leader once all of them follow it. */
export async function startWithLeader(
  stage: Stage,
  players: readonly NodeId[],
  options: object = {},
): Promise<NodeId> {
  await stage.setSpeed(electionSpeed);
  await stage.start({ protocol: 'raft', voters: players, options: { ...options, ...clientOptions } });
  if (!stage.cluster.hasSharedClock) await startFirstElection(stage, players);
  const elected = await untilCommonLeader(stage, players);
  await stage.setSpeed(labSpeed);
  return elected;
}

/** Waits until all of the players follow one leader, and returns it. */
export function untilCommonLeader(stage: Stage, players: readonly NodeId[]): Promise<NodeId> {
  return stage.until(() =>
    players.find((leader) =>
      players.every((node) => findSummary(stage, node)?.observation.leader === leader),
    ),
  );
}
