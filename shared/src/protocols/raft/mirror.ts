import {
  type DiskMirror,
  type Epoch,
  getDurableLogEntry,
  getDurableValueAfterWrite,
  type Index,
  type NodeId,
  type WriteId,
} from '../../core/index.js';
import type { LogEntry } from './log.js';
import { hardStateKey } from './step.js';

type HardState = { readonly currentTerm: Epoch; readonly votedFor: NodeId | null };

const noHardState: HardState = { currentTerm: 0, votedFor: null };

/** Returns the term and vote on a node's disk. */
export function getPersistedTermAndVote({ values }: DiskMirror): HardState {
  return (values.get(hardStateKey) as HardState | undefined) ?? noHardState;
}

/** Returns the term and vote that are guaranteed to be on disk once the write `after` has completed. */
export function getPersistedTermAndVoteAfterWrite(mirror: DiskMirror, after: WriteId): HardState {
  return (getDurableValueAfterWrite(mirror, after, hardStateKey) as HardState | undefined) ?? noHardState;
}

/** Returns whether the disk has an entry of `term` at `index`, or a snapshot that covers that index. */
export function hasDurableEntry(mirror: DiskMirror, index: Index, term: Epoch): boolean {
  const entry = getDurableLogEntry(mirror, index) as LogEntry | undefined;
  return index <= (mirror.snapshot?.index ?? 0) || entry?.term === term;
}
