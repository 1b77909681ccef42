import { ProcessHarness } from '../../../testing/index.js';
import {
  assert,
  type Effect,
  type NodeId,
  type ProcessEvent,
  type SuspicionChange,
} from '../../core/index.js';
import { failureDetector } from '../detector.js';
import { incarnationDiskKey } from '../incarnation.js';
import type {
  Ack,
  DetectorMessage,
  MemberStatusReport,
  MemberUpdate,
  Ping,
  PingReq,
  PingReqResponse,
} from '../messages.js';
import { type DetectorOptions, parseDetectorOptions } from '../options.js';
import type { DetectorState } from '../state.js';

type PiggybackOptions = {
  readonly incarnation?: number;
  readonly suspectedIncarnation?: number;
  readonly updates?: readonly MemberUpdate[];
};

type Typed<Type extends DetectorMessage['type']> = Extract<DetectorMessage, { readonly type: Type }>;
type Sent<Type extends DetectorMessage['type']> = { readonly to: NodeId; readonly message: Typed<Type> };

function isOf<Type extends DetectorMessage['type']>(
  message: DetectorMessage,
  type: Type,
): message is Typed<Type> {
  return message.type === type;
}

/**
 * A test harness for a single failure detector `a` with a manual clock. The nodes in `answering` acknowledge
 * pings immediately.
 */
export class TestDetector extends ProcessHarness<DetectorState, DetectorMessage> {
  readonly answering = new Set<NodeId>();
  readonly incarnations: { [node: NodeId]: number } = {};
  effects: Effect<DetectorMessage>[] = [];
  readonly #unansweredPings: { readonly to: NodeId; readonly sequence: number }[] = [];

  constructor(others: readonly NodeId[], options: Partial<DetectorOptions> = {}, incarnation?: number) {
    const values = incarnation === undefined ? {} : { [incarnationDiskKey]: incarnation };
    super(failureDetector, {
      voters: ['a', ...others],
      options: parseDetectorOptions(options),
      disk: { values },
    });
    this.boot();
    for (const peer of others) this.peerUp(peer);
  }

  /** Creates a detector whose first incarnation number is durable and whose peers all answer pings. */
  static createStarted(others: readonly NodeId[], options: Partial<DetectorOptions> = {}): TestDetector {
    const made = new TestDetector(others, options);
    for (const node of others) made.answering.add(node);
    made.flush();
    return made;
  }

  /**
   * Creates a detector that has received a long series of regular 500 ms heartbeats from each peer, the last
   * of them just now.
   */
  static createSettled(others: readonly NodeId[], options: Partial<DetectorOptions> = {}): TestDetector {
    const made = TestDetector.createStarted(others, { windowSize: 20, ...options });
    made.advanceTime(20_000);
    made.clearEffects();
    return made;
  }

  /** Advances the clock without firing timers, as if the node were paused. */
  sleep(forMs: number): void {
    this.nowMs += forMs;
  }

  /** Returns the messages of one type sent since the effects were last cleared. */
  sent<Type extends DetectorMessage['type']>(type: Type): Sent<Type>[] {
    return this.effects.flatMap((effect) => {
      if (effect.type !== 'send' || !isOf(effect.message, type)) return [];
      return [{ to: effect.to, message: effect.message }];
    });
  }

  indicated(): string[] {
    return this.effects.flatMap((effect) => {
      if (effect.type !== 'indicate') return [];
      const { type, node } = effect.output as SuspicionChange;
      return [`${type} ${node}`];
    });
  }

  /**
   * Advances the clock by `forMs` and returns a log of what the detector did, such as probing or suspecting a
   * node. Each line starts with the elapsed milliseconds.
   */
  timeline(forMs: number): string[] {
    return Array.from({ length: forMs }, (_, i) => {
      this.clearEffects();
      this.advanceTime(1);
      const asked = this.sent('pingReq').map(({ to, message }) => `asks ${to} for ${message.target}`);
      return [...asked, ...this.notes(), ...this.indicated()].map((what) => `${i + 1} ${what}`);
    }).flat();
  }

  notes(): string[] {
    return this.effects.flatMap((effect) =>
      effect.type === 'note' ? [[effect.code, ...Object.values(effect.data)].join(' ')] : [],
    );
  }

  clearEffects(): void {
    this.effects = [];
  }

  statusOf(node: NodeId): string {
    const member = this.state.members[node];
    return member === undefined ? 'unknown' : `${member.status} ${member.incarnation}`;
  }

  protected override afterStep(
    event: ProcessEvent<DetectorMessage>,
    effects: readonly Effect<DetectorMessage>[],
  ): void {
    super.afterStep(event, effects);
    assertPositiveTimers(effects);
    this.effects.push(...effects);
    for (const effect of effects) {
      if (effect.type === 'send' && effect.message.type === 'ping' && this.answering.has(effect.to))
        this.#unansweredPings.push({ to: effect.to, sequence: effect.message.sequence });
    }
    // Each acknowledgement is a step of its own, which answers the next ping in turn.
    const ping = this.#unansweredPings.shift();
    if (ping !== undefined)
      this.deliver(ping.to, makeAck(ping.sequence, { incarnation: this.incarnations[ping.to] ?? 1 }));
  }
}

/** Throws if a timer is set with no delay, because it would fire forever. */
export function assertPositiveTimers(effects: readonly Effect<DetectorMessage>[]): void {
  for (const effect of effects)
    if (effect.type === 'setTimer')
      assert(effect.afterMs > 0, `the timer ${effect.timer} has a positive delay`);
}

const initialStatus: MemberStatusReport = { status: 'alive', incarnation: 0 };

function carried({ incarnation = 1, suspectedIncarnation, updates = [] }: PiggybackOptions): {
  readonly incarnation: number;
  readonly suspectedIncarnation: number | null;
  readonly updates: readonly MemberUpdate[];
} {
  return { incarnation, suspectedIncarnation: suspectedIncarnation ?? null, updates };
}

export function makePing(
  sequence: number,
  piggyback: PiggybackOptions = {},
  onBehalfOf: NodeId | null = null,
): Ping {
  return { type: 'ping', sequence, onBehalfOf, ...carried(piggyback) };
}

export function makeAck(
  sequence: number,
  piggyback: PiggybackOptions = {},
  onBehalfOf: NodeId | null = null,
): Ack {
  return { type: 'ack', sequence, onBehalfOf, ...carried(piggyback) };
}

export function makePingReq(
  sequence: number,
  target: NodeId,
  held: MemberStatusReport = initialStatus,
  piggyback: PiggybackOptions = {},
): PingReq {
  return { type: 'pingReq', sequence, target, held, ...carried(piggyback) };
}

export function makePingReqResponse(
  sequence: number,
  target: NodeId,
  reached: boolean,
  held: MemberStatusReport = initialStatus,
  piggyback: PiggybackOptions = {},
): PingReqResponse {
  return { type: 'pingReqResponse', sequence, target, reached, held, ...carried(piggyback) };
}
