import type { NodeId, Observation } from '@quorate/protocols/core';
import { forEachSeed, isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { isFull } from '@quorate/protocols/testing/suite.js';
import type { TraceEvent } from '@quorate/runtime/trace';
import { describe, expect, it } from 'vitest';
import { ExperimentTrial } from '../../src/activities/lesson/experiment-session.js';
import type {
  Experiment,
  FactsOf,
  Lesson,
  LessonDefinition,
  LessonFacts,
  LessonText,
  Scene,
} from '../../src/activities/lesson/lesson.js';
import { LessonRunner } from '../../src/activities/lesson/lesson-runner.js';
import { PlaybackClock } from '../../src/activities/lesson/playback-clock.js';
import { getStepFigure } from '../../src/activities/lesson/step-figure.js';
import { getStepText } from '../../src/activities/lesson/step-text.js';
import { Stage } from '../../src/activities/stage/stage.js';
import type { SafetyReport } from '../../src/api/types.js';
import { SimulatedCluster } from '../../src/cluster/simulated/simulated-cluster.js';
import { drawFigure, type Figure, minCanvases } from '../../src/figure/figure.js';
import { estimateWidth } from '../../src/figure/shapes.js';
import type { TracedRun } from '../../src/figure/traced-run.js';
import { languageCodes, setLanguage } from '../../src/ui/text/language.js';
import { stripMarkup } from '../../src/ui/text/sentence.js';
import { createExampleNodes } from '../../src/workbench/setup/example-nodes.js';
import { createRoomStage } from '../dev/room-stage.js';
import { createSimulatedRoom } from '../simulated-room/simulated-room.js';
import { findFigureProblems, traceRun } from './check-figure.js';

/** The number of tabs in the simulated class, which is more than any lesson needs. */
const classSize = 8;
/** The delay after each of a script's actions in the simulated class, as on a busy laptop. */
const lagMs = 300;
/** Maximum width of a headline, in figure units. It fits two lines on a phone, and one on the projector. */
const maxHeadlineWidth = 480;
const maxPlaybackMs = 12_000;

/** The state of the cluster at one step of a lesson. */
export type StepRecord<StepFacts> = {
  readonly facts: StepFacts;
  /** All nodes, whether or not they are voters or have crashed. */
  readonly nodes: readonly NodeId[];
  /** The trace of the step's run so far. */
  readonly events: readonly TraceEvent[];
  readonly safety: SafetyReport | null;
  /** The lines of text in the step's figure. */
  readonly labels: readonly string[];
  /** Returns the state of a node's server, or undefined if the node is down. */
  observe(node: NodeId): Observation | undefined;
  /** Returns the `note` events with this code that the protocol has added to the trace. */
  notes(code: string): readonly Extract<TraceEvent, { readonly type: 'note' }>[];
};

type GetStepRecord<Types, Name> = <Step extends Name>(step: Step) => StepRecord<FactsOf<Types, Step>>;

/**
 * Defines the tests of a lesson. Each plays it to its conclusion and calls `check`, which must verify the
 * lesson's claim against the trace. The full suite adds a simulated class.
 */
export function testLesson<Text extends LessonText, Types extends LessonFacts, Name extends string>(
  claim: string,
  definition: LessonDefinition<Text, Types, Name>,
  check: (at: GetStepRecord<Types, Name>) => void,
): void {
  const lesson = definition as unknown as Lesson;
  const nodes = createExampleNodes(lesson.simulatedNodeCount ?? lesson.nodeCount);
  const playAndCheck = async (stage: Stage): Promise<readonly Scene[]> => {
    const runner = new LessonRunner(lesson, stage);
    const records = new Map<string, unknown>();
    while (!runner.isFinished) {
      const scene = await runner.next();
      records.set(scene.step, recordStep(lesson, stage, scene));
    }
    check(((step: string) => records.get(step)) as GetStepRecord<Types, Name>);
    return runner.scenes;
  };
  const simulate = (seed: number): Stage => {
    const cluster = new SimulatedCluster({ ...nodes, seed });
    return new Stage(cluster, new PlaybackClock(cluster));
  };

  describe(claim, () => {
    it('holds in the playground, and the lesson has complete text in every language', () =>
      forEachSeed(listSeeds([nodes.seed], 25), async (seed) => {
        const stage = simulate(seed);
        await checkText(lesson, await playAndCheck(stage), stage.nodes);
      }));
    it('has legible figures in every language', () =>
      inEachLanguage(() => checkFigures(lesson, simulate(nodes.seed))));
    if (!isFull) return;
    it.each(isSweep ? [lesson.nodeCount, classSize] : [classSize])(
      'holds in a slow class of %i tabs',
      (tabCount) =>
        forEachSeed(listSeeds([1], 1), (seed) =>
          playAndCheck(createRoomStage(createSimulatedRoom(tabCount, seed, { isFast: true }), lagMs)),
        ),
    );
  });
}

/** What a trial of an experiment has shown. */
type TrialRecord<Value, Result> = Pick<StepRecord<unknown>, 'labels' | 'safety'> & {
  readonly value: Value;
  readonly result: Result;
  readonly run: TracedRun;
};

/** Defines a test that runs a lesson's experiment with every value. `check` must verify the result against the trace. */
export function testExperiment<Value, Result>(
  definition: { readonly experiment: Experiment<Value, Result> },
  check: (trial: TrialRecord<Value, Result>) => void,
): void {
  const { experiment, text } = definition as unknown as Lesson;
  it.each(experiment.values)('the experiment with %s has the stated outcome and a legible figure', (value) =>
    inEachLanguage(async (language) => {
      const trial = new ExperimentTrial(experiment, value);
      await trial.setUp();
      expect(findFigureProblems(experiment.figure(traceRun(trial.cluster), value, undefined))).toEqual([]);
      const setUpMs = trial.clock.slowMotionMs;
      await trial.play();
      const [result, run] = [trial.result.value, traceRun(trial.cluster)];
      if (result === undefined) throw new Error('The experiment must yield exactly once.');
      const figure = experiment.figure(run, value, result);
      expect(findFigureProblems(figure), language).toEqual([]);
      expect(trial.clock.slowMotionMs - setUpMs).toBeLessThanOrEqual(maxPlaybackMs);
      checkHeadline(
        text.value.experiment(run.voters.map((node) => run.nameOf(node))).describe(result).headline,
      );
      const record = { value, result, run, labels: listLabels(figure), safety: trial.cluster.safety() };
      if (language === 'en') check(record as TrialRecord<Value, Result>);
    }),
  );
}

function listLabels(figure: Figure | null): readonly string[] {
  const shapes = figure === null ? [] : drawFigure(figure, minCanvases.tall);
  return shapes.flatMap((shape) => (shape.type === 'text' ? shape.text : []));
}

/** Checks each step's figure, and that it can be drawn while the step runs and before any trace has arrived. */
async function checkFigures(lesson: Lesson, stage: Stage): Promise<void> {
  const runner = new LessonRunner(lesson, stage);
  for (const step of Object.keys(lesson.steps)) {
    for (const events of [[], stage.cluster.trace()])
      listLabels(getStepFigure(lesson, { step }, traceRun(stage.cluster, events)));
    const scene = await runner.next();
    listLabels(getStepFigure(lesson, scene, traceRun(stage.cluster, [])));
    const figure = getStepFigure(lesson, scene, traceRun(stage.cluster));
    if (figure !== null) expect.soft(findFigureProblems(figure), step).toEqual([]);
  }
}

function checkHeadline(headline: string): void {
  expect.soft(headline).not.toMatch(/undefined|NaN/);
  expect.soft(estimateWidth(stripMarkup(headline)), headline).toBeLessThanOrEqual(maxHeadlineWidth);
}

async function inEachLanguage(check: (language: string) => Promise<void> | void): Promise<void> {
  try {
    for (const language of languageCodes) {
      await setLanguage(language);
      await check(language);
    }
  } finally {
    await setLanguage('en');
  }
}

function recordStep(lesson: Lesson, stage: Stage, scene: Scene): StepRecord<unknown> {
  const { facts } = scene;
  const events = stage.events();
  const states = new Map(stage.nodes.map((node) => [node, stage.observe(node)]));
  return {
    facts,
    nodes: stage.nodes,
    events,
    safety: stage.cluster.safety(),
    labels: listLabels(getStepFigure(lesson, scene, traceRun(stage.cluster))),
    observe: (node) => states.get(node),
    notes: (code) => events.flatMap((event) => (event.type === 'note' && event.code === code ? event : [])),
  };
}

async function checkText(lesson: Lesson, scenes: readonly Scene[], nodes: readonly NodeId[]): Promise<void> {
  await inEachLanguage((language) => {
    for (const scene of scenes) {
      const where = `${scene.step} in ${language}`;
      const text = getStepText(lesson, scene, (id) => (nodes.includes(id) ? 'Ada' : undefined));
      expect(JSON.stringify(text), where).not.toMatch(/undefined|NaN|\[object|\{\w+\}/);
      checkHeadline(text.headline);
      if (text.question !== undefined) checkHeadline(text.question);
    }
  });
}
