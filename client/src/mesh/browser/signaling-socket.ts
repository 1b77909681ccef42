import { type ClientToServerEvents, type ServerToClientEvents, signalingVersion } from '@quorate/shared/wire';
import { io, type Socket } from 'socket.io-client';

export type SignalingSocket = Socket<ServerToClientEvents, ClientToServerEvents>;

/** Attempts to come back begin with the first delay and are never further apart than the last, plus half of it. */
const reconnectDelayMs = 300;
export const reconnectDelayMaxMs = 3000;

/** Creates an unconnected socket. `url` is the server's base URL, which may have a path; the default is the page's origin. */
export function createSocket(url: string | undefined): SignalingSocket {
  const options = {
    // WebSocket saves a round trip; long polling gets through where a school's proxy knows no WebSocket.
    transports: ['websocket', 'polling'],
    tryAllTransports: true,
    forceNew: true,
    autoConnect: false,
    auth: { version: signalingVersion },
    timeout: 5000,
    reconnectionDelay: reconnectDelayMs,
    reconnectionDelayMax: reconnectDelayMaxMs,
  };
  if (url === undefined) return io(options);
  // socket.io would take a path in the URL for a namespace.
  const { origin, pathname } = new URL(url);
  return io(origin, { ...options, path: `${pathname.replace(/\/$/, '')}/socket.io/` });
}
