import type { NodeId } from '@quorate/shared/core';
import { showMessagesInFlight, watchingSpeed } from '../../common/start.js';
import { defineLesson, type LessonDefinition } from '../../lesson.js';
import type { Nodes } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import { getTerm, hasResponses, hasTimedOut, startElection } from '../elections.js';
import { startRaft } from '../set-up.js';
import { text } from './text.js';

type Script = ReturnType<LessonDefinition<typeof text.value>['play']>;

/** The range of election timeouts that the paper recommends. */
const minMs = 150;
const maxMs = 300;

/**
 * A lesson on how equal election timeouts cause split votes and randomized ones resolve them (Raft, section
 * 5.2).
 */
export const splitVote = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/raft/step.ts',
    functionName: 'resetElectionTimer',
    load: () => import('../../../../../shared/src/protocols/raft/step.ts?raw'),
  },
  steps: {
    equal: {},
    candidates: {},
    predict: { answer: 'tieAgain' },
    repeated: {},
    randomized: {},
    tied: {},
    conclusion: {},
  },
  async *play(stage) {
    yield* playEqualTimeouts(stage);
    yield* playRandomizedTimeouts(stage);
  },
});

async function* playEqualTimeouts(stage: Stage): Script {
  const [leader, ...followers] = await startWithTimeouts(stage, minMs);
  yield { step: 'equal', facts: { leader, timeoutMs: minMs } };

  await stage.crash(leader);
  const term = await timeOutTogether(stage, followers);
  await showMessagesInFlight(stage);
  yield { step: 'candidates', facts: { term } };

  await runElection(stage, followers);
  yield { step: 'predict', facts: { term } };

  const secondTerm = await timeOutTogether(stage, followers);
  await runElection(stage, followers);
  const thirdTerm = await timeOutTogether(stage, followers);
  await runElection(stage, followers);
  yield { step: 'repeated', facts: { secondTerm, thirdTerm } };
}

async function* playRandomizedTimeouts(stage: Stage): Script {
  const [leader, ...followers] = await startWithTimeouts(stage, maxMs);
  yield {
    step: 'randomized',
    facts: { leader, minMs, maxMs },
    task: { action: 'closeTab', nodes: [leader] },
  };

  const term = await startElection(stage, ...followers);
  await runElection(stage, followers);
  yield { step: 'tied', facts: { term } };

  // From here on, the nodes' own timers decide.
  await stage.releaseAll();
  const winner = await stage.runTo({ event: 'lead' }, followers);
  await showMessagesInFlight(stage);
  yield { step: 'conclusion', facts: { winner, term: getTerm(stage, winner) } };
}

/** Starts a run in slow motion whose election timeouts range from `minMs` to the given maximum. */
async function startWithTimeouts(stage: Stage, electionTimeoutMaxMs: number): Promise<Nodes<5>> {
  const voters = await startRaft(stage, 5, { electionTimeoutMinMs: minMs, electionTimeoutMaxMs });
  await stage.setSpeed(watchingSpeed);
  return voters;
}

/**
 * Runs until the election timeouts of all nodes have expired, and fires them together, because the clocks of
 * real tabs are not exactly in step. Returns the new term.
 */
async function timeOutTogether(stage: Stage, nodes: readonly NodeId[]): Promise<number> {
  await stage.resume();
  await stage.until(() => nodes.every((node) => hasTimedOut(stage, node)));
  return startElection(stage, ...nodes);
}

/** Runs until every candidate has a response from all others. */
async function runElection(stage: Stage, candidates: readonly NodeId[]): Promise<void> {
  await stage.resume();
  await stage.until(() => candidates.every((node) => hasResponses(stage, node, candidates)));
}
