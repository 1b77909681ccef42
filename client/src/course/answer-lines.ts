import { quorateVersion } from '@quorate/shared/core';

/** What somebody hands in: for which task, one word, what was done, as text without `|`, and who says why it worked. */
export type AnswerLine = {
  readonly task: string;
  readonly done: string;
  readonly name: string;
  readonly why: string;
};

/** A line that is no answer for this page. `name`: empty where not even that is left of it. `version`: of the Quorate that wrote it. */
export type Unread = {
  readonly name: string;
  readonly because: 'damaged' | 'otherTask' | 'otherVersion' | 'tooMany';
  readonly version: string;
};

/** What stands before each answer, with the version that made it. Early files wrote `1`, or `home-1`. */
const mark = /quorate-(\d+\.\d+\.\d+\S{0,20}|(?:home-)?1)\s+/;
/** A large lecture. */
const linesMax = 500;
const nameLengthMax = 60;
const whyLengthMax = 400;

/** An answer as a line of text, for whatever people send each other. */
export function writeLine({ task, done, name, why }: AnswerLine): string {
  return `quorate-${quorateVersion} ${task} ${done} | ${nameOf(name)} | ${plain(why, whyLengthMax)} |`;
}

/** All answers in what a teacher has pasted, each once, and whose lines are none; whatever stands around them is left out. */
export function readLines<Answer extends object>(
  pasted: string,
  answerOf: (line: AnswerLine) => Answer | Unread['because'],
): { readonly answers: readonly Answer[]; readonly unread: readonly Unread[] } {
  const answers = new Map<string, Answer>();
  const unread = new Map<string, Unread>();
  // Mail programs break long lines anywhere, and put marks before those of others.
  const [, ...parts] = pasted.replace(/\n(?:> ?)+/g, '\n').split(mark);
  for (let at = 0; at < parts.length && unread.size < linesMax; at += 2) {
    const [version = '', text = ''] = parts.slice(at, at + 2);
    const { line, isWhole } = lineIn(text);
    const key = `${version} ${writeLine(line)}`;
    const answer = version !== quorateVersion ? 'otherVersion' : isWhole ? answerOf(line) : 'damaged';
    if (typeof answer === 'object' && (answers.size < linesMax || answers.has(key))) answers.set(key, answer);
    else
      unread.set(key, { name: line.name, because: typeof answer === 'object' ? 'tooMany' : answer, version });
  }
  return { answers: [...answers.values()], unread: [...unread.values()] };
}

/** Whoever has missed the last bar in copying has lost nothing: the reason ends with its line then. */
function lineIn(text: string): { readonly line: AnswerLine; readonly isWhole: boolean } {
  const [what = '', name = '', reason, rest] = text.split('|');
  const [task = '', ...done] = what.trim().split(/\s+/);
  const why = rest === undefined ? reason?.trim().split('\n')[0] : reason;
  const line = { task, done: done.join(''), name: nameOf(name), why: plain(why ?? '', whyLengthMax) };
  return { line, isWhole: why !== undefined };
}

/** A name as answers and addresses have it. */
export function nameOf(typed: string): string {
  // Some systems write one name in two ways.
  return plain(typed.normalize('NFC'), nameLengthMax);
}

/** In one line, without what parts an answer's fields, or one answer from the next. */
function plain(text: string, lengthMax: number): string {
  return text
    .replace(/[|\s]+/g, ' ')
    .replace(/quorate-/g, 'quorate ')
    .trim()
    .slice(0, lengthMax);
}
