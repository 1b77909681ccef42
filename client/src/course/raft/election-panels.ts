import { majority, type NodeId } from '@quorate/protocols/core';
import type { Panel } from '../../figure/figure.js';
import type { Actor } from '../../figure/parts/actor.js';
import type { Arrow } from '../../figure/parts/arrow.js';
import { countInWords, type Detail } from '../../figure/parts/details.js';
import { network, triangle } from '../../figure/parts/network.js';
import { keepLatest } from '../../figure/traced-messages.js';
import type { TracedRun } from '../../figure/traced-run.js';
import { raftFigureText } from '../text.js';
import { timeoutRange } from './elections.js';
import { describeElection } from './figure-parts.js';
import { electionTimeout } from './set-up.js';

/** Draws three nodes with the time left on their election timers, and the leader's heartbeats. */
export function drawTimers(run: TracedRun, topX?: number): Panel {
  const text = raftFigureText.value.election;
  const heartbeats = run
    .messages('AppendEntries')
    .filter(({ from, to, epoch }) => run.isUp(from) && run.isUp(to) && epoch === getLatestTerm(run))
    .filter(({ fate }) => fate === 'delivered' || fate === 'inFlight');
  const arrows = keepLatest(heartbeats).map((message) => ({
    ...message,
    label: text.heartbeat,
  }));
  return drawTriangle(run, arrows, topX, (node) => {
    const leftMs = getTimeLeftMs(run, node);
    return leftMs === undefined
      ? []
      : [{ text: text.timeLeft(Math.round(leftMs)), tone: 'plain', isBold: true }];
  });
}

/**
 * Draws the latest election among three nodes. Until a term after `afterTerm` begins, it draws their timers.
 * `topX` moves the top node sideways, to leave space for a title.
 */
export function drawVotes(run: TracedRun, afterTerm: number, topX?: number): Panel {
  const text = raftFigureText.value.election;
  const term = getLatestTerm(run);
  if (term <= afterTerm) return drawTimers(run, topX);
  const candidates = run.voters.filter((node) => findVote(run, node, term) === node);
  // Rivals exchange four messages on one link, so each response replaces its request.
  const arrows = candidates.flatMap((node) =>
    describeElection(run, node).slice(candidates.length > 1 ? -1 : 0),
  );
  return drawTriangle(run, arrows, topX, (node) => {
    const vote = findVote(run, node, term);
    if (vote === undefined) return [];
    if (vote !== node) return [{ text: text.votedFor(run.nameOf(vote)) }];
    const granted = keepLatest(run.messages('RequestVoteResponse')).filter(
      ({ to, epoch, answer, fate }) =>
        to === node && epoch === term && answer === 'yes' && fate === 'delivered',
    );
    const { length } = run.voters;
    const waitedMs = candidates.length > 1 ? findExpiredTimeoutMs(run, node, term) : undefined;
    const cause = waitedMs === undefined ? text.timedOut : text.waited(waitedMs);
    const votes = countInWords('votes', 1 + granted.length, majority(length));
    return [{ text: cause }, { ...votes, text: text.ownVote(granted.length) }];
  });
}

/** Returns the candidate for which a node has voted in a term. */
export function findVote(run: TracedRun, node: NodeId, term: number): NodeId | undefined {
  const state = [...run.history(node), run.observe(node)].findLast((each) => each?.epoch === term);
  return run.voters.find((voter) => voter === state?.detail['votedFor']);
}

/** Returns the length of the timeout after which a node started a term. */
function findExpiredTimeoutMs(run: TracedRun, node: NodeId, term: number): number | undefined {
  const timer = run
    .eventsOf('state', node)
    .filter(({ observation }) => observation.epoch < term)
    .flatMap(({ timers }) => timers[electionTimeout.timer] ?? [])
    .at(-1);
  return timer && Math.round(timer.dueAtMs - timer.setAtMs);
}

function getLatestTerm(run: TracedRun): number {
  return Math.max(0, ...run.voters.map((node) => run.observe(node)?.epoch ?? 0));
}

function getTimeLeftMs({ view, nowMs }: TracedRun, node: NodeId): number | undefined {
  const timer = view.nodes.get(node)?.timers[electionTimeout.timer];
  return timer && Math.max(0, timer.dueMs - nowMs);
}

function drawTriangle(
  run: TracedRun,
  arrows: readonly Arrow[],
  topX: number | undefined,
  listDetails: (node: NodeId) => readonly Detail[],
): Panel {
  const text = raftFigureText.value;
  const describe = (id: NodeId): Actor => {
    const [node, state] = [run.node(id), run.observe(id)];
    if (state === undefined) return node;
    const isLeader = state.role === 'leader';
    if (node.isCrashed) return { ...node, details: [isLeader && text.election.formerLeader(state.epoch)] };
    return {
      ...node,
      isLeader,
      // All bars have the same scale, so the shortest one runs out first.
      timer: (getTimeLeftMs(run, id) ?? 0) / timeoutRange.maxMs,
      details: [text.role(state.role, state.epoch), ...listDetails(id)],
    };
  };
  const [top = '', left = '', right = ''] = run.voters;
  const actors = [
    { ...describe(top), ...triangle.top, x: topX ?? triangle.top.x },
    { ...describe(left), x: 0.15, y: 0.9 },
    { ...describe(right), x: 0.85, y: 0.9 },
  ];
  return network({ actors, arrows, card: { width: 120, rowCount: 3 }, minSize: { width: 320, height: 254 } });
}
