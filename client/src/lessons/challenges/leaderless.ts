import type { NodeId } from '@quorate/shared/core';
import type { SimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../cluster/simulated-room/virtual-tab.js';
import type { AttemptDecidingEvent } from './challenge.js';
import { isLeader, isNodeRunning, startProtocol } from './helpers.js';

/** Minimum election timeout. A node that has received a leader's message within this time refuses to vote. */
const minElectionTimeoutMs = 150;
/** Maximum election timeout. The wide range means that the first candidate usually has no rival. */
const maxElectionTimeoutMs = 3_000;
/**
 * Simulation speed just before the cluster is paused ahead of an election timeout. It is slow so that the
 * pause reaches all nodes before the timeout fires.
 */
const pace = 1 / 10;
const slowlyMs = 50;
/**
 * Minimum time between the election timeouts of the first two nodes to time out. It lets the first finish its
 * election before the second becomes a candidate.
 */
const minTimeoutGapMs = 150;
/** Maximum time for a simulated node's trace events to reach the host tab, which collects them. */
const traceDelayMs = 1_000;

/**
 * Sets up a paused Raft cluster (without PreVote) whose leader has crashed. The first election timeout is
 * `remainingTimeoutMs` of cluster time away. Returns the surviving voters, ordered by timeout.
 */
export async function setUpRaftWithCrashedLeader(
  sim: SimulatedRoom,
  remainingTimeoutMs: number,
): Promise<readonly VirtualTab[]> {
  const { host } = sim;
  const options = {
    preVote: false,
    electionTimeoutMinMs: minElectionTimeoutMs,
    electionTimeoutMaxMs: maxElectionTimeoutMs,
  };
  const voters = await startProtocol(sim, 'raft', options);
  for (;;) {
    sim.advanceUntil(() => voters.some(isLeader));
    sim.advance(minElectionTimeoutMs);
    const leader = voters.find(isLeader);
    if (leader === undefined) continue;
    await sim.waitFor(host.quorate.crash(leader.id));
    await sim.waitFor(host.quorate.pause());
    sim.advance(traceDelayMs);
    const rest = voters
      .filter((tab) => tab !== leader)
      .map((tab) => ({ tab, waitsMs: remainingElectionTimeout(sim, tab) }))
      .sort((a, b) => a.waitsMs - b.waitsMs);
    const [first, second] = rest;
    const soonMs = minElectionTimeoutMs + remainingTimeoutMs + slowlyMs;
    if (first === undefined || second === undefined) throw new RangeError('expected five voters');
    if (first.waitsMs > soonMs && second.waitsMs > first.waitsMs + minTimeoutGapMs) {
      await runFor(sim, first.waitsMs - remainingTimeoutMs - slowlyMs, 1);
      await runFor(sim, remainingElectionTimeout(sim, first.tab) - remainingTimeoutMs, pace);
      return rest.map(({ tab }) => tab);
    }
    await sim.waitFor(host.quorate.resume());
    await sim.waitFor(host.quorate.restart(leader.id));
  }
}

/** Runs a paused cluster for `clusterMs` of cluster time at the given speed, and pauses it again. */
async function runFor(sim: SimulatedRoom, clusterMs: number, at: number): Promise<void> {
  const { quorate } = sim.host;
  await sim.waitFor(quorate.pace.set(at));
  await sim.waitFor(quorate.resume());
  sim.advance(clusterMs / at);
  await sim.waitFor(quorate.pause());
  sim.advance(traceDelayMs);
}

/**
 * Returns the milliseconds left on a node's election timer in a paused cluster, or 0 if the timer is not set.
 */
function remainingElectionTimeout({ host }: SimulatedRoom, { id }: VirtualTab): number {
  const events = host.quorate.trace().filter(({ node }) => node === id);
  const nowMs = events.at(-1)?.atMs ?? 0;
  const state = events.findLast(
    ({ instance, type }) => instance === 'server' && (type === 'state' || type === 'keyframe'),
  );
  const timers = state !== undefined && 'timers' in state ? state.timers : {};
  return (timers['election']?.dueAtMs ?? nowMs) - nowMs;
}

/**
 * Fires a node's election timer, so that it becomes a candidate. Does nothing if the node is the leader or
 * has crashed.
 */
export async function forceElectionTimeout(sim: SimulatedRoom, tab: VirtualTab | undefined): Promise<void> {
  if (tab === undefined || !isNodeRunning(sim, tab) || isLeader(tab)) return;
  await sim.waitFor(sim.host.quorate.step({ node: tab.id, fire: 'election' }));
}

/**
 * Returns the winner of the first election after the leader's crash and the voter that completed its
 * majority, or null if no node has won yet.
 */
export function findElectionAfterLeaderCrash(
  sim: SimulatedRoom,
): { readonly winner: NodeId; readonly decisiveEvent: AttemptDecidingEvent } | null {
  const events = sim.host.quorate.trace();
  const down = new Set(sim.tabs.filter((tab) => !isNodeRunning(sim, tab)).map(({ id }) => id));
  const led = events.flatMap((event) => (event.type === 'role' && event.role === 'leader' ? [event] : []));
  const before = led.findLast(({ node }) => down.has(node))?.epoch ?? 0;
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
