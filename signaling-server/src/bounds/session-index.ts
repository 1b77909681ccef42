import type { IncomingMessage } from 'node:http';
import type { Socket as TcpSocket } from 'node:net';
import type { ConnectedClient } from '../rooms/state.js';

/** Identifies a TCP connection. Under HTTPS, a request's socket is not the object that the server accepted. */
function getEndpoints({ localAddress, remoteAddress, remotePort }: TcpSocket): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`;
}

/** Finds the room that an engine.io session or a TCP connection serves. */
export class SessionIndex {
  readonly #clients = new Map<string, ConnectedClient>();
  readonly #sessionsByEndpoints = new Map<string, string>();

  addClient(client: ConnectedClient): void {
    const { conn, request } = client.socket;
    const { sid } = conn.transport;
    this.#clients.set(sid, client);
    conn.once('close', () => this.#clients.delete(sid));
    this.#bind(request.socket, sid);
  }

  /** Records the session that a long-polling or upgrade request names. */
  addRequest({ url = '', socket }: IncomingMessage): void {
    const sid = /[?&]sid=([\w-]{1,64})/.exec(url)?.[1];
    if (sid !== undefined) this.#bind(socket, sid);
  }

  findRoomOfSession(sid: string): number | undefined {
    return this.#clients.get(sid)?.membership?.room.serial;
  }

  findRoomOfSocket(socket: TcpSocket): number | undefined {
    return this.findRoomOfSession(this.#sessionsByEndpoints.get(getEndpoints(socket)) ?? '');
  }

  #bind(socket: TcpSocket, sid: string): void {
    if (socket.destroyed) return;
    const endpoints = getEndpoints(socket);
    if (!this.#sessionsByEndpoints.has(endpoints))
      socket.once('close', () => this.#sessionsByEndpoints.delete(endpoints));
    this.#sessionsByEndpoints.set(endpoints, sid);
  }
}
