import { readInEachLanguage } from '../../../ui/text/language.js';
import { getCurriculum } from '../../curriculum.js';
import type { PlanItem } from '../plan.js';
import { plansText } from '../text.js';
import { normalizeName } from './check-text.js';
import { type ReportProblem, readBlocks, splitSections } from './markdown.js';
import { getStepTemplate } from './step-template.js';
import { planFileText } from './text.js';

export type Catalogue = ReturnType<typeof getCatalogue>;

/** Splits a plan into its title, its introduction and one section for each item. It also returns each language's catalogue. */
export async function readOutline(lines: readonly string[], report: ReportProblem) {
  const catalogues = await readInEachLanguage(getCatalogue);
  const blocks = readBlocks(lines, report);
  const title = blocks.find(({ level }) => level === 1);
  const { intro, sections } = splitSections(
    blocks.filter((block) => block !== title),
    (heading) => heading.level <= 2 || findKind(heading.text, catalogues) !== undefined,
  );
  return { title, intro, sections, catalogues };
}

/** Returns the names and the built-in text that a plan can refer to, in the current language. */
function getCatalogue() {
  const lessons = getCurriculum().lessons.map(({ id, lesson }) => ({
    id,
    isLab: false,
    title: lesson.text.value.title,
    steps: Object.keys(lesson.steps).map((step) => getStepTemplate(lesson, step)),
  }));
  const labEntries = Object.entries(getCurriculum().labs).map(([id, lab]) => ({
    id,
    isLab: true,
    title: lab.text.value.title,
    steps: [],
  }));
  const keywords = [...Object.entries(plansText.value.kinds), ['lab', planFileText.value.groupLab]];
  return { keywords: keywords as [PlanItem['kind'], string][], activities: [...lessons, ...labEntries] };
}

/** Returns the kind of item that a heading starts. A teacher may number the items, as in "2. Poll" or "Poll 2". */
export function findKind(heading: string, catalogues: readonly Catalogue[]): PlanItem['kind'] | undefined {
  const word = normalizeName(heading.split(':', 1)[0] ?? '').replace(/\d/g, '');
  return catalogues.flatMap(({ keywords }) => keywords).find(([, each]) => normalizeName(each) === word)?.[0];
}

/** Returns the part of an item's heading that follows its kind. */
export function removeKind(heading: string): string {
  return heading.replace(/^[^:]*:?/, '').trim();
}

/** Returns the id of the lesson or the lab that a heading names, or undefined if it names neither. */
export function findActivityId(heading: string, catalogues: readonly Catalogue[]): string | undefined {
  const kind = findKind(heading, catalogues);
  if (kind === undefined || kind === 'poll') return undefined;
  const name = normalizeName(removeKind(heading));
  return catalogues
    .flatMap(({ activities }) => activities)
    .find(
      ({ id, title, isLab }) => isLab === (kind === 'lab') && [id, title].map(normalizeName).includes(name),
    )?.id;
}
