import * as v from 'valibot';
import { experimentStep, type Lesson } from '../../../activities/lesson/lesson.js';
import { takeawayKey } from '../../../activities/lesson/step-text.js';
import type { LessonWording } from '../../../api/types.js';
import { WordingSchema } from '../../../room/index.js';
import { checkNotes, checkText, normalizeName, type TextKind } from './check-text.js';
import { type Block, joinBlocks, type ReportProblem, splitSections } from './markdown.js';
import { planFileText } from './text.js';

/** Matches the beginning of a step's heading in any language, such as `Step 3: `, and captures the number. */
const stepPrefix = /^\p{L}* ?(\d+) ?(?:[:.–—-] *|$)/u;

/** One string of a step. `choice` is the id of the choice that a label or a reply belongs to. */
type Part = { readonly kind: TextKind; readonly block: Block; readonly choice?: string };

/** A lesson's built-in text in one language. */
type BuiltIn = {
  readonly language: string;
  readonly nameStep: (number: number) => string;
  readonly wording: LessonWording;
};

/**
 * Returns the text below a lesson's heading that differs from the built-in text. If a step has headings in several
 * languages, each version applies only to its own language.
 */
export function readWording(
  content: readonly Block[],
  lesson: Lesson,
  builtIn: readonly BuiltIn[],
  report: ReportProblem,
): LessonWording {
  const text = planFileText.value;
  const steps = Object.entries(lesson.steps);
  // The built-in takeaway may remain below any step, if the teacher has deleted the later ones.
  const shown = content.filter((block) => !builtIn.some((each) => each.wording[takeawayKey] === block.text));
  const { intro, sections } = splitSections(shown, ({ level }) => level === 3);
  const wording: Record<string, string> = {};
  checkNotes(intro, report);
  const versions = sections.map((section) => ({ ...section, ...readStepPrefix(section.heading, builtIn) }));
  for (const { heading, blocks: given, prefix, index, language } of versions) {
    const blocks = convertBullets(given);
    const isTranslated =
      language !== undefined && versions.some((each) => each.index === index && each.language !== language);
    const [step = '', definition] = steps[index] ?? [];
    if (definition === undefined) {
      report(heading.line, text.unknownStep(steps.length));
      continue;
    }
    const facts = Object.keys(lesson.facts[step] ?? {});
    const takeaway = step === experimentStep ? blocks.findLast(({ kind }) => kind === 'quote') : undefined;
    const parts: readonly Part[] = [
      { kind: 'headline', block: { ...heading, text: heading.text.slice(prefix.length) } },
      ...readBody(
        blocks.filter((block) => block !== takeaway),
        facts,
        report,
      ),
      ...(takeaway === undefined ? [] : [{ kind: 'takeaway', block: takeaway } as const]),
      ...readQuestion(
        blocks,
        Object.keys(lesson.text.value.steps[step]?.choices ?? {}),
        definition.answer,
        report,
      ),
    ];
    for (const { kind, block, choice } of parts) {
      const key = choice === undefined ? `${step}.${kind}` : `${step}.${choice}.${kind}`;
      const isBuiltIn = block.text === '' || builtIn.some((each) => each.wording[key] === block.text);
      if (isBuiltIn || !checkText(block, kind, report, kind === 'takeaway' ? [] : facts)) continue;
      const stored = isTranslated ? `${key}.${language}` : key;
      if (stored in wording) report(block.line, text.repeated);
      else if (v.is(WordingSchema, { ...wording, [stored]: block.text })) wording[stored] = block.text;
      else report(block.line, text.tooMuchWording);
    }
  }
  return wording;
}

/** Reads the beginning of a step's heading. `language` is undefined unless it has a language's word for a step. */
export function readStepPrefix(heading: Block, builtIn: readonly Omit<BuiltIn, 'wording'>[]) {
  const [prefix = '', digits] = stepPrefix.exec(heading.text) ?? [];
  const number = Number(digits);
  const language = builtIn.find(
    ({ nameStep }) => normalizeName(nameStep(number)) === normalizeName(prefix),
  )?.language;
  return { prefix, index: number - 1, language };
}

/** Turns the list items that cannot be the choices of a step's question into paragraphs. */
function convertBullets(blocks: readonly Block[]): readonly Block[] {
  const question = blocks.findIndex(({ kind }) => kind === 'heading');
  const body = question < 0 ? blocks : blocks.slice(0, question);
  if (body.some(({ isTicked }) => isTicked !== undefined)) return blocks;
  return blocks.map((block, i) =>
    i < body.length && (block.kind === 'item' || block.kind === 'nested')
      ? { ...block, kind: 'paragraph', text: `• ${block.text}` }
      : block,
  );
}

/** Joins a step's paragraphs, one per line. Each is checked first, so that a mistake is reported at its own line. */
function readBody(
  blocks: readonly Block[],
  facts: readonly string[],
  report: ReportProblem,
): readonly Part[] {
  for (const { kind, line } of blocks) if (kind === 'quote') report(line, planFileText.value.notInStep);
  const paragraphs = blocks.filter(
    (block) => block.kind === 'paragraph' && checkText(block, 'body', report, facts),
  );
  const block = joinBlocks(paragraphs, '\n');
  return block === undefined ? [] : [{ kind: 'body', block }];
}

/** Reads a step's question, and matches its list to the built-in `choices` by position. */
function readQuestion(
  blocks: readonly Block[],
  choices: readonly string[],
  answer: string | undefined,
  report: ReportProblem,
): readonly Part[] {
  const text = planFileText.value;
  const questions = blocks.filter(({ kind }) => kind === 'heading');
  const items = blocks.filter(({ kind }) => kind === 'item');
  const first = items[0] ?? questions[0];
  if (first === undefined) return [];
  if (answer === undefined) {
    report((questions[0] ?? first).line, text.noQuestion);
    return [];
  }
  const right = choices.indexOf(answer);
  const matches =
    items.length === choices.length && items.every(({ isTicked = false }, i) => isTicked === (i === right));
  if (items.length > 0 && !matches) {
    // The new question might not fit the built-in choices, so it is dropped with the new ones.
    report(first.line, text.fixedChoices(choices.length, right + 1));
    return [];
  }
  return blocks.flatMap((block): Part | [] => {
    if (block.kind === 'heading') return { kind: 'question', block };
    const choice = choices[items.findLastIndex(({ line }) => line <= block.line)];
    if (choice === undefined || (block.kind !== 'item' && block.kind !== 'nested')) return [];
    return { kind: block.kind === 'item' ? 'label' : 'reply', block, choice };
  });
}
