import type { AnyProtocol, MessageDisplayInfo, NodeId } from '@quorate/protocols/core';
import type { Scheduler } from '@quorate/runtime/util';
import { decodeFrame, type Frame } from '@quorate/runtime/wire';
import type { ClusterNetwork, NetworkContext } from '../cluster/virtual-cluster.js';

/** Transit time of every message in ms. Constant, so that transcript times are easy to read. */
const transitMs = 1;
/**
 * Maximum number of messages that a script may hold back from delivery. Enough for minutes of heartbeats in
 * the largest cluster.
 */
const maxHeldMessages = 20_000;

/** Thrown when a script's step cannot be performed. The message says why and what to do instead. */
export class ImpossibleStepError extends Error {
  override readonly name = 'ImpossibleStepError';
}

/** Selects messages by kind, sender and receiver. Empty `kinds` matches any kind, and null matches any node. */
export type MessageFilter = {
  readonly kinds: readonly string[];
  readonly from: readonly NodeId[] | null;
  readonly to: readonly NodeId[] | null;
};

type HeldMessage = { readonly from: NodeId; readonly to: NodeId; readonly info: MessageDisplayInfo };
type RoutedMessage = HeldMessage & { readonly frame: Uint8Array };
type HoldRule = { readonly holds: boolean; readonly filter: MessageFilter };

/**
 * Delivers messages between a script's nodes in order, except for those that a `hold` step holds back.
 */
export class MessageRouter implements ClusterNetwork {
  private readonly scheduler: Scheduler;
  private readonly protocol: AnyProtocol;
  private readonly deliver: (from: NodeId, to: NodeId, frame: Uint8Array) => void;
  private readonly sentKinds = new Set<string>();
  /**
   * The rules from the script's `hold` and `release` steps. The newest matching rule decides whether a
   * message is held back.
   */
  private rules: HoldRule[] = [];
  private held: RoutedMessage[] = [];
  private transitCount = 0;

  constructor({ scheduler, deliver }: NetworkContext, protocol: AnyProtocol) {
    this.scheduler = scheduler;
    this.protocol = protocol;
    this.deliver = deliver;
  }

  /** Number of messages in transit, excluding held ones. */
  get inTransit(): number {
    return this.transitCount;
  }

  /** The kinds of all messages sent so far. */
  get kinds(): ReadonlySet<string> {
    return this.sentKinds;
  }

  send(from: NodeId, to: NodeId, frame: Uint8Array): void {
    const message: RoutedMessage = { from, to, info: this.describe(decodeFrame(frame)), frame };
    this.sentKinds.add(message.info.kind);
    const rule = this.rules.findLast(({ filter }) => matches(filter, message));
    if (rule?.holds !== true) return this.carry(message);
    if (this.held.length >= maxHeldMessages) {
      throw new ImpossibleStepError(
        `more than ${maxHeldMessages} messages are held: hold fewer kinds, or run for less time`,
      );
    }
    this.held.push(message);
  }

  hold(filter: MessageFilter): void {
    this.rules.push({ holds: true, filter });
  }

  /** Stops holding matching messages and sends those that were held. */
  release(filter: MessageFilter): void {
    if (filter.kinds.length === 0 && filter.from === null && filter.to === null) this.rules = [];
    else this.rules.push({ holds: false, filter });
    const messages = this.held.filter((message) => matches(filter, message));
    this.held = this.held.filter((message) => !matches(filter, message));
    for (const message of messages) this.carry(message);
  }

  /**
   * Delivers, copies or drops the matching held messages, or only the oldest if `first` is set. Throws an
   * `ImpossibleStepError` if none match.
   */
  handle(how: 'deliver' | 'copy' | 'drop', filter: MessageFilter, first: boolean): readonly HeldMessage[] {
    const fitting = this.held.filter((message) => matches(filter, message));
    const messages = first ? fitting.slice(0, 1) : fitting;
    if (messages.length === 0)
      throw new ImpossibleStepError(`no such message is held: ${this.describeHeld()}`);
    if (how !== 'copy') this.held = this.held.filter((message) => !messages.includes(message));
    if (how !== 'drop') for (const { from, to, frame } of messages) this.deliver(from, to, frame);
    return messages;
  }

  private carry({ from, to, frame }: RoutedMessage): void {
    this.transitCount += 1;
    this.scheduler.schedule(transitMs, () => {
      this.transitCount -= 1;
      this.deliver(from, to, frame);
    });
  }

  private describe(frame: Frame): MessageDisplayInfo {
    if (frame.kind === 'message')
      return this.protocol.describe(this.protocol.parseMessage(frame.body, frame.to));
    const kind = frame.kind === 'snapshotChunk' ? 'SnapshotChunk' : 'SnapshotAck';
    return { kind, epoch: 0, entries: 0, summary: {} };
  }

  private describeHeld(): string {
    const routes = new Set(this.held.map(({ from, to, info }) => `${info.kind} from ${from} to ${to}`));
    if (routes.size === 0) return 'none is held at all; write hold before the messages are sent';
    const listed = [...routes].slice(0, 12).join(', ');
    return `there are ${listed}${routes.size > 12 ? ' and others' : ''}`;
  }
}

function matches({ kinds, from, to }: MessageFilter, message: HeldMessage): boolean {
  return (
    (kinds.length === 0 || kinds.includes(message.info.kind)) &&
    (from === null || from.includes(message.from)) &&
    (to === null || to.includes(message.to))
  );
}
