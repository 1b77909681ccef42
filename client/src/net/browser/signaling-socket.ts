import { type ClientToServerEvents, type ServerToClientEvents, signalingVersion } from '@quorate/shared/wire';
import { io, type Socket } from 'socket.io-client';
import {
  createConnectionClosedError,
  createServerUnreachableError,
  parseHandshakeRefusal,
  type SignalingError,
} from './signaling-error.js';

export type SignalingSocket = Socket<ServerToClientEvents, ClientToServerEvents>;

/** The initial and maximum reconnection delays. Jitter can add up to 50%. */
const reconnectDelayMs = 300;
export const maxReconnectDelayMs = 3000;

/**
 * Creates an unconnected socket. `url` is the server's base URL, which may have a path; the default is the
 * page's origin.
 */
export function createSocket(url: string | undefined): SignalingSocket {
  const options = {
    // WebSocket saves a round trip. Long polling is the fallback for school proxies that do not support
    // WebSocket.
    transports: ['websocket', 'polling'],
    tryAllTransports: true,
    forceNew: true,
    autoConnect: false,
    auth: { version: signalingVersion },
    timeout: 5000,
    reconnectionDelay: reconnectDelayMs,
    reconnectionDelayMax: maxReconnectDelayMs,
  };
  if (url === undefined) return io(options);
  // socket.io would interpret a path in the URL as a namespace.
  const { origin, pathname } = new URL(url);
  return io(origin, { ...options, path: `${pathname.replace(/\/$/, '')}/socket.io/` });
}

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
