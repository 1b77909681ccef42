import type { NodeId } from '@quorate/shared/core';
import { watchingSpeed } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { startPaxos, untilEachStateMatches } from '../../paxos/set-up.js';
import type { Stage } from '../../stage/stage.js';
import { exampleValues } from '../../text.js';
import { electLeader, startMultiPaxos, submitUntilLearned } from '../set-up.js';
import { type Cost, compareCosts, measureCost } from './cost.js';
import { text } from './text.js';

/**
 * Timeouts so long that no heartbeat is sent during the lesson. Heartbeats would inflate the message counts.
 */
const withoutHeartbeats = {
  heartbeatMs: 30_000,
  electionTimeoutMinMs: 60_000,
  electionTimeoutMaxMs: 60_000,
  leaseReads: false,
};

/** A leader runs phase 1 once, and then needs one round trip per command (Paxos Made Simple, section 3). */
export const stableLeader = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/multi-paxos/leader.ts',
    functionName: 'propose',
    load: () => import('../../../../../shared/src/protocols/multi-paxos/leader.ts?raw'),
  },
  steps: {
    log: {},
    plain: { panel: 'messages' },
    leader: { panel: 'nodes' },
    // A panel would come with the phase indicator, which shows that the leader stays in phase 2.
    predict: { answer: 'one' },
    skipped: { panel: 'messages' },
    conclusion: { panel: 'nodes' },
  },
  async *play(stage) {
    const { pizza, tea, bulgogi } = exampleValues.value;
    const acceptors = await startPaxos(stage, { proposers: 0 });
    const [proposer] = acceptors;
    yield { step: 'log', facts: { proposer, pizza } };

    await stage.setSpeed(watchingSpeed);
    const plain = await measure(stage, proposer, async () => {
      await stage.resume();
      await stage.submit(proposer, pizza);
      await untilEachStateMatches(stage, acceptors, ({ chosen }) => chosen !== null);
    });
    yield { step: 'plain', facts: { proposer, ...plain } };

    const voters = await startMultiPaxos(stage, withoutHeartbeats);
    const [leader] = voters;
    await electLeader(stage, leader);
    const slot = await submitUntilLearned(stage, leader, pizza, voters);
    yield { step: 'leader', facts: { leader, pizza, slot }, entry: slot };
    yield { step: 'predict', facts: { leader, tea, slot: slot + 1 } };

    await submitUntilLearned(stage, leader, tea, voters);
    yield { step: 'skipped', facts: { leader, tea } };

    const multi = await measure(stage, leader, () => submitUntilLearned(stage, leader, bulgogi, voters));
    yield { step: 'conclusion', facts: { bulgogi, ...compareCosts(plain, multi) }, entry: slot + 2 };
  },
});

/** Calls `chooseValue`, pauses the run, and returns the numbers of messages and round trips that it took. */
async function measure(stage: Stage, proposer: NodeId, chooseValue: () => Promise<unknown>): Promise<Cost> {
  const { traceCursor, voters } = stage.status;
  await chooseValue();
  // Once every voter has reported the pause, its earlier trace events have arrived too.
  await stage.pause();
  return measureCost(stage.events(traceCursor), proposer, voters);
}
