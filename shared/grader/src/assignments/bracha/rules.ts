import { NodeHistory } from '../common/history.js';
import { checkEmitted, quote, type ViolationText } from '../common/rules.js';
import type { NodeRules, Violation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import {
  type BrachaMessage,
  type BrachaStep,
  getBroadcastName,
  getReceivedMessage,
  getThresholds,
} from './formats.js';

type EmittedType = BrachaMessage['type'] | 'deliver';

/**
 * Checks that a node has received enough to justify each message and delivery. A node need not send messages to
 * itself, so its own Echo and Ready count as soon as it may send them, unless it has sent another value.
 */
export class BrachaRules implements NodeRules<BrachaStep> {
  private readonly history: NodeHistory;

  constructor(
    private readonly node: string,
    private readonly nodes: readonly string[],
    private readonly texts: AssignmentsText,
    isLive: boolean,
  ) {
    this.history = new NodeHistory(isLive);
  }

  afterStep(step: BrachaStep): Violation | null {
    this.history.beginStep(step);
    const received = getReceivedMessage(step);
    if (received !== null) {
      const { from, message } = received;
      this.history.add([message.type, getBroadcastName(message), message.value], from);
    }
    return checkEmitted(step, (emitted) =>
      this.check(emitted.type, getBroadcastName(emitted), emitted.value),
    );
  }

  private check(type: EmittedType, name: string, value: string): ViolationText | null {
    const { history, node, texts } = this;
    const key = ['emitted', history.incarnation, type, name];
    const [earlier] = history.get(key);
    history.add(key, value);
    if (earlier === undefined) return history.isComplete ? this.checkJustified(type, name, value) : null;
    if (type === 'deliver') return texts.broadcast.duplicate(node, quote(name));
    return earlier === value
      ? null
      : texts.bracha.equivocation(node, type, quote(name), quote(earlier), quote(value));
  }

  private checkJustified(type: EmittedType, name: string, value: string): ViolationText | null {
    const { history, node } = this;
    const text = this.texts.bracha;
    const { f, echoQuorum } = getThresholds(this.nodes);
    const count = (counted: EmittedType, includesOwn: boolean) => {
      const senders = history.get([counted, name, value]);
      const [own = value] = history.get(['emitted', history.incarnation, counted, name]);
      return senders.size + Number(includesOwn && own === value && !senders.has(node));
    };
    const initials = history.get(['Initial', name, value]);
    const echoes = count('Echo', initials.size > 0);
    const maySendReady = echoes >= echoQuorum || count('Ready', false) > f;
    const readies = count('Ready', maySendReady);
    const subject = [node, quote(name), quote(value)] as const;
    switch (type) {
      case 'Initial':
        return initials.has(node) ? null : text.forgedInitial(...subject);
      case 'Echo':
        return initials.size > 0 || maySendReady ? null : text.earlyEcho(...subject);
      case 'Ready':
        return maySendReady ? null : text.earlyReady(...subject, echoes, echoQuorum, readies, f + 1);
      case 'deliver':
        return readies > 2 * f ? null : text.earlyDelivery(...subject, readies, 2 * f + 1);
    }
  }
}
