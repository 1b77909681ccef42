import { type ClientToServerEvents, NodeIdSchema, type ServerToClientEvents } from '@quorate/runtime/wire';
import type { Socket } from 'socket.io-client';
import * as v from 'valibot';
import { Listeners } from '../mesh/listeners.js';
import {
  createConnectionClosedError,
  createServerUnreachableError,
  parseHandshakeRefusal,
  type SignalingError,
} from './signaling-error.js';

export type SignalingSocket = Socket<ServerToClientEvents, ClientToServerEvents>;

/**
 * Resolves once the server has accepted the socket's connection. Rejects with a `SignalingError` if the server
 * refuses it, if `closed` is aborted, or after `timeoutMs`, in which case it first calls `onTimeout`.
 */
export function waitForConnection(
  socket: SignalingSocket,
  timeoutMs: number,
  closed: AbortSignal,
  onTimeout: () => void,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const finish = (error?: SignalingError) => {
      clearTimeout(timer);
      socket.off('connect', onConnect).off('connect_error', onConnectError);
      closed.removeEventListener('abort', onClosed);
      if (error) reject(error);
      else resolve();
    };
    const onConnect = () => finish();
    const onClosed = () => finish(createConnectionClosedError());
    const onConnectError = (error: Error) => {
      // Any error other than a refusal is a network error, and the network may recover before the timeout.
      const refusal = parseHandshakeRefusal(error);
      if (refusal) finish(refusal);
    };
    const timer = setTimeout(() => {
      onTimeout();
      finish(createServerUnreachableError());
    }, timeoutMs);
    socket.on('connect', onConnect).on('connect_error', onConnectError);
    closed.addEventListener('abort', onClosed);
  });
}

/**
 * If a tab is sending packets but receives nothing for this long, it pings the server to check the
 * connection.
 */
const pingAfterIdleMs = 2_000;
const pingTimeoutMs = 4_000;

/**
 * Exchanges packets with other tabs through the signaling server's socket. It pings the server when nothing
 * arrives, and reconnects if there is no reply. Otherwise a socket broken by a network change would look open
 * for many seconds.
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
