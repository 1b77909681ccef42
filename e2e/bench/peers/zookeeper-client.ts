import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import {
  encodeConnectRequest,
  encodeCreateRequest,
  encodeSetDataRequest,
  MessageFramer,
  parseReplyHeader,
} from './zookeeper-wire.js';

/**
 * The session timeout. It is the longest that the ZooKeeper server allows, because this client sends no pings
 * to keep its session alive.
 */
const sessionTimeoutMs = 40_000;

type PendingRequest = { readonly resolve: (answer: Buffer) => void; readonly reject: (error: Error) => void };

/** A minimal ZooKeeper client with one session and pipelined requests. */
export class ZookeeperClient {
  readonly #socket: Socket;
  readonly #messages = new MessageFramer();
  /** Pending requests. Responses arrive in request order. */
  #waiting: PendingRequest[] = [];
  #xid = 0;

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.setNoDelay(true);
    socket.on('data', (part: Buffer) => {
      for (const answer of this.#messages.take(part)) this.#waiting.shift()?.resolve(answer);
    });
    const fail = (error: Error): void => {
      for (const { reject } of this.#waiting) reject(error);
    };
    socket.once('error', fail).once('close', () => fail(new Error('ZooKeeper has closed the session')));
  }

  static async connect(port: number): Promise<ZookeeperClient> {
    const socket = connect(port, '127.0.0.1');
    await once(socket, 'connect');
    const client = new ZookeeperClient(socket);
    await client.#send(encodeConnectRequest(sessionTimeoutMs));
    return client;
  }

  create(path: string): Promise<void> {
    return this.#request((xid) => encodeCreateRequest(xid, path));
  }

  setData(path: string, data: string): Promise<void> {
    return this.#request((xid) => encodeSetDataRequest(xid, path, data));
  }

  close(): void {
    this.#socket.destroy();
  }

  async #request(requestOf: (xid: number) => Buffer): Promise<void> {
    this.#xid += 1;
    const asked = this.#xid;
    const { xid, error } = parseReplyHeader(await this.#send(requestOf(asked)));
    if (xid !== asked) throw new Error(`ZooKeeper answered request ${xid} instead of ${asked}`);
    if (error !== 0) throw new Error(`ZooKeeper answered with error ${error}`);
  }

  #send(request: Buffer): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject });
      this.#socket.write(request, (error) => {
        if (error) reject(error);
      });
    });
  }
}
