import { listSends, type ViolationText } from '../common/rules.js';
import type { NodeRules, Violation } from '../harness/types.js';
import { type ElectionStep, type ElectionText, isFromLeader, type TermMessage } from './rules.js';

/** How long a node may disregard vote requests after contact with a leader (§6). */
export const stickinessMs = 1_000;

export type LogEnd = Pick<TermMessage, 'lastLogIndex' | 'lastLogTerm'>;

/** Returns a positive number if the first log is more up to date, and 0 if both are equally so (§5.4.1). */
export function compareLogs(a: LogEnd, b: LogEnd): number {
  return (a.lastLogTerm ?? 0) - (b.lastLogTerm ?? 0) || (a.lastLogIndex ?? 0) - (b.lastLogIndex ?? 0);
}

/**
 * Checks that a node without a leader grants every vote that it has no reason to refuse. It needs every step since
 * the node's first start.
 */
export class VoterRules implements NodeRules<ElectionStep> {
  /** The lowest term in which the node can still vote and knows no leader. */
  private openTerm = 0;
  private lastContactMs = 0;
  private lastGrantMs = 0;
  /** Whether the node grants votes in the handler that receives the request. Only then is silence a refusal. */
  private grantsAtOnce = false;
  /** The node's own vote request since its last contact with a leader. It shows exactly where the log ends. */
  private ownRequest: TermMessage | null = null;

  constructor(private readonly text: ElectionText) {}

  afterStep(step: ElectionStep): Violation | null {
    const { node, input, actions, timeMs } = step;
    const sends = listSends(actions);
    const finding = this.checkAnswer(step);
    if (input.kind === 'start') this.recordContact(0, timeMs);
    if (input.kind === 'message') {
      this.openTerm = Math.max(this.openTerm, input.message.term);
      if (isFromLeader(input.message)) this.recordContact(input.message.term, timeMs);
    }
    for (const { message } of sends) {
      if (isFromLeader(message)) this.recordContact(message.term, timeMs);
      if (message.type === 'RequestVote') this.ownRequest = message;
      if (message.voteGranted) {
        this.lastGrantMs = timeMs;
        this.grantsAtOnce = input.kind === 'message' && input.from !== node;
      }
      if (message.type === 'RequestVote' || message.voteGranted)
        this.openTerm = Math.max(this.openTerm, message.term + 1);
    }
    if (actions.some((action) => action.kind === 'output' && action.output.type === 'leader'))
      this.recordContact(0, timeMs);
    return (
      finding && {
        ...finding,
        kind: 'liveness',
        nodes: [node],
        line: sends[0]?.line,
        callerLine: sends[0]?.callerLine,
      }
    );
  }

  private recordContact(term: number, timeMs: number): void {
    this.openTerm = Math.max(this.openTerm, term + 1);
    this.lastContactMs = timeMs;
    this.ownRequest = null;
  }

  private checkAnswer({ node, input, actions, timeMs }: ElectionStep): ViolationText | null {
    const { ownRequest, text } = this;
    if (input.kind !== 'message' || input.message.type !== 'RequestVote') return null;
    const { from, message: request } = input;
    if (ownRequest === null || request.term < this.openTerm || timeMs - this.lastContactMs < stickinessMs)
      return null;
    const reply = listSends(actions).find(
      ({ to, message }) => to === from && message.type === 'RequestVoteReply',
    )?.message;
    if (reply === undefined ? !this.grantsAtOnce : reply.voteGranted) return null;
    // Some programs count a granted vote as contact with a leader.
    if (reply?.term !== request.term && timeMs - this.lastGrantMs < stickinessMs) return null;
    if (reply !== undefined && reply.term < request.term)
      return text.staleTerm(node, request.term, reply.term, reply.type);
    if (compareLogs(request, ownRequest) < 0) return null;
    const cause = reply === undefined ? 'silent' : request.lastLogTerm === undefined ? 'vote' : 'log';
    return text.refusedVote(node, from, request.term, text.refusalCauses[cause]);
  }
}
