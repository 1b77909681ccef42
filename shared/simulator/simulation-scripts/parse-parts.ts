import type { Json } from '@quorate/protocols/commands';
import { isValidUserPath } from '@quorate/runtime/store';
import {
  type ExpectedAnswer,
  type MessageSelector,
  maxScriptNodes,
  maxStepDurationMs,
  type NodeRef,
  type NodeSelector,
  nodeSelectorKeywords,
  type ScriptCondition,
} from './steps.js';
import type { ScriptToken, TokenReader } from './tokenizer.js';

const nameShape = /^[a-z][a-z-]{1,19}$/;
/**
 * Keywords that can follow a node list or start a condition. A script may not use them as names for nodes
 * or requests, because that would be ambiguous.
 */
const keywords = [
  'among',
  'answered',
  'are',
  'as',
  'at',
  'but',
  'first',
  'follow',
  'follows',
  'from',
  'has',
  'have',
  'is',
  'keeping',
  'messages',
  'not',
  'refused',
  'same',
  'to',
  'until',
  'version',
  'while',
  'within',
];
const reservedNames: ReadonlySet<string> = new Set([...nodeSelectorKeywords, ...keywords]);
const nodesHelp = `write nodes: numbers from 1 to ${maxScriptNodes}, ${nodeSelectorKeywords.join(', ')}, or names given by call`;

/** Parses a name for a node or a request. */
export function parseNameToken(words: TokenReader): string {
  const word = words.take('a name');
  if (reservedNames.has(word.text)) words.fail(`${word.text} is a reserved word: choose another name`, word);
  if (!nameShape.test(word.text)) {
    words.fail(`${word.text} can't be a name: use 2 to 20 lower-case letters, such as old`, word);
  }
  return word.text;
}

export function parseIntegerToken(words: TokenReader, what: string, min: number, max: number): number {
  const word = words.take(what);
  const value = Number(word.text);
  if (!/^\d+$/.test(word.text) || value < min || value > max) {
    words.fail(`write ${what}, a whole number from ${min} to ${max}, instead of ${word.text}`, word);
  }
  return value;
}

/** Parses a duration such as `200ms` or `1.5s` and returns it in ms. */
export function parseDurationToken(words: TokenReader): number {
  const word = words.take('a time such as 200ms or 1.5s');
  const [, amount, unit] = /^(\d+(?:\.\d+)?)(ms|s)$/.exec(word.text) ?? [];
  const ms = Number(amount) * (unit === 's' ? 1_000 : 1);
  if (!(ms > 0 && ms <= maxStepDurationMs)) {
    words.fail(`write a time such as 200ms or 1.5s, up to an hour, instead of ${word.text}`, word);
  }
  return ms;
}

export function parseJsonToken(words: TokenReader, what: string): Json {
  const word = words.take(`${what}, as JSON`);
  try {
    return JSON.parse(word.text) as Json;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return words.fail(
      `${word.text} is not valid JSON: write a number, "text", true, null, [...] or {...}`,
      word,
    );
  }
}

export function parsePathToken(words: TokenReader): string {
  const word = words.take('a path such as /x');
  if (!isValidUserPath(word.text))
    words.fail(`write a path such as /x or /class/a instead of ${word.text}`, word);
  return word.text;
}

export function parsePathOrRootToken(words: TokenReader): string {
  return words.takeIf('/') ? '/' : parsePathToken(words);
}

function readTarget(text: string): NodeRef | null {
  const [, digit] = /^n?([1-9])$/.exec(text) ?? [];
  if (digit !== undefined) return { kind: 'node', number: Number(digit) };
  const role = nodeSelectorKeywords.find((word) => word === text);
  if (role !== undefined) return { kind: 'role', role };
  return nameShape.test(text) && !reservedNames.has(text) ? { kind: 'name', name: text } : null;
}

function takeTargets(words: TokenReader): [NodeRef, ...NodeRef[]] {
  const word = words.take('nodes');
  const first = readTarget(word.text);
  if (first === null) return words.fail(`${nodesHelp}, instead of ${word.text}`, word);
  const targets: [NodeRef, ...NodeRef[]] = [first];
  for (;;) {
    const next = readTarget(words.peek());
    if (next === null) return targets;
    words.take('nodes');
    targets.push(next);
  }
}

/** Parses a node selector such as `leader`, `1 2 3` or `all but leader 3`. */
export function parseNodeSelector(words: TokenReader): NodeSelector {
  const of = takeTargets(words);
  return { of, but: words.takeIf('but') ? takeTargets(words) : [] };
}

/** Parses a message selector such as `messages` or `AppendEntries from leader to 3`. */
export function parseMessageSelector(words: TokenReader): MessageSelector {
  const kinds = words.takeIf('messages') ? [] : parseMessageKinds(words);
  const from = words.takeIf('from') ? parseNodeSelector(words) : null;
  const to = words.takeIf('to') ? parseNodeSelector(words) : null;
  return { kinds, from, to };
}

/** Parses one or more message kinds, which start with a capital letter as in the papers. */
export function parseMessageKinds(words: TokenReader): readonly string[] {
  const kinds: string[] = [];
  while (kinds.length === 0 || /^[A-Z]/.test(words.peek())) {
    const word = words.take('messages, or kinds such as AppendEntries');
    if (!/^[A-Z][A-Za-z-]*$/.test(word.text)) {
      words.fail(`write messages, or kinds such as AppendEntries, instead of ${word.text}`, word);
    }
    kinds.push(word.text);
  }
  return kinds;
}

export function parseScriptCondition(words: TokenReader): ScriptCondition {
  if (words.takeIf('not')) return { type: 'not', condition: parseScriptCondition(words) };
  if (words.peek().startsWith('/')) return takeStoreCondition(words);
  if (words.takeIf('same')) {
    const what = words.takeWord('log', 'store') === 'log' ? 'log' : 'store';
    return { type: 'same', what, nodes: takeAtClause(words) };
  }
  if (words.peek() === 'leader' && ['', 'among', 'within'].includes(words.peek(1))) {
    words.take('leader');
    return { type: 'leads', among: words.takeIf('among') ? parseNodeSelector(words) : null };
  }
  if (words.peek(1) === 'answered' || words.peek(1) === 'refused') return takeAnswerCondition(words);
  return takeNodesCondition(words);
}

function takeAtClause(words: TokenReader): NodeSelector | null {
  return words.takeIf('at') ? parseNodeSelector(words) : null;
}

function takeStoreCondition(words: TokenReader): ScriptCondition {
  const path = parsePathToken(words);
  if (words.takeWord('=', 'is') === 'is') {
    words.takeWord('absent');
    return { type: 'lacks', path, nodes: takeAtClause(words) };
  }
  const value = parseJsonToken(words, 'the value');
  const version = words.takeIf('version') ? takeVersion(words) : null;
  return { type: 'holds', path, value, version, nodes: takeAtClause(words) };
}

function takeVersion(words: TokenReader): number {
  return parseIntegerToken(words, 'a version', 0, Number.MAX_SAFE_INTEGER);
}

function takeAnswerCondition(words: TokenReader): ScriptCondition {
  const request = parseNameToken(words);
  if (words.takeWord('answered', 'refused') === 'refused') return { type: 'refused', request };
  return { type: 'answered', request, expected: takeExpectedAnswer(words) };
}

function takeExpectedAnswer(words: TokenReader): ExpectedAnswer | null {
  if (words.done || words.peek() === 'within') return null;
  if (words.takeIf('version')) return { kind: 'version', version: takeVersion(words) };
  return { kind: 'value', value: parseJsonToken(words, 'the value') };
}

function takeNodesCondition(words: TokenReader): ScriptCondition {
  const nodes = parseNodeSelector(words);
  const verb = words.takeWord('is', 'are', 'follows', 'follow', 'has', 'have');
  if (verb.startsWith('follow')) return { type: 'follows', nodes, leader: parseNodeSelector(words) };
  if (verb === 'is' || verb === 'are') {
    return { type: 'is', nodes, role: takeLowerWord(words, 'a role such as leader, or up, or down').text };
  }
  const field = words.take('a field such as epoch');
  if (!/^[a-z][A-Za-z]*$/.test(field.text)) {
    words.fail(`write a field such as epoch or lastIndex instead of ${field.text}`, field);
  }
  return { type: 'has', nodes, field: field.text, value: takeFieldValue(words) };
}

function takeLowerWord(words: TokenReader, what: string): ScriptToken {
  const word = words.take(what);
  if (!/^[a-z][a-z-]*$/.test(word.text)) words.fail(`write ${what}, instead of ${word.text}`, word);
  return word;
}

function takeFieldValue(words: TokenReader): string | number | boolean | null {
  const { text } = words.take('a value such as 3, n1, true or none');
  if (text === 'none') return null;
  if (text === 'true' || text === 'false') return text === 'true';
  return /^-?\d+$/.test(text) ? Number(text) : text;
}
