import { nextFloat, nextInt, type RandomState, type Scheduler, seedRandom } from '../../core/index.js';
import type { RunRecorder } from './recorder.js';
import type { Envelope } from './types.js';

/** The probability of each fault, per message. */
export type MessageFaultRates = { readonly drop: number; readonly duplicate: number; readonly delay: number };

const noFaults: MessageFaultRates = { drop: 0, duplicate: 0, delay: 0 };

/** The longest extra time that a delayed message or a duplicate takes. */
export const maxExtraDelayMs = 400;

type Link = { readonly random: RandomState; sentCount: number; lastArrivalMs: number };

/** The network of a `TestCluster`. Without faults, each link delivers its messages once and in order. */
export class TestNetwork<Message extends { readonly type: string }> {
  latencyMs = { min: 2, max: 15 };
  faultRates = noFaults;
  /** Decides the fate of each message between two nodes when it is sent. Scripted tests replace it. */
  route: (envelope: Envelope<Message>) => 'deliver' | 'drop' | 'hold' = () => 'deliver';
  private side: readonly string[] = [];
  private held: { readonly envelope: Envelope<Message>; readonly deliver: () => void }[] = [];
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

  heal(): void {
    if (this.side.length > 0) this.recorder.add({ kind: 'heal', timeMs: this.scheduler.nowMs });
    this.side = [];
  }

  /** Heals any partition, stops all message faults and releases the held messages. */
  clearFaults(): void {
    this.heal();
    this.faultRates = noFaults;
    this.route = () => 'deliver';
    this.release();
  }

  private transmit(envelope: Envelope<Message>, deliver: () => void): void {
    const { scheduler, recorder } = this;
    // Each link has its own generator, so that removing a fault disturbs the rest of the run little.
    const name = `${envelope.from}>${envelope.to}`;
    const link = this.links.get(name) ?? {
      random: seedRandom(recorder.spec.seed, name),
      sentCount: 0,
      lastArrivalMs: 0,
    };
    this.links.set(name, link);
    link.sentCount += 1;
    const arrivalMs = scheduler.nowMs + nextInt(link.random, this.latencyMs.min, this.latencyMs.max);
    link.lastArrivalMs = Math.max(link.lastArrivalMs, arrivalMs);
    const latencyMs = link.lastArrivalMs - scheduler.nowMs;
    const extraMs = nextInt(link.random, 10, maxExtraDelayMs);
    const sampled = this.sampleFault(nextFloat(link.random));
    const kind = sampled !== null && recorder.allows(`${name}#${link.sentCount}`) ? sampled : null;
    if (kind !== null) recorder.addFault({ kind, ...envelope });
    if (kind === null || kind === 'duplicate') scheduler.schedule(latencyMs, deliver);
    if (kind === 'delay') scheduler.schedule(latencyMs + extraMs, deliver);
    // Half of the duplicates follow the original at once, while the receiver may still be counting replies.
    if (kind === 'duplicate') scheduler.schedule(latencyMs + (extraMs % 2) * extraMs, deliver);
  }

  private sampleFault(fraction: number): keyof MessageFaultRates | null {
    const { drop, duplicate, delay } = this.faultRates;
    if (fraction < drop) return 'drop';
    if (fraction < drop + duplicate) return 'duplicate';
    return fraction < drop + duplicate + delay ? 'delay' : null;
  }
}
