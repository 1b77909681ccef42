import { compareIds, type NodeId } from '@quorate/protocols/core';
import { formatCommandText } from '@quorate/runtime/store';
import { type Nodes, takeNodes } from '../../activities/stage/nodes.js';
import type { Stage } from '../../activities/stage/stage.js';
import { setUpSpeed, startRun } from '../../activities/stage/start.js';
import type { Command } from '../../api/types.js';

/** Timeouts long enough that a busy tab causes neither an election nor a client's retry. */
export const longTimeouts = { syncLimit: 20, initLimit: 100, retryMinMs: 5_000, retryMaxMs: 5_000 };

/** The speed of a lab's first election. A node then times out after 1.6 seconds, which allows for a slow phone. */
export const electionSpeed = 1 / 4;

/** Returns the leader, and then the other voters in the order in which an election breaks ties between them. */
export function rankVoters(voters: readonly NodeId[], leader?: NodeId): readonly NodeId[] {
  return voters.toSorted((a, b) => Number(b === leader) - Number(a === leader) || compareIds(b, a));
}

/**
 * Starts ZAB, and returns the voters in the order of `rankVoters`. Heartbeats and timeouts are held, so that only
 * a broken connection starts an election.
 */
export async function startZab<Count extends number>(
  stage: Stage,
  count: Count,
  options: object = {},
): Promise<Nodes<Count>> {
  await startRun(stage, 'zab', count, { ...longTimeouts, ...options }, setUpSpeed);
  const { voters } = stage.status;
  // Without this timer, a candidate needs the votes of all connected nodes, so it cannot have a rival.
  await stage.hold({ event: 'timeout', timer: 'settle' });
  await stage.setSpeed(1);
  // The first election may need ticks to resend messages, and a last tick may start another election.
  await untilEstablished(stage, voters);
  await stage.hold({ event: 'timeout', timer: 'tick' });
  return takeNodes(count, rankVoters(voters, await untilEstablished(stage, voters)));
}

/** Waits until the nodes are in the broadcast phase under one leader, and returns that leader. */
export function untilEstablished(stage: Stage, nodes: readonly NodeId[]): Promise<NodeId> {
  return stage.until(() =>
    nodes.find((leader) => nodes.every((node) => stage.observe(node)?.leader === leader)),
  );
}

/** Waits until the nodes have elected one of them and left the election phase, and returns that node. */
export async function untilElected(stage: Stage, nodes: readonly NodeId[]): Promise<NodeId> {
  await untilPhase(stage, nodes, 'discovery');
  return stage.until(() => nodes.find((node) => stage.observe(node)?.role === 'prospective-leader'));
}

export async function untilPhase(
  stage: Stage,
  nodes: readonly NodeId[],
  phase: 'discovery' | 'synchronization',
): Promise<void> {
  await stage.until(() => nodes.every((node) => stage.observe(node)?.detail['phase'] === phase));
}

/** Returns the latest epoch that a node has accepted. */
export function getEpoch(stage: Stage, node: NodeId): number {
  return stage.observe(node)?.epoch ?? 0;
}

/** Returns the command that sets one key of the lessons' example tree. */
export function createExamplePutCommand(key: 'lunch' | 'drink' | 'dinner', value: string): Command {
  return { op: 'put', path: `/menu/${key}`, value };
}

/** Submits a command at the leader, and waits until the nodes have it on disk. Returns its index. */
export async function propose(
  stage: Stage,
  leader: NodeId,
  command: Command,
  nodes: readonly NodeId[],
): Promise<number> {
  await stage.resume();
  stage.beginSubmit(leader, command);
  const [index] = await stage.until(() =>
    stage
      .events()
      .flatMap((event) => (event.type === 'entryText' ? event.entries : []))
      .find(([, , , text]) => text === formatCommandText(command)),
  );
  await untilStored(stage, nodes, index);
  return index;
}

/** Submits a command at the leader, and waits until the nodes have applied it. Returns its index. */
export async function commit(
  stage: Stage,
  leader: NodeId,
  command: Command,
  nodes: readonly NodeId[],
): Promise<number> {
  const index = await propose(stage, leader, command, nodes);
  await untilApplied(stage, nodes, index);
  return index;
}

export async function untilStored(stage: Stage, nodes: readonly NodeId[], index: number): Promise<void> {
  await stage.untilEach(nodes, (node) => Number(stage.observe(node)?.detail['durableIndex']) >= index);
}

export async function untilApplied(stage: Stage, nodes: readonly NodeId[], index: number): Promise<void> {
  await stage.untilEach(nodes, (node) => (stage.observe(node)?.appliedIndex ?? 0) >= index);
}
