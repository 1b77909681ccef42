import type { NodeId } from '@quorate/shared/core';
import type { Quorum } from '../headline.js';
import type { Member, Story } from '../story.js';
import { hasWord, isSameRequest, type Word } from '../word.js';

/**
 * Returns the text of the latest command that another voter stores and this node lacks, or null if there is
 * none.
 */
export function lackedBy(
  { members, waiting, decided }: Story,
  { voters }: Quorum,
  node: NodeId,
): string | null {
  const observation = members.get(node)?.observation ?? null;
  if (observation === null) return null;
  const words = [...decided.values(), ...waiting.values()].sort((a, b) => a.index - b.index);
  const missed = words.findLast(
    (word) =>
      hasWord(observation, word) === false &&
      voters.some((other) => {
        const theirs = members.get(other)?.observation ?? null;
        return other !== node && theirs !== null && hasWord(theirs, word) === true;
      }),
  );
  return missed?.text ?? null;
}

/** Returns the newest uncommitted entry that `node` stores and the node `without` does not. */
export function wordOf(
  { members, waiting, decided }: Story,
  node: NodeId,
  without: NodeId | null,
): Word | undefined {
  const has = (who: NodeId, word: Word): boolean => {
    const observation = members.get(who)?.observation ?? null;
    return observation !== null && hasWord(observation, word) === true;
  };
  return [...waiting.values()].findLast(
    (word) => !decided.has(word.index) && has(node, word) && (without === null || !has(without, word)),
  );
}

/** Returns whether a different entry has been committed at this entry's index. */
export function isOvertaken({ members }: Story, word: Word): boolean {
  return [...members.values()].some(
    ({ observation }) =>
      observation !== null && observation.commitIndex >= word.index && hasWord(observation, word) === false,
  );
}

/**
 * Returns whether the entry's request is committed at any index. A retried request can appear at several
 * indexes but executes once.
 */
export function isDecided({ decided }: Story, word: Word): boolean {
  return [...decided.values()].some((other) => isSameRequest(other, word));
}

/**
 * Returns a key that identifies the entry's client request. The text is not unique, because the same command
 * can be submitted twice.
 */
export function nameOf({ author, request }: Word): string {
  return `${author} ${request}`;
}

/** Returns the committed entry with the given request key, if any. */
export function decidedAs({ decided }: Story, name: string | undefined): Word | undefined {
  return [...decided.values()].find((word) => nameOf(word) === name);
}

/** Returns the number of running voters. */
export function upOf({ members }: Story, { voters }: Quorum): number {
  return voters.filter((node) => members.get(node)?.isUp).length;
}

export function membersOf(
  { members }: Story,
  isMeant: (member: Member) => boolean,
): readonly [NodeId, Member][] {
  return [...members].filter(([, member]) => isMeant(member));
}

/** Returns the index of the last committed command, or 0 if there is none. */
export function lastDecided({ decided }: Story): number {
  return Math.max(0, ...decided.keys());
}

/** Returns the text of the latest broadcast if this node has not delivered it, or null otherwise. */
export function unheardBy({ broadcasts }: Story, node: NodeId): string | null {
  const last = [...broadcasts.values()].at(-1);
  return last === undefined || last.at.has(node) ? null : last.text;
}
