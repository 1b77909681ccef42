import type { LessonWording } from '../../api/types.js';
import type { ExportedFigure } from '../../workbench/figure-export/figure-url.js';
import type { CourseEntry, ExperimentValue } from './lesson.js';
import { findReworded } from './wording.js';

/** Returns the figure of a step, counted from 1. `trial` is the chosen value, if the step is an experiment. */
export function describeStepFigure(
  { id, lesson }: CourseEntry,
  step: number,
  trial: ExperimentValue | undefined,
  wording: LessonWording | undefined,
): ExportedFigure {
  const headline = findReworded(wording, `${Object.keys(lesson.steps)[step - 1]}.headline`);
  return {
    title: lesson.text.value.title,
    name: [id, step, trial ?? []].flat().join('-'),
    params: { lesson: id, step, trial: trial?.toString() ?? null, headline: headline || null },
  };
}
