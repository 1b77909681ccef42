import { clientInstanceName, type NodeId } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { Command } from '../../api/types.js';

type TracedCommand = readonly [author: NodeId, id: string];

/**
 * Compares the commands in one run's trace with those that a script has submitted. The other nodes cannot refuse a
 * voter's command, because a leader or a proposer replicates its own commands with ordinary protocol messages.
 */
export class CommandAudit {
  /** The first node that has submitted a command that the script did not ask for. */
  unscriptedAuthor: NodeId | null = null;
  readonly #listCommands: (event: TraceEvent) => readonly TracedCommand[];
  readonly #scriptedCounts = new Map<NodeId, number>();
  readonly #scriptedValues = new Set<Command | string>();
  readonly #tracedIds = new Map<NodeId, Set<string>>();

  constructor(protocol: string) {
    const kind = findManifest(protocol)?.kind;
    this.#listCommands = kind === 'log' ? listEntries : kind === 'decision' ? listProposals : listBroadcasts;
  }

  /** Permits one more command from a node. */
  expect(author: NodeId, request: Command | string): void {
    this.#scriptedValues.add(request);
    this.#scriptedCounts.set(author, (this.#scriptedCounts.get(author) ?? 0) + 1);
  }

  /** Counts the commands of `students` in a voter's event. */
  read(event: TraceEvent, students: readonly NodeId[]): void {
    // A request can reach a voter long before its command appears in the log.
    const client = findRequestSender(event);
    if (client !== null && students.includes(client) && !this.#scriptedCounts.has(client))
      this.unscriptedAuthor ??= client;
    // A Paxos proposer keeps its first value, so an unscripted one takes the place of the script's.
    const wanted = event.type === 'state' ? event.observation.detail['wanted'] : undefined;
    if (typeof wanted === 'string' && students.includes(event.node) && !this.#scriptedValues.has(wanted))
      this.unscriptedAuthor ??= event.node;
    for (const [author, id] of this.#listCommands(event)) {
      if (this.unscriptedAuthor !== null || !students.includes(author)) continue;
      const ids = (this.#tracedIds.get(author) ?? new Set<string>()).add(id);
      this.#tracedIds.set(author, ids);
      if (ids.size > (this.#scriptedCounts.get(author) ?? 0)) this.unscriptedAuthor = author;
    }
  }
}

/** Returns the client of a request that has not been forwarded. Only the sender's trace shows that in PBFT. */
function findRequestSender(event: TraceEvent): NodeId | null {
  if (event.type === 'sent')
    return event.instance === clientInstanceName && event.info.kind === 'Request' ? event.node : null;
  if (event.type !== 'delivered') return null;
  const { kind, entries, summary } = event.info;
  return kind === 'ClientRequests' && entries > 0 && summary['hops'] === 0 ? event.from : null;
}

function listEntries(event: TraceEvent): readonly TracedCommand[] {
  if (event.type === 'entryText') return event.entries.map(([, , author, , id]) => [author, id]);
  return event.type === 'proposed' ? event.entries.map(([author, , id]) => [author, id]) : [];
}

function listBroadcasts(event: TraceEvent): readonly TracedCommand[] {
  return event.type === 'delivery' ? [[event.origin, `${event.originIncarnation}/${event.sequence}`]] : [];
}

/** In single-decree Paxos, a node has at most one value, which it forwards to a proposer or starts a ballot for. */
function listProposals(event: TraceEvent): readonly TracedCommand[] {
  if (event.type === 'delivered' && event.info.kind === 'Propose') return [[event.from, 'value']];
  return event.type === 'role' && event.role === 'preparing' ? [[event.node, 'value']] : [];
}
