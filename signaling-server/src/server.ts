import { createServer, type Server as HttpServer } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import type { AddressInfo, Socket as NetSocket } from 'node:net';
import type { IceServer } from '@quorate/shared/wire';
import { type Logger, pino } from 'pino';
import { LanAddresses, localAddress, type Place, reachableHost } from './addresses.js';
import { Backlog } from './bounds/backlog.js';
import { throttledErrorLog } from './bounds/error-log.js';
import { limitHttpConnections } from './bounds/http-connections.js';
import { Refusals } from './bounds/refusals.js';
import { Relay } from './bounds/relay.js';
import { alone, type Campus } from './campus/notes.js';
import { connectRedis } from './campus/redis.js';
import { Servers } from './campus/servers.js';
import { Desk } from './connection.js';
import { refuseOrigin } from './gate.js';
import { createHttpHandler } from './http.js';
import { type Certificate, namesOf } from './https/certificate.js';
import { Ice } from './ice/ice.js';
import { createStunServer, type StunServer } from './ice/stun.js';
import type { Turn } from './ice/turn.js';
import { createIo, type IoServer } from './io.js';
import { defaultLimits, type Limits } from './limits.js';
import { Lobby } from './lobby.js';
import { metricsOf } from './metrics.js';
import { type Network, readNetwork } from './network.js';
import { Post } from './post.js';
import { trustProxies } from './proxy.js';
import { Rooms } from './rooms/rooms.js';

export type SignalingServerOptions = {
  /** 0 takes any free port. Default 3000. */
  readonly port?: number;
  /** Default 0.0.0.0: every IPv4 address of this machine. */
  readonly host?: string;
  readonly iceServers?: readonly IceServer[];
  /** Members get credentials for it. */
  readonly turn?: Turn | undefined;
  /** The UDP port at which this server answers STUN. Default: the number of `port`, or any free one, which is logged, where that is taken. */
  readonly stunPort?: number | 'off' | undefined;
  /** Whether it passes on the packets of tabs that can't reach each other. Default true. */
  readonly relay?: boolean;
  /** The URL of a Redis: all servers that have it share their rooms. */
  readonly redis?: string | undefined;
  /** Addresses or networks of proxies whose X-Forwarded-For and X-Forwarded-Host are believed. */
  readonly trustedProxies?: readonly string[];
  /** Origins of pages that may connect although another server has sent them, as `https://host[:port]`. */
  readonly origins?: readonly string[];
  /** Makes it speak HTTPS. */
  readonly certificate?: Certificate | undefined;
  /** The built client. */
  readonly staticDir?: string;
  readonly limits?: Partial<Limits>;
  /** Called when the best of `lanAddresses()` has changed, as after a change of Wi-Fi. */
  readonly onAddressChange?: () => void;
  /** Replaces the system's network configuration in tests. */
  readonly readNetwork?: () => Promise<Network>;
  /** Default: silent. */
  readonly logger?: Logger;
};

export type SignalingServer = {
  readonly port: number;
  /** For this machine's own browser: http://localhost:PORT unless bound to one address, or certified by a name. */
  readonly url: string;
  /** For other machines, likeliest first. */
  readonly lanAddresses: () => string[];
  /** From now on /readyz fails, so that a load balancer sends newcomers elsewhere; all else goes on. */
  readonly drain: () => void;
  /** Ends every connection and frees the port. */
  readonly close: () => Promise<void>;
};

/** Peers that do not answer a close are cut off after this long. */
const closeGraceMs = 250;
/** A request that neither sends nor reads for so long is ended. A long poll is answered by a ping well before. */
const idleMs = 60_000;

function listen(http: HttpServer, port: number, host: string): Promise<number> {
  return new Promise((resolve, reject) => {
    http.once('error', reject);
    // When another server dies, thousands knock at once; Node's own queue holds 511.
    http.listen({ port, host, backlog: 4096 }, () => {
      http.off('error', reject);
      // Listening on TCP, address() is neither null nor the name of a pipe.
      resolve((http.address() as AddressInfo).port);
    });
  });
}

/** Rejects where the port was asked for and is taken; pages are told the port, so that any other does as well. */
async function listenForStun(
  { stunPort, port = 3000 }: SignalingServerOptions,
  host: string,
  log: Logger,
): Promise<StunServer | null> {
  if (stunPort === 'off') return null;
  const onError = throttledErrorLog(log, 'could not answer a STUN request');
  if (stunPort !== undefined) return createStunServer(stunPort, host, onError);
  return createStunServer(port, host, onError).catch(() => createStunServer(0, host, onError));
}

/** io.close() waits for every peer's closing handshake; one that has frozen would hold it for half a minute. */
function createClose(io: IoServer, http: HttpServer, first: () => void): () => Promise<void> {
  const sockets = new Set<NetSocket>();
  http.on('connection', (socket) => {
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
  });
  let closing: Promise<void> | undefined;
  const close = async () => {
    first();
    const cutOff = setTimeout(() => {
      for (const socket of sockets) socket.destroy();
    }, closeGraceMs);
    const closed = io.close();
    http.closeIdleConnections();
    await closed;
    clearTimeout(cutOff);
  };
  return () => {
    closing ??= close();
    return closing;
  };
}

/**
 * Starts the rendezvous: rooms, relay of signals, the built client, health. Rejects with the system's error (`code`
 * EADDRINUSE, EACCES, EADDRNOTAVAIL...) if it can't listen.
 */
export async function createSignalingServer(options: SignalingServerOptions = {}): Promise<SignalingServer> {
  const {
    host = '0.0.0.0',
    iceServers = [],
    relay = true,
    origins = [],
    staticDir,
    certificate,
    redis,
  } = options;
  const log = options.logger ?? pino({ level: 'silent' });
  const limits: Limits = { ...defaultLimits, ...options.limits };
  let isStopping = false;
  let port = options.port ?? 3000;
  const stun = await listenForStun(options, host, log);
  const names = certificate ? namesOf(certificate) : [];
  const place = (): Place => ({ scheme: certificate ? 'https' : 'http', host, port, names });
  const addresses = new LanAddresses(place, options.readNetwork ?? readNetwork, log, () => {
    ice.refreshAll();
    options.onAddressChange?.();
  });
  const stunUrlFor = (pageHost: string | undefined): string | null => {
    const stunHost = reachableHost(pageHost, addresses.list());
    return stun === null || stunHost === null ? null : `stun:${stunHost}:${stun.port}`;
  };
  const ice = new Ice(iceServers, stunUrlFor, options.turn, limits.turnCredentialsLifeMs);
  const callerOf = trustProxies(options.trustedProxies ?? []);
  const refusals = new Refusals(limits, log);
  const rooms = new Rooms(limits);
  let campus: Campus = alone;

  const answer = createHttpHandler({
    staticDir,
    relay,
    lanAddresses: (request) => (callerOf(request).isProxied ? [] : addresses.visibleTo(request)),
    refusePage: (request) => refuseOrigin(request.headers.origin, callerOf(request).host, origins)?.message,
    readiness: () => (isStopping ? 'stopping' : campus.isCutOff ? 'no Redis' : 'ready'),
    metrics: () => metricsOf({ io, rooms, campus, lobby, post, backlog, refusals }),
    onError: throttledErrorLog(log, 'could not answer an HTTP request'),
  });
  const http = certificate ? createHttpsServer(certificate, answer) : createServer(answer);
  http.timeout = idleMs;
  const io = createIo(http, { limits, origins, refusals, callerOf, isBalanced: redis !== undefined });
  limitHttpConnections(http, io.path(), limits);
  const close = createClose(io, http, () => {
    // Nobody is told on the way out that this server's tabs have left: they are about to come back.
    rooms.clear();
    campus.close();
    stun?.close();
    addresses.stop();
  });
  const closeAndThrow = async (error: unknown): Promise<never> => {
    await close();
    throw error;
  };
  if (redis !== undefined) {
    const link = await connectRedis(io, redis, log).catch(closeAndThrow);
    campus = new Servers(io, link, rooms, (mail, server) => post.receive(mail, server), log);
  }
  const lobby = new Lobby(rooms, campus, limits, ice, relay, log);
  const post = new Post(rooms, campus, new Relay(limits, relay));
  const backlog = new Backlog(limits);
  const desk = new Desk(lobby, post, limits, backlog, refusals, log);
  io.on('connection', (socket) => ice.keepFresh(desk.accept(socket, callerOf(socket.request))));

  await campus.catchUp();
  await addresses.start();
  port = await listen(http, port, host).catch(closeAndThrow);
  http.on('error', throttledErrorLog(log, 'could not accept a connection'));
  log.info({ port }, 'listening');
  // Port 0 asks for any free one, so no firewall was opened for it.
  if (stun !== null && options.stunPort === undefined && options.port !== 0 && stun.port !== port)
    log.warn(`STUN answers at UDP port ${stun.port}, not ${port}: a firewall has to let it through`);
  return {
    port,
    url: localAddress(place()),
    lanAddresses: () => addresses.list(),
    drain: () => {
      isStopping = true;
    },
    close,
  };
}
