import { quorateVersion } from '@quorate/shared/core';
import { type ChallengeName, challengeNames, challenges, formerChallengeIds } from './all.js';

/** A student's solution to a challenge, with their explanation of why it worked. */
export type ChallengeAnswer = {
  readonly challenge: ChallengeName;
  /** The indexes of the moves that were made. */
  readonly moves: readonly number[];
  readonly name: string;
  readonly why: string;
};

/**
 * A line of pasted text that looks like a student's answer but cannot be graded, for example because it is
 * damaged.
 */
export type UnreadableAnswerLine = {
  readonly problem: 'damaged' | 'homework' | 'otherVersion';
  /** The student's name, or an empty string if it could not be read. */
  readonly name: string;
  /** The start of the line, which helps the teacher find it in the pasted text. */
  readonly excerpt: string;
};

export type ParsedAnswerLine = ChallengeAnswer | UnreadableAnswerLine;

/** Maximum number of moves in an attempt. It also bounds the work of replaying one line. */
export const maxMovesPerAttempt = 50;
/** Maximum number of student answers that are read from one pasted text. */
export const maxAnswerLines = 1_000;
const maxNameLength = 60;
const maxExplanationLength = 400;
const maxExcerptLength = 80;

/**
 * Regular expression source for the characters that mail programs and messengers insert when they wrap, quote
 * or escape text.
 */
const filler = String.raw`[\s>\\\p{Cf}]`;
/**
 * Matches the `quorate-` prefix of an answer line, even if it was wrapped, capitalised or given a typographic
 * dash.
 */
const marker = new RegExp(
  [...'quorate', String.raw`[\p{Pd}−]`, String.raw`(?=\d|home-)`].join(`${filler}*`),
  'giu',
);
const fillers = new RegExp(filler, 'gu');
const separator = /[|｜¦│]/g;
/**
 * Matches an answer line whose prefix was cut off: the last move, followed by the name between separators.
 */
const headless = /\d\s*\|([^|]*)\|/;

/** Formats an answer as one line: `quorate-VERSION CHALLENGE MOVES | NAME | WHY |`. */
export function formatAnswerLine({ challenge, moves, name, why }: ChallengeAnswer): string {
  return `quorate-${quorateVersion} ${challenge} ${moves.join('.')} | ${normaliseStudentName(name)} | ${sanitise(why, maxExplanationLength)} |`;
}

/**
 * Extracts the distinct answer lines from untrusted pasted text, in order, and ignores the surrounding text.
 * If there are more than `maxAnswerLines`, the least plausible ones are dropped and counted in `omitted`.
 */
export function parseAnswerLines(pasted: string): {
  readonly lines: readonly ParsedAnswerLine[];
  readonly omitted: number;
} {
  const [before = '', ...segments] = pasted
    .replace(/\r\n?/g, '\n')
    .replace(/\n[> \t]+/g, '\n')
    .replace(separator, '|')
    .split(marker);
  const found = [...headlessLines(before), ...segments.flatMap(readSegment)];
  const distinct = [...new Map(found.map((line) => [JSON.stringify(line), line])).values()];
  const kept = new Set(distinct.toSorted((a, b) => rank(a) - rank(b)).slice(0, maxAnswerLines));
  return { lines: distinct.filter((line) => kept.has(line)), omitted: distinct.length - kept.size };
}

function rank(line: ParsedAnswerLine): number {
  if (!('problem' in line)) return line.moves.length;
  return maxMovesPerAttempt + (line.name === '' ? 2 : 1);
}

/**
 * Parses one piece of the pasted text, from the `quorate-` prefix that starts an answer up to the next such
 * prefix.
 */
function readSegment(text: string): readonly ParsedAnswerLine[] {
  const [head = '', name = '', reason, ...rest] = text.split('|');
  const why = rest.length === 0 ? firstLine(reason ?? '') : (reason ?? '');
  const solution = reason === undefined || normaliseStudentName(name) === '' ? 'damaged' : readHead(head);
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
 * Parses `VERSION CHALLENGE MOVES`. The fields alternate between digits and letters, so spaces are optional.
 */
function readHead(
  head: string,
): Pick<ChallengeAnswer, 'challenge' | 'moves'> | UnreadableAnswerLine['problem'] {
  const compact = head.normalize('NFKC').replace(fillers, '').toLowerCase();
  if (/^[\d.]*home-/.test(compact)) return 'homework';
  // Early builds wrote `1` for their version.
  const version = /^(?:\d+\.\d+\.\d+|1(?=[a-z]))/.exec(compact)?.[0];
  if (!compact.startsWith(quorateVersion) || (version?.length ?? 0) > quorateVersion.length)
    return version === undefined ? 'damaged' : 'otherVersion';
  const [, task, done = ''] = /^([a-z]+)(\d(?:\.\d)*)$/.exec(compact.slice(quorateVersion.length)) ?? [];
  if (Object.values(formerChallengeIds).some((id) => id.toLowerCase() === task)) return 'otherVersion';
  const challenge = challengeNames.find((name) => name.toLowerCase() === task);
  const moves = done.split('.').map(Number);
  if (challenge === undefined || moves.length > maxMovesPerAttempt) return 'damaged';
  return moves.every((move) => move < challenges[challenge].moves.length) ? { challenge, moves } : 'damaged';
}

function headlessLines(text: string): readonly UnreadableAnswerLine[] {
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
  return firstLine(text).slice(0, maxExcerptLength);
}

/** Normalises and truncates a student's name for use in answer lines and links. */
export function normaliseStudentName(typed: string): string {
  return sanitise(typed.normalize('NFC'), maxNameLength);
}

/**
 * Reduces a name to its letters and digits, which survive wrapping, smart punctuation and Unicode
 * normalisation.
 */
export function toStudentNameKey(name: string): string {
  return name.normalize('NFKD').replace(/[^\p{L}\p{N}]/gu, '');
}

/** Collapses text to one truncated line, and removes anything that would start another field or answer. */
function sanitise(text: string, maxLength: number): string {
  return text
    .replace(separator, ' ')
    .replace(marker, 'quorate ')
    .replace(/\s+/g, ' ')
    .trim()
    .slice(0, maxLength);
}
