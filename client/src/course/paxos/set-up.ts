import type { NodeId } from '@quorate/protocols/core';
import type { PaxosOptions } from '@quorate/protocols/paxos';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { Nodes } from '../../activities/stage/nodes.js';
import type { Stage } from '../../activities/stage/stage.js';
import { areConnected, startRun } from '../../activities/stage/start.js';
import { getPaxosNodeState, type PaxosNodeState } from '../../protocols/paxos/ballots.js';

/** The timer after which a proposer resends its request or, after a rejection, starts a higher ballot. */
export const retryTimer = 'ballot';

/** Maximum time for new nodes to notice their links. Before that, they drop the replies that they would send. */
const linkSetUpMs = 200;

/**
 * Starts Paxos with five voters, and returns them. By default, the first two are proposers and the others
 * are acceptors. No voter retries or asks for the chosen value unless the script fires its timer.
 */
export async function startPaxos(stage: Stage, options: Partial<PaxosOptions> = {}): Promise<Nodes<5>> {
  const voters = await startRun(stage, 'paxos', 5, { proposers: 2, ...options });
  for (const timer of [retryTimer, 'ask']) await stage.hold({ event: 'timeout', timer }, voters);
  await stage.until(() => voters.every((node) => stage.observe(node) !== undefined));
  await stage.waitAtMost(linkSetUpMs, () => areConnected(stage, voters));
  return voters;
}

/** Waits until the Paxos state of each of the nodes satisfies the condition. */
export async function untilEachStateMatches(
  stage: Stage,
  nodes: readonly NodeId[],
  condition: (state: PaxosNodeState) => boolean,
): Promise<void> {
  await stage.until(() =>
    nodes.every((node) => {
      const observation = stage.observe(node);
      return observation !== undefined && condition(getPaxosNodeState(observation));
    }),
  );
}

/** Waits until a proposer is in the phase, and returns its ballot. The script must keep it in that phase. */
export function untilPhase(stage: Stage, proposer: NodeId, phase: 1 | 2): Promise<number> {
  return stage.until(() => {
    const state = stage.observe(proposer);
    return state?.role === (phase === 1 ? 'preparing' : 'proposing') && state.epoch;
  });
}

/** Makes a node propose a value, and pauses before any acceptor receives its Prepare. Returns the ballot. */
export async function sendPrepare(stage: Stage, proposer: NodeId, value: string): Promise<number> {
  await stage.runTo({ event: 'send', kind: 'Prepare' }, [proposer], () => stage.beginSubmit(proposer, value));
  return untilPhase(stage, proposer, 1);
}

/** Runs until a proposer has been rejected and has abandoned its ballot, and pauses. */
export async function untilPreempted(stage: Stage, proposer: NodeId): Promise<void> {
  await stage.resume();
  await stage.until(() => stage.observe(proposer)?.role === 'proposer');
  await stage.pause();
}

/** Returns the values that at least two of three acceptors have accepted in one ballot, earliest first. */
export function listChosenValues(events: readonly TraceEvent[]): readonly string[] {
  const acceptances = events.flatMap((event) =>
    event.type === 'note' && event.code === 'accepted' ? event : [],
  );
  const chosen = acceptances.filter(({ node, data }) =>
    acceptances.some((other) => other.node !== node && other.data['ballot'] === data['ballot']),
  );
  return [...new Set(chosen.map(({ data }) => String(data['value'])))];
}
