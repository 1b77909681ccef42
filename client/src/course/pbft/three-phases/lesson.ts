import { defineLesson } from '../../../activities/lesson/lesson.js';
import { listNodeSets, pickNodes } from '../../../activities/lesson/node-set.js';
import { without } from '../../../activities/stage/nodes.js';
import { closeUpSpeed } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { findSlot, listExecutedCommands } from '../queries.js';
import {
  finishRequest,
  phaseMs,
  runPrePreparePhase,
  startPbft,
  submitSlowly,
  untilExecuted,
} from '../set-up.js';
import prose from './en.md';
import { drawNormalCase, drawReports } from './figures.js';
import { text } from './text.js';

/** PBFT's three phases each need only a quorum, so a silent backup changes nothing (PBFT, section 4.2). */
export const threePhases = defineLesson({
  prose,
  text,
  nodeCount: 4,
  code: {
    path: 'shared/protocols/src/pbft/slots.ts',
    functionName: 'isCommitted',
    load: () => import('../../../../../shared/protocols/src/pbft/slots.ts?raw'),
  },
  steps: {
    prePrepare: { figure: (run) => drawNormalCase(run, 1, 'pre-prepare') },
    prepare: { figure: (run) => drawNormalCase(run, 1, 'prepare') },
    commit: { figure: (run) => drawNormalCase(run, 1, 'commit') },
    survives: { figure: drawReports },
    reply: { figure: (run) => drawNormalCase(run, 1, 'reply') },
    predict: { figure: (run) => drawNormalCase(run, 2), answer: 'none' },
    conclusion: { figure: (run) => drawNormalCase(run, 2, 'prepare') },
    explore: {},
  },
  facts: {
    prePrepare: { primary: String, pizza: String },
    commit: { pizza: String },
    survives: { pizza: String },
    reply: { silent: String },
    predict: { primary: String, silent: String, tea: String },
    conclusion: { silent: String, tea: String },
    explore: { pizza: String },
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

    const replies = await stage.hold({ event: 'send', kind: 'Reply' });
    await commits.release();
    await stage.resume();
    await untilExecuted(stage, replicas, 1);
    await stage.runFor(phaseMs / 10);
    yield { step: 'commit', facts: { pizza } };
    yield { step: 'survives', facts: { pizza } };

    await replies.release();
    await stage.runFor(phaseMs);
    yield {
      step: 'reply',
      facts: { silent },
      task: { action: 'becomeByzantine', strategy: 'silent', nodes: [silent] },
    };

    const secondPrepares = await runPrePreparePhase(stage, 2, () => submitSlowly(stage, tea));
    yield { step: 'predict', facts: { primary, silent, tea } };

    await secondPrepares.release();
    await stage.resume();
    await finishRequest(stage, without(replicas, silent), 2);
    yield { step: 'conclusion', facts: { silent, tea } };
    yield { step: 'explore', facts: { pizza } };
  },
  experiment: {
    control: 'nodes',
    values: listNodeSets(0, 1, 2, 3),
    nodeCount: 4,
    figure: (run) => drawNormalCase(run, 1),
    async *run(stage, target) {
      const replicas = await startPbft(stage, 4);
      yield;

      const silent = pickNodes(replicas, target);
      for (const node of silent)
        await stage.control(({ byzantine }, run) => byzantine.add(node, 'silent', { run }));
      await submitSlowly(stage, exampleValues.value.pizza);
      await stage.runFor(4 * phaseMs);
      const correct = without(replicas, ...silent);
      return {
        isViolation: false,
        votes: Math.max(0, ...correct.map((node) => findSlot(stage.observe(node), 1)?.prepares ?? 0)),
        isTolerated: silent.length <= 1,
        isExecuted:
          correct.length > 0 &&
          correct.every((node) => listExecutedCommands(stage.events(), node).length > 0),
      };
    },
  },
});
