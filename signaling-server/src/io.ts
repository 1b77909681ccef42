import type { Server as HttpServer, IncomingMessage } from 'node:http';
import {
  type ClientToServerEvents,
  type Refusal,
  type ServerToClientEvents,
  signalingLimits,
} from '@quorate/shared/wire';
import { Server, type Socket } from 'socket.io';
import type { Refusals } from './bounds/refusals.js';
import { BoundedWebSocketServer, restrictPackets } from './bounds/transport.js';
import type { ServerEvents } from './campus/servers.js';
import { refuseOrigin, refuseVersion } from './gate.js';
import type { Limits } from './limits.js';
import type { Caller } from './proxy.js';
import { malformed, oversized } from './refuse.js';

export type IoServer = Server<ClientToServerEvents, ServerToClientEvents, ServerEvents>;

/**
 * Number of connections accepted beyond the limit so that their clients can receive a `too-many-connections`
 * error. Further connections are rejected at the transport level.
 */
const connectionsSpare = 32;

type Door = {
  readonly limits: Limits;
  readonly origins: readonly string[];
  readonly refusals: Refusals;
  readonly callerOf: (request: IncomingMessage) => Caller;
  /**
   * Whether the server runs behind a load balancer, which needs a cookie to keep a long-polling session on
   * one server.
   */
  readonly isBalanced: boolean;
};

/**
 * Creates the socket.io server, which checks each client's origin and protocol version and enforces the
 * connection limit.
 */
export function createIo(
  http: HttpServer,
  { limits, origins, refusals, callerOf, isBalanced }: Door,
): IoServer {
  const io: IoServer = new Server(http, {
    serveClient: false,
    wsEngine: BoundedWebSocketServer,
    maxHttpBufferSize: signalingLimits.packetBytesMax,
    connectTimeout: 10_000,
    pingInterval: 10_000,
    pingTimeout: 8_000,
    // The load balancer reads this cookie for session affinity (deploy/haproxy.cfg).
    cookie: isBalanced,
    ...(origins.length > 0 ? { cors: { origin: [...origins] } } : {}),
    allowRequest: (request, decide) => {
      // Node goes on parsing pipelined requests after their connection was destroyed.
      if (request.socket.destroyed) return decide('The connection is closed.', false);
      const { address, host } = callerOf(request);
      const reason =
        refuseOrigin(originOf(request), host, origins) ??
        refuseCrowd(io.engine.clientsCount, limits.connectionsMax + connectionsSpare);
      if (reason) refusals.note(address, reason);
      decide(reason?.message, reason === undefined);
    },
  });
  io.engine.on('connection', (connection: Socket['conn']) => {
    const { address } = callerOf(connection.request);
    restrictPackets(connection, () => refusals.note(address, malformed));
  });
  const begun = new WeakSet<object>();
  io.use((socket, next) => {
    // The limits apply per connection, but socket.io allows any number of sockets on one connection.
    if (begun.has(socket.conn)) return void socket.conn.close(true);
    begun.add(socket.conn);
    const refusal =
      refuseVersion(socket.handshake.auth) ?? refuseCrowd(io.engine.clientsCount, limits.connectionsMax);
    if (!refusal) return next();
    refusals.note(callerOf(socket.request).address, { code: refusal.code, message: refusal.message });
    next(Object.assign(new Error(refusal.message), { data: refusal }));
  });
  // With long polling, the 413 status is the only sign of an oversized packet.
  http.on('request', (request, response) => {
    response.once('finish', () => {
      if (response.statusCode === 413) refusals.note(callerOf(request).address, oversized);
    });
  });
  return io;
}

/**
 * Returns the request's origin, or `null` (the opaque origin) for JSONP requests. engine.io still supports
 * JSONP (`j`), which would let any page read a session id without sending an Origin header.
 */
function originOf({ url = '', headers }: IncomingMessage): string | undefined {
  return new URLSearchParams(url.slice(url.indexOf('?') + 1)).has('j') ? 'null' : headers.origin;
}

function refuseCrowd(count: number, connectionsMax: number): Refusal | undefined {
  if (count <= connectionsMax) return undefined;
  const message = 'This server has reached its connection limit. Try again later.';
  return { code: 'too-many-connections', message, retryAfterMs: 10_000 };
}
