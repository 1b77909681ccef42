import { watchingSpeed } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { without } from '../../stage/nodes.js';
import { exampleValues } from '../../text.js';
import { campaign } from '../elections.js';
import { commit, longRetryDelayOptions, startRaft, untilAppended, untilApplied } from '../set-up.js';
import { text } from './text.js';

/**
 * A node recovers from its disk, and neither a duplicated message nor a retried command takes effect twice
 * (Raft, sections 5.5 and 8).
 */
export const recoveryAndDuplicates = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/raft/recovery.ts',
    functionName: 'recoverRaftState',
    load: () => import('../../../../../shared/src/protocols/raft/recovery.ts?raw'),
  },
  steps: {
    disk: { panel: 'nodes' },
    missed: { panel: 'nodes' },
    recovered: { panel: 'nodes' },
    duplicated: { panel: 'nodes' },
    unanswered: { panel: 'nodes' },
    predict: { panel: 'nodes', answer: 'skipped' },
    conclusion: { panel: 'nodes' },
  },
  async *play(stage) {
    const { pizza, tea, bulgogi } = exampleValues.value;
    const voters = await startRaft(stage, 5, longRetryDelayOptions);
    const [leader, follower, successor, client] = voters;
    await commit(stage, client, pizza, voters);
    yield { step: 'disk', facts: { follower }, task: { action: 'closeTab', nodes: [follower] } };

    await stage.setSpeed(watchingSpeed);
    const missed = await commit(stage, client, tea, without(voters, follower));
    // The leader sends the missing entry as soon as the follower reconnects, even in a paused run.
    await stage.setFaults([{ kind: 'duplicate', from: leader, to: follower }]);
    yield {
      step: 'missed',
      facts: { follower, tea },
      entry: missed,
      task: { action: 'reopenTab', nodes: [follower] },
    };

    const { epoch: term, lastIndex } = await stage.until(() => stage.observe(follower));
    yield { step: 'recovered', facts: { leader, follower, term, lastIndex } };

    await stage.resume();
    await untilApplied(stage, missed, [follower]);
    yield { step: 'duplicated', facts: { follower, tea, index: missed }, entry: missed };

    await stage.setFaults([]);
    await stage.hold({ event: 'send', kind: 'ClientResponses' }, [leader]);
    const entry = await commit(stage, client, bulgogi, voters);
    yield {
      step: 'unanswered',
      facts: { leader, client, bulgogi, index: entry },
      entry,
      task: { action: 'closeTab', nodes: [leader] },
    };
    yield { step: 'predict', facts: { client, bulgogi }, entry };

    await campaign(stage, successor);
    await stage.resume();
    const retryIndex = await untilAppended(stage, bulgogi, entry);
    await untilApplied(stage, retryIndex, without(voters, leader));
    yield { step: 'conclusion', facts: { successor, bulgogi, index: entry, retryIndex }, entry: retryIndex };
  },
});
