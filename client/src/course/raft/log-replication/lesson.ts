import { slowMotionTransitMs } from '@quorate/runtime';
import { defineLesson } from '../../../activities/lesson/lesson.js';
import { without } from '../../../activities/stage/nodes.js';
import { closeUpSpeed, watchingSpeed } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { campaign, countdownSpeed } from '../elections.js';
import { commit, startRaft, untilApplied, untilStored } from '../set-up.js';
import prose from './en.md';
import { drawCommitNotice, drawTrial, drawWrite, entryIndex } from './figures.js';
import { text } from './text.js';

const commonFacts = { leader: String, follower: String, lagging: String, pizza: String, tea: String };

/**
 * A leader appends an entry to its own log, and then sends it. The entry is committed once a majority stores it,
 * and the leader learns that first (Raft, section 5.3).
 */
export const logReplication = defineLesson({
  prose,
  text,
  nodeCount: 3,
  code: {
    path: 'shared/protocols/src/raft/follower.ts',
    functionName: 'onAppendEntries',
    load: () => import('../../../../../shared/protocols/src/raft/follower.ts?raw'),
  },
  steps: {
    log: { figure: drawWrite, answer: 'beforeSending' },
    append: { figure: drawWrite },
    predict: { figure: drawWrite, answer: 'leader' },
    applied: { figure: drawWrite },
    conclusion: { figure: drawCommitNotice },
    explore: {},
  },
  facts: {
    log: commonFacts,
    append: commonFacts,
    predict: commonFacts,
    applied: commonFacts,
    explore: commonFacts,
    conclusion: commonFacts,
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    const voters = await startRaft(stage, 3);
    const [leader, follower, lagging] = voters;
    const facts = { leader, follower, lagging, pizza, tea };
    await commit(stage, leader, pizza, voters);
    yield { step: 'log', facts };

    await stage.setSpeed(closeUpSpeed);
    const toLagging = await stage.hold({ event: 'send', to: [lagging] }, [leader]);
    const append = await stage.hold({ event: 'send', to: [follower] }, [leader]);
    await stage.resume();
    stage.beginSubmit(leader, tea);
    await untilStored(stage, entryIndex, [leader]);
    yield { step: 'append', facts };

    const acknowledgement = await stage.hold({ event: 'send' }, [follower]);
    await append.release();
    await stage.resume();
    await untilStored(stage, entryIndex, [follower]);
    yield { step: 'predict', facts, task: { action: 'closeTab', nodes: [lagging] } };

    const notice = await stage.hold({ event: 'send', to: [follower] }, [leader]);
    await acknowledgement.release();
    await toLagging.release();
    await stage.resume();
    await untilApplied(stage, entryIndex, [leader]);
    yield { step: 'applied', facts, task: { action: 'reopenTab', nodes: [lagging] } };

    await notice.release();
    await stage.setSpeed(watchingSpeed);
    await stage.resume();
    await untilApplied(stage, entryIndex, voters);
    await stage.until(() => stage.observe(leader)?.progress?.[lagging]?.match === entryIndex);
    yield { step: 'conclusion', facts };
    yield { step: 'explore', facts };
  },
  experiment: {
    control: 'target',
    values: ['oneDisk', 'twoDisks', 'replied'],
    nodeCount: 3,
    figure: drawTrial,
    async *run(stage, crashPoint) {
      const { pizza, tea, soup } = exampleValues.value;
      const voters = await startRaft(stage, 3);
      const [leader, successor, lagging] = voters;
      await commit(stage, leader, pizza, voters);
      yield;

      const to = crashPoint === 'oneDisk' ? [successor, lagging] : [lagging];
      await stage.hold({ event: 'send', to }, [leader]);
      await stage.setSpeed(watchingSpeed);
      await stage.resume();
      stage.beginSubmit(leader, tea);
      if (crashPoint === 'replied') await untilApplied(stage, entryIndex, [leader]);
      else await untilStored(stage, entryIndex, without(voters, ...to));
      // Leaves time to see the state, but not for another message to arrive.
      await stage.runFor(slowMotionTransitMs / 2);
      const hasReplied = stage.observe(leader)?.appliedIndex === entryIndex;
      await stage.crash(leader);
      await stage.setSpeed(countdownSpeed);
      await campaign(stage, successor);
      const nextIndex = await commit(stage, successor, soup, [successor, lagging]);
      const survival = hasReplied ? 'confirmed' : 'unconfirmed';
      return { isViolation: false, outcome: nextIndex > entryIndex ? survival : 'lost', tea };
    },
  },
});
