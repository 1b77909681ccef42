import type { Figure } from '../../figure/figure.js';
import type { TracedRun } from '../../figure/traced-run.js';
import type { Facts, Lesson, Step } from './lesson.js';

/** Returns a step's figure, or null for the experiment's step. Omit `facts` while the cluster is running to the step. */
export function getStepFigure(
  lesson: Lesson,
  { step, facts }: { readonly step: string; readonly facts?: Facts },
  run: TracedRun,
): Figure | null {
  return (lesson.steps[step] as Step<Facts> | undefined)?.figure?.(run, facts) ?? null;
}
