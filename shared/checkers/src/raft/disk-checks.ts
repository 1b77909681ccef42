import type { Effect, Epoch, Index, NodeId, WriteId } from '@quorate/protocols/core';
import { getTermAtIndex, type LogEntry } from '@quorate/protocols/raft/log.js';
import type { RaftMessage } from '@quorate/protocols/raft/messages.js';
import type { RaftState } from '@quorate/protocols/raft/state.js';
import { hardStateKey } from '@quorate/protocols/raft/step.js';
import {
  type DiskMirror,
  getDurableLastIndexAfterWrite,
  getDurableLogEntry,
  getDurableValueAfterWrite,
} from '../core/index.js';
import type { InvariantFinding } from './invariants.js';

type HardState = { readonly currentTerm: Epoch; readonly votedFor: NodeId | null };

const noHardState: HardState = { currentTerm: 0, votedFor: null };

/** Returns the term and vote on a node's disk. */
export function getPersistedTermAndVote({ values }: DiskMirror): HardState {
  return (values.get(hardStateKey) as HardState | undefined) ?? noHardState;
}

/** Returns the term and vote that are guaranteed to be on disk once the write `after` has completed. */
function getPersistedTermAndVoteAfterWrite(mirror: DiskMirror, after: WriteId): HardState {
  return (getDurableValueAfterWrite(mirror, after, hardStateKey) as HardState | undefined) ?? noHardState;
}

/** Returns whether the disk has an entry of `term` at `index`, or a snapshot that covers that index. */
export function hasDurableEntry(mirror: DiskMirror, index: Index, term: Epoch): boolean {
  const entry = getDurableLogEntry(mirror, index) as LogEntry | undefined;
  return index <= (mirror.snapshot?.index ?? 0) || entry?.term === term;
}

/**
 * Checks that no message is sent before the term, vote or entries that it reports are on disk. PreVote
 * requests are exempt.
 */
export function checkDurableBeforeSend(
  mirror: DiskMirror,
  effects: readonly Effect<RaftMessage>[],
): InvariantFinding | null {
  for (const effect of effects) {
    if (effect.type !== 'send' || !('term' in effect.message) || effect.message.type === 'requestPreVote')
      continue;
    const { message, to, after = 0 } = effect;
    const { currentTerm: held, votedFor } = getPersistedTermAndVoteAfterWrite(mirror, after);
    const heldIndex = getDurableLastIndexAfterWrite(mirror, after);
    if (message.term > held)
      return [
        'durable-before-send',
        `${message.type} of term ${message.term} is sent with term ${held} on disk`,
      ];
    const isVote = message.type === 'requestVoteResponse' && message.voteGranted;
    if (isVote && message.term === held && votedFor !== to) {
      return ['durable-before-send', `a vote for ${to} is sent with a vote for ${votedFor} on disk`];
    }
    const claimed = 'matchIndex' in message ? message.matchIndex : 0;
    if (claimed > heldIndex) {
      return ['durable-before-send', `entries up to ${claimed} are acknowledged with ${heldIndex} on disk`];
    }
  }
  return null;
}

/**
 * Checks that the entry at `durableIndex` is really on disk, since the node acknowledges it and counts it
 * towards a commit.
 */
export function checkDurableIndex(
  mirror: DiskMirror,
  { durability, log }: RaftState,
): InvariantFinding | null {
  const { durableIndex } = durability;
  const term = getTermAtIndex(log, durableIndex);
  if (term === null || durableIndex === 0 || hasDurableEntry(mirror, durableIndex, term)) return null;
  return [
    'durable-before-send',
    `treats entry ${durableIndex} of term ${term} as durable, but it is not on disk`,
  ];
}
