import type { NodeId } from '@quorate/shared/core';
import { type Nodes, takeNodes, without } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import type { AttemptDecidingEvent } from '../challenge.js';
import { challengeSlowMotionSpeed, startProtocol } from './set-up.js';

/** Minimum election timeout. A node that has received a leader's message within this time refuses to vote. */
const minElectionTimeoutMs = 150;
/** Maximum election timeout. The wide range means that the first candidate usually has no rival. */
const maxElectionTimeoutMs = 3_000;
/** Time for a crashed leader's last heartbeat to arrive and restart the election timers. */
const lastHeartbeatMs = 10;
/**
 * Minimum time between the election timeouts of the first two nodes to time out. It lets the first finish its
 * election before the second becomes a candidate.
 */
const minTimeoutGapMs = 150;

/**
 * Sets up a paused Raft cluster (without PreVote) whose leader has crashed. The first election timeout is
 * `remainingTimeoutMs` of cluster time away. Returns the surviving voters, ordered by timeout.
 */
export async function setUpRaftWithCrashedLeader(
  stage: Stage,
  remainingTimeoutMs: number,
): Promise<Nodes<4>> {
  const options = {
    preVote: false,
    electionTimeoutMinMs: minElectionTimeoutMs,
    electionTimeoutMaxMs: maxElectionTimeoutMs,
  };
  const voters = await startProtocol(stage, 'raft', options);
  for (;;) {
    const leader = await stage.untilLeader();
    await stage.sleep(minElectionTimeoutMs);
    if (!stage.isLeader(leader)) continue;
    await stage.crash(leader);
    await stage.runFor(lastHeartbeatMs);
    const waitsMs = (node: NodeId): number => remainingElectionTimeout(stage, node);
    const rest = takeNodes(
      4,
      without(voters, leader).toSorted((a, b) => waitsMs(a) - waitsMs(b)),
    );
    const [first, second] = rest;
    const soonMs = minElectionTimeoutMs + remainingTimeoutMs;
    if (waitsMs(first) > soonMs && waitsMs(second) > waitsMs(first) + minTimeoutGapMs) {
      await stage.runFor(waitsMs(first) - remainingTimeoutMs);
      await stage.setSpeed(challengeSlowMotionSpeed);
      return rest;
    }
    await stage.resume();
    await stage.restart(leader);
  }
}

/**
 * Returns the milliseconds left on a node's election timer in a paused cluster, or 0 if the timer is not set.
 */
function remainingElectionTimeout(stage: Stage, id: NodeId): number {
  const events = stage.events().filter(({ node }) => node === id);
  const nowMs = events.at(-1)?.atMs ?? 0;
  const state = events.findLast(
    ({ instance, type }) => instance === 'server' && (type === 'state' || type === 'keyframe'),
  );
  const timers = state !== undefined && 'timers' in state ? state.timers : {};
  return (timers['election']?.dueAtMs ?? nowMs) - nowMs;
}

/**
 * Returns the winner of the first election after the leader's crash and the voter that completed its
 * majority, or null if no node has won yet.
 */
export function findElectionAfterLeaderCrash(
  stage: Stage,
): { readonly winner: NodeId; readonly decisiveEvent: AttemptDecidingEvent } | null {
  const events = stage.events();
  const led = events.flatMap((event) => (event.type === 'role' && event.role === 'leader' ? [event] : []));
  const before = led.findLast(({ node }) => !stage.isUp(node))?.epoch ?? 0;
  const won = led.find(({ epoch }) => epoch > before);
  if (won === undefined) return null;
  const answers = events.slice(0, events.indexOf(won)).flatMap((event) => {
    const isAnswer = event.type === 'delivered' && event.info.kind === 'RequestVoteResponse';
    return isAnswer && event.node === won.node ? [event.from] : [];
  });
  // The last response before the role change is the one that completed the majority.
  const nodes = [won.node, answers.at(-1) ?? won.node];
  return { winner: won.node, decisiveEvent: { event: won, nodes } };
}
