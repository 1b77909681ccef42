import { clipText, nextUint32, quorateVersion, seedRandom } from '@quorate/shared/core';
import { type ChallengeName, challengeNames, challenges } from './all.js';

/** A student's solution to a challenge, with their explanation of why it worked. */
export type ChallengeAnswer = {
  readonly challenge: ChallengeName;
  /** The moves that the student made, as indexes into the challenge's list of available moves. */
  readonly moves: readonly number[];
  readonly name: string;
  readonly why: string;
};

/**
 * A line of pasted text that looks like a student's answer but cannot be graded, for example because it is
 * damaged.
 */
export type UnreadableStudentAnswer = {
  readonly problem: 'damaged' | 'homework' | 'otherVersion';
  /** The student's name, or an empty string if it could not be read. */
  readonly name: string;
  /** The start of the line, which helps the teacher find it in the pasted text. */
  readonly excerpt: string;
};

/** `isRenamed` is set if the line's checksum belongs to another name. */
export type ReadableStudentAnswer = ChallengeAnswer & { readonly isRenamed?: true };

export type ParsedStudentAnswer = ReadableStudentAnswer | UnreadableStudentAnswer;

/**
 * Maximum number of moves that a student can make in one attempt at a challenge. It also bounds the work of
 * grading an answer.
 */
export const maxMovesPerAttempt = 50;
/** Maximum number of student answers that are read from one pasted text. */
export const maxStudentAnswers = 1_000;
const maxNameLength = 60;
const maxExplanationLength = 400;
const maxExcerptLength = 80;

/**
 * Regular expression source for the characters that mail programs and messengers insert when they wrap, quote
 * or escape text.
 */
const filler = String.raw`[\s>\\\p{Cf}]`;
/**
 * Matches the `quorate-` prefix that starts a student's submitted answer, even if a mail program has wrapped
 * it, capitalised it or changed the dash.
 */
const marker = new RegExp(
  [...'quorate', String.raw`[\p{Pd}−]`, String.raw`(?=\d|home-)`].join(`${filler}*`),
  'giu',
);
const fillers = new RegExp(filler, 'gu');
const separator = /[|｜¦│]/g;
/**
 * Matches a student's submitted answer whose beginning was cut off. It looks for a digit
 * followed by `| NAME |`.
 */
const headless = /\d\s*\|([^|]*)\|/;

/**
 * Formats a student's answer as one line of text to send to the teacher: `quorate-VERSION CHALLENGE
 * MOVES/CHECKSUM | NAME | WHY |`.
 */
export function formatStudentAnswer({ challenge, moves, name, why }: ChallengeAnswer): string {
  const head = `quorate-${quorateVersion} ${challenge} ${moves.join('.')}/${getNameChecksum(name)}`;
  return `${head} | ${normaliseStudentName(name)} | ${sanitise(why, maxExplanationLength)} |`;
}

/**
 * Returns four digits that depend on the name. Replaying the moves is not enough to detect a renamed copy, because
 * they solve about one in ten of the other students' variants too.
 */
function getNameChecksum(name: string): string {
  const key = toStudentNameKey(normaliseStudentName(name));
  return String(nextUint32(seedRandom(0, key)) % 10_000).padStart(4, '0');
}

/**
 * Extracts students' answers from text that the teacher has pasted, ignoring duplicates and surrounding text.
 * Beyond `maxStudentAnswers` answers, those that look least valid are dropped and counted in `omitted`.
 */
export function parseStudentAnswers(pasted: string): {
  readonly lines: readonly ParsedStudentAnswer[];
  readonly omitted: number;
} {
  const [before = '', ...segments] = pasted
    .replace(/\r\n?/g, '\n')
    .replace(/\n[> \t]+/g, '\n')
    .replace(separator, '|')
    .split(marker);
  const found = [...headlessLines(before), ...segments.flatMap(readSegment)];
  const distinct = [...new Map(found.map((line) => [JSON.stringify(line), line])).values()];
  const kept = new Set(distinct.toSorted((a, b) => rank(a) - rank(b)).slice(0, maxStudentAnswers));
  return { lines: distinct.filter((line) => kept.has(line)), omitted: distinct.length - kept.size };
}

function rank(line: ParsedStudentAnswer): number {
  if (!('problem' in line)) return line.moves.length;
  return maxMovesPerAttempt + (line.name === '' ? 2 : 1);
}

/**
 * Parses one piece of the pasted text, from the `quorate-` prefix that starts an answer up to the next such
 * prefix.
 */
function readSegment(text: string): readonly ParsedStudentAnswer[] {
  const [head = '', name = '', reason, ...rest] = text.split('|');
  const why = rest.length === 0 ? firstLine(reason ?? '') : (reason ?? '');
  const solution =
    reason === undefined || normaliseStudentName(name) === '' ? 'damaged' : readHead(head, name);
  const line =
    typeof solution === 'string'
      ? {
          problem: solution,
          name: normaliseStudentName(firstLine(name)),
          excerpt: excerptOf(`quorate-${text}`),
        }
      : { ...solution, name: normaliseStudentName(name), why: sanitise(why, maxExplanationLength) };
  return [line, ...headlessLines(rest.join('|'))];
}

/**
 * Parses the first part of a student's submitted answer: `VERSION CHALLENGE MOVES/CHECKSUM`. Whitespace is
 * ignored, because mail programs may add or remove it.
 */
function readHead(
  head: string,
  name: string,
): Omit<ReadableStudentAnswer, 'name' | 'why'> | UnreadableStudentAnswer['problem'] {
  const compact = head.normalize('NFKC').replace(fillers, '').toLowerCase();
  if (/^[\d.]*home-/.test(compact)) return 'homework';
  // Early builds wrote `1` for their version.
  const version = /^(?:\d+\.\d+\.\d+|1(?=[a-z]))/.exec(compact)?.[0];
  if (version === undefined) return 'damaged';
  if (version !== quorateVersion) return 'otherVersion';
  const [, task, done = '', checksum] =
    /^([a-z]+)(\d(?:\.\d)*)\/(\d{4})$/.exec(compact.slice(version.length)) ?? [];
  const challenge = challengeNames.find((each) => each.toLowerCase() === task);
  const moves = done.split('.').map(Number);
  if (challenge === undefined || moves.length > maxMovesPerAttempt) return 'damaged';
  if (moves.some((move) => move >= challenges[challenge].moves.length)) return 'damaged';
  return { challenge, moves, ...(checksum !== getNameChecksum(name) && { isRenamed: true }) };
}

function headlessLines(text: string): readonly UnreadableStudentAnswer[] {
  return text.split('\n').flatMap((line) => {
    const name = headless.exec(line)?.[1];
    return name === undefined
      ? []
      : [{ problem: 'damaged', name: normaliseStudentName(name), excerpt: excerptOf(line) }];
  });
}

function firstLine(text: string): string {
  return text.trim().split('\n', 1)[0] ?? '';
}

function excerptOf(text: string): string {
  return clipText(firstLine(text), maxExcerptLength);
}

/** Normalises and truncates a student's name for use in submitted answers and URLs. */
export function normaliseStudentName(typed: string): string {
  return sanitise(typed.normalize('NFC'), maxNameLength);
}

/**
 * Returns a key for comparing student names. It keeps only letters and digits, because mail programs may
 * alter spaces and punctuation.
 */
export function toStudentNameKey(name: string): string {
  return name.normalize('NFKD').replace(/[^\p{L}\p{N}]/gu, '');
}

/** Collapses text to one truncated line, and removes anything that would start another field or answer. */
function sanitise(text: string, maxLength: number): string {
  const line = text.replace(separator, ' ').replace(marker, 'quorate ').replace(/\s+/g, ' ');
  return clipText(line.trim(), maxLength);
}
