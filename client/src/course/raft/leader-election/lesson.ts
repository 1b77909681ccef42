import { defineLesson } from '../../../activities/lesson/lesson.js';
import { listNodeSets, pickNodes } from '../../../activities/lesson/node-set.js';
import {
  countdownSpeed,
  getTerm,
  runToHeartbeat,
  runToTimeout,
  runUntilTimersDiffer,
  startWithDifferentTimers,
  timeoutRange,
} from '../elections.js';
import { startRaft } from '../set-up.js';
import prose from './en.md';
import { drawFirstElection, drawNextElection, drawWaiting } from './figures.js';
import { text } from './text.js';

/** Cluster time for the longest timeout and the election that follows it. */
const trialMs = timeoutRange.maxMs + 100;

/** A follower that times out becomes a candidate, and needs a majority of all voters (Raft, section 5.2). */
export const leaderElection = defineLesson({
  prose,
  text,
  nodeCount: 3,
  code: {
    path: 'shared/protocols/src/raft/election.ts',
    functionName: 'startElection',
    load: () => import('../../../../../shared/protocols/src/raft/election.ts?raw'),
  },
  steps: {
    followers: { figure: drawWaiting },
    candidate: { figure: drawFirstElection },
    elected: { figure: drawFirstElection },
    predict: { figure: drawWaiting, answer: 'early' },
    replaced: { figure: drawNextElection },
    conclusion: { figure: drawWaiting },
    explore: {},
  },
  facts: {
    candidate: { candidate: String, term: Number },
    elected: { leader: String, term: Number },
    predict: { leader: String, early: String, late: String },
    replaced: { leader: String, successor: String, term: Number },
    conclusion: { leader: String, successor: String, term: Number },
  },
  async *play(stage) {
    const voters = await startWithDifferentTimers(stage, stage.findFormerFact('candidate', 'candidate'));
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

    const formerEarly = stage.findFormerFact('predict', 'early');
    const [early, late] = await runUntilTimersDiffer(stage, leader, followers, formerEarly);
    yield { step: 'predict', facts: { leader, early, late }, task: { action: 'closeTab', nodes: [leader] } };

    const nextTerm = await runToTimeout(stage, early);
    await runToHeartbeat(stage, early);
    const facts = { leader, successor: early, term: nextTerm };
    yield { step: 'replaced', facts, task: { action: 'reopenTab', nodes: [leader] } };

    await stage.resume();
    await stage.untilEach(voters, (node) => stage.observe(node)?.leader === early);
    yield { step: 'conclusion', facts };
    yield { step: 'explore', facts: {} };
  },
  experiment: {
    control: 'nodes',
    values: listNodeSets(0, 1, 2),
    nodeCount: 3,
    figure: drawNextElection,
    async *run(stage, target) {
      const voters = await startRaft(stage, 3);
      const [leader] = voters;
      yield;

      await stage.crash(...pickNodes(voters, target));
      await stage.setSpeed(countdownSpeed);
      await stage.releaseAll();
      await stage.runFor(trialMs);
      const current = voters.find((node) => stage.isLeader(node));
      const survival = pickNodes(voters, target).length > 1 ? 'alone' : 'unchanged';
      const outcome = current === undefined ? 'leaderless' : current === leader ? survival : 'replaced';
      return { isViolation: false, outcome, term: Math.max(...voters.map((node) => getTerm(stage, node))) };
    },
  },
});
