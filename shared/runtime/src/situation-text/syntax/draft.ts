import type { ByzantineStrategy } from '../../faults/index.js';
import { situationLimits } from '../../situation/index.js';
import { type ProblemValues, refuse } from '../problems.js';
import type { SettingKeyword } from './keywords.js';
import type { TypedQuorum } from './quorum-lines.js';
import type { Token } from './tokens.js';

/** A part of a node's state as it was typed. What its tokens mean depends on the protocol. */
export type Field = { readonly line: number; readonly keyword: string; readonly tokens: readonly Token[] };

const fieldNames = [
  'term',
  'votedFor',
  'log',
  'zxids',
  'lastZxid',
  'acceptedEpoch',
  'currentEpoch',
  'promised',
  'accepted',
  'value',
] as const;
/** State that is typed without a keyword is a `log`. */
export type FieldName = (typeof fieldNames)[number];

export function isFieldName(meaning: string | undefined): meaning is FieldName {
  return fieldNames.some((name) => name === meaning);
}

export type NodeDraft = {
  readonly name: string;
  readonly line: number;
  /** The index of the first entry that is typed. */
  firstIndex: number;
  isCrashed: boolean;
  byzantine: { readonly strategy: ByzantineStrategy; readonly line: number } | null;
  readonly fields: Map<FieldName, Field>;
};

export type Setting = { readonly line: number; readonly tokens: readonly Token[] };

/** What a text says, before names are resolved, defaults are filled in and the protocol's rules are checked. */
export type Draft = {
  readonly nodes: NodeDraft[];
  readonly settings: Map<SettingKeyword, Setting>;
  /** Fields that apply to every node that lacks its own. */
  readonly sharedFields: Map<FieldName, Field>;
  readonly quorums: TypedQuorum[];
  question: string | null;
  choices: readonly string[];
};

export function createNodeDraft(name: string, line: number): NodeDraft {
  if (name === '') refuse(line, { kind: 'missingName' });
  return {
    name: limitLength('name', name, line),
    line,
    firstIndex: 1,
    isCrashed: false,
    byzantine: null,
    fields: new Map(),
  };
}

/** Returns the text, or refuses it if it is too long. */
export function limitLength(part: ProblemValues['tooLong']['part'], text: string, line: number): string {
  const limit = situationLimits[`${part}Length`];
  return text.length > limit ? refuse(line, { kind: 'tooLong', part, limit }) : text;
}

/** Reads a term, ballot or epoch. */
export function readEpoch(text: string, min: 0 | 1, line: number): number {
  const max = situationLimits.epoch;
  const epoch = Number(text);
  return /^\d+$/.test(text) && epoch >= min && epoch <= max
    ? epoch
    : refuse(line, { kind: 'outOfRange', text, min, max });
}
