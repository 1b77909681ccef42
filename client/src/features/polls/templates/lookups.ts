import type { NodeId } from '@quorate/shared/core';
import type { QuorumConfig } from '../../../model/membership/voters.js';
import { type CommandLogEntry, hasLogEntry, isSameRequest } from '../../../model/narration/command-entry.js';
import type { Narration, NodeStateForNarration } from '../../../model/narration/narration-state.js';

/**
 * Returns the text of the latest command that another voter stores and this node lacks, or null if there is
 * none.
 */
export function findLastCommandMissingFromNode(
  { members, uncommitted, committed }: Narration,
  { voters }: QuorumConfig,
  node: NodeId,
): string | null {
  const observation = members.get(node)?.observation ?? null;
  if (observation === null) return null;
  const entries = [...committed.values(), ...uncommitted.values()].sort((a, b) => a.index - b.index);
  const missed = entries.findLast(
    (entry) =>
      hasLogEntry(observation, entry) === false &&
      voters.some((other) => {
        const theirs = members.get(other)?.observation ?? null;
        return other !== node && theirs !== null && hasLogEntry(theirs, entry) === true;
      }),
  );
  return missed?.text ?? null;
}

/**
 * Returns the newest uncommitted entry that `node` stores. If `without` names a node, entries that it also
 * stores are skipped.
 */
export function findNewestUncommittedEntry(
  { members, uncommitted, committed }: Narration,
  node: NodeId,
  without: NodeId | null,
): CommandLogEntry | undefined {
  const has = (who: NodeId, entry: CommandLogEntry): boolean => {
    const observation = members.get(who)?.observation ?? null;
    return observation !== null && hasLogEntry(observation, entry) === true;
  };
  return [...uncommitted.values()].findLast(
    (entry) => !committed.has(entry.index) && has(node, entry) && (without === null || !has(without, entry)),
  );
}

/** Returns whether a different entry has been committed at this entry's index. */
export function isEntrySuperseded({ members }: Narration, entry: CommandLogEntry): boolean {
  return [...members.values()].some(
    ({ observation }) =>
      observation !== null &&
      observation.commitIndex >= entry.index &&
      hasLogEntry(observation, entry) === false,
  );
}

/**
 * Returns whether the entry's request is committed at any index. A retried request can appear at several
 * indexes but executes once.
 */
export function isRequestCommitted({ committed }: Narration, entry: CommandLogEntry): boolean {
  return [...committed.values()].some((other) => isSameRequest(other, entry));
}

/**
 * Returns a key that identifies the entry's client request. The text is not unique, because the same command
 * can be submitted twice.
 */
export function getRequestKey({ author, request }: CommandLogEntry): string {
  return `${author} ${request}`;
}

/** Returns the committed entry with the given request key, if any. */
export function findCommittedRequest(
  { committed }: Narration,
  name: string | undefined,
): CommandLogEntry | undefined {
  return [...committed.values()].find((entry) => getRequestKey(entry) === name);
}

/** Returns the number of running voters. */
export function countRunningVoters({ members }: Narration, { voters }: QuorumConfig): number {
  return voters.filter((node) => members.get(node)?.isUp).length;
}

export function filterNodesByState(
  { members }: Narration,
  predicate: (member: NodeStateForNarration) => boolean,
): readonly [NodeId, NodeStateForNarration][] {
  return [...members].filter(([, member]) => predicate(member));
}

/** Returns the text of the latest broadcast if this node has not delivered it, or null otherwise. */
export function findUndeliveredBroadcast({ broadcasts }: Narration, node: NodeId): string | null {
  const last = [...broadcasts.values()].at(-1);
  return last === undefined || last.deliveredBy.has(node) ? null : last.text;
}
