import {
  type ChannelName,
  type FrameLane,
  FrameReader,
  getChannelForPriorityClass,
  type LinkViolationCode,
  MAX_FRAME_BYTES,
  MAX_MESSAGE_BYTES,
  type MessageWriter,
  PeerProtocolViolation,
  SendQueue,
  type WirePriorityClass,
} from '../framing/index.js';
import type { ConnectionSignal } from '../signaling/signals.js';
import type {
  AuthFailureReason,
  LinkDownReason,
  LinkFailureReason,
  PacketTamperingKind,
  SendOutcome,
} from '../types.js';
import type { Connection, ConnectionEndReason } from './connection.js';
import { Handshake, type HandshakeMessage } from './handshake.js';
import { decodeLinkMessage, encodeLinkMessage, type LinkMessage } from './link-messages.js';
import type { PeerConnectorDependencies } from './peer-context.js';

/**
 * Sending on a data channel pauses while this many bytes are buffered. The limits are low so that urgent
 * frames do not wait behind much data. The low-priority `bulk` channel buffers only one message, because it
 * shares its congestion window with `main`.
 */
const HIGH_WATER_BYTES: Readonly<Record<ChannelName, number>> = { main: 256 * 1024, bulk: 1 };
const LOW_WATER_BYTES: Readonly<Record<ChannelName, number>> = { main: 128 * 1024, bulk: 0 };
const SILENT_AFTER_MS = 4_000;
/**
 * A link sends a ping after receiving nothing for this long. Any incoming message also shows that the peer is
 * alive.
 */
const PING_AFTER_MS = 1_000;
const RESPONSIVE_WITHIN_MS = 3_000;
/** Maximum interval between round-trip time measurements. */
const MEASURE_EVERY_MS = 10_000;
/** How long to wait for a pong before sending another ping. */
const PING_TIMEOUT_MS = 10_000;
const STATS_EVERY_MS = 10_000;
const MAX_VIOLATIONS = 10;
const VIOLATION_WINDOW_MS = 10_000;
/**
 * The handshake timeout, measured from when the channels open. Without WebCrypto, signing and verifying can
 * take several seconds when forty tabs connect at once.
 */
const PROOF_TIMEOUT_MS = 10_000;
/**
 * How long a connection stays open so that its `goodbye` message can be sent. The peer closes as soon as it
 * receives that message.
 */
const GOODBYE_LINGER_MS = 1_000;
const SMOOTHING = 0.5;

export type LinkEndReason = { readonly reason: LinkDownReason; readonly problem: LinkFailureReason | null };

export type LinkEvents = {
  onSignal(signal: ConnectionSignal): void;
  /** Called once both sides are ready and authenticated. */
  onUp(): void;
  onFrame(lane: FrameLane, frame: Uint8Array<ArrayBuffer>): void;
  onChange(): void;
  /** Called when the peer announces whether it still needs this link. */
  onPeerWants(wanted: boolean): void;
  onViolation(violation: PeerProtocolViolation): void;
  onViolationReported(code: LinkViolationCode): void;
  onTampered(tampering: PacketTamperingKind): void;
  /** Called once when the link ends, unless this side ended it. */
  onEnd(end: LinkEndReason): void;
};

export type LinkOptions = Pick<
  PeerConnectorDependencies,
  'self' | 'identity' | 'connect' | 'scheduler' | 'writer'
> & {
  readonly peer: string;
  readonly initiator: boolean;
  /**
   * Returns whether this tab still needs the link. The result is sent to the peer when the handshake
   * succeeds.
   */
  readonly wanted: () => boolean;
};

type Phase = 'opening' | 'up' | 'ended';

type ChannelState = { readonly reader: FrameReader; readonly queue: SendQueue };

/**
 * A single connection to a peer; reconnecting creates a new `Link`. It authenticates both sides and then
 * handles frames, pings, silence detection, protocol violations and shutdown. Until the peer is
 * authenticated, its frames are not delivered and its pings are not answered.
 */
export class Link {
  readonly #options: LinkOptions;
  readonly #events: LinkEvents;
  readonly #connection: Connection;
  readonly #channels: Readonly<Record<ChannelName, ChannelState>>;
  readonly #handshake: Handshake;
  #cancelDeadline = (): void => undefined;
  #phase: Phase = 'opening';
  #flushing = false;
  /** True once the data channels are open. From then on the link enforces its own handshake timeout. */
  isOpen = false;
  #isOtherVersion = false;
  /**
   * The peer's `hello` message, which accepts this side's identity proof. It is stored because it may arrive
   * before the peer's own proof has been verified.
   */
  #hello: { readonly wanted: boolean } | null = null;
  #lastReceivedAtMs: number;
  #silent = false;
  #usesTurn = false;
  #statsAtMs = Number.NEGATIVE_INFINITY;
  #ping: { readonly token: number; readonly sentAtMs: number } | null = null;
  #pings = 0;
  #measuredAtMs = Number.NEGATIVE_INFINITY;
  #violationsAtMs: number[] = [];
  roundTripMs: number | null = null;

  constructor(options: LinkOptions, events: LinkEvents) {
    this.#options = options;
    this.#events = events;
    this.#channels = {
      main: channelState('main', options.writer),
      bulk: channelState('bulk', options.writer),
    };
    this.#lastReceivedAtMs = options.scheduler.now();
    this.#handshake = new Handshake({
      ...options,
      send: (message) => this.#queueLinkMessage(message),
      onProven: () => this.#onProven(),
      onFailed: (problem, notifyPeer) => this.#onAuthFailed(problem, notifyPeer),
    });
    this.#connection = options.connect(
      { peer: options.peer, initiator: options.initiator, lowWaterBytes: LOW_WATER_BYTES },
      {
        onSignal: (signal) => {
          if (this.#phase !== 'ended') events.onSignal(signal);
        },
        onReady: () => this.#onReady(),
        onMessage: (channel, message) => this.#onMessage(channel, message),
        onWritable: () => this.#flush(),
        onIce: (reachable) => this.#onIce(reachable),
        onTampered: (tampering) => events.onTampered(tampering),
        onEnd: (end) => this.#onConnectionEnd(end),
      },
    );
  }

  get isUp(): boolean {
    return this.#phase === 'up';
  }

  get state(): 'connecting' | 'direct' | 'turn' | 'silent' {
    if (this.#phase !== 'up') return 'connecting';
    if (this.#silent) return 'silent';
    return this.#usesTurn ? 'turn' : 'direct';
  }

  /** True if the link is up and has received something from the peer recently. */
  get isResponsive(): boolean {
    const idleMs = this.#options.scheduler.now() - this.#lastReceivedAtMs;
    return this.#phase === 'up' && !this.#silent && idleMs <= RESPONSIVE_WITHIN_MS;
  }

  signal(signal: ConnectionSignal): void {
    if (this.#phase !== 'ended') this.#connection.signal(signal);
  }

  send(lane: FrameLane, frame: Uint8Array): SendOutcome {
    if (frame.length > MAX_FRAME_BYTES) return 'too-large';
    if (this.#phase !== 'up') return 'no-link';
    if (!this.#push(lane, frame)) return 'overflow';
    return this.#isBackedUp(getChannelForPriorityClass(lane)) ? 'queued' : 'sent';
  }

  openChannel(id: number): RTCDataChannel | null {
    return this.#phase === 'up' ? (this.#connection.openChannel?.(id) ?? null) : null;
  }

  /** Tells the peer whether this tab still needs the link. A link that neither side needs is closed. */
  sendWanted(wanted: boolean): void {
    // Before authentication, the upcoming `hello` carries this flag instead.
    if (this.#handshake.isProven) this.#queueLinkMessage({ type: 'wanted', wanted });
  }

  /**
   * Tells the peer that it violated the protocol. Used for violations found outside this link, such as in a
   * signaling message.
   */
  reportViolation(code: LinkViolationCode): void {
    this.#queueLinkMessage({ type: 'violation', code });
  }

  /**
   * Runs periodic maintenance, about once a second. `wasSuspended` means that this page was not running, so
   * the peer's silence is not counted.
   */
  tick(wasSuspended: boolean): void {
    if (this.#phase !== 'up') return;
    const now = this.#options.scheduler.now();
    if (wasSuspended) this.#lastReceivedAtMs = now;
    if (now - this.#lastReceivedAtMs > SILENT_AFTER_MS) this.#setSilent(true);
    const isDue =
      now - this.#lastReceivedAtMs >= PING_AFTER_MS || now - this.#measuredAtMs >= MEASURE_EVERY_MS;
    if (isDue && (this.#ping === null || now - this.#ping.sentAtMs > PING_TIMEOUT_MS)) {
      this.#pings = (this.#pings + 1) >>> 0;
      this.#ping = { token: this.#pings, sentAtMs: now };
      this.#queueLinkMessage({ type: 'ping', token: this.#pings });
    }
    if (now - this.#statsAtMs > STATS_EVERY_MS) this.#readStats(now);
    this.#flush();
  }

  /**
   * Ends the link from this side without emitting further events. Pass `linger = false` if the page is
   * unloading and cannot wait.
   */
  end(reason: LinkDownReason, linger = true): void {
    if (this.#phase === 'ended') return;
    this.#close();
    if (this.isOpen) this.#sendImmediately({ type: 'goodbye', reason });
    this.#closeConnection(linger);
  }

  /** Sends a message directly, bypassing the queue, because the message that ends a link must not wait. */
  #sendImmediately(message: LinkMessage): void {
    const { writer } = this.#options;
    writer.put('link', encodeLinkMessage(message), 0);
    this.#connection.send('main', writer.takeMessage());
  }

  #closeConnection(linger: boolean): void {
    const { scheduler } = this.#options;
    if (linger && this.isOpen) scheduler.after(GOODBYE_LINGER_MS, () => this.#connection.destroy());
    else this.#connection.destroy();
  }

  /** Ends the link without notifying the peer. */
  destroy(): void {
    this.#close();
    this.#connection.destroy();
  }

  #close(): void {
    this.#phase = 'ended';
    this.#cancelDeadline();
    this.#handshake.end();
  }

  #onReady(): void {
    if (this.#phase === 'ended') return;
    this.isOpen = true;
    // The version mismatch was detected before the channels opened, so the peer can only be notified now.
    if (this.#isOtherVersion) return this.#abort('other-version');
    const fail = (): void => this.#abort('proof-timeout');
    this.#cancelDeadline = this.#options.scheduler.after(PROOF_TIMEOUT_MS, fail);
    this.#handshake.begin(this.#connection.fingerprints());
  }

  #onProven(): void {
    this.#queueLinkMessage({ type: 'hello', wanted: this.#options.wanted() });
    if (this.#hello !== null) this.#onHello(this.#hello.wanted);
  }

  #onHello(wanted: boolean): void {
    this.#hello = { wanted };
    if (!this.#handshake.isProven) return;
    this.#events.onPeerWants(wanted);
    this.#markUp();
  }

  #onAuthFailed(problem: AuthFailureReason, notifyPeer: boolean): void {
    this.#abort(
      problem,
      notifyPeer ? { type: 'proofRejected', problem } : { type: 'goodbye', reason: 'lost' },
    );
  }

  /**
   * Aborts a link during its handshake. Queued messages are sent before `finalMessage`, so that the peer
   * still receives this side's identity proof.
   */
  #abort(problem: LinkFailureReason, finalMessage: LinkMessage = { type: 'goodbye', reason: 'lost' }): void {
    if (this.#phase !== 'opening') return;
    this.#flush();
    this.#close();
    if (this.isOpen) this.#sendImmediately(finalMessage);
    this.#closeConnection(true);
    this.#events.onEnd({ reason: 'lost', problem });
  }

  #markUp(): void {
    if (this.#phase !== 'opening') return;
    this.#phase = 'up';
    this.#cancelDeadline();
    this.#events.onUp();
    this.tick(false);
  }

  #onMessage(channel: ChannelName, message: unknown): void {
    if (this.#phase === 'ended') return;
    this.#lastReceivedAtMs = this.#options.scheduler.now();
    this.#setSilent(false);
    const violation = this.#channels[channel].reader.read(message, (lane, frame) =>
      this.#onFrame(lane, frame),
    );
    if (violation !== null) this.handleViolation(violation);
  }

  #onFrame(lane: WirePriorityClass, frame: Uint8Array<ArrayBuffer>): void {
    if (this.#phase === 'ended') return;
    if (lane === 'link') {
      const message = decodeLinkMessage(frame);
      if (message instanceof PeerProtocolViolation) this.handleViolation(message);
      else this.#onLinkMessage(message);
      return;
    }
    if (!this.#handshake.isProven) {
      this.handleViolation(
        new PeerProtocolViolation('out-of-sequence', 'received a frame before sending hello'),
      );
      return;
    }
    // A frame on the bulk channel can overtake `hello`, which the peer must already have sent.
    this.#markUp();
    this.#events.onFrame(lane, frame);
  }

  #onLinkMessage(message: LinkMessage): void {
    switch (message.type) {
      case 'identity':
      case 'proof':
      case 'proofRejected':
        return this.#onHandshake(message);
      case 'hello':
        return this.#onHello(message.wanted);
      case 'goodbye':
        return this.#onGoodbye(message.reason);
      case 'violation':
        return this.#events.onViolationReported(message.code);
      default:
        if (this.#handshake.isProven) return this.#onProvenMessage(message);
        // The peer has authenticated this side and is updating its `hello` while its own proof is still being
        // verified here.
        if (message.type === 'wanted' && this.#hello !== null) return this.#onHello(message.wanted);
        this.handleViolation(
          new PeerProtocolViolation('out-of-sequence', `received ${message.type} before the proof`),
        );
    }
  }

  #onGoodbye(reason: LinkDownReason): void {
    // The peer abandoned an open link that was not up yet, which means that its handshake timed out. This
    // side's would have timed out shortly.
    const problem = reason === 'lost' && this.#phase === 'opening' && this.isOpen ? 'proof-timeout' : null;
    this.#finish({ reason, problem });
  }

  #onHandshake(message: HandshakeMessage): void {
    const violation =
      this.#phase === 'up'
        ? new PeerProtocolViolation(
            'out-of-sequence',
            `received ${message.type} on a link that is already up`,
          )
        : this.#handshake.handleMessage(message);
    if (violation !== null) this.handleViolation(violation);
  }

  #onProvenMessage(message: Extract<LinkMessage, { type: 'wanted' | 'ping' | 'pong' }>): void {
    switch (message.type) {
      case 'wanted':
        this.#events.onPeerWants(message.wanted);
        return;
      case 'ping':
        this.#queueLinkMessage({ type: 'pong', token: message.token });
        return;
      case 'pong':
        this.#onPong(message.token);
    }
  }

  #onPong(token: number): void {
    if (this.#ping?.token !== token) return;
    const measured = this.#options.scheduler.now() - this.#ping.sentAtMs;
    this.#ping = null;
    this.#measuredAtMs = this.#options.scheduler.now();
    const before = this.roundTripMs ?? measured;
    this.roundTripMs = before + SMOOTHING * (measured - before);
    this.#events.onChange();
  }

  #onIce(reachable: boolean): void {
    // No action is needed when ICE recovers: the next incoming message clears the silent state.
    if (this.#phase === 'up' && !reachable) this.#setSilent(true);
  }

  #setSilent(silent: boolean): void {
    if (silent === this.#silent) return;
    this.#silent = silent;
    if (this.#phase === 'up') this.#events.onChange();
  }

  /**
   * Handles a protocol violation by the peer: notifies the peer, and ends the link if violations are too
   * frequent.
   */
  handleViolation(violation: PeerProtocolViolation): void {
    if (this.#phase === 'ended') return;
    const now = this.#options.scheduler.now();
    this.#violationsAtMs = [...this.#violationsAtMs, now].filter((atMs) => now - atMs < VIOLATION_WINDOW_MS);
    this.#queueLinkMessage({ type: 'violation', code: violation.code });
    this.#events.onViolation(violation);
    // Pages with different link versions cannot verify each other's proofs, so they cannot be linked.
    if (violation.code === 'wrong-version' && !this.#handshake.isProven) this.#isOtherVersion = true;
    if (this.#isOtherVersion && this.isOpen) return this.#abort('other-version');
    if (this.#violationsAtMs.length < MAX_VIOLATIONS) return;
    this.end('lost');
    this.#events.onEnd({ reason: 'lost', problem: 'too-many-violations' });
  }

  #onConnectionEnd(end: ConnectionEndReason): void {
    // A page that closes a link deliberately sends `goodbye` first, so a close without one means that the
    // page is gone.
    if (end.by === 'peer') this.#finish({ reason: 'crashed', problem: null });
    else this.#finish({ reason: 'lost', problem: end.problem });
  }

  #finish({ reason, problem }: LinkEndReason): void {
    const ended = this.#phase === 'ended';
    // The peer rejected the local proof and closed the connection before this side found the cause.
    const isRefused = this.#handshake.isRefused;
    this.destroy();
    if (!ended) this.#events.onEnd({ reason, problem: isRefused ? 'proof-refused' : problem });
  }

  #queueLinkMessage(message: LinkMessage): void {
    // If a peer triggers more replies than the lane can hold, the excess replies are dropped.
    this.#push('link', encodeLinkMessage(message));
  }

  #push(lane: WirePriorityClass, frame: Uint8Array): boolean {
    if (!this.#channels[getChannelForPriorityClass(lane)].queue.push(lane, frame)) return false;
    if (!this.#flushing) {
      this.#flushing = true;
      this.#options.scheduler.soon(() => {
        this.#flushing = false;
        this.#flush();
      });
    }
    return true;
  }

  /**
   * Returns true if the channel is so full that a newly queued frame will not be sent at the end of this
   * event loop turn.
   */
  #isBackedUp(channel: ChannelName): boolean {
    const { main, bulk } = this.#channels;
    const mainBytes = main.queue.bytes + this.#connection.bufferedBytes('main');
    if (mainBytes > HIGH_WATER_BYTES.main) return true;
    return (
      channel === 'bulk' && bulk.queue.bytes + this.#connection.bufferedBytes('bulk') > MAX_MESSAGE_BYTES
    );
  }

  /**
   * Writes queued messages to the data channels until their buffers are full. `onWritable` resumes the work
   * later. Low-priority (`bulk`) data is written only when nothing more urgent is queued.
   */
  #flush(): void {
    if (this.#phase === 'ended' || !this.isOpen) return;
    this.#fill('main');
    if (this.#channels.main.queue.isEmpty) this.#fill('bulk');
  }

  #fill(channel: ChannelName): void {
    const { queue } = this.#channels[channel];
    while (this.#connection.bufferedBytes(channel) < HIGH_WATER_BYTES[channel]) {
      const message = queue.next();
      if (message === null) return;
      this.#connection.send(channel, message);
    }
  }

  #readStats(now: number): void {
    this.#statsAtMs = now;
    const update = (usesTurn: boolean | null): void => {
      if (usesTurn === null || usesTurn === this.#usesTurn || this.#phase !== 'up') return;
      this.#usesTurn = usesTurn;
      this.#events.onChange();
    };
    this.#connection.usesTurn(update);
  }
}

function channelState(channel: ChannelName, writer: MessageWriter): ChannelState {
  return { reader: new FrameReader(channel), queue: new SendQueue(channel, writer) };
}
