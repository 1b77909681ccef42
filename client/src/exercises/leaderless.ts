import type { NodeId } from '@quorate/shared/core';
import type { VirtualClass } from '../solo/virtual-class.js';
import type { VirtualTab } from '../solo/virtual-tab.js';
import type { Turn } from './exercise.js';
import { isUp, leads, start } from './in-class.js';

/** Minimum election timeout. A node that has received a leader's message within this time refuses to vote. */
const patienceMs = 150;
/** Maximum election timeout. The wide range means that the first candidate usually has no rival. */
const patienceMaxMs = 3_000;
/**
 * Speed for the last part of the wait. It is slow because a pause takes a few milliseconds of real time to
 * reach the nodes.
 */
const pace = 1 / 10;
const slowlyMs = 50;
/** Minimum gap between the first two election timeouts. An election takes less time than this. */
const apartMs = 150;
/** Maximum time for trace events to reach the host. */
const toldWithinMs = 1_000;

/**
 * Starts Raft without PreVote, crashes the leader, and pauses `remainingTimeoutMs` of cluster time before the
 * first election timeout. Returns the remaining voters, ordered by timeout.
 */
export async function leaderless(lesson: VirtualClass, leftMs: number): Promise<readonly VirtualTab[]> {
  const { host } = lesson;
  const options = { preVote: false, electionTimeoutMinMs: patienceMs, electionTimeoutMaxMs: patienceMaxMs };
  const voters = await start(lesson, 'raft', options);
  for (;;) {
    lesson.until(() => voters.some(leads));
    lesson.advance(patienceMs);
    const leader = voters.find(leads);
    if (leader === undefined) continue;
    await lesson.answer(host.quorate.crash(leader.id));
    await lesson.answer(host.quorate.pause());
    lesson.advance(toldWithinMs);
    const rest = voters
      .filter((tab) => tab !== leader)
      .map((tab) => ({ tab, waitsMs: waitOf(lesson, tab) }))
      .sort((a, b) => a.waitsMs - b.waitsMs);
    const [first, second] = rest;
    const soonMs = patienceMs + leftMs + slowlyMs;
    if (first === undefined || second === undefined) throw new RangeError('expected five voters');
    if (first.waitsMs > soonMs && second.waitsMs > first.waitsMs + apartMs) {
      await pass(lesson, first.waitsMs - leftMs - slowlyMs, 1);
      await pass(lesson, waitOf(lesson, first.tab) - leftMs, pace);
      return rest.map(({ tab }) => tab);
    }
    await lesson.answer(host.quorate.resume());
    await lesson.answer(host.quorate.restart(leader.id));
  }
}

/** Runs a paused cluster for `clusterMs` of cluster time at the given speed, and pauses it again. */
async function pass(lesson: VirtualClass, labMs: number, at: number): Promise<void> {
  const { quorate } = lesson.host;
  await lesson.answer(quorate.pace.set(at));
  await lesson.answer(quorate.resume());
  lesson.advance(labMs / at);
  await lesson.answer(quorate.pause());
  lesson.advance(toldWithinMs);
}

/**
 * Returns the milliseconds left on a node's election timer in a paused cluster, or 0 if the timer is not set.
 */
function waitOf({ host }: VirtualClass, { id }: VirtualTab): number {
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
export async function losesPatience(lesson: VirtualClass, tab: VirtualTab | undefined): Promise<void> {
  if (tab === undefined || !isUp(lesson, tab) || leads(tab)) return;
  await lesson.answer(lesson.host.quorate.step({ node: tab.id, fire: 'election' }));
}

/**
 * Returns the winner of the first election after the leader's crash and the voter that completed its
 * majority, or null if no node has won yet.
 */
export function nextElection(lesson: VirtualClass): { readonly winner: NodeId; readonly turn: Turn } | null {
  const events = lesson.host.quorate.trace();
  const down = new Set(lesson.tabs.filter((tab) => !isUp(lesson, tab)).map(({ id }) => id));
  const led = events.flatMap((event) => (event.type === 'role' && event.role === 'leader' ? [event] : []));
  const before = led.findLast(({ node }) => down.has(node))?.reign ?? 0;
  const won = led.find(({ reign }) => reign > before);
  if (won === undefined) return null;
  const answers = events.slice(0, events.indexOf(won)).flatMap((event) => {
    const isAnswer = event.type === 'delivered' && event.info.kind === 'RequestVoteResponse';
    return isAnswer && event.node === won.node ? [event.from] : [];
  });
  // The last response before the role change is the one that completed the majority.
  const nodes = [won.node, answers.at(-1) ?? won.node];
  return { winner: won.node, turn: { event: won, nodes } };
}
