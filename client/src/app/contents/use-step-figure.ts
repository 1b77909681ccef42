import { useEffect, useState } from 'preact/hooks';
import { LessonSession } from '../../activities/lesson/lesson-session.js';
import type { ShownFigure } from '../../activities/lesson/use-snapshot.js';
import { findLesson } from '../../course/curriculum.js';
import { language } from '../../ui/text/language.js';

/** Simulates a lesson up to a step, counted from 1. Returns that step's figure, or null until it is ready. */
export function useStepFigure(lesson: string, step: number): ShownFigure | null {
  const [figure, setFigure] = useState<ShownFigure | null>(null);
  // The example values depend on the language.
  useEffect(() => {
    simulateFigure(lesson, step).then(setFigure, reportError);
  }, [lesson, step, language.value]);
  return figure;
}

async function simulateFigure(lesson: string, step: number): Promise<ShownFigure | null> {
  const entry = findLesson(lesson);
  if (entry === undefined) throw new Error(`The course has no lesson "${lesson}".`);
  const session = new LessonSession(entry);
  await session.replayTo({ step, choices: {} });
  return session.getFigure();
}
