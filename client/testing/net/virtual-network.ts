import { TimerQueue } from '@quorate/runtime/util';
import type { ChannelName } from '../../src/net/framing/framing.js';
import type { Connection, ConnectionEvents, ConnectionFactory } from '../../src/net/mesh/connection.js';
import type { CertificateFingerprints } from '../../src/net/mesh/fingerprint.js';
import type { ConnectionSignal } from '../../src/net/signaling/signals.js';
import type { LinkFailureReason, Scheduler, SignalingTransport } from '../../src/net/types.js';

/*
 * Virtual time, signaling and connections for the mesh tests. Nothing happens until `run` or `advance` is
 * called.
 */

/**
 * Time after which a simulated connection reports an unresponsive peer as unreachable. Real browsers do so
 * after a few seconds, and fail the connection after about 15 seconds.
 */
const unreachableAfterMs = 5_000;
const iceFailedAfterMs = 16_000;

/** The date at which virtual time starts: 1 September 2026, 09:00 UTC. */
const startDateMs = 1_788_253_200_000;

export class VirtualClock implements Scheduler {
  readonly #timers = new TimerQueue();
  #nowMs = 0;
  #turns: (() => void)[] = [];

  now(): number {
    return this.#nowMs;
  }

  dateMs(): number {
    return startDateMs + Math.floor(this.#nowMs);
  }

  after(delayMs: number, run: () => void): () => void {
    return this.#timers.add(this.#nowMs + delayMs, run);
  }

  soon(run: () => void): void {
    this.#turns.push(run);
  }

  /** Runs all pending callbacks without advancing time. */
  run(): void {
    while (this.#turns.length > 0) for (const turn of this.#turns.splice(0)) turn();
  }

  /** Advances time by `ms`. With `asleep`, timers fire only at the end, as they would in a suspended page. */
  advance(ms: number, asleep = false): void {
    this.advanceTo(this.#nowMs + ms, asleep);
  }

  /** Advances to an absolute time, which avoids the rounding errors of adding up intervals. */
  advanceTo(untilMs: number, asleep = false): void {
    if (asleep) this.#nowMs = untilMs;
    this.run();
    for (
      let dueMs = this.#timers.firstDueMs;
      dueMs !== undefined && dueMs <= untilMs;
      dueMs = this.#timers.firstDueMs
    ) {
      this.#nowMs = Math.max(this.#nowMs, dueMs);
      this.#timers.takeDue(dueMs)?.();
      this.run();
    }
    this.#nowMs = untilMs;
  }
}

export type RelayedSignal = {
  readonly from: string;
  readonly to: string;
  readonly generation: number;
  readonly data: unknown;
};

type Handler = Parameters<SignalingTransport['onSignal']>[0];
type Undelivered = Parameters<NonNullable<SignalingTransport['onUndelivered']>>[0];

/**
 * A fake signaling server that delivers each signal to the page currently registered under the recipient's
 * id.
 */
export class VirtualSignalingServer {
  readonly #clock: VirtualClock;
  readonly #handlers = new Map<string, Handler>();
  /** When true, the server is down and delivers nothing. */
  isDown = false;
  /** Members that have lost their connection to the server. */
  readonly disconnected = new Set<string>();
  /** Every signal sent so far. `undelivered` lists those that were returned to their sender. */
  readonly sent: RelayedSignal[] = [];
  readonly undelivered: RelayedSignal[] = [];
  /** Returns a signal's delay. Different delays reorder signals. */
  delayMs: (signal: RelayedSignal) => number = () => 0;
  /** Returns how many times a signal is delivered; 0 drops it. */
  copies: (signal: RelayedSignal) => number = () => 1;

  constructor(clock: VirtualClock) {
    this.#clock = clock;
  }

  /** Registers a page under this id, replacing any page that had it before. */
  join(self: string): SignalingTransport {
    let onUndelivered: Undelivered = () => undefined;
    return {
      self,
      onUndelivered: (handler) => {
        onUndelivered = handler;
      },
      send: (to, generation, data) => {
        const signal = { from: self, to, generation, data: structuredClone(data) };
        if (this.isDown || this.disconnected.has(self) || this.disconnected.has(to)) {
          this.undelivered.push(signal);
          this.#clock.soon(() => onUndelivered(to, generation, data));
          return;
        }
        this.sent.push(signal);
        for (let copy = this.copies(signal); copy > 0; copy -= 1) this.#carry(signal);
      },
      onSignal: (handler) => this.#handlers.set(self, handler),
    };
  }

  leave(self: string): void {
    this.#handlers.delete(self);
  }

  #carry(signal: RelayedSignal): void {
    const delayMs = this.delayMs(signal);
    if (delayMs <= 0) this.deliver(signal);
    else this.#clock.after(delayMs, () => this.deliver(signal));
  }

  deliver({ from, to, generation, data }: RelayedSignal): void {
    this.#clock.soon(() => this.#handlers.get(to)?.(from, generation, data));
  }
}

/**
 * A fake WebRTC network. As with real connections, the two ends find each other through their session
 * descriptions.
 */
export class VirtualNetwork {
  readonly clock: VirtualClock;
  readonly connections: VirtualConnection[] = [];
  /** When true, connections never finish setting up. */
  stuck = false;
  /** When true, sent bytes stay in the channels' buffers. */
  held = false;
  /** Returns the latency of each message. A connection still delivers messages in order. */
  latencyMs: () => number = () => 0;
  /** When true, new connections fail as if the browser's connection limit had been reached. */
  exhausted = false;
  /** When true, simulates SDP with a missing or ambiguous certificate fingerprint. */
  ambiguous = false;
  /** Returns true if packets cannot travel between the two pages. */
  isCut: (one: string, other: string) => boolean = () => false;
  /** Called when a page has created its end of a connection. */
  onOpen: (owner: string) => void = () => undefined;
  onMessage: (from: string, to: string, bytes: number) => void = () => undefined;

  constructor(clock: VirtualClock) {
    this.clock = clock;
  }

  readonly connect: ConnectionFactory = ({ initiator }, events) => this.open(initiator, events);

  /** Creates one end of a connection. `owner` is the page that it belongs to, which `isCut` needs. */
  open(initiator: boolean, events: ConnectionEvents, owner = ''): VirtualConnection {
    const connection = new VirtualConnection(this, this.connections.length, events, owner);
    this.connections.push(connection);
    this.onOpen(owner);
    if (this.exhausted) connection.fail('too-many-connections');
    else if (initiator) connection.offer();
    return connection;
  }

  get live(): readonly VirtualConnection[] {
    return this.connections.filter(({ isLive }) => isLive);
  }

  /** Stops holding messages and sends everything that is buffered. */
  release(): void {
    this.held = false;
    for (const connection of this.live) connection.drain();
  }

  failAll(problem: LinkFailureReason): void {
    for (const connection of this.live) connection.fail(problem);
  }
}

/** One end of a fake WebRTC connection. */
export class VirtualConnection implements Connection {
  readonly #network: VirtualNetwork;
  readonly #index: number;
  readonly events: ConnectionEvents;
  readonly owner: string;
  readonly #buffers: Record<ChannelName, Uint8Array<ArrayBuffer>[]> = { main: [], bulk: [] };
  #remote: VirtualConnection | null = null;
  #phase: 'live' | 'ended' | 'destroyed' = 'live';
  viaTurn = false;
  messagesSent = 0;
  /** The ICE candidates that were signaled to this end. */
  readonly candidates: unknown[] = [];
  /** The arrival time of the last message sent, used to keep delivery in order. */
  #lastDueMs = 0;

  constructor(network: VirtualNetwork, index: number, events: ConnectionEvents, owner: string) {
    this.#network = network;
    this.#index = index;
    this.events = events;
    this.owner = owner;
  }

  /** The other end, or null until the two ends have found each other. */
  get remote(): VirtualConnection | null {
    return this.#remote;
  }

  get isLive(): boolean {
    return this.#phase === 'live';
  }

  offer(): void {
    this.#later(() => this.events.onSignal({ type: 'offer', sdp: `${this.#index}` }));
  }

  signal(signal: ConnectionSignal): void {
    if (signal.type === 'candidate') this.candidates.push(signal.candidate);
    if (signal.type === 'candidate' || this.#remote !== null) return;
    const remote = this.#network.connections[Number(signal.sdp)];
    if (remote === undefined) return;
    this.#remote = remote;
    if (signal.type === 'offer') {
      this.#later(() => this.events.onSignal({ type: 'answer', sdp: `${this.#index}` }));
      return;
    }
    if (this.#network.stuck || this.#network.isCut(this.owner, remote.owner)) return;
    this.#later(() => this.events.onReady());
    remote.#later(() => remote.events.onReady());
  }

  send(channel: ChannelName, message: Uint8Array<ArrayBuffer>): void {
    if (this.#phase !== 'live') return;
    this.messagesSent += 1;
    this.#network.onMessage(this.owner, this.#remote?.owner ?? '', message.length);
    this.#buffers[channel].push(message.slice());
    if (!this.#network.held) this.drain();
  }

  bufferedBytes(channel: ChannelName): number {
    return this.#buffers[channel].reduce((sum, { length }) => sum + length, 0);
  }

  drain(): void {
    for (const channel of ['main', 'bulk'] as const) {
      const messages = this.#buffers[channel].splice(0);
      for (const message of messages) this.#carry(channel, message);
      if (messages.length > 0) this.#later(() => this.events.onWritable(channel));
    }
  }

  #carry(channel: ChannelName, message: Uint8Array<ArrayBuffer>): void {
    const { clock, latencyMs } = this.#network;
    this.#lastDueMs = Math.max(this.#lastDueMs, clock.now() + latencyMs());
    const waitMs = this.#lastDueMs - clock.now();
    if (waitMs <= 0) this.#remote?.receive(channel, message);
    else clock.after(waitMs, () => this.#remote?.receive(channel, message));
  }

  /** Delivers a message as if the other end had sent it. */
  receive(channel: ChannelName, message: unknown): void {
    this.#later(() => this.events.onMessage(channel, message));
  }

  /**
   * Returns the certificate fingerprints of this end and of the end that it is really connected to. As with
   * DTLS, a man in the middle cannot fake them.
   */
  fingerprints(): CertificateFingerprints | null {
    if (this.#remote === null || this.#network.ambiguous) return null;
    return { local: this.#fingerprint(), remote: this.#remote.#fingerprint() };
  }

  #fingerprint(): Uint8Array {
    return new Uint8Array(32).fill(this.#index);
  }

  usesTurn(done: (usesTurn: boolean | null) => void): void {
    this.#network.clock.soon(() => done(this.viaTurn));
  }

  fail(problem: LinkFailureReason): void {
    if (this.#phase === 'live') this.#timeOutRemote();
    this.#end(() => this.events.onEnd({ by: 'failure', problem }));
  }

  destroy(): void {
    const remote = this.#remote;
    if (this.#phase === 'live' && remote !== null && !this.#network.isCut(this.owner, remote.owner)) {
      remote.#later(() => remote.#end(() => remote.events.onEnd({ by: 'peer' })));
    }
    this.#phase = 'destroyed';
  }

  /** Simulates this end's machine disappearing without notice. The other end eventually times out. */
  vanish(): void {
    this.#phase = 'destroyed';
    this.#timeOutRemote();
  }

  #timeOutRemote(): void {
    const remote = this.#remote;
    if (remote === null) return;
    this.#network.clock.after(unreachableAfterMs, () => remote.#later(() => remote.events.onIce(false)));
    this.#network.clock.after(iceFailedAfterMs, () => remote.fail('ice-failed'));
  }

  #end(report: () => void): void {
    if (this.#phase !== 'live') return;
    this.#phase = 'ended';
    this.#network.clock.soon(() => {
      if (this.#phase !== 'destroyed') report();
    });
  }

  #later(run: () => void): void {
    this.#network.clock.soon(() => {
      if (this.#phase === 'live') run();
    });
  }
}
