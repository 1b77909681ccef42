import { type Index, type NodeId, type Observation, type Reign, reignAt } from '@quorate/shared/core';
import { readValue } from '@quorate/shared/store';

/** A command that a client has submitted. */
export type Said = {
  readonly author: NodeId;
  readonly text: string;
  /** Identifies the request among all requests from this author. */
  readonly request: string;
};

/** A submitted command together with the log index and epoch that a leader assigned to it. */
export type Word = Said & {
  /** The path that a `put` command writes to, without the leading slash. Absent for other commands. */
  readonly path?: string | undefined;
  readonly index: Index;
  readonly reign: Reign;
  /** When this tab first saw the entry, on its own clock. */
  readonly seenMs: number;
};

/** Returns whether two entries come from the same client request, which happens when a client retries. */
export function isSameRequest(a: Said, b: Said): boolean {
  return a.author === b.author && a.request === b.request;
}

const putting = /^put \/(\S*[^/\s]) (.+)$/s;

/**
 * Shortens a command for display: `put /lunch pizza` becomes `pizza`. A non-string value keeps its key, as in
 * `count = 3`. Commands other than `put` are unchanged.
 */
export function shortOf(command: string): string {
  const [, path = '', value = ''] = putting.exec(command) ?? [];
  if (value === '') return command;
  return typeof readValue(value) === 'string' ? value : `${path.split('/').at(-1)} = ${value}`;
}

/** Returns the path of a `put` command without the leading slash, or undefined for other commands. */
export function pathOf(command: string): string | undefined {
  return putting.exec(command)?.[1];
}

/**
 * Returns whether a node's log contains the entry with this index and epoch, which together identify an
 * entry. Returns null if a snapshot covers the index.
 */
export function hasWord(
  observation: Observation,
  { index, reign }: Pick<Word, 'index' | 'reign'>,
): boolean | null {
  const accepted = observation.accepted?.find(([slot]) => slot === index);
  if (accepted !== undefined) return accepted[1] === reign;
  if (index > observation.lastIndex) return false;
  if (index < observation.firstIndex) return null;
  return reignAt(observation, index) === reign;
}
