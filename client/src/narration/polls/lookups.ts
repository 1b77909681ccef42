import type { NodeId } from '@quorate/shared/core';
import { type CommandEntry, hasEntry, isSameRequest } from '../command-entry.js';
import type { QuorumConfig } from '../headline.js';
import type { MemberState, Narration } from '../narration.js';

/**
 * Returns the text of the latest command that another voter stores and this node lacks, or null if there is
 * none.
 */
export function lastMissingCommand(
  { members, uncommitted, committed }: Narration,
  { voters }: QuorumConfig,
  node: NodeId,
): string | null {
  const observation = members.get(node)?.observation ?? null;
  if (observation === null) return null;
  const entries = [...committed.values(), ...uncommitted.values()].sort((a, b) => a.index - b.index);
  const missed = entries.findLast(
    (entry) =>
      hasEntry(observation, entry) === false &&
      voters.some((other) => {
        const theirs = members.get(other)?.observation ?? null;
        return other !== node && theirs !== null && hasEntry(theirs, entry) === true;
      }),
  );
  return missed?.text ?? null;
}

/** Returns the newest uncommitted entry that `node` stores and the node `without` does not. */
export function newestUncommittedEntry(
  { members, uncommitted, committed }: Narration,
  node: NodeId,
  without: NodeId | null,
): CommandEntry | undefined {
  const has = (who: NodeId, entry: CommandEntry): boolean => {
    const observation = members.get(who)?.observation ?? null;
    return observation !== null && hasEntry(observation, entry) === true;
  };
  return [...uncommitted.values()].findLast(
    (entry) => !committed.has(entry.index) && has(node, entry) && (without === null || !has(without, entry)),
  );
}

/** Returns whether a different entry has been committed at this entry's index. */
export function isSuperseded({ members }: Narration, entry: CommandEntry): boolean {
  return [...members.values()].some(
    ({ observation }) =>
      observation !== null &&
      observation.commitIndex >= entry.index &&
      hasEntry(observation, entry) === false,
  );
}

/**
 * Returns whether the entry's request is committed at any index. A retried request can appear at several
 * indexes but executes once.
 */
export function isRequestCommitted({ committed }: Narration, entry: CommandEntry): boolean {
  return [...committed.values()].some((other) => isSameRequest(other, entry));
}

/**
 * Returns a key that identifies the entry's client request. The text is not unique, because the same command
 * can be submitted twice.
 */
export function requestKeyOf({ author, request }: CommandEntry): string {
  return `${author} ${request}`;
}

/** Returns the committed entry with the given request key, if any. */
export function findCommittedRequest(
  { committed }: Narration,
  name: string | undefined,
): CommandEntry | undefined {
  return [...committed.values()].find((entry) => requestKeyOf(entry) === name);
}

/** Returns the number of running voters. */
export function countRunningVoters({ members }: Narration, { voters }: QuorumConfig): number {
  return voters.filter((node) => members.get(node)?.isUp).length;
}

export function filterMembers(
  { members }: Narration,
  predicate: (member: MemberState) => boolean,
): readonly [NodeId, MemberState][] {
  return [...members].filter(([, member]) => predicate(member));
}

/** Returns the index of the last committed command, or 0 if there is none. */
export function lastCommittedIndex({ committed }: Narration): number {
  return Math.max(0, ...committed.keys());
}

/** Returns the text of the latest broadcast if this node has not delivered it, or null otherwise. */
export function undeliveredBroadcast({ broadcasts }: Narration, node: NodeId): string | null {
  const last = [...broadcasts.values()].at(-1);
  return last === undefined || last.deliveredBy.has(node) ? null : last.text;
}
