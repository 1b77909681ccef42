import { closeUpSpeed, watchingSpeed } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { type Nodes, without } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import { exampleValues } from '../../text.js';
import {
  commit,
  createExamplePutCommand,
  getEpoch,
  getLastZxid,
  propose,
  startZab,
  untilApplied,
  untilElected,
  untilEstablished,
  untilPhase,
  untilStored,
} from '../set-up.js';
import { text } from './text.js';

/** A new leader makes every follower's history equal to its own, with DIFF or TRUNC (Zab, phase 2). */
export const zabSynchronization = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/zab/replication.ts',
    functionName: 'synchronizeFollower',
    load: () => import('../../../../../shared/src/protocols/zab/replication.ts?raw'),
  },
  steps: {
    crash: { panel: 'nodes' },
    elected: { panel: 'nodes' },
    diff: { panel: 'nodes' },
    established: { panel: 'nodes' },
    predict: { panel: 'nodes', answer: 'deleted' },
    trunc: { panel: 'nodes', phase: 'synchronization' },
    conclusion: { panel: 'nodes' },
  },
  async *play(stage) {
    const { kimbap, tea, bulgogi } = exampleValues.value;
    const { nodes, ticks } = await startZab(stage);
    const [former, behind] = nodes;
    const survivors = without(nodes, former);
    const { shared, keep, entry } = await makeHistoriesDiffer(stage, nodes);
    const epochAcks = await stage.hold({ event: 'send', kind: 'AckEpoch' });
    yield {
      step: 'crash',
      facts: { former, behind, kimbap, tea },
      task: { action: 'closeTab', nodes: [former] },
    };

    await stage.resume();
    const leader = await untilElected(stage, survivors);
    const newLeader = await stage.hold({ event: 'send', kind: 'NewLeader' });
    const diffs = await stage.hold({ event: 'send', to: [behind], kind: 'Diff' });
    const missing = await stage.hold({ event: 'send', to: [behind], kind: 'Propose' }, [leader]);
    await epochAcks.release();
    await untilPhase(stage, without(survivors, behind), 'synchronization');
    await stage.until(() => missing.hasMatched());
    const epoch = getEpoch(stage, leader);
    yield {
      step: 'elected',
      facts: { leader, behind, epoch, keep, last: getLastZxid(stage, behind) },
      entry: shared,
    };

    await stage.setSpeed(closeUpSpeed);
    await diffs.release();
    await missing.release();
    await stage.resume();
    await untilStored(stage, [behind], shared);
    yield { step: 'diff', facts: { leader, behind, kimbap }, entry: shared };

    await stage.setSpeed(watchingSpeed);
    await newLeader.release();
    await stage.resume();
    await untilEstablished(stage, survivors);
    const newest = await commit(stage, leader, createExamplePutCommand('dinner', bulgogi), survivors);
    const report = await stage.hold({ event: 'send', kind: 'AckEpoch' });
    yield {
      step: 'established',
      facts: { leader, former, epoch, bulgogi },
      task: { action: 'reopenTab', nodes: [former] },
    };

    await stage.setSpeed(1);
    await stage.resume();
    await stage.until(() => report.hasMatched() && getEpoch(stage, former) === epoch);
    // The caption of a highlighted entry would point out the conflict.
    yield { step: 'predict', facts: { leader, former, epoch, tea, last: getLastZxid(stage, former) } };

    const catchUp = await stage.hold({ event: 'send', kind: 'Propose' }, [leader]);
    const adoption = await stage.hold({ event: 'send', kind: 'NewLeader' });
    await stage.setSpeed(closeUpSpeed);
    await report.release();
    await stage.resume();
    await untilPhase(stage, [former], 'synchronization');
    yield { step: 'trunc', facts: { leader, former, tea, keep }, entry };

    await catchUp.release();
    await adoption.release();
    // The next heartbeat carries the commit index.
    await ticks.release();
    await stage.resume();
    await untilApplied(stage, nodes, newest);
    yield { step: 'conclusion', facts: { former, epoch } };
  },
});

/**
 * Commits a transaction that the second node misses, and then proposes one that only the leader stores.
 * Returns the former's index (`shared`) and zxid (`keep`), and the latter's index (`entry`).
 */
async function makeHistoriesDiffer(
  stage: Stage,
  nodes: Nodes<5>,
): Promise<{ shared: number; keep: string; entry: number }> {
  const { pizza, kimbap, tea } = exampleValues.value;
  const [leader, behind] = nodes;
  await commit(stage, leader, createExamplePutCommand('lunch', pizza), nodes);
  await stage.hold({ event: 'send', kind: 'Propose', to: [behind] }, [leader]);
  const shared = await commit(
    stage,
    leader,
    createExamplePutCommand('snack', kimbap),
    without(nodes, behind),
  );
  const keep = getLastZxid(stage, leader);
  await stage.hold({ event: 'send', kind: 'Propose' }, [leader]);
  return {
    shared,
    keep,
    entry: await propose(stage, leader, createExamplePutCommand('drink', tea), [leader]),
  };
}
