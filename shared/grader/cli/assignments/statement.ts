import type { Assignment, Statement } from '../../src/assignments/index.js';

type Parts = Pick<Assignment, 'title' | 'summary' | 'statement' | 'stages'>;

/** Formats an assignment's summary, statement and stages for a terminal that is `width` columns wide. */
export function formatStatement({ title, summary, statement, stages = [] }: Parts, width: number): string {
  const parts: Statement = [
    `${title}: ${summary}`,
    ...statement,
    ...stages.flatMap((stage) => [
      `== ${stage.title} (--stage ${stage.id}) ==`,
      stage.goal,
      ...(stage.statement ?? []),
    ]),
  ];
  const blocks = parts.map((part) =>
    typeof part === 'string'
      ? wrap(part, '', width)
      : [`${part.title}:`, ...part.items.map((item) => wrap(item, '  - ', width))].join('\n'),
  );
  return blocks.join('\n\n');
}

/** Breaks lines between words, but not inside `code`, and aligns them after the bullet. */
function wrap(text: string, bullet: string, width: number): string {
  const lines: string[] = [];
  for (const word of text.match(/(?:`[^`]*`|\S)+/g) ?? []) {
    const line = lines.pop();
    if (line === undefined) lines.push(bullet + word);
    else if (countColumns(`${line} ${word}`) <= width) lines.push(`${line} ${word}`);
    else lines.push(line, ' '.repeat(bullet.length) + word);
  }
  return lines.join('\n');
}

/** A Hangul syllable is two columns wide. */
function countColumns(text: string): number {
  return text.replaceAll(/\p{Script=Hangul}/gu, '..').length;
}
