import * as v from 'valibot';
import { type Index, type NodeId, NodeNameSchema } from '../core/index.js';
import { encodeValue, WireError } from '../wire/index.js';
import {
  type Command,
  CommandError,
  type CommandResult,
  checkCommand,
  decodeOperation,
  decodeResult,
  type Json,
} from './command.js';
import { decodeLogCommand, readAnswer } from './envelope.js';

/** Where people talk: what is put right below is a broadcast, in the order of the log. Each has a place there, and nobody's word takes another's. */
export const chatPath = '/chat';
const before = `${chatPath}/`;
const needle = Uint8Array.from(before, (letter) => letter.charCodeAt(0));

/** Words, and how many have said each. */
export type Tally = readonly (readonly [word: string, count: number])[];

/** What somebody said in the order of the log. `from` is the authenticated client: the store lets no other write to its path. */
export type Said = { readonly from: NodeId; readonly payload: Uint8Array };

/** The command by which `from` says something to all. Throws `CommandError` when it is too long. */
export function encodeSaid(from: NodeId, value: Json): Uint8Array {
  return encodeValue(checkCommand({ op: 'put', path: before + from, value }));
}

/**
 * What an applied entry says to all; null for any other, and for one that was said by an earlier entry already, since a
 * client repeats what is not answered. `answer` is the store's.
 */
export function saidBy(index: Index, command: Uint8Array, answer: Uint8Array): Said | null {
  // Nearly all entries are something else, and reading them whole would cost more than applying them.
  if (!holds(command, needle)) return null;
  // The answer first. Anybody's bytes may stand in the log; those that the store has carried out as this very entry can be read.
  const result = resultIn(answer);
  if (!result?.ok || result.op !== 'put' || result.index !== index) return null;
  const entry = decodeLogCommand(command);
  const found = entry?.kind === 'command' ? saidIn(decodeOperation(entry.operation)) : null;
  return found === null ? null : { from: found.from, payload: encodeValue(found.said) };
}

/** What a command says to all, and as whom; null for any other. */
export function saidIn(command: Command): { readonly from: NodeId; readonly said: Json } | null {
  if (command.op !== 'put' || !command.path.startsWith(before)) return null;
  const from = command.path.slice(before.length);
  // With a longer name nobody would take what a node tells of it.
  return v.is(NodeNameSchema, from) && !from.includes('/') ? { from, said: command.value } : null;
}

/** Each word that somebody has said last, and how many have: the most first, and of equally many the one that was found first. */
export function tallyOf(said: readonly Json[]): Tally {
  const counts = new Map<string, number>();
  for (const value of said) {
    const word = typeof value === 'string' ? value : JSON.stringify(value);
    counts.set(word, (counts.get(word) ?? 0) + 1);
  }
  return [...counts].sort(([, one], [, other]) => other - one);
}

/** Null where the store has refused the command, or could not read it. */
function resultIn(answer: Uint8Array): CommandResult | null {
  const given = readAnswer(answer);
  if (given?.kind !== 'result') return null;
  try {
    return decodeResult(given.result);
  } catch (error) {
    // An entry that says nothing to anybody may hold these letters as well, in a number say, and its result be none of a command.
    if (error instanceof CommandError || error instanceof WireError) return null;
    throw error;
  }
}

function holds(bytes: Uint8Array, part: Uint8Array): boolean {
  for (let at = bytes.indexOf(part[0] ?? 0); at >= 0; at = bytes.indexOf(part[0] ?? 0, at + 1))
    if (part.every((byte, i) => bytes[at + i] === byte)) return true;
  return false;
}
