import { NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { Listeners } from '../listeners.js';
import type { SignalingSocket } from './signaling-socket.js';

/**
 * How long a tab that is sending packets may receive nothing before it pings the server. It then waits
 * `pingTimeoutMs` for the reply.
 */
const pingAfterIdleMs = 2_000;
const pingTimeoutMs = 4_000;

/**
 * Sends and receives relay packets on the signaling socket. After a network change a dead socket looks open
 * for many seconds, which stalls relayed links. This class therefore pings a quiet server and reconnects if
 * there is no reply.
 */
export class RelaySocket {
  readonly #listeners = new Listeners<[from: string, packet: Uint8Array]>();
  #lastReceivedAtMs = 0;
  #isPinging = false;

  readonly onPacket = this.#listeners.add;

  listenTo(socket: SignalingSocket): void {
    socket.on('relay', (from, packet) => {
      this.#lastReceivedAtMs = performance.now();
      const bytes = packet instanceof ArrayBuffer ? new Uint8Array(packet) : packet;
      // Ignore malformed packets, as if the server had dropped them.
      if (v.is(NodeIdSchema, from) && bytes instanceof Uint8Array) this.#listeners.emit(from, bytes);
    });
  }

  send(socket: SignalingSocket, to: string, packet: Uint8Array): void {
    socket.emit('relay', to, packet);
    const sentAtMs = performance.now();
    if (this.#isPinging || sentAtMs - this.#lastReceivedAtMs < pingAfterIdleMs) return;
    this.#isPinging = true;
    const { engine } = socket.io;
    socket.timeout(pingTimeoutMs).emit('ping', {}, (error) => {
      this.#isPinging = false;
      if (error === null) this.#lastReceivedAtMs = performance.now();
      else if (this.#lastReceivedAtMs < sentAtMs) engine.close();
    });
  }
}
