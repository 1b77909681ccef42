import { getCurriculum } from '../../curriculum.js';
import { findActivityId, findKind, readOutline } from './outline.js';
import { readStepPrefix } from './read-wording.js';
import { writeSteps } from './write-plan.js';

/** Returns a plan's file with the built-in text of the steps that it omits. Every line of the file stays as it is. */
export async function completePlan(lines: readonly string[]): Promise<string> {
  const { sections, catalogues } = await readOutline(lines, () => undefined);
  const completed = [...lines];
  // Inserting from the end keeps the earlier line numbers valid.
  for (const { heading, blocks, end } of sections.toReversed()) {
    const lesson = getCurriculum().findLesson(findActivityId(heading.text, catalogues) ?? null)?.lesson;
    if (lesson === undefined || findKind(heading.text, catalogues) === 'lab') continue;
    const present = blocks
      .filter(({ level }) => level === 3)
      .map((block) => ({ line: block.line, index: readStepPrefix(block, catalogues).index }));
    for (const [step, text] of [...writeSteps(lesson, {}).entries()].reverse()) {
      if (present.some(({ index }) => index === step)) continue;
      const at = (present.find(({ index }) => index > step)?.line ?? end) - 1;
      // Only the first of several new steps needs a blank line before it.
      if (completed[at] === '') completed.splice(at, 1);
      completed.splice(at, 0, ...(lines[at - 1] === '' ? [] : ['']), `${text.join('\n\n')}\n`);
    }
  }
  return completed.join('\n');
}
