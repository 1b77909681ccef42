import { KeyedTokenBuckets } from '@quorate/protocols/core';
import type { IceServer } from '@quorate/runtime/wire';
import {
  type Connection,
  type ConnectionEvents,
  createSimplePeerConnectionFactory,
  parseConnectionSignal,
  type RelayPacketTransport,
} from '../../net/index.js';
import type { NetworkCheckChannel, NetworkCheckMessage } from './messages.js';

type LinkPath = 'direct' | 'turn';
/**
 * The result of a link probe. `untried` means that the peer never answered, so the network is not at fault.
 */
export type ProbeOutcome = 'ok' | 'failed' | 'untried';

/** Timeout of one probe. A working link opens within a second or two, even through TURN over TCP. */
const probeTimeoutMs = 12_000;
/**
 * Maximum number of incoming probe connections at once. Browsers allow only a few hundred peer connections.
 */
const maxIncomingProbes = 128;

export const hasWebRtc = (): boolean => typeof RTCPeerConnection !== 'undefined';

/**
 * Returns the ICE servers needed to test one kind of connection: the TURN servers for `turn`, and the STUN
 * servers for `direct`.
 */
export function selectTurnOrStunServers(path: LinkPath, iceServers: readonly IceServer[]): IceServer[] {
  return iceServers
    .map((server) => ({
      ...server,
      urls: [server.urls].flat().filter((url) => url.startsWith('turn') === (path === 'turn')),
    }))
    .filter(({ urls }) => urls.length > 0);
}

/**
 * Probes data channels to other pages, using the same connection code as a real room, and answers their
 * probes.
 */
export class LinkProber {
  /**
   * Test connections that other pages have opened to this one, keyed by page and connection type (direct or
   * TURN).
   */
  readonly #answering = new Map<string, { readonly number: number; readonly connection: Connection }>();
  #probeCount = 0;

  constructor(
    private readonly messages: NetworkCheckChannel,
    private readonly iceServers: () => readonly IceServer[],
  ) {
    messages.on((from, number, message) => {
      if (message.kind === 'initiatorSignal' && hasWebRtc()) this.#answer(from, number, message);
    });
  }

  /**
   * Tests a direct or TURN connection to another page. A failed test is retried once, because the page may
   * just have been busy.
   */
  async probe(to: string, path: LinkPath): Promise<ProbeOutcome> {
    const first = await this.#probeOnce(to, path);
    if (first === 'ok') return first;
    const second = await this.#probeOnce(to, path);
    return second === 'untried' ? first : second;
  }

  /** Opens a connection, sends a payload and waits for its echo. */
  #probeOnce(to: string, path: LinkPath): Promise<ProbeOutcome> {
    const number = ++this.#probeCount;
    const sent = createProbePayload();
    let isAnswered = false;
    return new Promise((resolve) => {
      const end = (isOk: boolean): void => {
        clearTimeout(timer);
        stopListening();
        connection.destroy();
        resolve(isOk ? 'ok' : isAnswered ? 'failed' : 'untried');
      };
      const timer = setTimeout(() => end(false), probeTimeoutMs);
      const connection = this.#connect(to, path, true, {
        onSignal: (signal) => this.messages.send(to, number, { kind: 'initiatorSignal', path, signal }),
        onReady: () => connection.send('main', sent),
        onMessage: (_channel, back) => end(isEchoOfPayload(sent, back)),
        onEnd: () => end(false),
      });
      const stopListening = this.messages.on((from, of, message) => {
        if (from !== to || of !== number || message.kind !== 'responderSignal') return;
        isAnswered = true;
        const signal = parseConnectionSignal(message.signal);
        if (signal !== null) connection.signal(signal);
      });
    });
  }

  #answer(
    from: string,
    number: number,
    message: Extract<NetworkCheckMessage, { kind: 'initiatorSignal' }>,
  ): void {
    const signal = parseConnectionSignal(message.signal);
    if (signal === null) return;
    const key = `${from} ${message.path}`;
    if (signal.type === 'offer') this.#accept(key, from, number, message.path);
    const held = this.#answering.get(key);
    if (held?.number === number) held.connection.signal(signal);
  }

  #accept(key: string, from: string, number: number, path: LinkPath): void {
    this.#answering.get(key)?.connection.destroy();
    this.#answering.delete(key);
    if (this.#answering.size >= maxIncomingProbes) return;
    let isEchoed = false;
    const end = (): void => {
      connection.destroy();
      if (this.#answering.get(key)?.connection === connection) this.#answering.delete(key);
    };
    const connection = this.#connect(from, path, false, {
      onSignal: (signal) => this.messages.send(from, number, { kind: 'responderSignal', signal }),
      onReady: () => undefined,
      onMessage: (channel, bytes) => {
        if (isEchoed || !(bytes instanceof Uint8Array)) return end();
        isEchoed = true;
        connection.send(channel, bytes.slice());
      },
      onEnd: end,
    });
    this.#answering.set(key, { number, connection });
    setTimeout(end, probeTimeoutMs);
  }

  #connect(
    peer: string,
    path: LinkPath,
    initiator: boolean,
    events: Omit<ConnectionEvents, 'onWritable' | 'onIce'>,
  ): Connection {
    const servers = () => selectTurnOrStunServers(path, this.iceServers());
    return createSimplePeerConnectionFactory(servers, path === 'turn' ? 'relay' : 'all')(
      { peer, initiator, lowWaterBytes: { main: 0, bulk: 0 } },
      { ...events, onWritable: () => undefined, onIce: () => undefined },
    );
  }
}

/** The relay may drop packets, so the probe resends at this interval. */
const resendIntervalMs = 1_000;
const maxPackets = 10;

/**
 * Echoes relay packets back to their senders. Echoes are rate-limited per sender, so that one phone cannot
 * use up the host's relay quota.
 */
export function echoRelayPackets(port: RelayPacketTransport): void {
  const budgets = new KeyedTokenBuckets({ burst: 2 * maxPackets, perSecond: 1 });
  port.onPacket((from, packet) => {
    if (budgets.tryConsume(from, performance.now())) port.send(from, packet.slice());
  });
}

/**
 * Returns a function that tests whether a packet makes a round trip to a member through the server's relay.
 */
export function createRelayProbe(port: RelayPacketTransport): (to: string) => Promise<'ok' | 'failed'> {
  let onPacket: (from: string, packet: Uint8Array) => void = () => undefined;
  port.onPacket((from, packet) => onPacket(from, packet));
  return (to) =>
    new Promise((resolve) => {
      const sent = createProbePayload();
      let packets = 0;
      const end = (outcome: 'ok' | 'failed'): void => {
        clearInterval(timer);
        resolve(outcome);
      };
      const send = (): void => (packets++ < maxPackets ? port.send(to, sent) : end('failed'));
      const timer = setInterval(send, resendIntervalMs);
      onPacket = (from, packet) => {
        if (from === to && isEchoOfPayload(sent, packet)) end('ok');
      };
      send();
    });
}

/**
 * Returns a random payload of a link's maximum message size, because some networks pass small packets but
 * drop large ones.
 */
function createProbePayload(): Uint8Array<ArrayBuffer> {
  return crypto.getRandomValues(new Uint8Array(16 * 1024));
}

function isEchoOfPayload(sent: Uint8Array, back: unknown): boolean {
  return (
    back instanceof Uint8Array && back.length === sent.length && back.every((byte, at) => byte === sent[at])
  );
}
