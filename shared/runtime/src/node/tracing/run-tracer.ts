import {
  computeShortDigest,
  type DeliveredBroadcast,
  type DiskContents,
  type DiskOp,
  type Effect,
  evictOldest,
  formatBroadcastId,
  hasChangedQuorum,
  type InstanceName,
  isDeliveredBroadcast,
  isRecoveredDeliveries,
  type MessageDisplayInfo,
  type NodeId,
  type Reason,
  serverInstanceName,
  truncateText,
  type WrittenEntry,
} from '@quorate/protocols/core';
import { formatPayloadPreview, maxPayloadPreviewLength } from '@quorate/protocols/encoding';
import { situationLimits } from '../../situation/index.js';
import { describeEntry, formatOperationText } from '../../store/index.js';
import {
  formatMessageId,
  type MessageLossReason,
  maxCommandTextLength,
  maxLogEntriesPerEvent,
  maxTracedServers,
  type TraceEventBody,
} from '../../trace/index.js';
import type { AppliedFault, FaultyLinks } from '../links/faulty-links.js';
import type { NodeServices } from '../node-services.js';
import type { ProcessLoop } from '../process-loop.js';
import { isUnbatched, listCurrentServers, type RunSpec } from '../run-spec.js';
import { CommandReporter, getInternalKind, ProposalReporter } from './command-reporter.js';
import { RecentCommands } from './recent-commands.js';

type CommittedEntry = Extract<Effect<unknown>, { type: 'commit' }>['entries'][number];

/** Maximum number of received broadcasts whose sender is remembered for their delivery events. */
const maxFirstSenders = 256;

/** Writes one run's events to the node's trace, and buffers the commands that the UI shows. */
export class RunTracer {
  readonly recent = new RecentCommands();
  private readonly commandReporter = new CommandReporter();
  private readonly proposalReporter = new ProposalReporter();
  /** The node from which each recent broadcast first arrived. A protocol may deliver it in a later step. */
  private readonly firstSenders = new Map<string, NodeId>();
  private tracedCuts = '';
  private readonly spec: RunSpec;
  private readonly node: NodeServices;

  constructor(spec: RunSpec, node: NodeServices) {
    this.spec = spec;
    this.node = node;
  }

  trace(name: InstanceName, body: TraceEventBody): void {
    const isReport = body.type === 'note' && this.isEvidence(body.code);
    this.node.trace(this.spec.run, name, isReport ? { ...body, isReport } : body);
  }

  private isEvidence(note: string): boolean {
    const { protocol, options } = this.spec;
    const { evidenceNotes, quorumEvidenceNotes } = protocol.invariants;
    return (
      evidenceNotes?.includes(note) === true ||
      (quorumEvidenceNotes?.includes(note) === true && hasChangedQuorum(options))
    );
  }

  lost(name: InstanceName, message: string, from: NodeId, to: NodeId, reason: MessageLossReason): void {
    this.trace(name, { type: 'lost', message, from, to, reason });
  }

  /** Traces that an outgoing message was dropped because a queue was full. */
  overflow(name: InstanceName, to: NodeId): void {
    const { self, options, recorder } = this.node;
    const id = formatMessageId(self, {
      incarnation: options.incarnation,
      message: recorder.nextMessageNumber(),
    });
    this.lost(name, id, self, to, 'overflow');
  }

  faultHits(name: InstanceName, message: string, hits: readonly AppliedFault[]): void {
    for (const { by, fault } of hits) this.trace(name, { type: 'faultApplied', message, by, fault });
  }

  /** Traces a write by a server's own user. After a fault, it may reach a log only much later. */
  traceSubmission(operation: Uint8Array): void {
    if (this.spec.protocol.kind !== 'log' || !this.listServers().includes(this.node.self)) return;
    const text = formatOperationText(operation);
    if (text === null) return;
    const data = { value: truncateText(text, maxCommandTextLength) };
    this.trace(serverInstanceName, { type: 'note', code: 'submitted', data });
  }

  /** Buffers the commands in a server's disk write, so that the UI can show them before they are committed. */
  reportWrite(loop: ProcessLoop, ops: readonly DiskOp[]): void {
    const { protocol } = this.spec;
    if (loop.name !== serverInstanceName) return;
    this.proposalReporter.add(protocol.proposalsIn?.(ops) ?? []);
    if (protocol.entryIn === undefined) return;
    // A follower's copy can differ from a Byzantine leader's. Runs that batch commands for throughput do not trace it.
    const tracesCopies = isUnbatched(this.spec) && this.listServers().includes(this.node.self);
    if (tracesCopies || loop.leadershipStatus().leader === this.node.self)
      this.commandReporter.add(ops.flatMap((op) => protocol.entryIn?.(op) ?? []));
  }

  /**
   * Reports the newest commands on a restarted server's disk, because the trace that first named them may be gone.
   * Nothing else names a situation's entries, so all of those are reported.
   */
  reportDisk({ values, log }: DiskContents): void {
    const { protocol, situation } = this.spec;
    const count = situation === undefined ? maxLogEntriesPerEvent : situationLimits.entriesPerLog;
    const ops = [
      ...Object.entries(values).map(([key, value]): DiskOp => ({ kind: 'set', key, value })),
      ...log.slice(-count).map((entry): DiskOp => ({ kind: 'append', ...entry })),
    ];
    const byIndex = new Map(
      ops.flatMap((op) => protocol.entryIn?.(op) ?? []).map((each) => [each.index, each]),
    );
    const entries = [...byIndex.values()].sort((a, b) => a.index - b.index).slice(-count);
    for (let first = 0; first < entries.length; first += maxLogEntriesPerEvent) {
      if (first > 0) this.flush();
      this.commandReporter.add(entries.slice(first, first + maxLogEntriesPerEvent));
    }
    this.proposalReporter.add(
      protocol.proposalsIn?.(ops, true).toSorted((a, b) => a.sequence - b.sequence) ?? [],
    );
  }

  /** Summarises an outgoing message. It adds the `value` that the message carries, or the kind of its `entry`. */
  describeOutgoing(message: unknown): MessageDisplayInfo {
    const { protocol } = this.spec;
    const [info, isLog] = [protocol.describe(message), protocol.kind === 'log'];
    const content = isLog && !isUnbatched(this.spec) ? undefined : protocol.valueIn?.(message);
    if (content === undefined) return info;
    const fields =
      isLog || typeof content === 'string'
        ? summarizeEntry(content)
        : { value: formatPayloadPreview(content, maxPayloadPreviewLength) };
    return { ...info, summary: { ...info.summary, ...fields } };
  }

  /** Buffers the commands of entries that a process has applied. */
  reportCommit(loop: ProcessLoop, entries: readonly CommittedEntry[]): void {
    this.recent.commit(entries);
    // With `entryIn`, the leader has already reported the kind of each entry that has no command.
    if (loop.name !== serverInstanceName || this.spec.protocol.entryIn === undefined)
      this.commandReporter.add(entries.map((entry) => ({ ...entry, command: entry.command ?? 'no-op' })));
    else if (loop.leadershipStatus().leader === this.node.self)
      this.commandReporter.add(entries.filter(isCommand));
  }

  /** Traces the cut links between the current servers, if they have changed. */
  traceCuts(faulty: FaultyLinks): void {
    const links = faulty.cutsAmong(this.listServers().slice(0, maxTracedServers));
    if (links.join() !== this.tracedCuts) this.trace(serverInstanceName, { type: 'cuts', links });
    this.tracedCuts = links.join();
  }

  private listServers(): readonly NodeId[] {
    return listCurrentServers(this.spec, this.node.options.membershipOf?.(this.spec.run));
  }

  /** Traces that a process has handled a message. Call it before performing the step's effects. */
  traceReceipt(
    name: InstanceName,
    id: string,
    from: NodeId,
    message: unknown,
    reasons: readonly Reason[],
  ): void {
    const { protocol } = this.spec;
    const info = protocol.describe(message);
    this.trace(name, { type: 'delivered', message: id, from, info, ...(reasons.length > 0 && { reasons }) });
    for (const broadcast of protocol.broadcastsIn?.(message, from).map(formatBroadcastId) ?? []) {
      if (!this.firstSenders.has(broadcast)) this.firstSenders.set(broadcast, from);
      evictOldest(this.firstSenders, maxFirstSenders);
    }
  }

  /** Traces the broadcasts, if any, that a process's output delivers. */
  traceDeliveries(name: InstanceName, output: unknown): void {
    const traceDelivery = (delivery: DeliveredBroadcast, isRecovered: boolean): void => {
      const event = toDeliveryEvent(delivery, isRecovered);
      const from = this.firstSenders.get(formatBroadcastId(delivery)) ?? delivery.origin;
      this.trace(name, from === delivery.origin ? event : { ...event, relayedBy: from });
      this.recent.deliver(delivery);
    };
    if (isDeliveredBroadcast(output)) traceDelivery(output, false);
    else if (isRecoveredDeliveries(output))
      for (const delivery of output.deliveries) traceDelivery(delivery, true);
  }

  /** Traces the buffered log entries and proposals. */
  flush(): void {
    const written = this.commandReporter.takeEvent();
    if (written !== null) this.trace(serverInstanceName, written);
    for (const proposed of this.proposalReporter.takeEvents()) this.trace(serverInstanceName, proposed);
  }
}

function isCommand(entry: CommittedEntry): entry is CommittedEntry & WrittenEntry {
  return entry.command !== null;
}

function summarizeEntry(content: WrittenEntry['command']): MessageDisplayInfo['summary'] {
  const command = typeof content === 'string' ? null : describeEntry(content);
  if (command !== null) return { value: truncateText(command.text, maxCommandTextLength) };
  const entry = getInternalKind(content);
  return entry === null ? {} : { entry };
}

/** Builds the trace event for a delivered broadcast: its id, and its payload's size, digest and preview. */
export function toDeliveryEvent(
  { origin, originIncarnation, sequence, payload }: DeliveredBroadcast,
  isRecovered: boolean,
): Extract<TraceEventBody, { type: 'delivery' }> {
  const digest = computeShortDigest(payload);
  const preview = formatPayloadPreview(payload, maxPayloadPreviewLength);
  const id = { origin, originIncarnation, sequence };
  return { type: 'delivery', ...id, bytes: payload.length, digest, preview, isRecovered };
}
