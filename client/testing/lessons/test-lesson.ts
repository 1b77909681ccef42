import type { NodeId, Observation } from '@quorate/shared/core';
import { forEachSeed, isSweep, listSeeds } from '@quorate/shared/testing/seeds';
import { isFull } from '@quorate/shared/testing/suite';
import type { TraceEvent } from '@quorate/shared/trace';
import { describe, expect, it } from 'vitest';
import type { SafetyReport } from '../../src/api/types.js';
import { SimulatedCluster } from '../../src/cluster/simulated/simulated-cluster.js';
import { createExampleNodes } from '../../src/features/playground/example-nodes.js';
import { parseTerms } from '../../src/lessons/glossary/terms.js';
import { glossaryText } from '../../src/lessons/glossary/text.js';
import type { FactsOf, Lesson, LessonDefinition, LessonText, Scene } from '../../src/lessons/lesson.js';
import { LessonRunner } from '../../src/lessons/player/lesson-runner.js';
import { PlaybackClock } from '../../src/lessons/player/playback-clock.js';
import { getStepText } from '../../src/lessons/player/step-text.js';
import { Stage } from '../../src/lessons/stage/stage.js';
import { languageCodes, setLanguage } from '../../src/ui/text/language.js';
import { createRoomStage } from '../dev/room-stage.js';
import { createSimulatedRoom } from '../simulated-room/simulated-room.js';

/** The number of tabs in the simulated class, which is more than any lesson needs. */
const classSize = 8;
/** The delay after each of a script's actions in the simulated class, as on a busy laptop. */
const lagMs = 300;
const maxWordsPerStep = 60;

/** The state of the cluster at one step of a lesson. */
export type StepRecord<StepFacts> = {
  readonly facts: StepFacts;
  /** All nodes, whether or not they are voters or have crashed. */
  readonly nodes: readonly NodeId[];
  /** The trace of the step's run so far. */
  readonly events: readonly TraceEvent[];
  readonly safety: SafetyReport | null;
  /** Returns the state of a node's server, or undefined if the node is down. */
  observe(node: NodeId): Observation | undefined;
  /** Returns the `note` events with this code that the protocol has added to the trace. */
  notes(code: string): readonly Extract<TraceEvent, { readonly type: 'note' }>[];
};

type GetStepRecord<Text extends LessonText> = <Name extends keyof Text['steps'] & string>(
  step: Name,
) => StepRecord<FactsOf<Text, Name>>;

/**
 * Defines the tests of a lesson. Each plays it to its conclusion and calls `check`, which must verify the
 * lesson's claim against the trace. The full suite adds a simulated class.
 */
export function testLesson<Text extends LessonText>(
  claim: string,
  definition: LessonDefinition<Text>,
  check: (at: GetStepRecord<Text>) => void,
): void {
  const lesson = definition as unknown as Lesson;
  const nodes = createExampleNodes(lesson.simulatedNodeCount ?? lesson.nodeCount);
  const playAndCheck = async (stage: Stage): Promise<readonly Scene[]> => {
    const runner = new LessonRunner(lesson, stage);
    const records = new Map<string, unknown>();
    while (!runner.isFinished) {
      const scene = await runner.next();
      records.set(scene.step, recordStep(stage, scene));
    }
    check(((step: string) => records.get(step)) as GetStepRecord<Text>);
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

function recordStep(stage: Stage, { facts }: Scene): StepRecord<unknown> {
  const events = stage.events();
  const states = new Map(stage.nodes.map((node) => [node, stage.observe(node)]));
  return {
    facts,
    nodes: stage.nodes,
    events,
    safety: stage.cluster.safety(),
    observe: (node) => states.get(node),
    notes: (code) => events.flatMap((event) => (event.type === 'note' && event.code === code ? event : [])),
  };
}

async function checkText(lesson: Lesson, scenes: readonly Scene[], nodes: readonly NodeId[]): Promise<void> {
  try {
    for (const language of languageCodes) {
      await setLanguage(language);
      for (const scene of scenes) {
        const where = `${scene.step} in ${language}`;
        const text = getStepText(lesson, scene, (id) => (nodes.includes(id) ? 'Ada' : undefined));
        const pieces = parseTerms(text.body);
        const body = pieces.map((piece) => piece.text).join('');
        expect(JSON.stringify(text), where).not.toMatch(/undefined|NaN|\[object/);
        expect(body.split(/\s+/).length, where).toBeLessThanOrEqual(maxWordsPerStep);
        for (const piece of pieces)
          if (piece.kind === 'term') expect(glossaryText.value, where).toHaveProperty(piece.id);
        expect(text.question === undefined, where).toBe(lesson.steps[scene.step]?.answer === undefined);
      }
    }
  } finally {
    await setLanguage('en');
  }
}
