import { getCurriculum } from '../../curriculum.js';
import { findActivityId, findKind, readOutline } from './outline.js';
import { stepPrefix } from './read-wording.js';
import { writeSteps } from './write-plan.js';

/** Returns a plan's file with the built-in text of the steps that it omits. Every line of the file stays as it is. */
export async function completePlan(lines: readonly string[]): Promise<string> {
  const { sections, catalogues } = await readOutline(lines, () => undefined);
  const completed = [...lines];
  // Inserting from the end keeps the earlier line numbers valid.
  for (const [i, { heading, blocks }] of [...sections.entries()].reverse()) {
    const lesson = getCurriculum().findLesson(findActivityId(heading.text, catalogues) ?? null)?.lesson;
    if (lesson === undefined || findKind(heading.text, catalogues) === 'lab') continue;
    const present = blocks
      .filter(({ level }) => level === 3)
      .map(({ line, text }) => ({ line, index: Number(stepPrefix.exec(text)?.[1]) - 1 }));
    for (const [step, text] of [...writeSteps(lesson, {}).entries()].reverse()) {
      if (present.some(({ index }) => index === step)) continue;
      const next = present.find(({ index }) => index > step) ?? sections[i + 1]?.heading;
      const at = next === undefined ? lines.length : next.line - 1;
      // Only the first of several new steps needs a blank line before it.
      if (completed[at] === '') completed.splice(at, 1);
      completed.splice(at, 0, ...(lines[at - 1] === '' ? [] : ['']), `${text.join('\n\n')}\n`);
    }
  }
  return completed.join('\n');
}
