import type { IceServer } from '@quorate/shared/wire';
import {
  type Connection,
  type ConnectionEvents,
  createSimplePeerConnectionFactory,
  parseConnectionSignal,
} from '../../net/index.js';
import type { NetworkCheckChannel, NetworkCheckMessage } from './messages.js';
import { createProbePayload, isEchoOfPayload } from './probe-payload.js';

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
