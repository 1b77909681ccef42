import type { CourseEntry, Scene } from '../../../activities/lesson/lesson.js';

const scenesByLesson = new Map<string, readonly Scene[]>();

/** Returns the names of all of a step's facts. Only the lesson's script has them, so the first call simulates the lesson. */
export async function listStepFacts(entry: CourseEntry, step: string): Promise<readonly string[]> {
  const scenes = scenesByLesson.get(entry.id) ?? (await simulateLesson(entry));
  scenesByLesson.set(entry.id, scenes);
  return Object.keys(scenes.find((scene) => scene.step === step)?.facts ?? {});
}

async function simulateLesson(entry: CourseEntry): Promise<readonly Scene[]> {
  const { LessonSession } = await import('../../../activities/lesson/lesson-session.js');
  const session = new LessonSession(entry);
  await session.replayTo({ step: Object.keys(entry.lesson.steps).length, choices: {} });
  return session.scenes.peek();
}
