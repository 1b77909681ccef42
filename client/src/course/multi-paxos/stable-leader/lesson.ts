import { defineLesson } from '../../../activities/lesson/lesson.js';
import type { Nodes } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { watchingSpeed } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { electLeader, startMultiPaxos, submitUntilLearned } from '../set-up.js';
import prose from './en.md';
import { drawAllSlots, drawCost, drawFirstSlot } from './figures.js';
import { text } from './text.js';

/** The time without a message from the leader after which every acceptor considers another candidate. */
const electionTimeoutMaxMs = 300;

/** A leader runs phase 1 once, and then needs one round trip per command (Paxos Made Simple, section 3). */
export const stableLeader = defineLesson({
  prose,
  text,
  nodeCount: 3,
  code: {
    path: 'shared/protocols/src/multi-paxos/leader.ts',
    functionName: 'propose',
    load: () => import('../../../../../shared/protocols/src/multi-paxos/leader.ts?raw'),
  },
  steps: {
    predict: { figure: drawFirstSlot, answer: 'two' },
    skipped: { figure: drawAllSlots },
    explore: {},
  },
  facts: {
    predict: { leader: String, pizza: String, tea: String, soup: String },
    skipped: { leader: String },
  },
  async *play(stage) {
    const { pizza, tea, soup } = exampleValues.value;
    const voters = await startWithoutHeartbeats(stage);
    const [leader] = voters;
    await electLeader(stage, leader);
    await submitUntilLearned(stage, leader, pizza, voters);
    yield { step: 'predict', facts: { leader, pizza, tea, soup } };

    for (const command of [tea, soup]) await submitUntilLearned(stage, leader, command, voters);
    yield { step: 'skipped', facts: { leader } };
    yield { step: 'explore', facts: {} };
  },
  experiment: {
    control: 'slider',
    values: [0, 1, 2],
    nodeCount: 3,
    figure: drawCost,
    async *run(stage, leaderChanges) {
      const { pizza, tea, soup } = exampleValues.value;
      const voters = await startWithoutHeartbeats(stage);
      yield;

      for (const [i, command] of [pizza, tea, soup].entries()) {
        const leader = voters[Math.min(i, leaderChanges) % 2 === 0 ? 0 : 1];
        if (!stage.isLeader(leader)) {
          await stage.setSpeed(1);
          await stage.runFor(electionTimeoutMaxMs);
          await stage.setSpeed(2.5 * watchingSpeed);
          await electLeader(stage, leader);
        }
        await submitUntilLearned(stage, leader, command, voters);
      }
      // The last voter never leads, so it replies once in every round trip.
      const replies = stage
        .events()
        .filter(
          (event) =>
            event.type === 'sent' &&
            event.node === voters[2] &&
            ['Promise', 'Accepted'].includes(event.info.kind),
        );
      return { isViolation: false, roundTrips: replies.length };
    },
  },
});

async function startWithoutHeartbeats(stage: Stage): Promise<Nodes<3>> {
  const voters = await startMultiPaxos(stage, { leaseReads: false, electionTimeoutMaxMs });
  await stage.hold({ event: 'timeout', timer: 'heartbeat' });
  return voters;
}
