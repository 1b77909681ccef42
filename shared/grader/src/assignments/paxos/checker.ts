import { getMajority, listSends, quote } from '../common/rules.js';
import { atStep, last, receives, receivesRequest, sends, setsTimeout } from '../harness/cause.js';
import type { Checker, LateViolation, Violation } from '../harness/types.js';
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
  /** For each proposer and type of phase, the first of its latest ballots that all had a majority and were abandoned. */
  private readonly abandoned = new Map<string, number>();
  /** The shortest timer that each proposer set together with its last `Prepare`, or 0. */
  private readonly timeouts = new Map<string, { readonly delayMs: number; readonly step: PaxosStep }>();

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

  findPending(nodes: readonly string[]): LateViolation | null {
    const node = nodes.find((id) => this.obliged.has(id) && !this.decided.has(id));
    if (node === undefined || nodes.length < getMajority(this.nodes)) return null;
    return { title: this.text.termination, ...this.explain(node), nodes: [node] };
  }

  private trackPhase(step: PaxosStep): void {
    const { node, input, actions } = step;
    if (input.kind === 'start') this.phases.delete(node);
    const phase = this.phases.get(node);
    if (phase !== undefined && input.kind === 'message' && input.from !== node) {
      const { message } = input;
      if ('ballot' in message && message.type === replyTypes[phase.type] && message.ballot === phase.ballot)
        phase.voters.add(input.from);
    }
    for (const { message } of listSends(actions)) {
      if (message.type === 'Prepare' || message.type === 'Accept')
        this.startPhase(node, { type: message.type, ballot: message.ballot, voters: new Set() });
      if (message.type !== 'Prepare') continue;
      const delays = actions.flatMap((action) => (action.kind === 'setTimer' ? action.delayMs : []));
      this.timeouts.set(node, { delayMs: delays.length > 0 ? Math.min(...delays) : 0, step });
    }
  }

  private startPhase(node: string, phase: Phase): void {
    const previous = this.phases.get(node);
    this.phases.set(node, phase);
    if (previous === undefined || (previous.type === phase.type && previous.ballot === phase.ballot)) return;
    const key = `${node} ${previous.type}`;
    if (previous.ballot === phase.ballot || !this.hasMajority(previous)) this.abandoned.delete(key);
    else if (!this.abandoned.has(key)) this.abandoned.set(key, previous.ballot);
  }

  private hasMajority({ voters }: Phase): boolean {
    return voters.size + 1 >= getMajority(this.nodes);
  }

  private explain(node: string): Pick<LateViolation, 'explanation' | 'causes'> {
    const { text } = this;
    const phase = this.phases.get(node);
    if (this.obliged.get(node) === 'Decided')
      return {
        explanation: text.ignoredDecided(node),
        causes: [last('noReaction', node, receives({ type: 'Decided' }))],
      };
    if (phase === undefined)
      return { explanation: text.noPrepare(node), causes: [last('noReaction', node, receivesRequest())] };
    const { type, ballot } = phase;
    const attempt = last('noAnswer', node, sends({ type, ballot }));
    const timeout = this.timeouts.get(node);
    if (timeout !== undefined && timeout.delayMs > deadlineMs / 2)
      return {
        explanation: text.longTimeout(node, ballot, Math.round(timeout.delayMs / 1_000)),
        causes: [atStep('timeoutChoice', timeout.step, setsTimeout)],
      };
    const reply = replyTypes[type];
    if (!this.hasMajority(phase))
      return { explanation: text.noMajority(node, type, ballot, reply), causes: [attempt] };
    const ignored = this.abandoned.get(`${node} ${type}`) ?? ballot;
    return {
      explanation: text.ignoredMajority(node, type, ignored, reply),
      causes: [last('noReaction', node, receives({ type: reply, ballot: ignored })), attempt],
    };
  }
}
