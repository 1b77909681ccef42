import { quote, type ViolationText } from '../common/rules.js';
import { first, last, outputs, receives, receivesRequest, sends } from '../harness/cause.js';
import { formatValue } from '../harness/describe.js';
import type { Causes, Checker, LateViolation, StepPattern, Violation } from '../harness/types.js';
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

type Report = (ViolationText & { readonly causes: Causes }) | null;

/** Adds the cause of a missing step: the last of the steps that together required it. */
function blame(report: ViolationText, { node }: ReplicaLog, ...patterns: StepPattern[]): Report {
  return { ...report, causes: [last('noReaction', node, ...patterns)] };
}

/** Describes the steps in which a replica receives or sends such a message. Its own messages count once sent. */
function handles(message: object): StepPattern[] {
  return [receives(message), sends(message)];
}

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

  findPending(nodes: readonly string[]): LateViolation | null {
    return findFirst(nodes, (node) => {
      if (!this.missing.has(node)) this.missing.set(node, findMissingStep(this.logOf(node), this.text));
      const report = this.missing.get(node);
      return report ? { ...report, nodes: [node] } : null;
    });
  }

  /** Finds a request that none of these replicas has executed. Without state transfer, some may never catch up. */
  findUnexecuted(nodes: readonly string[]): LateViolation | null {
    const logs = nodes.map((node) => this.logOf(node));
    const request = logs
      .flatMap((log) => log.listOwn('Request'))
      .find(({ id }) => !logs.some(({ executed }) => executed.has(id)))?.message;
    if (request === undefined) return null;
    const cause = last(
      'noTimeout',
      request.signer,
      sends(request),
      sends({ type: 'ViewChange' }),
      receives({ type: 'NewView' }),
    );
    return { ...this.text.noProgress(request.signer, quote(request.operation)), nodes, causes: [cause] };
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
  if (log.listOwn('Request').length < log.submitted.size)
    return blame(text.noRequest(node), log, receivesRequest());
  return findFirst(log.own, ({ message, recipients, timeMs }) => {
    const isInNewView =
      message.type === 'PrePrepare' &&
      message.seq <= (log.listOwn('NewView', message.view)[0]?.message.prePrepares.length ?? 0);
    if (isInNewView || (message.type === 'ViewChange' && recipients.size === 0)) return null;
    const peer = group.nodes.find((id) => id !== node && !recipients.has(id));
    if (peer === undefined) return null;
    // A message that was sent only inside another has no call of its own.
    const nested = first('partialSend', node, { ...sends({}), fromMs: timeMs });
    const causes = [first('partialSend', node, sends(message)), nested] as const;
    return { ...text.notMulticast(node, formatMessage(message), peer), causes };
  });
}

function findMissingViewChange(log: ReplicaLog, view: number, text: PbftText): Report {
  const later = log.listDirect('ViewChange').filter(({ message }) => message.view > view);
  const movedMs = log.listOwn('ViewChange', view)[0]?.timeMs ?? -1;
  // The paper's replica moves once per message, even if that leaves f + 1 others ahead.
  if (later.every(({ timeMs }) => timeMs <= movedMs)) return null;
  const { f } = log.group;
  return new Set(later.map(({ message }) => message.signer)).size > f
    ? blame(text.notJoined(log.node, view, f + 1), log, ...later.map(({ message }) => receives(message)))
    : null;
}

function findMissingNewView(log: ReplicaLog, view: number, text: PbftText): Report {
  const signers = new Set(log.listDirect('ViewChange', view).map(({ message }) => message.signer));
  // A replica may keep only the latest ViewChange of each signer.
  for (const { message } of log.listValid('ViewChange'))
    if (message.view > view) signers.delete(message.signer);
  return signers.size >= log.group.quorum
    ? blame(text.noNewView(log.node, view, log.group.quorum), log, ...handles({ type: 'ViewChange', view }))
    : null;
}

function findUnordered(log: ReplicaLog, view: number, text: PbftText): Report {
  const ordered = log.listOwn('PrePrepare', view).map(({ message }) => message.digest);
  const request = log.listDirect('Request').find(({ id }) => !log.executed.has(id) && !ordered.includes(id));
  if (request === undefined || ordered.length >= highWatermark) return null;
  const report = text.notOrdered(log.node, view, quote(request.message.operation));
  return blame(report, log, ...handles(request.message), sends({ type: 'NewView', view }));
}

function findMissingPrepare(log: ReplicaLog, view: number, text: PbftText): Report {
  const lacksVote = ({ seq }: Order) => log.listOwn('Prepare', view, seq).length === 0;
  const newView = log.listDirect('NewView', view)[0]?.message;
  const entering = newView === undefined ? [] : [receives(newView)];
  const inherited = newView?.prePrepares.find(lacksVote);
  if (inherited !== undefined)
    return blame(text.newViewIgnored(log.node, view, inherited.seq), log, ...entering);
  const proposed = log.listDirect('PrePrepare', view).find(({ message }) => lacksVote(message));
  if (proposed === undefined) return null;
  const report = text.noPrepare(log.node, formatMessage(proposed.message));
  return blame(report, log, receives(proposed.message), ...entering);
}

function findMissingPhase(log: ReplicaLog, prePrepare: PrePrepare, text: PbftText): Report {
  const { node, group } = log;
  const { view, seq, digest, signer } = prePrepare;
  const isAccepted = signer === node || log.listOwn('Prepare', view, seq)[0]?.message.digest === digest;
  if (!isAccepted || countUndisputed(log, 'Prepare', prePrepare) < group.quorum - 1) return null;
  const votes = (type: VoteType) =>
    log
      .listDirect(type, view, seq)
      .flatMap(({ message }) => (message.digest === digest ? handles(message) : []));
  if (log.listOwn('Commit', view, seq).length === 0)
    return blame(text.noCommit(node, formatMessage(prePrepare), group.quorum - 1), log, ...votes('Prepare'));
  const isDue = seq === log.lastExecuted + 1 && countUndisputed(log, 'Commit', prePrepare) >= group.quorum;
  if (!isDue) return null;
  return blame(text.noExecution(node, seq, group.quorum), log, ...votes('Commit'), outputs({ seq: seq - 1 }));
}

/** Counts the votes for an order, except those of equivocating signers. A replica may keep any one of theirs. */
function countUndisputed(log: ReplicaLog, type: VoteType, { view, seq, digest }: Order): number {
  const signers = new Set(log.listDirect(type, view, seq).map(({ message }) => message.signer));
  for (const { message } of log.listValid(type, view, seq))
    if (message.digest !== digest) signers.delete(message.signer);
  return signers.size;
}
