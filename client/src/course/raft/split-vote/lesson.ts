import type { NodeId } from '@quorate/protocols/core';
import { defineLesson } from '../../../activities/lesson/lesson.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { watchingSpeed } from '../../../activities/stage/start.js';
import {
  countdownSpeed,
  getTerm,
  hasResponses,
  runToHeartbeat,
  runToTimeout,
  runUntilTimersDiffer,
  timeoutRange,
} from '../elections.js';
import { startRaft } from '../set-up.js';
import prose from './en.md';
import { drawElections, drawTrial } from './figures.js';
import { maxSplitVotes, sampleSize, sampleSplitVotes } from './sample-elections.js';
import { text } from './text.js';

const { minMs, maxMs } = timeoutRange;
/** Cluster time in which a heartbeat is sent and arrives. */
const heartbeatRoundMs = 75;

/** Equal election timeouts cause split votes, and randomized ones make them rare (Raft, section 5.2). */
export const splitVote = defineLesson({
  prose,
  text,
  nodeCount: 3,
  code: {
    path: 'shared/protocols/src/raft/step.ts',
    functionName: 'resetElectionTimer',
    load: () => import('../../../../../shared/protocols/src/raft/step.ts?raw'),
  },
  steps: {
    predict: { figure: (run) => drawElections(run, minMs), answer: 'one' },
    split: { figure: (run) => drawElections(run, minMs) },
    randomized: { figure: (run) => drawElections(run, maxMs) },
    conclusion: { figure: (run) => drawElections(run, maxMs) },
    explore: {},
  },
  facts: {
    predict: { leader: String, first: String, second: String, minMs: Number },
    split: { first: String, second: String, term: Number },
    explore: { sampleSize: Number },
    randomized: { leader: String, minMs: Number, maxMs: Number },
    conclusion: { early: String, late: String },
  },
  async *play(stage) {
    const [leader, first, second] = await startRaft(stage, 3, { electionTimeoutMaxMs: minMs });
    await stage.setSpeed(watchingSpeed);
    await stage.runFor(heartbeatRoundMs);
    await runToHeartbeat(stage, leader);
    yield { step: 'predict', facts: { leader, first, second, minMs } };

    await stage.crash(leader);
    await runElection(stage, [first, second]);
    yield { step: 'split', facts: { first, second, term: await runElection(stage, [first, second]) } };

    const [newLeader, ...followers] = await startRaft(stage, 3);
    const formerEarly = stage.findFormerFact('conclusion', 'early');
    const [early, late] = await runUntilTimersDiffer(stage, newLeader, followers, formerEarly);
    yield {
      step: 'randomized',
      facts: { leader: newLeader, minMs, maxMs },
      task: { action: 'closeTab', nodes: [newLeader] },
    };

    await runToTimeout(stage, early);
    await runToHeartbeat(stage, early);
    yield { step: 'conclusion', facts: { early, late } };
    yield { step: 'explore', facts: { sampleSize } };
  },
  experiment: {
    control: 'slider',
    values: [minMs, 175, 200, 250, maxMs],
    nodeCount: 3,
    figure: drawTrial,
    async *run(stage, electionTimeoutMaxMs) {
      const [leader, ...followers] = await startRaft(stage, 3, { electionTimeoutMaxMs });
      const lastTerm = getTerm(stage, leader) + maxSplitVotes;
      const hasLost = (node: NodeId) =>
        getTerm(stage, node) >= lastTerm && hasResponses(stage, node, followers);
      yield;

      await stage.crash(leader);
      await stage.setSpeed(countdownSpeed);
      await stage.releaseAll();
      await stage.resume();
      await stage.until(() => followers.some((node) => stage.isLeader(node)) || followers.every(hasLost));
      await stage.pause();
      return { isViolation: false, splitVotes: await sampleSplitVotes(electionTimeoutMaxMs) };
    },
  },
});

/** Runs until the nodes have timed out together and responded to each other. Returns the term. */
async function runElection(stage: Stage, candidates: readonly NodeId[]): Promise<number> {
  const term = await runToTimeout(stage, ...candidates);
  await stage.resume();
  await stage.until(() => candidates.every((node) => hasResponses(stage, node, candidates)));
  return term;
}
