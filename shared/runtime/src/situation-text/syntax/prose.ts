import { situationLimits } from '../../situation/index.js';
import { refuse } from '../problems.js';
import { type Draft, limitLength } from './draft.js';
import { isNothing, nodeKeywords, nodeNoun, settingKeywords } from './keywords.js';
import { type Segment, splitAtQuotes, unquote } from './quotes.js';

const labelledLine = /^\*{0,2}([\p{L} ]{1,12})\*{0,2} ?[:：=\t](?:\*\* )?(.*)$/su;
const questionNumber = /^(?:q|question|problem|문제) ?\d{0,2}[.:)] /i;
/** What a part of an exam is worth, after that part's label if it has one: "(c) (3 points)". */
const score = /^(?:\(?\w{1,3}[.)] )?[([]\d{1,3} ?(?:points?|pts?|marks?|점)[)\]] ?/i;
const caption = /^(?:figure|fig\.|table|problem|exercise|question|그림|표|문제) ?\d/i;
const introduction = /(?:logs|states?|follows|below|상태) ?[:.]$|^(?:logs?|로그):?$/i;
const remark = /^(?:example|scenario|title|note|hint|points|marks|예시|제목|참고|힌트|배점)$/i;
const answer = /^(?:answer|solution|explanation|답|정답|해설|풀이)$/i;
const connective = /^(?:and|but|has|is|with|in|at|for|ballot|proposal|round|voted|current|last|highest)$/;
/** A number after a colon or a name's verb, a colon after brackets, or several numbers at the end. */
const state =
  /[:：=] {0,9}[\d[(<]|^\S+ (?:has )?(?:promised|accepted) \d|\) ?[:：]|\d[ ,]{1,9}\d{1,6}[\]).]?$/;
/** What tells a question about a command, such as "Can x=5 be lost?", from a node's fields. */
const interrogative =
  /(?:^|[.,] )(?:who|which|what|why|how|is|are|was|can|could|will|would|must|does|did|has) [^=]|(?:까요?|나요|[는인한]가요?)[?？]$/i;
/** A line with a full stop whose only sign of state is a command, such as "A client sends x=5." */
const statementOfCommand = /^[^:：=\t|]* \p{L}=[^:：=\t|]*\.$/u;
/** Labels of a number that follows from the nodes. Read as one more node, it would change the quorum. */
const derivedNumber = /^(?:majority|total|과반|합계)$/i;
const minSentenceWords = 4;

/** Returns whether a word labels a line that is about the question, such as "Answer: 2", and so names no node. */
export function isRemarkLabel(word: string): boolean {
  return remark.test(word) || answer.test(word) || derivedNumber.test(word);
}

/** Returns whether a name with nothing after it may be a heading, as "Before:" is among S1, S2 and S3. */
export function mayBeHeading(name: string, names: readonly string[]): boolean {
  const isSerial = (each: string): boolean => /(?:\d|(?:^| )[a-z])$/i.test(each);
  return !isSerial(name) && names.filter(isSerial).length >= 3;
}

/** Reads the lines in which punctuation has no meaning: the question, its choices, headings and remarks. */
export class ProseReader {
  /** The sentences after an answer explain it, so they must not be shown with the question. */
  private isInAnswer = false;

  constructor(private readonly draft: Draft) {}

  /** Returns false for any other line. */
  read(text: string, line: number): boolean {
    const { draft } = this;
    const [, keyword = '', rest = ''] = labelledLine.exec(text) ?? [];
    const meaning = settingKeywords.find(keyword);
    const sentence = text.replace(questionNumber, '').replace(score, '');
    if (sentence === '') return true;
    if (derivedNumber.test(keyword.trim())) refuse(line, { kind: 'notANode', text: keyword.trim() });
    const asks = isQuestion(sentence);
    if (meaning === 'choices') {
      if (draft.choices.length > 0) refuse(line, { kind: 'repeated', text: keyword });
      draft.choices = readChoices(rest, line);
    } else if (meaning === 'question') this.extendQuestion(unquote(rest.trim()), line);
    else if (isRemarkLabel(keyword.trim())) this.isInAnswer ||= answer.test(keyword.trim());
    else if (asks || (isSentence(sentence) && !sentence.endsWith(':'))) {
      this.isInAnswer &&= !asks;
      if (!this.isInAnswer) this.extendQuestion(sentence, line);
    } else return isSentence(sentence) || (draft.nodes.length === 0 && isHeading(text));
    return true;
  }

  private extendQuestion(text: string, line: number): void {
    const { draft } = this;
    const earlier = draft.question ?? '';
    // Only the line that passes the limit is refused.
    if (earlier.length > situationLimits.questionLength) return;
    draft.question = [earlier, text].filter((part) => part !== '').join(' ') || null;
    limitLength('question', draft.question ?? '', line);
  }
}

function isQuestion(text: string): boolean {
  if (!/[\p{L}\d)][?？]$/u.test(text) || /[:：\t|]/.test(text)) return false;
  return !text.includes('=') || interrogative.test(text);
}

/** Returns whether a line is a caption, or words such as "Consider these logs:". */
function isHeading(text: string): boolean {
  return caption.test(text) || (introduction.test(text) && !/\d|[:=]./.test(text));
}

/**
 * Returns whether a line starts with more ordinary words than a name and a value have. A line that seems to give
 * state is never a sentence, so that a mistake in it is reported and does not drop the node.
 */
function isSentence(text: string): boolean {
  const isAboutCommand = statementOfCommand.test(text);
  if (state.test(text) && !isAboutCommand) return false;
  const [start = ''] = text.split(/[:：=\t|&"“#%\\]|\/\/|[,;]\S| ['‘]/, 1);
  const words = start
    .split(' ')
    .map((word) => word.replace(/^\(|[,.;?)]{1,2}$/g, ''))
    .filter(
      (word) =>
        /^[\p{Ll}\p{Lo}]{2,}$/u.test(word) &&
        !connective.test(word) &&
        !nodeNoun.test(word) &&
        nodeKeywords.find(word) === undefined &&
        !isNothing({ kind: 'word', text: word, isSpaced: true }),
    );
  const isComplete = isAboutCommand || (start.endsWith('.') && !/\d/.test(start));
  return words.length >= (isComplete ? 2 : minSentenceWords);
}

/** Splits choices at the strongest separator that they contain, so that "a, c or d | only d" has two. */
function readChoices(text: string, line: number): string[] {
  const segments = splitAtQuotes(text, line, false);
  const plain = segments.map((segment) => (segment.isQuoted ? '' : segment.text)).join('');
  const separator = [...'|｜\t;,，'].find((mark) => plain.includes(mark)) ?? '|';
  const parts: Segment[][] = [[]];
  for (const segment of segments) {
    const [first = '', ...others] = segment.isQuoted ? [segment.text] : segment.text.split(separator);
    parts.at(-1)?.push({ ...segment, text: first });
    for (const other of others) parts.push([{ text: other, isQuoted: false }]);
  }
  const choices = parts.map(joinChoice).filter((choice) => choice !== '');
  const limit = situationLimits.choices;
  if (choices.length > limit) refuse(line, { kind: 'tooManyChoices', limit });
  return choices.map((choice) => limitLength('choice', choice, line));
}

/** Quotes around a whole choice are dropped. Quotes within it are part of its text. */
function joinChoice(segments: readonly Segment[]): string {
  const [only, ...others] = segments.filter(({ text, isQuoted }) => isQuoted || text.trim() !== '');
  if (only?.isQuoted && others.length === 0) return only.text;
  return segments
    .map(({ text, isQuoted }) => (isQuoted ? `“${text}”` : text))
    .join('')
    .trim();
}
