import { nextFloat, nextInt, pickRandom, type RandomState, seedRandom } from '@quorate/protocols/core';
import type { Scheduler } from '@quorate/runtime/util';
import type { RunRecorder } from './recorder.js';
import type { Envelope } from './types.js';

/** The probability of each fault, per message. */
export type MessageFaultRates = { readonly drop: number; readonly duplicate: number; readonly delay: number };

const noFaults: MessageFaultRates = { drop: 0, duplicate: 0, delay: 0 };

/** The longest extra time that a delayed message or a duplicate takes. */
export const maxExtraDelayMs = 400;

type Link = { random: RandomState; sentCount: number; lastArrivalMs: number };

type Delivery<Message> = { readonly envelope: Envelope<Message>; readonly deliver: () => void };

/** Drops the matching messages that are sent before `untilMs`, or delays them until then. */
export type Blockage<Message> = {
  readonly kind: 'drop' | 'delay';
  readonly untilMs: number;
  matches(envelope: Envelope<Message>): boolean;
};

/** The network of a `TestCluster`. Without faults, each link delivers its messages once and in order. */
export class TestNetwork<Message extends { readonly type: string }> {
  latencyMs = { min: 2, max: 15 };
  faultRates = noFaults;
  /** Decides the fate of each message between two nodes when it is sent. Scripted tests replace it. */
  route: (envelope: Envelope<Message>) => 'deliver' | 'drop' | 'hold' = () => 'deliver';
  private side: readonly string[] = [];
  private held: Delivery<Message>[] = [];
  private blockages: Blockage<Message>[] = [];
  private readonly transmitted: Delivery<Message>[] = [];
  private readonly links = new Map<string, Link>();

  constructor(
    private readonly scheduler: Scheduler,
    private readonly recorder: RunRecorder,
  ) {}

  /** Sends a message, which may be dropped or duplicated. Calls `deliver` for each copy that arrives. */
  send(envelope: Envelope<Message>, deliver: () => void): void {
    const { from, to } = envelope;
    if (from === to) {
      this.scheduler.schedule(0, deliver);
      return;
    }
    if (this.side.includes(from) !== this.side.includes(to)) return;
    const fate = this.route(envelope);
    if (fate === 'deliver') return this.transmit(envelope, deliver);
    this.recorder.addFault({ kind: fate === 'drop' ? 'drop' : 'delay', ...envelope });
    if (fate === 'hold') this.held.push({ envelope, deliver });
  }

  /** Releases the held messages that match, so that they travel to their receivers. By default all match. */
  release(matches: (envelope: Envelope<Message>) => boolean = () => true): void {
    const released = this.held.filter(({ envelope }) => matches(envelope));
    this.held = this.held.filter(({ envelope }) => !matches(envelope));
    for (const { envelope, deliver } of released) this.transmit(envelope, deliver);
  }

  /** Separates these nodes from all others, replacing any earlier partition. Messages in flight still arrive. */
  partition(side: readonly string[]): void {
    this.side = side;
    this.recorder.addFault({ kind: 'partition', side });
  }

  /** Adds a blockage. Each message that it affects is a separate fault, which shrinking may remove. */
  block(blockage: Blockage<Message>): void {
    this.blockages = [...this.blockages.filter(({ untilMs }) => untilMs > this.scheduler.nowMs), blockage];
  }

  /**
   * Delivers late duplicates of consecutive messages of one type that were sent to a node at any time in the
   * run. Every type is equally likely, so that heartbeats are not chosen more often than votes.
   */
  redeliver(to: string, count: number, random: RandomState): void {
    const received = this.transmitted.filter(({ envelope }) => envelope.to === to);
    if (received.length === 0) return;
    const type = pickRandom(random, [...new Set(received.map(({ envelope }) => envelope.message.type))]);
    const candidates = received.filter(({ envelope }) => envelope.message.type === type);
    const first = nextInt(random, 0, Math.max(0, candidates.length - count));
    for (const { envelope, deliver } of candidates.slice(first, first + count)) {
      this.recorder.addFault({ kind: 'duplicate', ...envelope });
      this.scheduler.schedule(1, deliver);
    }
  }

  heal(): void {
    if (this.side.length > 0) this.recorder.add({ kind: 'heal', timeMs: this.scheduler.nowMs });
    this.side = [];
  }

  /** Heals any partition, stops all message faults and releases the held messages. */
  clearFaults(): void {
    this.heal();
    this.faultRates = noFaults;
    this.blockages = [];
    this.route = () => 'deliver';
    this.release();
  }

  private transmit(envelope: Envelope<Message>, deliver: () => void): void {
    const { scheduler, recorder } = this;
    const name = `${envelope.from}>${envelope.to}`;
    const link = this.getLink(name);
    link.sentCount += 1;
    const arrivalMs = scheduler.nowMs + nextInt(link.random, this.latencyMs.min, this.latencyMs.max);
    link.lastArrivalMs = Math.max(link.lastArrivalMs, arrivalMs);
    const latencyMs = link.lastArrivalMs - scheduler.nowMs;
    const extraMs = nextInt(link.random, 10, maxExtraDelayMs);
    const fraction = nextFloat(link.random);
    const blockage = this.blockages.find(
      ({ untilMs, matches }) => untilMs > scheduler.nowMs && matches(envelope),
    );
    const sampled = blockage?.kind ?? this.sampleFault(fraction);
    const kind = sampled !== null && recorder.allows(`${name}#${link.sentCount}`) ? sampled : null;
    if (kind !== null) recorder.addFault({ kind, ...envelope });
    if (kind !== 'drop') this.transmitted.push({ envelope, deliver });
    if (kind === null || kind === 'duplicate') scheduler.schedule(latencyMs, deliver);
    if (kind === 'delay')
      scheduler.schedule(latencyMs + (blockage ? blockage.untilMs - scheduler.nowMs : extraMs), deliver);
    // Half of the duplicates follow the original at once, while the receiver may still be counting replies.
    if (kind === 'duplicate') scheduler.schedule(latencyMs + (extraMs % 2) * extraMs, deliver);
  }

  /** Each link has its own generator, so that removing a fault disturbs the rest of the run little. */
  private getLink(name: string): Link {
    const link = this.links.get(name) ?? {
      sentCount: 0,
      lastArrivalMs: 0,
      random: seedRandom(this.recorder.spec.seed, name),
    };
    this.links.set(name, link);
    return link;
  }

  private sampleFault(fraction: number): keyof MessageFaultRates | null {
    const { drop, duplicate, delay } = this.faultRates;
    if (fraction < drop) return 'drop';
    if (fraction < drop + duplicate) return 'duplicate';
    return fraction < drop + duplicate + delay ? 'delay' : null;
  }
}
