import type { NodeId } from '@quorate/shared/core';
import { closeUpSpeed, watchingSpeed } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import type { Hold, Stage } from '../../stage/stage.js';
import { exampleValues } from '../../text.js';
import {
  retryTimer,
  sendHeldMessages,
  sendPrepare,
  startPaxos,
  untilEachStateMatches,
  untilPhase,
} from '../set-up.js';
import { text } from './text.js';

/** A ballot that every acceptor has promised, and the breakpoint that holds back its Accept messages. */
type PreparedBallot = { readonly ballot: number; readonly accepts: Hold };

/** Two proposers preempt each other until one backs off (Paxos Made Simple, sections 2.2 and 2.4). */
export const competingProposers = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/paxos/proposer.ts',
    functionName: 'onRefused',
    load: () => import('../../../../../shared/src/protocols/paxos/proposer.ts?raw'),
  },
  steps: {
    rivals: { panel: 'nodes' },
    lowPrepare: { panel: 'nodes', phase: 'phase-1' },
    predict: { panel: 'nodes', answer: 'rejected' },
    overtaken: { panel: 'nodes' },
    livelock: { panel: 'nodes' },
    conclusion: { panel: 'nodes' },
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    const voters = await startPaxos(stage, { backoffMs: 1_000 });
    const [winner, loser, ...acceptors] = voters;
    const first = await completePhase1(stage, loser, acceptors, () => stage.beginSubmit(loser, tea));
    await stage.setSpeed(closeUpSpeed);
    const low = await sendPrepare(stage, winner, pizza);
    yield { step: 'rivals', facts: { winner, loser, pizza, tea, low, first: first.ballot } };

    await showRejections(stage, low, acceptors);
    yield { step: 'lowPrepare', facts: { winner, low, first: first.ballot } };

    const second = await retry(stage, winner, acceptors);
    await sendHeldMessages(stage, first.accepts);
    const ballots = { first: first.ballot, second: second.ballot };
    yield { step: 'predict', facts: { winner, loser, tea, ...ballots } };

    await showRejections(stage, first.ballot, acceptors);
    yield { step: 'overtaken', facts: { loser, ...ballots } };

    await stage.setSpeed(watchingSpeed);
    const third = await retry(stage, loser, acceptors);
    await second.accepts.release();
    const fourth = await retry(stage, winner, acceptors);
    await third.accepts.release();
    await untilPreempted(stage, loser);
    yield {
      step: 'livelock',
      facts: { winner, loser, ...ballots, third: third.ballot, fourth: fourth.ballot },
    };

    await stage.setSpeed(closeUpSpeed);
    await fourth.accepts.release();
    await stage.resume();
    await untilEachStateMatches(stage, voters, ({ chosen }) => chosen !== null);
    yield { step: 'conclusion', facts: { winner, loser, pizza } };
  },
});

/** Calls `startBallot`, and runs until every acceptor has promised the proposer's new ballot. */
async function completePhase1(
  stage: Stage,
  proposer: NodeId,
  acceptors: readonly NodeId[],
  startBallot: () => Promise<void> | void,
): Promise<PreparedBallot> {
  const accepts = await stage.hold({ event: 'send', kind: 'Accept' }, [proposer]);
  await startBallot();
  await stage.resume();
  const ballot = await untilPhase(stage, proposer, 2);
  await untilEachStateMatches(stage, acceptors, ({ promised }) => promised === ballot);
  return { ballot, accepts };
}

/** Runs until the proposer receives a rejection, and makes it repeat phase 1 without backing off. */
async function retry(stage: Stage, proposer: NodeId, acceptors: readonly NodeId[]): Promise<PreparedBallot> {
  await stage.resume();
  await untilPreempted(stage, proposer);
  await stage.pause();
  return completePhase1(stage, proposer, acceptors, () => stage.fireTimer(proposer, retryTimer));
}

/** Waits until a proposer that is in phase 1 or 2 has abandoned its ballot. */
async function untilPreempted(stage: Stage, proposer: NodeId): Promise<void> {
  await stage.until(() => stage.observe(proposer)?.role === 'proposer');
}

/** Runs until every acceptor has rejected the ballot, and pauses before the rejections arrive. */
async function showRejections(stage: Stage, ballot: number, acceptors: readonly NodeId[]): Promise<void> {
  const rejections = await stage.hold({ event: 'send', kind: 'Refused' }, acceptors);
  const countRejections = (): number =>
    stage
      .events()
      .filter(
        (event) =>
          event.type === 'note' && event.code === 'ballot-refused' && event.data['ballot'] === ballot,
      ).length;
  await stage.resume();
  await stage.until(() => countRejections() >= acceptors.length);
  await sendHeldMessages(stage, rejections);
}
