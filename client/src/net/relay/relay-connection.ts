import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import type { ChannelName } from '../framing/framing.js';
import type { Connection, ConnectionEndReason, ConnectionEvents } from '../mesh/connection.js';
import type { CertificateFingerprints } from '../mesh/fingerprint.js';
import type { ConnectionSignal } from '../signaling/signals.js';
import type { Scheduler } from '../types.js';
import { PacketCipher } from './packets.js';
import type { EphemeralKeyPair, EphemeralKeyPairFactory, RelayPacketTransport } from './ports.js';
import { ReliableStream } from './stream.js';

const KEY = /^[0-9a-f]{64}$/;

export type RelayConnectionOptions = {
  readonly peer: string;
  readonly initiator: boolean;
  readonly packets: Pick<RelayPacketTransport, 'self' | 'send' | 'reportTimeout'>;
  readonly newKeyShare: EphemeralKeyPairFactory;
  readonly scheduler: Scheduler;
  readonly onDestroy: () => void;
};

type SecureSession = {
  readonly keys: CertificateFingerprints;
  readonly inbound: PacketCipher;
  readonly stream: ReliableStream;
};

/**
 * An end-to-end encrypted connection through the signaling server. The two sides exchange ephemeral X25519
 * keys and later sign them in the link's handshake. This detects a server that substitutes its own keys.
 */
export class RelayConnection implements Connection {
  readonly #options: RelayConnectionOptions;
  readonly #events: ConnectionEvents;
  #share: EphemeralKeyPair | null = null;
  #peerKey: Uint8Array | null = null;
  #session: SecureSession | null = null;
  #isReady = false;
  #isDestroyed = false;

  constructor(options: RelayConnectionOptions, events: ConnectionEvents) {
    this.#options = options;
    this.#events = events;
    options.newKeyShare((share) => {
      if (share === null) return this.#fail();
      if (this.#isDestroyed) return;
      this.#share = share;
      if (options.initiator) events.onSignal({ type: 'offer', sdp: bytesToHex(share.publicKey) });
      this.#agree();
    });
  }

  signal(signal: ConnectionSignal): void {
    if (signal.type === 'candidate' || this.#peerKey !== null) return;
    if (!KEY.test(signal.sdp)) return this.#options.scheduler.soon(() => this.#fail());
    this.#peerKey = hexToBytes(signal.sdp);
    this.#agree();
  }

  /** Handles an encrypted packet that the server attributes to the peer. */
  receive(packet: Uint8Array, onAuthentic?: () => void): void {
    if (this.#session === null) return;
    const { inbound, stream } = this.#session;
    const opened = inbound.open(packet);
    if (opened === null) return;
    if (typeof opened === 'string') return this.#events.onTampered?.(opened);
    onAuthentic?.();
    this.#becomeReady();
    if (!this.#isDestroyed) stream.receive(opened, inbound.number);
  }

  send(channel: ChannelName, message: Uint8Array<ArrayBuffer>): void {
    this.#session?.stream.send(channel, message);
  }

  bufferedBytes(channel: ChannelName): number {
    return this.#session?.stream.bufferedBytes(channel) ?? 0;
  }

  fingerprints(): CertificateFingerprints | null {
    return this.#session?.keys ?? null;
  }

  usesTurn(done: (usesTurn: boolean) => void): void {
    done(false);
  }

  destroy(): void {
    if (this.#isDestroyed) return;
    this.#isDestroyed = true;
    this.#session?.stream.close();
    this.#session = null;
    this.#options.onDestroy();
  }

  #agree(): void {
    const [share, remote] = [this.#share, this.#peerKey];
    if (share === null || remote === null) return;
    share.agree(remote, (secret) => {
      if (secret === null) return this.#fail();
      if (this.#isDestroyed) return;
      this.#session = this.#createSession(secret, { local: share.publicKey, remote });
      // The responder becomes ready on the first packet, because the initiator could not decrypt anything
      // that it sent earlier.
      if (this.#options.initiator) this.#becomeReady();
      else this.#events.onSignal({ type: 'answer', sdp: bytesToHex(share.publicKey) });
    });
  }

  #createSession(secret: Uint8Array, keys: CertificateFingerprints): SecureSession {
    const { peer, packets, scheduler } = this.#options;
    const localEnd = { id: packets.self, key: keys.local };
    const remoteEnd = { id: peer, key: keys.remote };
    const stream = new ReliableStream({
      scheduler,
      outbound: new PacketCipher(secret, localEnd, remoteEnd),
      send: (packet) => packets.send(peer, packet),
      onTimeout: (count) => packets.reportTimeout?.(peer, count),
      onMessage: (channel, message) => this.#events.onMessage(channel, message),
      onWritable: (channel) => this.#events.onWritable(channel),
      onEnd: (end) => this.#end(end),
    });
    return { keys, inbound: new PacketCipher(secret, remoteEnd, localEnd), stream };
  }

  #becomeReady(): void {
    if (this.#isReady) return;
    this.#isReady = true;
    this.#events.onReady();
  }

  #fail(): void {
    this.#end({ by: 'failure', problem: 'connection-error' });
  }

  #end(end: ConnectionEndReason): void {
    if (this.#isDestroyed) return;
    // Stop without sending `close`. The peer would take it to mean that this page has gone, and drop a link
    // that has another path.
    this.#session?.stream.stop();
    this.destroy();
    this.#events.onEnd(end);
  }
}
