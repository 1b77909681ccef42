import type { NodeId } from '@quorate/shared/core';
import type { StartOptions } from '../../../api/types.js';
import { type Nodes, takeNodes, without } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import { exampleValues } from '../../text.js';

/* Set-up steps that several challenges share. The first node is the teacher's, and it is only a client. */

/** Starts a protocol with every node except the teacher's as a voter, and returns the voters. */
export async function startProtocol(
  stage: Stage,
  protocol: string,
  options: StartOptions['options'] = {},
): Promise<readonly NodeId[]> {
  const voters = stage.nodes.slice(1);
  await stage.start({ protocol, voters, options });
  return voters;
}

/** Starts a protocol with five voters, waits for a leader, and returns the voters with the leader first. */
export async function startWithLeader(
  stage: Stage,
  protocol: string,
  options?: StartOptions['options'],
): Promise<Nodes<5>> {
  const voters = await startProtocol(stage, protocol, options);
  const leader = await stage.untilLeader();
  return takeNodes(5, [leader, ...without(voters, leader)]);
}

/** Starts PBFT with four replicas, and returns them in the order in which they become the primary. */
export async function startPbft(stage: Stage): Promise<Nodes<4>> {
  const voters = await startProtocol(stage, 'pbft');
  const first = voters.indexOf(await stage.untilLeader());
  return takeNodes(4, [...voters.slice(first), ...voters.slice(0, first)]);
}

/**
 * Opens each node's client session by committing a greeting, so that later log entries contain only commands.
 */
export async function openClientSessions(stage: Stage, ...nodes: readonly NodeId[]): Promise<void> {
  for (const node of nodes) await stage.submit(node, exampleValues.peek().hello);
  await stage.sleep(1_000);
}

/** A speed at which messages are visibly in flight. */
export const challengeSlowMotionSpeed = 1 / 20;

/** Submits a message at the leader, and pauses with the entry in its log and in flight to its followers. */
export async function appendAtLeaderOnly(stage: Stage, leader: NodeId, message: string): Promise<void> {
  await openClientSessions(stage, leader);
  await stage.setSpeed(challengeSlowMotionSpeed);
  await stage.runTo({ event: 'send', minEntries: 1 }, [leader], () => stage.beginSubmit(leader, message));
  await stage.releaseAll();
}

/** Cuts the links between a node and all others. */
export function isolate(stage: Stage, node: NodeId): Promise<void> {
  return stage.addFaults(stage.isolationFaults(node));
}

/** Fires a Raft node's election timer, unless the node is the leader or has crashed. */
export async function forceElectionTimeout(stage: Stage, node: NodeId): Promise<void> {
  if (stage.isUp(node) && !stage.isLeader(node)) await stage.fireTimer(node, 'election');
}
