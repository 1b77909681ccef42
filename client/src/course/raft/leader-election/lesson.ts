import { defineLesson } from '../../../activities/lesson/lesson.js';
import {
  countdownSpeed,
  runToHeartbeat,
  runToTimeout,
  runUntilTimersDiffer,
  startWithDifferentTimers,
  timeoutRange,
} from '../election-timers.js';
import { getTerm } from '../elections.js';
import { startRaft } from '../set-up.js';
import { drawFirstElection, drawNextElection, drawWaiting } from './figures.js';
import { text } from './text.js';

/** Cluster time for the longest timeout and the election that follows it. */
const trialMs = timeoutRange.maxMs + 100;

/** A follower that times out becomes a candidate, and needs a majority of all voters (Raft, section 5.2). */
export const leaderElection = defineLesson({
  text,
  nodeCount: 3,
  code: {
    path: 'shared/src/protocols/raft/election.ts',
    functionName: 'startElection',
    load: () => import('../../../../../shared/src/protocols/raft/election.ts?raw'),
  },
  steps: {
    followers: { figure: drawWaiting },
    candidate: { figure: drawFirstElection },
    elected: { figure: drawFirstElection },
    predict: { figure: drawWaiting, answer: 'early' },
    replaced: { figure: drawNextElection },
    explore: {},
    conclusion: { figure: drawWaiting },
  },
  async *play(stage) {
    const voters = await startWithDifferentTimers(stage);
    const [leader, ...followers] = voters;
    yield { step: 'followers', facts: {} };

    const term = await runToTimeout(stage, leader);
    // The requests are sent only once the candidate's own vote is on disk.
    await stage.until(() =>
      stage.events().some((event) => event.type === 'sent' && event.info.kind === 'RequestVote'),
    );
    yield { step: 'candidate', facts: { candidate: leader, term } };

    await runToHeartbeat(stage, leader);
    yield { step: 'elected', facts: { leader, term } };

    const [early, late] = await runUntilTimersDiffer(stage, leader, followers);
    yield { step: 'predict', facts: { leader, early, late }, task: { action: 'closeTab', nodes: [leader] } };

    const nextTerm = await runToTimeout(stage, early);
    await runToHeartbeat(stage, early);
    const facts = { leader, successor: early, term: nextTerm };
    yield { step: 'replaced', facts, task: { action: 'reopenTab', nodes: [leader] } };
    yield { step: 'explore', facts: {} };

    await stage.resume();
    await stage.untilEach(voters, (node) => stage.observe(node)?.leader === early);
    yield { step: 'conclusion', facts };
  },
  experiment: {
    control: 'target',
    values: ['follower', 'leader', 'both'],
    nodeCount: 3,
    figure: drawNextElection,
    async *run(stage, target) {
      const voters = await startRaft(stage, 3);
      const [leader, follower] = voters;
      yield;

      await stage.crash(...{ follower: [follower], leader: [leader], both: [leader, follower] }[target]);
      await stage.setSpeed(countdownSpeed);
      await stage.releaseAll();
      await stage.runFor(trialMs);
      const current = voters.find((node) => stage.isLeader(node));
      const outcome = current === undefined ? 'leaderless' : current === leader ? 'unchanged' : 'replaced';
      return { isViolation: false, outcome, term: Math.max(...voters.map((node) => getTerm(stage, node))) };
    },
  },
});
