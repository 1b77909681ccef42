import type { Stores } from '../../workbench/stores/index.js';
import { experimentStep, type Lesson, type Scene } from './lesson.js';
import { getStepFigure } from './step-figure.js';
import type { FigureSource } from './use-snapshot.js';

/** Returns the source of a step's figure, or of the next step's while the cluster is running to it. */
export function getStepSource(
  stores: Stores,
  lesson: Lesson,
  scene: Scene,
  isRunning: boolean,
): FigureSource | null {
  const steps = Object.keys(lesson.steps);
  const drawn = isRunning ? { step: steps[steps.indexOf(scene.step) + 1] ?? scene.step } : scene;
  if (drawn.step === experimentStep) return null;
  return {
    stores,
    key: JSON.stringify(drawn),
    isRunning,
    scene: { ...scene, isRunning },
    draw: (run) => getStepFigure(lesson, drawn, run),
  };
}
