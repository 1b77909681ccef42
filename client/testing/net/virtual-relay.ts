import type { RelayPacketTransport } from '../../src/net/relay/ports.js';
import type { VirtualClock } from './virtual-network.js';

export type RelayedPacket = { readonly from: string; readonly to: string; readonly bytes: Uint8Array };

/** A fake of the signaling server's packet relay. */
export class VirtualRelayServer {
  readonly #clock: VirtualClock;
  readonly #handlers = new Map<string, (from: string, packet: Uint8Array) => void>();
  readonly #reconnectHandlers: (() => void)[] = [];
  readonly sent: RelayedPacket[] = [];
  latencyMs = 2;
  /**
   * Maps each incoming packet to the packets that the server delivers. Tests override it to drop, duplicate
   * or modify packets.
   */
  forward: (packet: RelayedPacket) => readonly RelayedPacket[] = (packet) => [packet];

  constructor(clock: VirtualClock) {
    this.#clock = clock;
  }

  join(self: string): RelayPacketTransport {
    return {
      self,
      send: (to, bytes) => {
        this.sent.push({ from: self, to, bytes });
        for (const packet of this.forward({ from: self, to, bytes })) this.deliver(packet);
      },
      onPacket: (handler) => this.#handlers.set(self, handler),
      onReconnect: (handler) => this.#reconnectHandlers.push(handler),
    };
  }

  /** Simulates every page reconnecting to the server, and restores normal forwarding. */
  reconnectAll(): void {
    this.forward = (packet) => [packet];
    for (const handler of this.#reconnectHandlers) handler();
  }

  deliver({ from, to, bytes }: RelayedPacket): void {
    this.#clock.after(this.latencyMs, () => this.#handlers.get(to)?.(from, bytes));
  }
}
