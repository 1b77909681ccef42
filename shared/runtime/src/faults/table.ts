import type { NodeId } from '@quorate/protocols/core';
import type { Fault } from './faults.js';
import { anyNodeWildcard, type FaultWithId, type LinkFault } from './faults.js';

/**
 * Holds the faults of one run, looks them up by link, and counts the messages that each has affected at this
 * node.
 */
export class FaultTable {
  private entries: readonly FaultWithId[] = [];
  private byLink = new Map<string, readonly FaultWithId<LinkFault>[]>();
  private readonly affectedCounts = new Map<string, number>();

  /** Replaces all faults, keeping the counts of those that remain. */
  replace(entries: readonly FaultWithId[]): void {
    this.entries = entries;
    this.byLink.clear();
    const ids = new Set(entries.map((entry) => entry.id));
    for (const id of [...this.affectedCounts.keys()]) if (!ids.has(id)) this.affectedCounts.delete(id);
  }

  /** Returns the faults that apply to messages from `from` to `to`, in the order in which they were set. */
  faultsOnLink(from: NodeId, to: NodeId): readonly FaultWithId<LinkFault>[] {
    if (this.entries.length === 0) return [];
    const key = `${from}>${to}`;
    let entries = this.byLink.get(key);
    if (entries === undefined) {
      entries = this.entries.filter((entry): entry is FaultWithId<LinkFault> =>
        affectsLink(entry.fault, from, to),
      );
      this.byLink.set(key, entries);
    }
    return entries;
  }

  /** Returns the first fault of the given kind on a link, if there is one. */
  find(kind: LinkFault['kind'], from: NodeId, to: NodeId): FaultWithId<LinkFault> | undefined {
    return this.faultsOnLink(from, to).find((entry) => entry.fault.kind === kind);
  }

  recordHit(entry: FaultWithId): void {
    this.affectedCounts.set(entry.id, (this.affectedCounts.get(entry.id) ?? 0) + 1);
  }

  /** Returns the number of messages that each fault has affected at this node, by fault id. */
  counts(): { readonly [fault: string]: number } {
    return Object.fromEntries(this.affectedCounts);
  }
}

/** Returns whether the fault applies to messages from `from` to `to`. */
export function affectsLink(fault: Fault, from: NodeId, to: NodeId): fault is LinkFault {
  if (fault.kind === 'clock') return false;
  return (
    (fault.from === anyNodeWildcard || fault.from === from) &&
    (fault.to === anyNodeWildcard || fault.to === to)
  );
}
