import {
  assert,
  type Effect,
  emptyDisk,
  type NodeId,
  type ProcessEvent,
  type SuspicionChange,
} from '../../src/core/index.js';
import { failureDetector } from '../../src/detector/detector.js';
import { incarnationDiskKey } from '../../src/detector/incarnation.js';
import type {
  Ack,
  DetectorMessage,
  MemberStatusReport,
  MemberUpdate,
  Ping,
  PingReq,
  PingReqResponse,
} from '../../src/detector/messages.js';
import { type DetectorOptions, parseDetectorOptions } from '../../src/detector/options.js';
import type { DetectorState } from '../../src/detector/state.js';

type Body =
  ProcessEvent<DetectorMessage> extends infer E
    ? E extends { now: number }
      ? Omit<E, 'now'>
      : never
    : never;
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
export class TestDetector {
  readonly state: DetectorState;
  readonly answering = new Set<NodeId>();
  readonly incarnations: { [node: NodeId]: number } = {};
  effects: Effect<DetectorMessage>[] = [];
  now = 1_000;
  readonly #timers = new Map<string, number>();
  #unanswered: Ping[] = [];

  constructor(others: readonly NodeId[], options: Partial<DetectorOptions> = {}, disk: number | null = null) {
    this.state = failureDetector.create({
      self: 'a',
      run: 'run',
      voters: ['a', ...others],
      options: parseDetectorOptions(options),
      seed: 1,
    });
    const values = disk === null ? {} : { [incarnationDiskKey]: disk };
    this.event({ type: 'start', disk: { ...emptyDisk, values } });
    for (const peer of others) this.event({ type: 'peerUp', peer });
  }

  /** Creates a detector whose first incarnation number is durable and whose peers all answer pings. */
  static createStarted(others: readonly NodeId[], options: Partial<DetectorOptions> = {}): TestDetector {
    const made = new TestDetector(others, options);
    for (const node of others) made.answering.add(node);
    made.persisted();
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

  persisted(): void {
    const { lastWrite } = this.state.incarnation;
    this.event({ type: 'persisted', write: lastWrite });
  }

  event(body: Body): void {
    this.#performEffects(failureDetector.step(this.state, { ...body, now: this.now }));
    this.#answer();
  }

  receive(from: NodeId, message: DetectorMessage): void {
    this.event({ type: 'deliver', from, message });
  }

  /** Advances the clock by `forMs`, firing timers when they are due. */
  advanceTime(forMs: number): void {
    const until = this.now + forMs;
    for (;;) {
      const [next] = [...this.#timers].filter(([, due]) => due <= until).sort(([, a], [, b]) => a - b);
      if (next === undefined) break;
      this.now = Math.max(this.now, next[1]);
      this.#timers.delete(next[0]);
      this.event({ type: 'timeout', timer: next[0] });
    }
    this.now = until;
  }

  /** Advances the clock without firing timers, as if the node were paused. */
  sleep(forMs: number): void {
    this.now += forMs;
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

  #performEffects(effects: readonly Effect<DetectorMessage>[]): void {
    for (const effect of effects) {
      this.effects.push(effect);
      if (effect.type === 'setTimer') {
        // A timer with no delay would fire forever.
        assert(effect.afterMs > 0, `the timer ${effect.timer} must have a positive delay`);
        this.#timers.set(effect.timer, this.now + effect.afterMs);
      }
      if (effect.type === 'send' && effect.message.type === 'ping' && this.answering.has(effect.to)) {
        this.#unanswered.push({ ...effect.message, onBehalfOf: effect.to });
      }
    }
  }

  #answer(): void {
    for (let next = this.#unanswered.shift(); next !== undefined; next = this.#unanswered.shift()) {
      const from = next.onBehalfOf ?? '';
      this.event({
        type: 'deliver',
        from,
        message: makeAck(next.sequence, { incarnation: this.incarnations[from] ?? 1 }),
      });
    }
  }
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
