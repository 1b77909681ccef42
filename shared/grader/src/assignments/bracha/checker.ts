import { Deliveries, type Diagnosis, type MissingDelivery } from '../common/broadcast.js';
import { History } from '../common/history.js';
import { listSends } from '../common/rules.js';
import { first, sends } from '../harness/cause.js';
import type { Checker, LateViolation, Violation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import {
  type BrachaMessage,
  type BrachaStep,
  blameReceipt,
  describeMessage,
  getBroadcastName,
  getReceivedMessage,
  getThresholds,
} from './formats.js';

/**
 * Checks the validity and agreement of Bracha's broadcast. Byzantine nodes are scripted by the test and are
 * not checked.
 */
export class BrachaChecker implements Checker<BrachaStep> {
  private readonly deliveries: Deliveries;
  /**
   * For each node and message, the nodes from which it has received that message. A node that sent the
   * message itself is included.
   */
  private readonly senders: History;
  private readonly text: AssignmentsText['bracha'];

  constructor(
    private readonly nodes: readonly string[],
    { bracha, broadcast }: AssignmentsText,
    isLive: boolean,
  ) {
    this.senders = new History(isLive);
    this.deliveries = new Deliveries(broadcast, isLive);
    this.text = bracha;
  }

  afterStep(step: BrachaStep): Violation | null {
    const { node, input, actions } = step;
    const { deliveries } = this;
    const addSender = (from: string, message: BrachaMessage) =>
      this.senders.add([node, message.type, getBroadcastName(message), message.value], from);
    if (input.kind === 'start') deliveries.restart(node);
    const received = getReceivedMessage(step);
    if (received !== null) addSender(received.from, received.message);
    for (const { message } of listSends(actions)) addSender(node, message);
    const violations = actions
      .filter((action) => action.kind === 'output')
      .map(({ output }) => deliveries.add('delivery', node, getBroadcastName(output), output.value));
    if (input.kind === 'request') {
      const { id, value } = input.request;
      violations.push(deliveries.add('request', node, getBroadcastName({ origin: node, id }), value));
    }
    return violations.find((violation) => violation !== null) ?? null;
  }

  findPending(nodes: readonly string[]): LateViolation | null {
    if (nodes.length < this.nodes.length - getThresholds(this.nodes).f) return null;
    const missing = this.deliveries.findMissing(nodes);
    return missing && this.deliveries.describe(missing, this.explain(missing, nodes));
  }

  /**
   * Returns the likely cause of a missing delivery. It looks for a node that had received enough messages to
   * deliver, send Ready or send Echo, but did not.
   */
  private explain({ name, value, node, source }: MissingDelivery, nodes: readonly string[]): Diagnosis {
    const { text } = this;
    const { f, echoQuorum } = getThresholds(this.nodes);
    const getSenders = (id: string, type: BrachaMessage['type']) => this.senders.get([id, type, name, value]);
    const blame = (advice: string, id: string, type: BrachaMessage['type']) =>
      blameReceipt(advice, id, type, name, value);
    if (getSenders(node, 'Ready').size > 2 * f) return blame(text.noDelivery(node, 2 * f + 1), node, 'Ready');
    for (const id of nodes.filter((other) => !getSenders(other, 'Ready').has(other))) {
      if (getSenders(id, 'Echo').size >= echoQuorum) return blame(text.noReady(id, echoQuorum), id, 'Echo');
      if (getSenders(id, 'Ready').size > f) return blame(text.noAmplification(id, f + 1), id, 'Ready');
    }
    const silent = nodes.find((id) => getSenders(id, 'Initial').size > 0 && !getSenders(id, 'Echo').has(id));
    if (silent !== undefined) return blame(text.noEcho(silent), silent, 'Initial');
    const advice = text.tooFewMessages(node);
    for (const type of ['Initial', 'Echo', 'Ready'] as const) {
      const isMissed = (id: string) => nodes.some((other) => !getSenders(other, type).has(id));
      const sender = nodes.find((id) => getSenders(id, type).has(id) && isMissed(id));
      if (sender !== undefined)
        return { advice, cause: first('partialSend', sender, sends(describeMessage(type, name, value))) };
    }
    return blame(advice, source, 'Initial');
  }
}
