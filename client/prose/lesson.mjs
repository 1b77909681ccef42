import { allowOnly, checkNames, checkReferences, ProseError, requireText, splitAt } from './markdown.mjs';

/** @import { Block } from './markdown.mjs' */
/** @import { ScriptStep } from './script.mjs' */

const choicePath = 'ul li p';
const replyPath = 'ul li ul li p';

/**
 * Returns a `LessonProse`. Throws if it does not match the script, the English choices or the glossary.
 * @param {readonly Block[]} blocks
 * @param {readonly Block[]} english
 * @param {readonly ScriptStep[]} script
 * @param {readonly string[]} terms
 */
export function compileLesson(blocks, english, script, terms) {
  const ending = blocks.slice(-1).filter(({ path }) => path === 'blockquote p');
  const { intro, sections } = splitAt(blocks.slice(0, blocks.length - ending.length), 'h3');
  allowOnly(intro, 'h2', 'p', 'blockquote p');
  for (const block of [...intro, ...ending]) checkReferences(block, [], []);
  checkNames(
    sections.map(({ head }) => head),
    script.map(({ name }) => name),
    'step',
  );
  const originals = splitAt(english, 'h3').sections;
  const steps = sections.map(({ head, rest }, i) => {
    for (const block of [head, ...rest])
      checkReferences(block, script[i]?.facts ?? [], block.path === 'p' ? terms : []);
    const [, number, headline] = /^\p{L}+ (\d+): (.+)/u.exec(head.text) ?? [];
    if (Number(number) !== i + 1) throw new ProseError(head, `Start this heading with "Step ${i + 1}: ".`);
    const body = requireText(rest, 'p', head, 'a paragraph');
    const question = compileQuestion(head, rest, originals[i]?.rest ?? [], script[i]?.answer);
    return [head.comment, { headline, body, ...question }];
  });
  const keyTerms = sections.map(({ head, rest }) => [
    head.comment,
    rest.flatMap(({ comment }) => /^index: (.+)/.exec(comment)?.[1]?.split('; ') ?? []),
  ]);
  return {
    title: requireText(intro, 'h2', intro[0], 'the heading "## Lesson: Title"').replace(/^[^:]*: /, ''),
    summary: requireText(intro, 'p', intro[0], 'a sentence for the table of contents'),
    source: requireText(intro, 'blockquote p', intro[0], 'the source, as "> Paper, section"'),
    takeaway: requireText(
      ending,
      'blockquote p',
      blocks.at(-1),
      'the sentence to remember, as a last line "> Sentence."',
    ),
    keyTerms: Object.fromEntries(keyTerms),
    steps: Object.fromEntries(steps),
  };
}

/**
 * Returns a step's question and choices, or nothing if the script has no answer for the step.
 * @param {Block} step
 * @param {readonly Block[]} blocks
 * @param {readonly Block[]} english
 * @param {unknown} answer
 */
export function compileQuestion(step, blocks, english, answer) {
  allowOnly(blocks, 'p', ...(answer === undefined ? [] : ['h4', choicePath, replyPath]));
  if (answer === undefined) return {};
  const question = requireText(blocks, 'h4', step, 'a question, as "#### Question?"');
  const { sections } = splitAt(blocks, choicePath);
  if (!sections.some(({ head }) => head.comment === answer))
    throw new ProseError(
      step,
      `The script's answer is '${answer}', but the choices are marked: ${sections.map(({ head }) => head.comment).join(', ') || 'none'}.`,
    );
  checkNames(
    sections.map(({ head }) => head),
    splitAt(english, choicePath).sections.map(({ head }) => head.comment),
    'choice',
  );
  const choices = sections.map(({ head, rest }) => {
    const box = head.comment === answer ? '[x] ' : '[ ] ';
    if (!head.text.startsWith(box))
      throw new ProseError(head, `The script's answer is "${answer}", so start this choice with "- ${box}".`);
    const reply = requireText(rest, replyPath, head, 'a reply, as an indented item');
    return [head.comment, { label: head.text.slice(box.length), reply }];
  });
  return { question, choices: Object.fromEntries(choices) };
}
