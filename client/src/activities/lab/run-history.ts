import { evictOldest, type NodeId, serverInstanceName } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { Cluster } from '../../cluster/cluster.js';

export type EventOf<Type extends TraceEvent['type']> = Extract<TraceEvent, { type: Type }>;

/** A log entry that one node has stored. `text` and `author` are null unless it holds a user's command. */
export type StoredEntry = {
  readonly event: TraceEvent;
  readonly index: number;
  readonly epoch: number;
  readonly author: NodeId | null;
  readonly text: string | null;
};

/** Maximum number of events of one type that are kept for each node. */
const maxEvents = 256;

/** Orders two events of one node. */
export function compareEvents(a: TraceEvent, b: TraceEvent): number {
  return a.incarnation - b.incarnation || a.seq - b.seq;
}

/**
 * The events of one run that this page has received, indexed for the conditions of goals. Any node's events may be
 * late or missing, so a query can prove that something happened, but not that it did not.
 */
export class RunHistory {
  readonly run: string | null;
  readonly #cluster: Cluster;
  /** The events by node and type, and then by their position in the node's trace. */
  readonly #events = new Map<string, Map<string, TraceEvent>>();
  readonly #nodes = new Set<NodeId>();
  #cursor = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.run = cluster.readStatus().run;
  }

  /** Reads the events that have arrived since the last call. */
  update(): void {
    for (const event of this.#cluster.trace(this.#cursor)) {
      if (event.run !== this.run) continue;
      const key = getKey(event.node, event.instance === serverInstanceName, event.type);
      const events = this.#events.get(key) ?? new Map<string, TraceEvent>();
      this.#events.set(key, events.set(`${event.incarnation}/${event.seq}`, event));
      evictOldest(events, maxEvents);
      this.#nodes.add(event.node);
    }
    this.#cursor = this.#cluster.readStatus().traceCursor;
  }

  /**
   * Returns the latest events of one server or, by default, of each server in turn. Heartbeats soon displace older
   * messages and states, and a reopened page may not receive those at all.
   */
  list<Type extends TraceEvent['type']>(type: Type, node?: NodeId): readonly EventOf<Type>[] {
    return this.#list(type, true, node);
  }

  /** Returns the events in which a client sent a command while its node could reach no majority of the voters. */
  listMinorityRequests(): readonly TraceEvent[] {
    const { length } = this.#cluster.readStatus().voters;
    return [...this.#list('sent', false), ...this.#list('sentLocally', false)].filter(
      (event) => event.info.entries > 0 && 2 * this.listUnreachable(event).length >= length,
    );
  }

  /** Returns the events in which a node became the leader, by ascending epoch. */
  listElections(): readonly EventOf<'role'>[] {
    return this.list('role')
      .filter(({ node, leader }) => node === leader)
      .sort((a, b) => a.epoch - b.epoch);
  }

  /** Returns the entries that one node or each node has stored, including those that it has since overwritten. */
  listEntries(node?: NodeId): readonly StoredEntry[] {
    return this.list('entryText', node).flatMap((event) => [
      ...event.entries.map(([index, epoch, author, text]) => ({ event, index, epoch, author, text })),
      ...(event.internal ?? []).map(([index, epoch]) => ({ event, index, epoch, author: null, text: null })),
    ]);
  }

  /** Returns the commands that each node has applied, with the event in which it did so. */
  listCommitted(): readonly (StoredEntry & { readonly text: string })[] {
    return [...this.#nodes].flatMap((node) => {
      const applied = this.list('applied', node);
      // A node reports an entry when it flushes its trace, which can be after it has applied the entry.
      const latest = new Map(
        this.listEntries(node).map((entry) => [`${entry.event.incarnation}/${entry.index}`, entry]),
      );
      return [...latest.values()].flatMap(({ text, ...entry }) => {
        const event = applied.find(
          ({ incarnation, first, last }) =>
            incarnation === entry.event.incarnation && first <= entry.index && entry.index <= last,
        );
        return event === undefined || text === null ? [] : { ...entry, text, event };
      });
    });
  }

  /** Returns the events of a type that preceded an event in the same incarnation of its node. */
  listBefore<Type extends TraceEvent['type']>(type: Type, event: TraceEvent): readonly EventOf<Type>[] {
    return this.list(type, event.node).filter(
      ({ incarnation, seq }) => incarnation === event.incarnation && seq < event.seq,
    );
  }

  /** Returns the voters that an event's node could not reach at that time, according to its own trace. */
  listUnreachable(event: TraceEvent): readonly NodeId[] {
    const isUp = new Map(this.listBefore('peer', event).map(({ peer, up }) => [peer, up]));
    // A node starts without links, but that says nothing if the start of its trace is missing.
    const isComplete = this.listBefore('started', event).length > 0;
    const { voters } = this.#cluster.readStatus();
    return voters.filter((peer) => peer !== event.node && !(isUp.get(peer) ?? !isComplete));
  }

  /** Returns whether an incarnation of a node is known to have ended. The default is its first in this run. */
  hasCrashed(node: NodeId, incarnation?: number): boolean {
    const known = this.#cluster.readNodes(this.run).get(node);
    if (known?.kind === 'crashed' || known?.kind === 'gone') return true;
    if (known?.firstIncarnation && known.incarnation > (incarnation ?? known.firstIncarnation)) return true;
    // A reopened page may lack the node's first incarnation.
    return incarnation === undefined && this.list('started', node).some(({ recovered }) => recovered);
  }

  #list<Type extends TraceEvent['type']>(type: Type, isServer: boolean, node?: NodeId) {
    return (node === undefined ? [...this.#nodes] : [node]).flatMap((each) =>
      [...(this.#events.get(getKey(each, isServer, type))?.values() ?? [])]
        .filter((event): event is EventOf<Type> => event.type === type)
        .sort(compareEvents),
    );
  }
}

function getKey(node: NodeId, isServer: boolean, type: TraceEvent['type']): string {
  return `${node}/${isServer}/${type}`;
}
