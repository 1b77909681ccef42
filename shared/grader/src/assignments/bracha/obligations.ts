import type { Diagnosis } from '../common/broadcast.js';
import { History } from '../common/history.js';
import { quote } from '../common/rules.js';
import { first, sends } from '../harness/cause.js';
import type { LateViolation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import {
  type BrachaCluster,
  type BrachaMessage,
  type BrachaStep,
  blameReceipt,
  deadlineMs,
  describeMessage,
  getBroadcastName,
  getReceivedMessage,
  getThresholds,
} from './formats.js';

/**
 * Tracks the messages and deliveries that the statement requires of each node, given what it has received. A
 * missing one is reported even if other nodes' messages would have made up for it in this run.
 */
export class Obligations {
  /** The nodes whose messages require no reaction. A program may ignore a node that is provably Byzantine. */
  suspects: readonly string[] = [];
  private readonly history = new History(false);
  /** The broadcasts and values that each node has handled since the last check. */
  private readonly unchecked = new Map<string, readonly [node: string, name: string, value: string]>();

  constructor(
    private readonly cluster: BrachaCluster,
    private readonly text: AssignmentsText['bracha'],
  ) {
    cluster.onStep((step) => this.record(step));
  }

  /** Runs until every node has met its obligations. */
  expectMet(): void {
    this.cluster.expectProgress(deadlineMs, () => this.findUnmet());
  }

  private record(step: BrachaStep): void {
    const { node, actions } = step;
    const addVote = (from: string, message: BrachaMessage) => {
      const subject = [node, getBroadcastName(message), message.value] as const;
      this.history.add([message.type, ...subject], from);
      this.unchecked.set(JSON.stringify(subject), subject);
    };
    const received = getReceivedMessage(step);
    if (received !== null && !this.suspects.includes(received.from)) addVote(received.from, received.message);
    for (const action of actions) {
      if (action.kind === 'output') this.history.add(['delivered', node], getBroadcastName(action.output));
      if (action.kind !== 'send') continue;
      addVote(node, action.message);
      this.history.add(['sent', node, action.message.type, getBroadcastName(action.message)], action.to);
    }
  }

  private findUnmet(): LateViolation | null {
    for (const [key, [node, name, value]] of this.unchecked) {
      const found = this.explain(node, name, value);
      if (found !== null)
        return {
          ...this.text.missingStep(quote(name), quote(value), found.advice),
          nodes: [node],
          causes: [found.cause],
        };
      this.unchecked.delete(key);
    }
    return null;
  }

  private explain(node: string, name: string, value: string): Diagnosis | null {
    const { history, text } = this;
    const { nodes } = this.cluster;
    const { f, echoQuorum } = getThresholds(nodes);
    const getVoters = (type: BrachaMessage['type']) => history.get([type, node, name, value]);
    const getReceivers = (type: BrachaMessage['type']) => history.get(['sent', node, type, name]);
    const blame = (advice: string, type: BrachaMessage['type']) =>
      blameReceipt(advice, node, type, name, value);
    const hasDelivered = history.get(['delivered', node]).has(name);
    for (const type of ['Initial', 'Echo', 'Ready'] as const) {
      const receivers = getReceivers(type);
      const skipped = nodes.find((id) => id !== node && !receivers.has(id) && !this.suspects.includes(id));
      if (skipped === undefined || !getVoters(type).has(node)) continue;
      const advice = text.notSentToAll(node, type, skipped);
      if (receivers.size === 0) return blame(advice, type);
      return { advice, cause: first('partialSend', node, sends(describeMessage(type, name, value))) };
    }
    // After a delivery, the other nodes no longer need this node's Echo.
    if (getVoters('Initial').size > 0 && getReceivers('Echo').size === 0 && !hasDelivered)
      return blame(text.noEcho(node), 'Initial');
    if (getReceivers('Ready').size === 0) {
      if (getVoters('Echo').size >= echoQuorum) return blame(text.noReady(node, echoQuorum), 'Echo');
      if (getVoters('Ready').size > f) return blame(text.noAmplification(node, f + 1), 'Ready');
    }
    return getVoters('Ready').size > 2 * f && !hasDelivered
      ? blame(text.noDelivery(node, 2 * f + 1), 'Ready')
      : null;
  }
}
