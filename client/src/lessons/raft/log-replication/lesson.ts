import { closeUpSpeed, showMessagesInFlight } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { exampleValues } from '../../text.js';
import { commit, startRaft, untilAppended, untilApplied, untilStored } from '../set-up.js';
import { text } from './text.js';

/** The leader commits an entry once a majority has stored it, and the followers learn that later (Raft, section 5.3). */
export const logReplication = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/raft/follower.ts',
    functionName: 'onAppendEntries',
    load: () => import('../../../../../shared/src/protocols/raft/follower.ts?raw'),
  },
  steps: {
    log: { panel: 'nodes' },
    internal: { panel: 'nodes' },
    crash: { panel: 'nodes' },
    append: { panel: 'nodes' },
    predict: { panel: 'nodes', answer: 'leaderFirst' },
    committed: { panel: 'nodes' },
    conclusion: { panel: 'nodes' },
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    const voters = await startRaft(stage, 5);
    const [leader, down1, down2, follower1, follower2] = voters;
    const crashed = [down1, down2];
    const first = await commit(stage, leader, pizza, voters);
    yield { step: 'log', facts: { pizza, index: first }, entry: first };
    yield { step: 'internal', facts: { leader, noOpIndex: first - 2, sessionIndex: first - 1 } };
    yield {
      step: 'crash',
      facts: { leader, down1, down2, tea },
      task: { action: 'closeTab', nodes: crashed },
    };

    await stage.setSpeed(closeUpSpeed);
    const responses = await stage.hold({ event: 'send', kind: 'AppendEntriesResponse' });
    await stage.runTo({ event: 'send', minEntries: 1 }, [leader], () => stage.beginSubmit(leader, tea));
    const entry = await untilAppended(stage, tea);
    await showMessagesInFlight(stage);
    yield { step: 'append', facts: { leader, tea, index: entry }, entry };

    await stage.resume();
    await untilStored(stage, entry, [leader, follower1, follower2]);
    await stage.pause();
    await responses.release();
    await showMessagesInFlight(stage);
    yield { step: 'predict', facts: { leader, follower1, follower2, tea }, entry };

    await stage.runTo({ event: 'commit', afterIndex: first }, [leader]);
    yield {
      step: 'committed',
      facts: { leader, down1, down2, tea },
      entry,
      task: { action: 'reopenTab', nodes: crashed },
    };

    await stage.resume();
    await untilApplied(stage, entry, voters);
    yield { step: 'conclusion', facts: { leader, down1, down2, pizza, tea }, entry };
  },
});
