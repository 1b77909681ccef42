import type { NodeId } from '@quorate/shared/core';
import { showMessagesInFlight, watchingSpeed } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { takeNodes, without } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import { campaign, getTerm, hasResponses, hasTimedOut, startElection } from '../elections.js';
import { startRaft, untilCommitted } from '../set-up.js';
import { text } from './text.js';

/** Cluster time in which the leader sends two rounds of heartbeats. */
const twoHeartbeatsMs = 100;

/** A follower that times out becomes a candidate, and needs a majority of all voters (Raft, section 5.2). */
export const leaderElection = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/raft/election.ts',
    functionName: 'startElection',
    load: () => import('../../../../../shared/src/protocols/raft/election.ts?raw'),
  },
  steps: {
    roles: {},
    heartbeats: {},
    candidate: {},
    elected: {},
    predict: { answer: 'tooFew' },
    quorum: {},
    conclusion: {},
  },
  async *play(stage) {
    const voters = await startRaft(stage, 5);
    const [leader] = voters;
    yield { step: 'roles', facts: { leader, term: getTerm(stage, leader) } };

    await stage.setSpeed(watchingSpeed);
    await stage.runFor(twoHeartbeatsMs);
    yield { step: 'heartbeats', facts: { leader }, task: { action: 'closeTab', nodes: [leader] } };

    const followers = without(voters, leader);
    const first = await runToFirstTimeout(stage, followers);
    yield { step: 'candidate', facts: first };

    const successor = first.candidate;
    const [follower, ...survivors] = takeNodes(3, without(followers, successor));
    await stage.resume();
    await stage.untilLeader([successor]);
    await untilCommitted(stage, successor, followers);
    yield { step: 'elected', facts: { successor, term: first.term } };
    // The question comes before the crashes, after which the headline reports that there is no quorum.
    yield { step: 'predict', facts: { successor, follower } };

    await stage.crash(successor, follower);
    const { candidate, term } = await runToFirstTimeout(stage, survivors);
    const [voter] = takeNodes(1, without(survivors, candidate));
    await stage.resume();
    await stage.until(() => hasResponses(stage, candidate, survivors));
    yield {
      step: 'quorum',
      facts: { candidate, voter, leader, term },
      task: { action: 'reopenTab', nodes: [leader] },
    };

    const wonTerm = await campaign(stage, candidate);
    await showMessagesInFlight(stage);
    yield { step: 'conclusion', facts: { candidate, leader, term: wonTerm } };
  },
});

/** Runs until the first of the followers times out, and pauses with its RequestVote messages in flight. */
async function runToFirstTimeout(
  stage: Stage,
  followers: readonly NodeId[],
): Promise<{ readonly candidate: NodeId; readonly term: number }> {
  await stage.resume();
  const candidate = await stage.until(() => followers.find((node) => hasTimedOut(stage, node)));
  const term = await startElection(stage, candidate);
  await showMessagesInFlight(stage);
  return { candidate, term };
}
