import type { AnyProtocolManifest } from '@quorate/protocols/core';
import { getSupportedStrategies } from '../faults/index.js';
import { situationLimits } from '../situation/index.js';
import { refuse } from './problems.js';
import { createNodeDraft, type Draft, type NodeDraft, type Setting } from './syntax/draft.js';
import { foldKeyword, isNothing, nodeKeywords, nodeNoun } from './syntax/keywords.js';
import { readDescription } from './syntax/nodes.js';
import {
  Cursor,
  dropSeparators,
  isInteger,
  isMark,
  joinTokens,
  separators,
  splitTokens,
  type Token,
} from './syntax/tokens.js';

/** Returns the nodes in their order, with those that `nodes:` adds, and with the faults that settings give them. */
export function listNodes(draft: Draft, manifest: AnyProtocolManifest): NodeDraft[] {
  const { settings, sharedFields } = draft;
  const setting = settings.get('nodes');
  const nodes = setting === undefined ? draft.nodes : completeNodes(draft.nodes, setting);
  const { min, max } = manifest.voters;
  const line = setting?.line ?? nodes.at(-1)?.line ?? 1;
  if (nodes.length < min) refuse(line, { kind: 'tooFewNodes', count: nodes.length, min });
  if (nodes.length > max) refuse(line, { kind: 'tooManyNodes', max });
  for (const fault of ['crashed', 'byzantine'] as const) {
    const named = settings.get(fault);
    if (named !== undefined) applyFault(nodes, fault, named);
  }
  const known = getSupportedStrategies(manifest);
  for (const { byzantine, fields } of nodes) {
    if (byzantine !== null && !known.includes(byzantine.strategy))
      refuse(byzantine.line, { kind: 'unknownStrategy', text: byzantine.strategy, known });
    for (const [name, field] of sharedFields) if (!fields.has(name)) fields.set(name, field);
  }
  return nodes;
}

function completeNodes(listed: readonly NodeDraft[], { line, tokens }: Setting): NodeDraft[] {
  const max = situationLimits.nodes;
  const isCount = tokens.length === 1 && isInteger(tokens[0]);
  const names = isCount ? [] : splitNames(tokens);
  const count = isCount ? Number(joinTokens(tokens)) : names.length;
  if (count > max) refuse(line, { kind: 'tooManyNodes', max });
  if (isCount) {
    if (count < listed.length) refuse(line, { kind: 'wrongNodeCount', count, listed: listed.length });
    return addEmptyNodes(listed, count, line);
  }
  const nodes = names.map(([name, ...description], i) => {
    const text = name?.text ?? '';
    if (names.slice(0, i).some(([earlier]) => earlier?.text === text))
      refuse(line, { kind: 'repeated', text });
    const node = listed.find((each) => each.name === text) ?? createNodeDraft(text, line);
    readDescription(new Cursor(description, line), node);
    return node;
  });
  const stranger = listed.find((node) => !nodes.includes(node));
  return stranger === undefined ? nodes : refuse(stranger.line, { kind: 'unknownNode', name: stranger.name });
}

/** Adds nodes that continue the listed names: R0 and R2 get R1 and R3, A and B get C, and other names get S3. */
function addEmptyNodes(listed: readonly NodeDraft[], count: number, line: number): NodeDraft[] {
  const prefix = /^(\D{0,12})\d$/.exec(listed[0]?.name ?? '')?.[1] ?? 'S';
  const countFrom = (first: number): string[] =>
    Array.from({ length: count }, (_, i) => `${prefix}${first + i}`);
  const series = [
    countFrom(1),
    countFrom(0),
    [...'ABCDEFGHI'.slice(0, count)],
    [...'abcdefghi'.slice(0, count)],
  ].find((names) => listed.every(({ name }) => names.includes(name)));
  if (series !== undefined)
    return series.map((name) => listed.find((node) => node.name === name) ?? createNodeDraft(name, line));
  const nodes = [...listed];
  for (let number = listed.length + 1; nodes.length < count; number += 1)
    if (!nodes.some(({ name }) => name === `S${number}`)) nodes.push(createNodeDraft(`S${number}`, line));
  return nodes;
}

const conjunction = /^(?:and|및)$/i;

/** Splits `A B C` or `Ada Kim, Jun (crashed)` into names, each followed by its brackets. */
function splitNames(list: readonly Token[]): Token[][] {
  const tokens = list.length === 1 && list[0]?.kind === 'group' ? list[0].tokens : list;
  const hasSeparators = tokens.some((token) => isMark(token, separators));
  const names: Token[][] = [];
  let current: Token[] | null = null;
  for (const token of tokens) {
    const name: Token | undefined = current?.[0];
    if (token.kind === 'mark' || (token.kind === 'word' && conjunction.test(token.text))) current = null;
    else if (current !== null && token.kind === 'group') current.push(token);
    else if (
      current?.length === 1 &&
      name?.kind === 'word' &&
      token.kind === 'word' &&
      (hasSeparators || nodeNoun.test(name.text))
    )
      current[0] = { ...name, text: `${name.text} ${token.text}` };
    else {
      current = [token];
      names.push(current);
    }
  }
  return names;
}

/** Returns the position of the node that a text refers to, or -1. `s1` and `1` refer to S1 if no other node fits. */
function findNode(nodes: readonly NodeDraft[], text: string): number {
  const tests: readonly ((name: string) => boolean)[] = [
    (name) => name === text,
    (name) => foldKeyword(name) === foldKeyword(text),
    (name) => /^S?\d+$/i.test(text) && /\d+$/.exec(name)?.[0] === text.replace(/^S/i, ''),
    (name) => name.endsWith(` ${text}`) || `(${name})` === text,
  ];
  for (const test of tests) {
    const [only, ...others] = nodes.filter(({ name }) => test(name));
    if (only !== undefined && others.length === 0) return nodes.indexOf(only);
  }
  return -1;
}

const maxReferenceTokens = 4;

/** Takes the longest run of tokens that refers to a node, and returns that node's position. */
export function takeNode(cursor: Cursor, nodes: readonly NodeDraft[]): number {
  const words: Token[] = [];
  for (
    let token = cursor.peek();
    token !== undefined && words.length < maxReferenceTokens;
    token = cursor.peek(words.length)
  ) {
    if (words.length > 0 && (token.kind !== 'word' || words[0]?.kind !== 'word')) break;
    words.push(token);
  }
  for (let length = words.length; length > 0; length -= 1) {
    const text = joinTokens(words.slice(0, length));
    // "S 1" may be two nodes, so several words must be a name as they stand.
    const position =
      length === 1
        ? findNode(nodes, text)
        : nodes.findIndex(({ name }) => name.toLowerCase() === text.toLowerCase());
    if (position < 0) continue;
    cursor.take(length);
    return position;
  }
  const name = joinTokens(words.slice(0, nodeNoun.test(words[0]?.text ?? '') ? 2 : 1));
  return refuse(cursor.line, { kind: 'unknownNode', name: name.slice(0, situationLimits.nameLength) });
}

function skipListPunctuation(cursor: Cursor): boolean {
  cursor.takeWhile(
    (token) => token.kind === 'mark' || (token.kind === 'word' && conjunction.test(token.text)),
  );
  return cursor.peek() !== undefined;
}

/** Applies `crashed: S1 S2` or `byzantine: S1 (silent)`. */
function applyFault(
  nodes: readonly NodeDraft[],
  fault: 'crashed' | 'byzantine',
  { line, tokens }: Setting,
): void {
  if (tokens.every(isNothing)) return;
  const cursor = new Cursor(
    tokens.length === 1 && tokens[0]?.kind === 'group' ? tokens[0].tokens : tokens,
    line,
  );
  while (skipListPunctuation(cursor)) {
    const node = nodes[takeNode(cursor, nodes)];
    const next = cursor.peek();
    const hasBrackets =
      next?.kind === 'group' && nodeKeywords.match(new Cursor(next.tokens, line)) !== undefined;
    const details = cursor.take(hasBrackets ? 1 : (nodeKeywords.match(cursor)?.length ?? 0));
    if (node !== undefined)
      readDescription(new Cursor([{ kind: 'word', text: fault, isSpaced: false }, ...details], line), node);
  }
}

/** Reads `A B | C`, `A, B / C` or `{A, B} {C}`. If only one side is given, the other nodes form the second. */
export function readPartition(setting: Setting | undefined, nodes: readonly NodeDraft[]): number[][] {
  if (setting === undefined || setting.tokens.every(isNothing)) return [];
  const { line } = setting;
  const tokens = setting.tokens.map(
    (token): Token =>
      token.kind === 'word' && /^(?:\/|vs\.?)$/.test(token.text)
        ? { ...token, kind: 'mark', text: '|' }
        : token,
  );
  const groups = dropSeparators(tokens).filter(({ text }) => !conjunction.test(text));
  const isBracketed =
    groups.every((token) => token.kind === 'group') &&
    (groups.length === 2 || groups.some(({ tokens }) => tokens.length > 1));
  const parts = isBracketed
    ? groups.flatMap((token) => (token.kind === 'group' ? [token.tokens] : []))
    : splitTokens(tokens, '|;');
  const sides = parts
    .filter((part) => part.length > 0)
    .map((part) => {
      const cursor = new Cursor(part, line);
      const side: number[] = [];
      while (skipListPunctuation(cursor)) side.push(takeNode(cursor, nodes));
      return side;
    });
  if (sides.length === 1) sides.push([...nodes.keys()].filter((position) => !sides[0]?.includes(position)));
  const all = sides.flat();
  const isValid =
    all.length === nodes.length && new Set(all).size === all.length && sides.every((side) => side.length > 0);
  return isValid ? sides : refuse(line, { kind: 'invalidPartition' });
}
