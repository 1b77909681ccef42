import { defineLesson } from '../../../activities/lesson/lesson.js';
import { listNodeSets, pickNodes } from '../../../activities/lesson/node-set.js';
import { without } from '../../../activities/stage/nodes.js';
import { closeUpSpeed, watchingSpeed } from '../../../activities/stage/start.js';
import { createLinkCutFaults } from '../../../cluster/state/faults/partition-faults.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { campaign, countdownSpeed, timeoutRange } from '../elections.js';
import { commit, startRaft, untilApplied, untilStored } from '../set-up.js';
import prose from './en.md';
import { drawElection, drawMajority, drawMinority, drawRepair, drawRetry, drawTrial } from './figures.js';
import { text } from './text.js';

/** Cluster time in which a write is committed and every reachable node learns of that. */
const writeMs = 130;
/** Cluster time for the longest timeout and one round of votes. */
const electionMs = timeoutRange.maxMs + 50;

const commonFacts = { oldLeader: String, newLeader: String, tea: String, soup: String };

/** A leader in a minority commits nothing, and the next leader overwrites its entry (Raft, section 5.3). */
export const networkPartition = defineLesson({
  prose,
  text,
  nodeCount: 3,
  code: {
    path: 'shared/protocols/src/raft/follower.ts',
    functionName: 'storeEntries',
    load: () => import('../../../../../shared/protocols/src/raft/follower.ts?raw'),
  },
  steps: {
    minority: { figure: drawMinority },
    twoLeaders: { figure: drawElection },
    predict: { figure: drawMajority, answer: 'newer' },
    overwritten: { figure: drawRepair },
    conclusion: { figure: drawRetry },
    explore: {},
  },
  facts: {
    minority: commonFacts,
    twoLeaders: { oldLeader: String, newLeader: String, term: Number },
    predict: commonFacts,
    overwritten: commonFacts,
    explore: commonFacts,
    conclusion: commonFacts,
  },
  async *play(stage) {
    const { tea, soup } = exampleValues.value;
    const voters = await startRaft(stage, 3);
    const [oldLeader, newLeader, follower] = voters;
    const facts = { oldLeader, newLeader, tea, soup };
    await stage.setFaults(createLinkCutFaults([oldLeader], [newLeader, follower]));
    await stage.setSpeed(watchingSpeed);
    await stage.resume();
    stage.beginSubmit(oldLeader, tea);
    await untilStored(stage, 1, [oldLeader]);
    yield { step: 'minority', facts };

    const term = await campaign(stage, newLeader);
    yield { step: 'twoLeaders', facts: { oldLeader, newLeader, term } };

    // The client retries as soon as the new leader reaches its node, so the entry must arrive at that moment.
    const toOldLeader = await stage.hold({ event: 'send', to: [oldLeader] }, [newLeader]);
    await commit(stage, newLeader, soup, [newLeader, follower]);
    yield { step: 'predict', facts };

    await stage.setSpeed(closeUpSpeed);
    await stage.setFaults([]);
    await toOldLeader.release();
    await stage.runTo({ event: 'commit' }, [oldLeader]);
    yield { step: 'overwritten', facts };

    await stage.setSpeed(watchingSpeed);
    await stage.resume();
    await untilApplied(stage, 2, voters);
    yield { step: 'conclusion', facts };
    yield { step: 'explore', facts };
  },
  experiment: {
    control: 'nodes',
    values: listNodeSets(0, 1, 2),
    nodeCount: 3,
    figure: drawTrial,
    async *run(stage, target) {
      const { tea, soup } = exampleValues.value;
      const voters = await startRaft(stage, 3);
      yield;

      for (const node of pickNodes(voters, target))
        await stage.addFaults(createLinkCutFaults([node], without(voters, node)));
      await stage.setSpeed(countdownSpeed);
      await stage.releaseAll();
      await stage.runFor(electionMs);
      stage.beginSubmit(voters[0], tea);
      stage.beginSubmit(voters[1], soup);
      await stage.runFor(writeMs);
      const applied = stage.events().flatMap((event) => (event.type === 'delivery' ? event.preview : []));
      return { isViolation: false, committed: [...new Set(applied)] };
    },
  },
});
