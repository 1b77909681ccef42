import { getMajority, listSends, quote } from '../common/rules.js';
import type { Checker, Violation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import { type PaxosStep, replyTypes } from './formats.js';
import { deadlineMs } from './schedules.js';

/** The last `Prepare` or `Accept` that a proposer sent, and the peers that have granted it. */
type Phase = { readonly type: 'Prepare' | 'Accept'; readonly ballot: number; readonly voters: Set<string> };

/** Checks agreement and termination. Validity follows from `PaxosRules`, under which no node invents a value. */
export class PaxosChecker implements Checker<PaxosStep> {
  private first: { readonly node: string; readonly value: string } | null = null;
  private readonly decided = new Set<string>();
  /**
   * The nodes that must eventually decide, because they have received a request or a `Decided` since they
   * last started.
   */
  private readonly obliged = new Map<string, 'request' | 'Decided'>();
  private readonly phases = new Map<string, Phase>();
  /** The shortest timer that each proposer set together with its last `Prepare`, or 0. */
  private readonly timeoutsMs = new Map<string, number>();

  constructor(
    private readonly nodes: readonly string[],
    private readonly text: AssignmentsText['paxos'],
  ) {}

  afterStep(step: PaxosStep): Violation | null {
    const { node, input, actions } = step;
    if (input.kind === 'start') this.obliged.delete(node);
    if (input.kind === 'request' && !this.obliged.has(node)) this.obliged.set(node, 'request');
    if (input.kind === 'message' && input.message.type === 'Decided') this.obliged.set(node, 'Decided');
    this.trackPhase(step);
    for (const { output, line } of actions.filter((action) => action.kind === 'output')) {
      this.decided.add(node);
      this.first ??= { node, value: output.value };
      if (output.value === this.first.value) continue;
      const report = this.text.disagreement(
        this.first.node,
        quote(this.first.value),
        node,
        quote(output.value),
      );
      return { ...report, nodes: [...new Set([this.first.node, node])], line };
    }
    return null;
  }

  findPending(nodes: readonly string[]): Violation | null {
    const node = nodes.find((id) => this.obliged.has(id) && !this.decided.has(id));
    if (node === undefined || nodes.length < getMajority(this.nodes)) return null;
    return { title: this.text.termination, explanation: this.explain(node), nodes: [node] };
  }

  private trackPhase({ node, input, actions }: PaxosStep): void {
    if (input.kind === 'start') this.phases.delete(node);
    const phase = this.phases.get(node);
    if (phase !== undefined && input.kind === 'message' && input.from !== node) {
      const { message } = input;
      if ('ballot' in message && message.type === replyTypes[phase.type] && message.ballot === phase.ballot)
        phase.voters.add(input.from);
    }
    for (const { message } of listSends(actions)) {
      if (message.type === 'Prepare' || message.type === 'Accept')
        this.phases.set(node, { type: message.type, ballot: message.ballot, voters: new Set() });
      if (message.type !== 'Prepare') continue;
      const delays = actions.flatMap((action) => (action.kind === 'setTimer' ? action.delayMs : []));
      this.timeoutsMs.set(node, delays.length > 0 ? Math.min(...delays) : 0);
    }
  }

  private explain(node: string): string {
    const phase = this.phases.get(node);
    if (this.obliged.get(node) === 'Decided') return this.text.ignoredDecided(node);
    if (phase === undefined) return this.text.noPrepare(node);
    const { type, ballot, voters } = phase;
    const timeoutMs = this.timeoutsMs.get(node) ?? 0;
    if (timeoutMs > deadlineMs / 2) return this.text.longTimeout(node, ballot, Math.round(timeoutMs / 1_000));
    const cause = voters.size + 1 >= getMajority(this.nodes) ? 'ignoredMajority' : 'noMajority';
    return this.text[cause](node, type, ballot, replyTypes[type]);
  }
}
