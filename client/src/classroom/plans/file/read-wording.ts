import * as v from 'valibot';
import type { CourseEntry } from '../../../activities/lesson/lesson.js';
import type { LessonWording } from '../../../api/types.js';
import { WordingSchema } from '../../../room/index.js';
import { checkNotes, checkText, findUnknownPlaceholder, type TextKind } from './check-text.js';
import { type Block, joinBlocks, type ReportProblem, splitSections } from './markdown.js';
import { listStepFacts } from './step-facts.js';
import type { StepTemplate } from './step-template.js';
import { planFileText } from './text.js';

/** Matches the beginning of a step's heading in any language, such as `Step 3: `, and captures the number. */
export const stepPrefix = /^\p{L}* ?(\d+) ?(?:[:.–—-] *|$)/u;

/** One string of a step. `choice` is the id of the choice that a label or a reply belongs to. */
type Part = { readonly kind: TextKind; readonly block: Block; readonly choice?: string };

/**
 * Returns the text below a lesson's heading that differs from the built-in text. `builtIn` lists the lesson's
 * steps once for each language.
 */
export async function readWording(
  content: readonly Block[],
  entry: CourseEntry,
  builtIn: readonly (readonly StepTemplate[])[],
  report: ReportProblem,
): Promise<LessonWording> {
  const text = planFileText.value;
  const steps = Object.entries(entry.lesson.steps);
  const { intro, sections } = splitSections(content, ({ level }) => level === 3);
  const wording: Record<string, string> = {};
  checkNotes(intro, report);
  for (const { heading, blocks } of sections) {
    const [prefix = '', number] = stepPrefix.exec(heading.text) ?? [];
    const index = Number(number) - 1;
    const [step = '', definition] = steps[index] ?? [];
    if (definition === undefined) {
      report(heading.line, text.unknownStep(steps.length));
      continue;
    }
    const templates = builtIn.flatMap((each) => each[index] ?? []);
    const used = templates.flatMap((each) => each.facts);
    const needsMore = [heading, ...blocks].some((block) => findUnknownPlaceholder(block, used) !== undefined);
    const facts = [...new Set([...used, ...(needsMore ? await listStepFacts(entry, step) : [])])];
    const parts: readonly Part[] = [
      { kind: 'headline', block: { ...heading, text: heading.text.slice(prefix.length) } },
      ...readBody(blocks, facts, report),
      ...readQuestion(blocks, Object.keys(templates[0]?.text.choices ?? {}), definition.answer, report),
    ];
    for (const { kind, block, choice } of parts) {
      const key = choice === undefined ? `${step}.${kind}` : `${step}.${choice}.${kind}`;
      const isBuiltIn = block.text === '' || templates.some((each) => each.wording[key] === block.text);
      if (isBuiltIn || !checkText(block, kind, report, facts)) continue;
      if (key in wording) report(block.line, text.repeated);
      else if (v.is(WordingSchema, { ...wording, [key]: block.text })) wording[key] = block.text;
      else report(block.line, text.tooMuchWording);
    }
  }
  return wording;
}

/** Joins a step's paragraphs into one. Each is checked first, so that a mistake is reported at its own line. */
function readBody(
  blocks: readonly Block[],
  facts: readonly string[],
  report: ReportProblem,
): readonly Part[] {
  for (const { kind, line } of blocks) if (kind === 'quote') report(line, planFileText.value.notInStep);
  const paragraphs = blocks.filter(
    (block) => block.kind === 'paragraph' && checkText(block, 'body', report, facts),
  );
  const block = joinBlocks(paragraphs);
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
    const isPlainList = questions.length === 0 && first.isTicked === undefined;
    report((questions[0] ?? first).line, isPlainList ? text.notInStep : text.noQuestion);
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
