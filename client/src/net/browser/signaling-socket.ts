import { type ClientToServerEvents, type ServerToClientEvents, signalingVersion } from '@quorate/shared/wire';
import { io, type Socket } from 'socket.io-client';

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
