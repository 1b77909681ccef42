import { clipText } from '@quorate/protocols/core';
import * as v from 'valibot';
import { listSends, type ViolationText } from '../common/rules.js';
import { ElectionChecker } from '../election/checker.js';
import { first, last, outputs, receives, receivesRequest, sends } from '../harness/cause.js';
import { formatValue } from '../harness/describe.js';
import type { Cause, Causes, Checker, LateViolation, Violation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import {
  type Command,
  isSameCommand,
  type RaftMessage,
  type RaftStep,
  replySchema,
  type Value,
} from './formats.js';
import type { RaftText } from './text.js';

/** Maximum number of log indexes and of requests that are checked in a live cluster. */
const maxLiveRecords = 10_000;

/** The history of one key. A version is a position in `values`. */
type Register = {
  /** Null, followed by the committed values in log order. */
  readonly values: (Value | null)[];
  /** The latest version that a completed request has written or read. */
  observedVersion: number;
};

type Operation = {
  readonly node: string;
  readonly request: NonNullable<Command>;
  readonly timeMs: number;
  /** The term that the node led when the request arrived, or null if it was not a leader. */
  readonly leaderTerm: number | null;
  /** The term of the last entry that the node had applied when the request arrived. */
  readonly appliedTerm: number | undefined;
  readonly register: Register;
  /** The version that a committed `put` wrote, or the oldest version that a `get` may return. */
  version: number;
  /** The nodes that have answered the leader in `leaderTerm` since the request arrived, and the leader itself. */
  readonly confirmations: Set<string>;
  isInLog: boolean;
  committedIndex: number | null;
  status: 'waiting' | 'succeeded' | 'refused' | 'lost';
};

/** A node's last `AppendEntries` from a current leader, and its reply. Both lack a program's extra fields. */
type Exchange = {
  readonly leader: string;
  readonly request: Pick<RaftMessage<'AppendEntries'>, 'term' | 'prevLogIndex' | 'leaderCommit' | 'entries'>;
  readonly reply: Pick<RaftMessage<'AppendEntriesReply'>, 'term' | 'success' | 'matchIndex'>;
  readonly timeMs: number;
};

/** A leader that has not reached a follower for this long has stopped sending to it. */
const silenceMs = 1_000;

/**
 * Checks Election Safety, State Machine Safety, and that the clients' history is linearizable. The log orders the
 * writes, so each read is checked as soon as it returns, without a search.
 */
export class RaftChecker implements Checker<RaftStep> {
  readonly operations = new Map<string, Operation>();
  private readonly elections: ElectionChecker;
  private readonly registers = new Map<string, Register>();
  private readonly committed = new Map<number, { readonly node: string; readonly entry: string }>();
  private readonly applied = new Map<string, number>();
  private readonly appliedTerms = new Map<string, number>();
  /** The nodes that have applied entries, restarted, and not applied those entries again. */
  private readonly resumed = new Set<string>();
  private readonly exchanges = new Map<string, Exchange>();
  private readonly startedMs = new Map<string, number>();
  private nowMs = 0;
  private readonly text: RaftText;
  private readonly maxRecords: number;

  constructor(
    private readonly nodes: readonly string[],
    text: AssignmentsText,
    isLive: boolean,
  ) {
    this.maxRecords = isLive ? maxLiveRecords : Infinity;
    this.elections = new ElectionChecker(nodes, text.election, isLive);
    this.text = text.raft;
  }

  afterStep(step: RaftStep): Violation | null {
    const { node, input } = step;
    this.nowMs = step.timeMs;
    if (input.kind === 'start') this.recordStart(node);
    if (input.kind === 'request' && this.operations.size < this.maxRecords)
      this.recordRequest(node, input.request);
    this.recordSends(step);
    this.recordExchange(step);
    const violations = [this.elections.afterStep(step), this.checkCommits(step), this.checkReplies(step)];
    return violations.find((violation) => violation !== null) ?? null;
  }

  findPending(nodes: readonly string[]): LateViolation | null {
    const highest = Math.max(0, ...this.applied.values());
    const node = nodes.find((id) => this.getLastApplied(id) < highest);
    if (node === undefined) return this.elections.findPending(nodes) ?? this.findUnanswered(nodes);
    return {
      ...this.text.behind(node, this.getLastApplied(node), highest),
      nodes: [node],
      causes: this.findLagCauses(node, nodes),
    };
  }

  getLastApplied(node: string): number {
    return this.applied.get(node) ?? 0;
  }

  /** Explains why a request has not succeeded at a leader. */
  explainIncomplete(operation: Operation): LateViolation {
    const { node, request, leaderTerm, isInLog, committedIndex, status } = operation;
    const { text } = this;
    const isUncommitted =
      (request.type === 'put' || isInLog) && committedIndex === null && status !== 'refused';
    const hasLeftovers = [...this.operations.values()].some(
      (other) => other.node === node && other.status === 'waiting' && other.leaderTerm !== leaderTerm,
    );
    const explanation = isUncommitted
      ? text.notCommitted(node)
      : text.notAnswered(node, request.type, hasLeftovers);
    const arrival = first('noReaction', node, receivesRequest({ id: request.id }));
    const later = isUncommitted
      ? this.findCommitCauses(operation)
      : [first('noReaction', node, outputs({ command: { id: request.id } }))];
    return { title: text.noProgress, explanation, nodes: [node], causes: [...later, arrival] };
  }

  /** Describes the step at which the replication of a request stopped, if the leader has sent it at all. */
  private findCommitCauses({ node, request, timeMs, isInLog }: Operation): Cause[] {
    if (!isInLog) return [];
    // A reply calls for a reaction if it is a rejection, or acknowledges an entry that is not yet applied.
    const replies = [...this.exchanges]
      .filter(
        ([, { leader, reply }]) =>
          leader === node && (!reply.success || reply.matchIndex > this.getLastApplied(node)),
      )
      .map(([follower, { reply }]) => ({ ...receives(reply, follower), fromMs: timeMs }));
    return [
      first('noReaction', node, ...replies),
      last('noRepeat', node, sends({ entries: [{ command: { id: request.id } }] })),
    ];
  }

  /** Describes the first of the repeated messages after which a node should have caught up. */
  private findLagCauses(node: string, nodes: readonly string[]): Causes {
    const exchange = this.exchanges.get(node);
    const leader = this.elections.findLeader(nodes) ?? null;
    const fromMs = this.startedMs.get(node) ?? 0;
    if (leader === node) return [last('noReaction', node, outputs({}))];
    if (exchange === undefined || this.nowMs - exchange.timeMs > silenceMs)
      return [
        last('noRepeat', leader, sends({ type: 'AppendEntries' }, node)),
        last('noReaction', leader, outputs({})),
      ];
    const { request, reply } = exchange;
    const committed = Math.min(request.leaderCommit, request.prevLogIndex + request.entries.length);
    return reply.success && committed > this.getLastApplied(node)
      ? [first('noReaction', node, { ...receives(request), fromMs })]
      : [
          first('noReaction', exchange.leader, { ...receives(reply, node), fromMs }),
          last('noReaction', node, receives(request)),
        ];
  }

  private recordExchange({ node, input, actions, timeMs }: RaftStep): void {
    if (input.kind !== 'message' || input.message.type !== 'AppendEntries') return;
    const { term, prevLogIndex, leaderCommit, entries } = input.message;
    for (const { message } of listSends(actions)) {
      if (message.type !== 'AppendEntriesReply' || message.term !== term) continue;
      const reply = { term, success: message.success, matchIndex: message.matchIndex };
      this.exchanges.set(node, {
        leader: input.from,
        request: { term, prevLogIndex, leaderCommit, entries },
        reply,
        timeMs,
      });
    }
  }

  private findUnanswered(nodes: readonly string[]): LateViolation | null {
    for (const operation of this.operations.values()) {
      const { node, request, leaderTerm, status } = operation;
      if (status !== 'waiting' || !nodes.includes(node)) continue;
      if (leaderTerm === null)
        return {
          title: this.text.noProgress,
          explanation: this.text.notRefused(node, request.id),
          nodes: [node],
          causes: [first('noReaction', node, receivesRequest({ id: request.id }))],
        };
      if (leaderTerm === this.getLeaderTerm(node)) return this.explainIncomplete(operation);
    }
    return null;
  }

  private getLeaderTerm(node: string): number | null {
    return this.elections.listLeaders([node]).length > 0 ? this.elections.getTerm(node) : null;
  }

  private recordStart(node: string): void {
    this.startedMs.set(node, this.nowMs);
    if (this.applied.has(node)) this.resumed.add(node);
    for (const operation of this.operations.values())
      if (operation.node === node && operation.status === 'waiting') operation.status = 'lost';
  }

  private recordRequest(node: string, request: NonNullable<Command>): void {
    const register = this.registers.get(request.key) ?? { values: [null], observedVersion: 0 };
    this.registers.set(request.key, register);
    this.operations.set(request.id, {
      node,
      request,
      timeMs: this.nowMs,
      leaderTerm: this.getLeaderTerm(node),
      appliedTerm: this.appliedTerms.get(node),
      register,
      version: register.observedVersion,
      confirmations: new Set([node]),
      isInLog: false,
      committedIndex: null,
      status: 'waiting',
    });
  }

  private recordSends({ node, actions }: RaftStep): void {
    for (const { to, message } of listSends(actions)) {
      for (const { command } of message.type === 'AppendEntries' ? message.entries : []) {
        const operation = command && this.operations.get(command.id);
        if (operation) operation.isInLog = true;
      }
      for (const operation of this.operations.values())
        if (operation.node === to && operation.leaderTerm === message.term) operation.confirmations.add(node);
    }
  }

  private checkCommits({ node, actions }: RaftStep): Violation | null {
    for (const { output, line } of actions.filter((action) => action.kind === 'output')) {
      if (output.type !== 'committed' || output.index > this.maxRecords) continue;
      const { index, term, command } = output;
      this.applied.set(node, index);
      this.appliedTerms.set(node, term);
      if (index === 1) this.resumed.delete(node);
      const entry = `${formatCommand(command)}, term ${term}`;
      const earliest = this.committed.get(index) ?? { node, entry };
      this.committed.set(index, earliest);
      if (earliest.entry !== entry)
        return {
          ...this.text.divergence(index, earliest.node, earliest.entry, node, entry),
          nodes: [earliest.node, node],
          line,
        };
      const finding = this.checkCommand(node, index, command);
      if (finding !== null) return { ...finding, nodes: [node], line };
    }
    return null;
  }

  private checkCommand(node: string, index: number, command: Command): ViolationText | null {
    const operation = command && this.operations.get(command.id);
    if (!operation || operation.committedIndex === index) return null;
    const { request, register, committedIndex } = operation;
    if (committedIndex !== null) return this.text.committedTwice(node, request.id, committedIndex, index);
    if (!isSameCommand(request, command))
      return this.text.alteredCommand(node, formatCommand(request), formatCommand(command));
    operation.committedIndex = index;
    if (request.type === 'put') operation.version = register.values.push(request.value) - 1;
    return null;
  }

  private checkReplies({ node, actions }: RaftStep): Violation | null {
    for (const { requestId, result, line } of actions.filter((action) => action.kind === 'reply')) {
      const operation = this.operations.get(requestId);
      if (operation?.node !== node || operation.status !== 'waiting') continue;
      if (!v.is(replySchema, result))
        return { ...this.text.wrongReply(node, formatValue(result)), kind: 'error', nodes: [node], line };
      operation.status = result.ok ? 'succeeded' : 'refused';
      const finding = result.ok ? this.checkSuccess(operation, result.value) : null;
      if (finding !== null) return { ...finding, nodes: [node], line };
    }
    return null;
  }

  private checkSuccess(operation: Operation, value: unknown): Omit<Violation, 'nodes'> | null {
    const { node, request, register } = operation;
    const { text } = this;
    if (request.type === 'put' && operation.committedIndex === null) return text.earlyReply(node, request.id);
    const version =
      request.type === 'put'
        ? operation.version
        : register.values.findIndex((written, i) => i >= operation.version && written === value);
    register.observedVersion = Math.max(register.observedVersion, version);
    if (version >= 0) return this.checkConfirmation(operation);
    const cause = this.findReadMistake(operation, value);
    const [key, latest] = [formatValue(request.key, 40), formatValue(register.values.at(-1), 40)];
    return {
      ...text.notLinearizable(node, request.id, key, formatValue(value, 40), latest, text.readCauses[cause]),
      kind: cause === 'missing' ? 'error' : 'safety',
    };
  }

  /** Reports a read that was correct only by luck, because a majority could have elected another leader before it. */
  private checkConfirmation({
    node,
    request,
    leaderTerm,
    confirmations,
    committedIndex,
  }: Operation): ViolationText | null {
    if (committedIndex !== null || leaderTerm !== this.getLeaderTerm(node)) return null;
    return 2 * confirmations.size < this.nodes.length ? this.text.unconfirmedRead(node, request.id) : null;
  }

  private findReadMistake(operation: Operation, value: unknown): keyof RaftText['readCauses'] {
    const { node, register, isInLog, committedIndex, leaderTerm, appliedTerm } = operation;
    const isDeposed = leaderTerm !== this.getLeaderTerm(node);
    if (isInLog && committedIndex === null && isDeposed) return 'deposed';
    if (value === undefined) return 'missing';
    const isOverwritten = value !== null && register.values.some((written) => written === value);
    if (!isOverwritten && this.isRequested(register, value)) return 'uncommitted';
    const hasSkippedEntries = this.resumed.has(node) && this.appliedTerms.get(node) === leaderTerm;
    const isEarly = committedIndex === null && leaderTerm !== null && appliedTerm !== leaderTerm;
    if (isEarly && !hasSkippedEntries && (value === null || isOverwritten)) return 'newLeader';
    if (committedIndex === null && (isOverwritten || this.getLastApplied(node) < this.committed.size))
      return 'stale';
    if (value === null && this.resumed.has(node)) return 'restart';
    return value === null && register.values.slice(operation.version).some((written) => !written)
      ? 'falsy'
      : 'store';
  }

  private isRequested(target: Register, value: unknown): boolean {
    return [...this.operations.values()].some(
      ({ register, request }) => register === target && request.type === 'put' && request.value === value,
    );
  }
}

export function formatCommand(command: Command): string {
  if (command === null) return 'no-op';
  const value = command.type === 'put' ? ` = ${formatValue(command.value)}` : '';
  return `${clipText(command.id, 64)}: ${command.type} ${formatValue(command.key)}${value}`;
}
