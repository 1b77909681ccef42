import { formatValue } from '../harness/describe.js';
import type { CallSite, NodeRules, Violation } from '../harness/types.js';
import {
  formatMessage,
  type Message,
  type Order,
  type PbftStep,
  type PrePrepare,
  reactionMs,
  timeoutMs,
  type ViewChange,
  type VoteType,
} from './formats.js';
import { type Entry, listScope, type ReplicaLog } from './replica-log.js';
import type { PbftText } from './text.js';
import { findFirst } from './validator.js';

type Report = Omit<Violation, 'nodes'> | null;

/** A live replica is no longer checked when its log is this long. In a test, the run's limits bound the log. */
const maxLogCharacters = 2_000_000;
/** Allows for programs that poll their deadlines or queue their messages. */
const toleranceMs = 2 * reactionMs;

/** Checks that what a replica has received justifies each message that it signs, and each execution. */
export class PbftRules implements NodeRules<PbftStep> {
  private nextSeq = 1;
  /** The peer's message that the current step handles. */
  private trigger: Entry | null = null;

  constructor(
    private readonly log: ReplicaLog,
    private readonly text: PbftText,
    private readonly isLive: boolean,
  ) {}

  afterStep(step: PbftStep): Violation | null {
    if (this.isLive && this.log.characters > maxLogCharacters) return null;
    const locate = (report: Report, site: CallSite) => report && { ...report, nodes: [step.node], ...site };
    const created = this.log.record(step);
    this.trigger =
      step.input.kind === 'message' && step.input.from !== step.node ? this.log.lastReceived : null;
    const outputs = step.actions.filter((action) => action.kind === 'output');
    return (
      findFirst(created, ({ entry, ...site }) => locate(this.checkMessage(entry), site)) ??
      findFirst(outputs, ({ output, line }) =>
        locate(this.checkExecution(output.seq, output.operation), { line }),
      )
    );
  }

  private checkMessage({ message, flaw, timeMs }: Entry): Report {
    const { log, text } = this;
    const { node } = log;
    const name = formatMessage(message);
    if (message.signer !== node) return text.forgery(node, name, message.signer);
    if (flaw !== null) return text.invalid(node, name, flaw);
    if (message.type === 'Request')
      return log.submitted.get(message.id) === message.operation ? null : text.inventedRequest(node);
    if (message.view < log.previousView) return text.oldView(node, name, log.previousView);
    if (message.type === 'ViewChange')
      return this.checkCertificates(message) ?? this.checkReason(message.view, timeMs);
    if (log.listOwn(message.type, ...listScope(message))[0]?.message !== message)
      return text.equivocation(node, name);
    if (message.type === 'NewView') return null;
    return (
      this.checkView(message) ??
      (message.type === 'PrePrepare' ? this.checkNumber(message) : this.checkVote(message))
    );
  }

  private checkView(message: Message<'PrePrepare' | VoteType>): Report {
    const { log, text } = this;
    const { view, seq, digest } = message;
    if (view === 0) return null;
    const [own] = log.listOwn('NewView', view);
    if (own?.flaw) return text.invalid(log.node, formatMessage(own.message), own.flaw);
    if (!log.mayEnter(view))
      return text.notEntered(log.node, formatMessage(message), this.describeInvalid('NewView', view));
    const isConsistent = log
      .listValid('NewView', view)
      .some((newView) => (newView.message.prePrepares[seq - 1]?.digest ?? digest) === digest);
    return isConsistent ? null : text.contradictsNewView(log.node, formatMessage(message));
  }

  private checkNumber(message: PrePrepare): Report {
    const { log, text } = this;
    const { view, seq, digest } = message;
    const earlier = log.listOwnMessages('PrePrepare', view).filter((other) => other.seq < seq);
    const next = earlier.length + 1;
    if (next < seq)
      return {
        ...text.wrongNumber(
          log.node,
          formatMessage(message),
          next,
          this.describeInvalid('PrePrepare', view, next),
        ),
        kind: 'liveness',
      };
    const inherited = log.listOwn('NewView', view)[0]?.message.prePrepares.length ?? 0;
    const first = earlier.find((other) => other.seq > inherited && other.digest === digest);
    return first ? { ...text.orderedTwice(log.node, first.seq, seq), kind: 'liveness' } : null;
  }

  private checkVote(vote: Message<VoteType>): Report {
    const { log, text } = this;
    const { view, seq, digest } = vote;
    if (!log.listValid('PrePrepare', view, seq).some(({ message }) => message.digest === digest))
      return text.noPrePrepare(log.node, formatMessage(vote), this.describeInvalid('PrePrepare', view, seq));
    const [count, needed] = [log.countVotes('Prepare', vote), log.group.quorum - 1];
    if (vote.type === 'Prepare' || count >= needed) return null;
    return text.earlyCommit(
      log.node,
      formatMessage(vote),
      count,
      needed,
      this.explainCount('Prepare', vote, count + 1),
    );
  }

  private checkExecution(seq: number, operation: string | null): Report {
    const { log, text } = this;
    const { node, group } = log;
    if (seq !== this.nextSeq) return text.outOfOrder(node, seq, this.nextSeq);
    this.nextSeq += 1;
    const best = log.findMostCommitted(seq);
    const count = best === undefined ? 0 : log.countVotes('Commit', best);
    if (best === undefined || count < group.quorum)
      return text.earlyExecution(
        node,
        seq,
        count,
        group.quorum,
        this.explainCount('Commit', best ?? { view: log.view, seq }, count),
      );
    const firstSeq = log.executed.get(best.digest)?.seq ?? seq;
    const expected = firstSeq === seq ? (best.request?.operation ?? null) : null;
    if (operation === expected || this.hasConflictingCommits()) return null;
    if (operation === best.request?.operation) return text.executedTwice(node, firstSeq, seq);
    return text.wrongOperation(node, seq, formatValue(operation, 40), formatValue(expected, 40));
  }

  /** Returns whether two requests have committed under one number, which takes more than f faulty replicas. */
  private hasConflictingCommits(): boolean {
    const { log } = this;
    const committed = log
      .listValid('PrePrepare')
      .map(({ message }) => message)
      .filter((order) => log.countVotes('Commit', order) >= log.group.quorum);
    return committed.some((a) => committed.some((b) => a.seq === b.seq && a.digest !== b.digest));
  }

  private checkCertificates(viewChange: ViewChange): Report {
    const { log, text } = this;
    return findFirst(log.listOwn('Commit'), ({ message: { view, seq } }) => {
      const isCovered = viewChange.prepared.some(
        ({ prePrepare }) => prePrepare.seq === seq && prePrepare.view >= view,
      );
      return isCovered || view >= viewChange.view ? null : text.missingCertificate(log.node, seq, view);
    });
  }

  /** Checks that a replica moves to a view only with f + 1 others or after a timeout. */
  private checkReason(view: number, nowMs: number): Report {
    const { log, text } = this;
    const count = this.listArrivalTimes(view).length;
    if (count > log.group.f) return null;
    const cause = this.findTimerMistake(view - 1, nowMs);
    if (cause === null) return null;
    const { lastReceived } = log;
    const isReaction = lastReceived?.message.type === 'ViewChange' && lastReceived.timeMs === nowMs;
    const advice = isReaction ? this.describeInvalid('ViewChange', view) : cause;
    return { ...text.earlyViewChange(log.node, view, count, log.group.f + 1, advice), kind: 'liveness' };
  }

  /** Returns why the replica's timer cannot have expired in a view, or null if it can. */
  private findTimerMistake(view: number, nowMs: number): string | null {
    const { log } = this;
    const { causes } = this.text;
    const movedMs = view === 0 ? 0 : log.listOwn('ViewChange', view)[0]?.timeMs;
    const sinceMs = movedMs ?? log.listValid('NewView', view)[0]?.timeMs;
    if (sinceMs === undefined) return causes.skipped(log.previousView + 1);
    const hasEntered =
      view === 0 || log.listDirect('NewView', view).some(({ timeMs }) => timeMs < nowMs - toleranceMs);
    const waiting = log
      .listValid('Request')
      .find(({ id }) => (log.executed.get(id)?.timeMs ?? nowMs) >= nowMs - reactionMs);
    const requestMs = log.mayEnter(view) ? waiting?.timeMs : undefined;
    const quorumMs = hasEntered ? undefined : this.listArrivalTimes(view)[log.group.quorum - 2];
    const startMs = Math.max(sinceMs, Math.min(requestMs ?? Infinity, quorumMs ?? Infinity));
    if (startMs === Infinity) return hasEntered ? causes.idle : causes.noQuorum(view, log.group.quorum);
    return nowMs - startMs >= timeoutMs.min - toleranceMs
      ? null
      : causes.shortWait(Math.round(nowMs - startMs));
  }

  /** Returns when each other replica's first `ViewChange` for this view or a higher one arrived, earliest first. */
  private listArrivalTimes(view: number): number[] {
    const { log } = this;
    const times = new Map<string, number>();
    for (const { message, flaw, timeMs } of log.listAll('ViewChange')) {
      if (message.view < view || message.signer === log.node || times.has(message.signer)) continue;
      // Counting an invalid certificate's signer does no harm, because it could have sent a valid message.
      if (flaw === null || log.group.signatures.verify(message)) times.set(message.signer, timeMs);
    }
    return [...times.values()];
  }

  /** Names a vote that the replica has miscounted, unless other votes could equally be the cause. */
  private explainCount(
    type: VoteType,
    { view, seq, digest }: Omit<Order, 'digest'> & Partial<Order>,
    signers: number,
  ): string {
    const { log, trigger } = this;
    const { group } = log;
    const { counting, invalid, quorum } = this.text.causes;
    if (trigger?.message.type === type && trigger.flaw !== null) return invalid(type, trigger.flaw);
    const suspects = log.listAll(type).filter(({ message, flaw }) => {
      const isSameSlot = message.view === view && message.seq === seq;
      return message.digest === digest ? !isSameSlot || flaw !== null : isSameSlot;
    });
    const size = signers > 2 * group.f ? quorum(group.nodes.length, group.quorum) : '';
    const flaw = suspects.length === 1 ? suspects[0]?.flaw : null;
    return `${size} ${counting} ${flaw ? invalid(type, flaw) : ''}`.trim();
  }

  /** Describes an invalid message that the replica may have relied on. Returns '' if there is none. */
  private describeInvalid(type: Message['type'], ...scope: number[]): string {
    const { invalid, severalInvalid } = this.text.causes;
    const suspects = this.log.listAll(type, ...scope).filter(({ flaw }) => flaw !== null);
    const suspect = suspects.find((entry) => entry === this.trigger) ?? suspects.at(-1);
    if (!suspect?.flaw) return '';
    return (suspect === this.trigger || suspects.length === 1 ? invalid : severalInvalid)(type, suspect.flaw);
  }
}
