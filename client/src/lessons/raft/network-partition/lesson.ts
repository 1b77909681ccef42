import { createLinkCutFaults } from '../../../model/faults/partition-faults.js';
import { watchingSpeed } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { exampleValues } from '../../text.js';
import { campaign, getTerm } from '../elections.js';
import {
  commit,
  longRetryDelayOptions,
  startRaft,
  untilAppended,
  untilApplied,
  untilCommitted,
  untilStored,
} from '../set-up.js';
import { text } from './text.js';

/** A leader in a minority commits nothing, and the next leader overwrites its entry (Raft, section 5.3). */
export const networkPartition = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/raft/follower.ts',
    functionName: 'storeEntries',
    load: () => import('../../../../../shared/src/protocols/raft/follower.ts?raw'),
  },
  steps: {
    partition: { panel: 'nodes' },
    twoLeaders: { panel: 'nodes' },
    minority: { panel: 'nodes' },
    predict: { panel: 'nodes', answer: 'overwritten' },
    overwritten: { panel: 'nodes' },
    retry: { panel: 'nodes' },
    conclusion: { panel: 'invariants' },
  },
  async *play(stage) {
    const { pizza, tea, bulgogi } = exampleValues.value;
    const voters = await startRaft(stage, 5, longRetryDelayOptions);
    const [oldLeader, follower, ...majority] = voters;
    const [newLeader] = majority;
    const minority = [oldLeader, follower];
    const oldTerm = getTerm(stage, oldLeader);
    await commit(stage, oldLeader, pizza, voters);
    await stage.setFaults(createLinkCutFaults(minority, majority));
    yield { step: 'partition', facts: { oldLeader, follower } };

    await stage.setSpeed(watchingSpeed);
    const newTerm = await campaign(stage, newLeader);
    await stage.resume();
    await untilCommitted(stage, newLeader, majority);
    yield { step: 'twoLeaders', facts: { oldLeader, newLeader, oldTerm, newTerm } };

    await stage.resume();
    stage.beginSubmit(oldLeader, tea);
    const entry = await untilAppended(stage, tea);
    await untilStored(stage, entry, minority);
    await stage.until(() => stage.observe(oldLeader)?.progress?.[follower]?.match === entry);
    yield { step: 'minority', facts: { oldLeader, follower, tea, index: entry }, entry };

    await commit(stage, newLeader, bulgogi, majority);
    yield { step: 'predict', facts: { newLeader, tea, bulgogi, index: entry }, entry };

    // The client retries as soon as the new leader reaches its node, so that must happen last.
    const toOldLeader = await stage.hold({ event: 'send', to: [oldLeader] }, [newLeader]);
    await stage.setFaults([]);
    await stage.resume();
    await untilCommitted(stage, newLeader, [follower]);
    await stage.until(() => !stage.isLeader(oldLeader));
    await stage.pause();
    await toOldLeader.release();
    await stage.runTo({ event: 'note', code: 'log-truncated' }, [oldLeader]);
    yield {
      step: 'overwritten',
      facts: { oldLeader, newLeader, follower, tea, newTerm, index: entry },
      entry,
    };

    await stage.resume();
    const retried = await untilAppended(stage, tea, entry);
    await untilApplied(stage, retried, voters);
    yield { step: 'retry', facts: { newLeader, tea, index: retried }, entry: retried };
    yield { step: 'conclusion', facts: {} };
  },
});
