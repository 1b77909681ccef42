import { defineLesson } from '../../../activities/lesson/lesson.js';
import { without } from '../../../activities/stage/nodes.js';
import { closeUpSpeed } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { findSlot, listExecutedCommands } from '../queries.js';
import { finishRequest, phaseMs, runPrePreparePhase, startPbft, submitSlowly } from '../set-up.js';
import { drawNormalCase, drawReplies } from './figures.js';
import { text } from './text.js';

/** PBFT's three phases each need only a quorum, so a silent backup changes nothing (PBFT, section 4.2). */
export const threePhases = defineLesson({
  text,
  nodeCount: 4,
  code: {
    path: 'shared/src/protocols/pbft/slots.ts',
    functionName: 'isCommitted',
    load: () => import('../../../../../shared/src/protocols/pbft/slots.ts?raw'),
  },
  steps: {
    prePrepare: { figure: (run) => drawNormalCase(run, 1, 'pre-prepare') },
    prepare: { figure: (run) => drawNormalCase(run, 1, 'prepare') },
    commit: { figure: (run) => drawNormalCase(run, 1, 'commit') },
    predict: { figure: (run) => drawNormalCase(run, 2), answer: 'none' },
    executed: { figure: (run) => drawNormalCase(run, 2, 'prepare') },
    explore: {},
    conclusion: { figure: drawReplies },
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    const replicas = await startPbft(stage, 4);
    const [primary, silent] = replicas;
    const commits = await stage.hold({ event: 'send', kind: 'Commit' });
    const firstPrepares = await runPrePreparePhase(stage, 1, () => submitSlowly(stage, pizza));
    yield { step: 'prePrepare', facts: { primary, pizza } };

    await stage.setSpeed(closeUpSpeed);
    await firstPrepares.release();
    await stage.resume();
    await stage.until(() => replicas.every((node) => findSlot(stage.observe(node), 1)?.phase === 'prepared'));
    // The fourth vote is not needed, but is about to arrive.
    await stage.runFor(phaseMs / 10);
    yield { step: 'prepare', facts: {} };

    await commits.release();
    await stage.resume();
    await finishRequest(stage, replicas, 1);
    yield {
      step: 'commit',
      facts: { pizza, silent },
      task: { action: 'becomeByzantine', strategy: 'silent', nodes: [silent] },
    };

    const secondPrepares = await runPrePreparePhase(stage, 2, () => submitSlowly(stage, tea));
    yield { step: 'predict', facts: { primary, silent, tea } };

    await secondPrepares.release();
    await stage.resume();
    await finishRequest(stage, without(replicas, silent), 2);
    yield { step: 'executed', facts: { silent, tea } };
    yield { step: 'explore', facts: { pizza } };
    yield { step: 'conclusion', facts: {} };
  },
  experiment: {
    control: 'target',
    values: ['nobody', 'backup', 'twoBackups', 'primary'],
    nodeCount: 4,
    figure: (run) => drawNormalCase(run, 1),
    async *run(stage, target) {
      const replicas = await startPbft(stage, 4);
      const [primary, second, third] = replicas;
      yield;

      const silent = { nobody: [], backup: [third], twoBackups: [second, third], primary: [primary] }[target];
      for (const node of silent)
        await stage.control(({ byzantine }, run) => byzantine.add(node, 'silent', { run }));
      await submitSlowly(stage, exampleValues.value.pizza);
      await stage.runFor(4 * phaseMs);
      const correct = without(replicas, ...silent);
      return {
        isViolation: false,
        votes: Math.max(...correct.map((node) => findSlot(stage.observe(node), 1)?.prepares ?? 0)),
        isExecuted: correct.every((node) => listExecutedCommands(stage.events(), node).length > 0),
      };
    },
  },
});
