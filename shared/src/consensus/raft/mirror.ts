import {
  type DiskMirror,
  type Index,
  logEntryHeld,
  type NodeId,
  type Reign,
  valueHeldBy,
  type WriteId,
} from '../../core/index.js';
import type { LogEntry } from './log.js';
import { hardStateKey } from './step.js';

type HardState = { readonly currentTerm: Reign; readonly votedFor: NodeId | null };

const noHardState: HardState = { currentTerm: 0, votedFor: null };

/** Returns the term and vote on a node's disk. */
export function hardStateOf({ values }: DiskMirror): HardState {
  return (values.get(hardStateKey) as HardState | undefined) ?? noHardState;
}

/** Returns the term and vote that are guaranteed to be on disk once the write `after` has completed. */
export function hardStateHeldBy(mirror: DiskMirror, after: WriteId): HardState {
  return (valueHeldBy(mirror, after, hardStateKey) as HardState | undefined) ?? noHardState;
}

/** Returns whether the disk has an entry of `term` at `index`, or a snapshot that covers that index. */
export function holdsDurably(mirror: DiskMirror, index: Index, term: Reign): boolean {
  const entry = logEntryHeld(mirror, index) as LogEntry | undefined;
  return index <= (mirror.snapshot?.index ?? 0) || entry?.term === term;
}
