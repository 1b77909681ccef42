import { quote, type ViolationText } from '../common/rules.js';
import { formatValue } from '../harness/describe.js';
import type { Checker, Violation } from '../harness/types.js';
import {
  formatMessage,
  highWatermark,
  type Order,
  type PbftStep,
  type PrePrepare,
  type VoteType,
} from './formats.js';
import { ReplicaLog } from './replica-log.js';
import type { PbftText } from './text.js';
import { findFirst, type ReplicaGroup } from './validator.js';

type Report = ViolationText | null;

/** Checks that the replicas execute the same operations, and finds the steps that a replica has yet to take. */
export class PbftChecker implements Checker<PbftStep> {
  private readonly logs = new Map<string, ReplicaLog>();
  private readonly executions = new Map<number, { node: string; operation: string | null }>();
  /** Caches each replica's missing step until its log changes. */
  private readonly missing = new Map<string, Report>();

  constructor(
    private readonly group: ReplicaGroup,
    private readonly text: PbftText,
  ) {}

  logOf(node: string): ReplicaLog {
    const log = this.logs.get(node) ?? new ReplicaLog(node, this.group, this.text);
    this.logs.set(node, log);
    return log;
  }

  afterStep(step: PbftStep): Violation | null {
    const { node, input, actions } = step;
    if (input.kind === 'timer' && actions.every(({ kind }) => kind === 'setTimer')) return null;
    this.logOf(node).record(step);
    this.missing.delete(node);
    const outputs = actions.filter((action) => action.kind === 'output');
    return findFirst(outputs, ({ output: { seq, operation }, line }) => {
      const first = this.executions.get(seq) ?? { node, operation };
      this.executions.set(seq, first);
      if (first.operation === operation) return null;
      const report = this.text.disagreement(
        seq,
        first.node,
        formatValue(first.operation, 40),
        node,
        formatValue(operation, 40),
      );
      return { ...report, nodes: [first.node, node], line };
    });
  }

  findPending(nodes: readonly string[]): Violation | null {
    return findFirst(nodes, (node) => {
      if (!this.missing.has(node)) this.missing.set(node, findMissingStep(this.logOf(node), this.text));
      const report = this.missing.get(node);
      return report ? { ...report, nodes: [node] } : null;
    });
  }

  /** Finds a request that none of these replicas has executed. Without state transfer, some may never catch up. */
  findUnexecuted(nodes: readonly string[]): Violation | null {
    const logs = nodes.map((node) => this.logOf(node));
    const request = logs
      .flatMap((log) => log.listOwn('Request'))
      .find(({ id }) => !logs.some(({ executed }) => executed.has(id)))?.message;
    return request ? { ...this.text.noProgress(request.signer, quote(request.operation)), nodes } : null;
  }
}

/** Returns a step that the messages in a replica's log require, but that it has not taken. Timeouts are not included. */
function findMissingStep(log: ReplicaLog, text: PbftText): Report {
  const view = log.expectedView;
  const missing = findUnsent(log, text) ?? findMissingViewChange(log, view, text);
  if (missing !== null) return missing;
  const isPrimary = log.group.primaryOf(view) === log.node;
  if (view > 0 && log.listDirect('NewView', view).length === 0)
    return isPrimary ? findMissingNewView(log, view, text) : null;
  return (
    (isPrimary ? findUnordered(log, view, text) : findMissingPrepare(log, view, text)) ??
    findFirst(log.listValid('PrePrepare', view), ({ message }) => findMissingPhase(log, message, text))
  );
}

function findUnsent(log: ReplicaLog, text: PbftText): Report {
  const { node, group } = log;
  if (log.listOwn('Request').length < log.submitted.size) return text.noRequest(node);
  return findFirst(log.own, ({ message, recipients }) => {
    const isInNewView =
      message.type === 'PrePrepare' &&
      message.seq <= (log.listOwn('NewView', message.view)[0]?.message.prePrepares.length ?? 0);
    if (isInNewView || (message.type === 'ViewChange' && recipients.size === 0)) return null;
    const peer = group.nodes.find((id) => id !== node && !recipients.has(id));
    return peer === undefined ? null : text.notMulticast(node, formatMessage(message), peer);
  });
}

function findMissingViewChange(log: ReplicaLog, view: number, text: PbftText): Report {
  const later = log.listDirect('ViewChange').filter(({ message }) => message.view > view);
  const movedMs = log.listOwn('ViewChange', view)[0]?.timeMs ?? -1;
  // The paper's replica moves once per message, even if that leaves f + 1 others ahead.
  if (later.every(({ timeMs }) => timeMs <= movedMs)) return null;
  const { f } = log.group;
  return new Set(later.map(({ message }) => message.signer)).size > f
    ? text.notJoined(log.node, view, f + 1)
    : null;
}

function findMissingNewView(log: ReplicaLog, view: number, text: PbftText): Report {
  const signers = new Set(log.listDirect('ViewChange', view).map(({ message }) => message.signer));
  // A replica may keep only the latest ViewChange of each signer.
  for (const { message } of log.listValid('ViewChange'))
    if (message.view > view) signers.delete(message.signer);
  return signers.size >= log.group.quorum ? text.noNewView(log.node, view, log.group.quorum) : null;
}

function findUnordered(log: ReplicaLog, view: number, text: PbftText): Report {
  const ordered = log.listOwn('PrePrepare', view).map(({ message }) => message.digest);
  const request = log.listDirect('Request').find(({ id }) => !log.executed.has(id) && !ordered.includes(id));
  if (request === undefined || ordered.length >= highWatermark) return null;
  return text.notOrdered(log.node, view, quote(request.message.operation));
}

function findMissingPrepare(log: ReplicaLog, view: number, text: PbftText): Report {
  const lacksVote = ({ seq }: Order) => log.listOwn('Prepare', view, seq).length === 0;
  const inherited = log.listDirect('NewView', view)[0]?.message.prePrepares.find(lacksVote);
  if (inherited !== undefined) return text.newViewIgnored(log.node, view, inherited.seq);
  const proposed = log.listDirect('PrePrepare', view).find(({ message }) => lacksVote(message));
  return proposed ? text.noPrepare(log.node, formatMessage(proposed.message)) : null;
}

function findMissingPhase(log: ReplicaLog, prePrepare: PrePrepare, text: PbftText): Report {
  const { node, group } = log;
  const { view, seq, digest, signer } = prePrepare;
  const isAccepted = signer === node || log.listOwn('Prepare', view, seq)[0]?.message.digest === digest;
  if (!isAccepted || countUndisputed(log, 'Prepare', prePrepare) < group.quorum - 1) return null;
  if (log.listOwn('Commit', view, seq).length === 0)
    return text.noCommit(node, formatMessage(prePrepare), group.quorum - 1);
  const isDue = seq === log.lastExecuted + 1 && countUndisputed(log, 'Commit', prePrepare) >= group.quorum;
  return isDue ? text.noExecution(node, seq, group.quorum) : null;
}

/** Counts the votes for an order, except those of equivocating signers. A replica may keep any one of theirs. */
function countUndisputed(log: ReplicaLog, type: VoteType, { view, seq, digest }: Order): number {
  const signers = new Set(log.listDirect(type, view, seq).map(({ message }) => message.signer));
  for (const { message } of log.listValid(type, view, seq))
    if (message.digest !== digest) signers.delete(message.signer);
  return signers.size;
}
