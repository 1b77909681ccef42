import type { NodeId, Observation } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { type Nodes, takeNodes } from '../../activities/stage/nodes.js';
import type { Stage } from '../../activities/stage/stage.js';
import { areConnected, setUpSpeed, startRun } from '../../activities/stage/start.js';
import { QuorateError } from '../../api/error.js';

/**
 * Only a lesson's script adds entries. A no-op would commit the entries of earlier terms that the lessons
 * are about, and a client's retry would restore an overwritten command.
 */
const lessonOptions = { leaderNoOp: 'on-demand', retryMinMs: 5_000, retryMaxMs: 5_000 };

export const electionTimeout = { event: 'timeout', timer: 'election' } as const;

/** Maximum cluster time between two checks of an election's progress. */
const electionCheckMs = 100;
const maxElectionChecks = 200;
/** Number of checks after which the missing messages of an election are considered lost. */
const checksPerElection = 20;

/**
 * Starts textbook Raft on `count` voters with empty logs, and returns them with the leader first. Leaves the run
 * paused, with a breakpoint that keeps election timers from firing.
 */
export async function startRaft<Count extends number>(
  stage: Stage,
  count: Count,
  options: object = {},
): Promise<Nodes<Count>> {
  // On real tabs, an election before the hold would give each run of a lesson other terms and indexes.
  const speed = stage.cluster.hasSharedClock ? 1 : setUpSpeed;
  const voters = await startRun(stage, 'raft', count, { ...lessonOptions, ...options }, speed);
  const [leader] = takeNodes(1, stage.status.voters);
  await stage.hold(electionTimeout);
  if (speed !== 1) await stage.setSpeed(1);
  await electLeader(stage, leader);
  const knowsLeader = (node: NodeId): boolean => stage.observe(node)?.leader === leader;
  if (stage.status.voters.every(knowsLeader)) return voters;
  await stage.resume();
  await stage.untilEach(stage.status.voters, knowsLeader);
  await stage.pause();
  return voters;
}

/**
 * Makes a node the leader, whatever elections have already taken place, and leaves the run paused. The caller
 * must first suppress election timeouts with `stage.hold(electionTimeout)`.
 */
export async function electLeader(stage: Stage, wanted: NodeId): Promise<void> {
  let retryAtCheck = checksPerElection;
  for (let check = 0; check < maxElectionChecks; check++) {
    const { voters, speed } = stage.status;
    await stage.resume();
    await stage.waitAtMost(electionCheckMs / speed, () =>
      check === 0
        ? areConnected(stage, voters)
        : voters.every((node) => stage.observe(node)?.leader === wanted),
    );
    await stage.pause();
    const running = voters.filter((node) => stage.isUp(node));
    const states = running.flatMap((node) => {
      const state = stage.observe(node);
      return state === undefined ? [] : { node, ...state };
    });
    const term = Math.max(...states.map(({ epoch }) => epoch));
    if (states.length < running.length) continue;
    const isSameTerm = states.every(({ epoch }) => epoch === term);
    if (isSameTerm && stage.isLeader(wanted)) return;
    // With election timeouts held, no node retries by itself after a lost vote request or response.
    if ((!isSameTerm || isAwaitingVotes(states)) && check < retryAtCheck) continue;
    const candidate = chooseNextCandidate(states, wanted);
    if (candidate === undefined || stage.isLeader(candidate)) continue;
    await stage.fireTimer(candidate, electionTimeout.timer);
    retryAtCheck = check + checksPerElection;
  }
  throw new QuorateError('timeout', 'No leader was elected. Check that every tab is open, and try again.');
}

/** Returns whether there is no leader and a candidate still lacks a response from some node. */
function isAwaitingVotes(states: readonly Observation[]): boolean {
  if (states.some(({ role }) => role === 'leader')) return false;
  return states.some(({ votes }) => votes !== undefined && Object.keys(votes).length < states.length);
}

/** Returns the node that should time out next, or undefined if messages must arrive first. */
function chooseNextCandidate(
  states: readonly (Observation & { readonly node: NodeId })[],
  wanted: NodeId,
): NodeId | undefined {
  const hasLeader = states.some(({ role }) => role === 'leader');
  const lastTermOf = ({ logEpochs }: Observation): number => logEpochs.at(-1)?.[1] ?? 0;
  const isWanted = ({ node }: { readonly node: NodeId }): number => Number(node === wanted);
  const [best] = states.toSorted(
    (a, b) => lastTermOf(b) - lastTermOf(a) || b.lastIndex - a.lastIndex || isWanted(b) - isWanted(a),
  );
  // A node whose log is behind cannot win, so some leader has to bring it up to date first.
  return best?.node === wanted || !hasLeader ? best?.node : undefined;
}

/** Waits until the nodes have committed the leader's whole log, and returns its last index. */
export function untilCommitted(stage: Stage, leader: NodeId, nodes: readonly NodeId[]): Promise<number> {
  return stage.until(() => {
    const lastIndex = stage.observe(leader)?.lastIndex;
    return nodes.every((node) => stage.observe(node)?.commitIndex === lastIndex) && lastIndex;
  });
}

/** Waits until a leader has appended the command after `afterIndex`, and returns its log index. */
export function untilAppended(stage: Stage, command: string, afterIndex = 0): Promise<number> {
  return stage.until(
    () =>
      stage
        .events()
        .flatMap((event) => (event.type === 'entryText' ? event.entries : []))
        .find(([index, , , text]) => index > afterIndex && text === command)?.[0],
  );
}

/** Waits until the nodes have written their logs to disk up to this index. */
export async function untilStored(stage: Stage, index: number, nodes: readonly NodeId[]): Promise<void> {
  await stage.until(() =>
    nodes.every((node) => Number(stage.observe(node)?.detail['durableIndex']) >= index),
  );
}

/** Waits until the nodes have applied their logs up to this index. */
export async function untilApplied(stage: Stage, index: number, nodes: readonly NodeId[]): Promise<void> {
  await stage.until(() => nodes.every((node) => (stage.observe(node)?.appliedIndex ?? 0) >= index));
}

/**
 * Makes a node's client submit a command that is new to this run, and pauses once the nodes have applied it.
 * Returns its log index.
 */
export async function commit(
  stage: Stage,
  client: NodeId,
  command: string,
  nodes: readonly NodeId[],
): Promise<number> {
  await stage.resume();
  stage.beginSubmit(client, command);
  const index = await untilAppended(stage, command);
  await untilApplied(stage, index, nodes);
  await stage.pause();
  return index;
}

/** Returns the commands that a node has executed, in log order. Replaying an entry after a restart does not count. */
export function listExecutedCommands(events: readonly TraceEvent[], node: NodeId): readonly string[] {
  const deliveries = events.flatMap((event) =>
    event.type === 'delivery' && event.node === node ? event : [],
  );
  return [...new Map(deliveries.map(({ sequence, preview }) => [sequence, preview])).values()];
}
