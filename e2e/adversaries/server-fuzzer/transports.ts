// Clients that send whatever they are given. The real libraries would refuse to send most of it.
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';

/** Where one simulated client connects to, and which address it appears to have. */
export type ConnectionTarget = {
  readonly port: number;
  readonly isSecure: boolean;
  readonly localAddress: string;
  /** The client's fake IP address, sent in the X-Forwarded-For header. */
  readonly forwardedFor: string;
  /** Ends all of this client's connections. */
  readonly signal: AbortSignal;
};

export type EngineIoPacket = string | Uint8Array;

/** An engine.io session over WebSocket or HTTP long polling. */
export type EngineIoSession = {
  send(...packets: readonly EngineIoPacket[]): Promise<void>;
  /** Resolves to the packets received since the last call, or to undefined when the session has ended. */
  receive(): Promise<string[] | undefined>;
};

export const buildEngineIoPath = (transport: string, sid = ''): string =>
  `/socket.io/?EIO=4&transport=${transport}${sid && `&sid=${sid}`}`;

/** A TCP or TLS connection. Resets are an expected reaction to an attack, so errors only close it. */
export class RawSocketConnection {
  readonly socket: Socket;
  readonly #tcp: Socket;
  #received: Buffer[] = [];
  #wake: () => void = () => undefined;

  constructor({ port, isSecure, localAddress, signal }: ConnectionTarget) {
    this.#tcp = connect({ port, host: '127.0.0.1', localAddress, noDelay: true });
    this.socket = isSecure ? connectTls({ socket: this.#tcp, rejectUnauthorized: false }) : this.#tcp;
    const close = () => this.socket.destroy();
    this.#tcp.on('error', close);
    this.socket.on('error', close);
    this.socket.on('close', () => this.#wake());
    this.socket.on('data', (chunk: Buffer) => {
      this.#received.push(chunk);
      this.#wake();
    });
    if (signal.aborted) close();
    else signal.addEventListener('abort', close);
  }

  write(data: EngineIoPacket): Promise<void> {
    const bytes = typeof data === 'string' ? Buffer.from(data, 'latin1') : data;
    return new Promise((resolve) => {
      this.#wake = resolve;
      this.socket.write(bytes, () => resolve());
    });
  }

  /** Resolves to the next bytes, or to undefined when the connection has closed. */
  async read(): Promise<Buffer | undefined> {
    if (this.#received.length === 0 && !this.socket.destroyed)
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    return this.#received.length === 0 ? undefined : Buffer.concat(this.#received.splice(0));
  }

  /** Sends a TCP reset. */
  reset(): void {
    if (!this.#tcp.destroyed && !this.#tcp.connecting) this.#tcp.resetAndDestroy();
    this.socket.destroy();
  }
}

export function formatHttpRequest(method: string, target: string, headers: readonly string[]): string {
  return [`${method} ${target} HTTP/1.1`, ...headers, '', ''].join('\r\n');
}

export const webSocketUpgradeHeaders = [
  'Connection: Upgrade',
  'Upgrade: websocket',
  'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==',
  'Sec-WebSocket-Version: 13',
];

/**
 * Encodes a WebSocket frame (RFC 6455, section 5.2) with a mask of zeros. `firstByte` holds FIN, RSV and the
 * opcode.
 */
export function encodeWebSocketFrame(firstByte: number, payload: EngineIoPacket): Buffer {
  const bytes = Buffer.from(payload);
  const { length } = bytes;
  let size = [0x80 | length];
  if (length > 0xffff) size = [0xff, 0, 0, 0, 0, 0, length >> 16, length >> 8, length];
  else if (length > 125) size = [0xfe, length >> 8, length];
  return Buffer.concat([Uint8Array.of(firstByte, ...size, 0, 0, 0, 0), bytes]);
}

export class WebSocketSession implements EngineIoSession {
  #unparsed: Buffer;

  private constructor(
    readonly connection: RawSocketConnection,
    unparsed: Buffer,
  ) {
    this.#unparsed = unparsed;
  }

  /**
   * Opens a new session, or an upgrade of the polling session `sid`. Resolves to undefined if the server
   * refuses.
   */
  static async open(route: ConnectionTarget, sid = ''): Promise<WebSocketSession | undefined> {
    const connection = new RawSocketConnection(route);
    const headers = ['Host: localhost', `X-Forwarded-For: ${route.forwardedFor}`, ...webSocketUpgradeHeaders];
    await connection.write(formatHttpRequest('GET', buildEngineIoPath('websocket', sid), headers));
    const response = await connection.read();
    if (!response?.toString('latin1').startsWith('HTTP/1.1 101')) return undefined;
    return new WebSocketSession(connection, response.subarray(response.indexOf('\r\n\r\n') + 4));
  }

  send(...packets: readonly EngineIoPacket[]): Promise<void> {
    const frames = packets.map((packet) =>
      encodeWebSocketFrame(typeof packet === 'string' ? 0x81 : 0x82, packet),
    );
    return this.connection.write(Buffer.concat(frames));
  }

  async receive(): Promise<string[] | undefined> {
    const bytes = this.#unparsed;
    const shortLength = bytes[1] ?? 0;
    // The server never sends a frame of more than 65,535 bytes.
    const start = shortLength === 126 ? 4 : 2;
    const end = start + (start === 4 && bytes.length >= 4 ? bytes.readUInt16BE(2) : shortLength);
    if (bytes.length >= end) {
      this.#unparsed = bytes.subarray(end);
      const isClose = bytes[0] === 0x88;
      return isClose ? undefined : [bytes.toString('utf8', start, end)];
    }
    const more = await this.connection.read();
    if (more === undefined) return undefined;
    this.#unparsed = Buffer.concat([bytes, more]);
    return [];
  }
}

/** Makes one well-formed request. Resolves to the body of a 200 response, and otherwise to undefined. */
export function fetchText(route: ConnectionTarget, path: string, body?: string): Promise<string | undefined> {
  const { port, localAddress, forwardedFor, signal } = route;
  const method = body === undefined ? 'GET' : 'POST';
  const headers = { 'x-forwarded-for': forwardedFor };
  const options = { host: '127.0.0.1', port, localAddress, method, path, headers, signal };
  return new Promise((resolve) => {
    const request = route.isSecure
      ? httpsRequest({ ...options, rejectUnauthorized: false })
      : httpRequest(options);
    request.on('response', (response) => {
      const chunks: Buffer[] = [];
      response.on('data', (chunk: Buffer) => chunks.push(chunk));
      response.on('close', () =>
        resolve(response.statusCode === 200 ? Buffer.concat(chunks).toString() : undefined),
      );
    });
    request.on('error', () => resolve(undefined)).end(body);
  });
}

export class PollingSession implements EngineIoSession {
  private constructor(
    private readonly route: ConnectionTarget,
    readonly sid: string,
  ) {}

  /** Opens a long-polling session. Resolves to undefined if the server refuses. */
  static async open(route: ConnectionTarget): Promise<PollingSession | undefined> {
    const sid = /"sid":"([^"]+)"/.exec((await fetchText(route, buildEngineIoPath('polling'))) ?? '')?.[1];
    return sid === undefined ? undefined : new PollingSession(route, sid);
  }

  async send(...packets: readonly EngineIoPacket[]): Promise<void> {
    const encoded = packets.map((packet) =>
      typeof packet === 'string' ? packet : `b${Buffer.from(packet).toString('base64')}`,
    );
    await fetchText(this.route, buildEngineIoPath('polling', this.sid), encoded.join('\x1e'));
  }

  async receive(): Promise<string[] | undefined> {
    return (await fetchText(this.route, buildEngineIoPath('polling', this.sid)))?.split('\x1e');
  }
}
