import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { type ChildProcesses, findFreePorts } from './processes.js';
import { benchKeys, type ComparedSystem } from './writes.js';
import {
  encodeConnectRequest,
  encodeCreateRequest,
  encodeSetDataRequest,
  MessageFramer,
  parseReplyHeader,
} from './zookeeper-wire.js';

/** Paths of the Java executable and of ZooKeeper's JAR files. */
export type JavaPrograms = { readonly java: string; readonly classes: readonly string[] };

/**
 * Number of client sessions. Sixteen sessions reached up to twice the throughput of one, and more gave no
 * further gain.
 */
const sessionCount = 16;

/** The tick time and limits from ZooKeeper's sample configuration. */
const timing = ['tickTime=2000', 'initLimit=10', 'syncLimit=5'] as const;

/** Starts a ZooKeeper ensemble of `count` servers and connects to its leader. */
export async function startZookeeper(
  processes: ChildProcesses,
  { java, classes }: JavaPrograms,
  count: number,
): Promise<ComparedSystem> {
  const ports = await findFreePorts(3 * count);
  const servers = Array.from({ length: count }, (_, i) => ({
    id: i + 1,
    port: ports[3 * i] ?? 0,
    peers: `${ports[3 * i + 1]}:${ports[3 * i + 2]}`,
  }));
  const ensemble = servers.map(({ id, peers }) => `server.${id}=127.0.0.1:${peers}`);
  for (const { id, port } of servers) {
    const folder = path.join(processes.folder, `zookeeper-${id}`);
    mkdirSync(folder);
    writeFileSync(path.join(folder, 'myid'), `${id}`);
    const client = [`clientPort=${port}`, 'clientPortAddress=127.0.0.1', 'admin.enableServer=false'];
    const settings = [`dataDir=${folder}`, ...client, ...timing, ...ensemble];
    writeFileSync(path.join(folder, 'zoo.cfg'), settings.join('\n'));
    processes.start(java, [
      // The JVM's performance data would be left behind in the temporary directory.
      '-XX:-UsePerfData',
      '-Dorg.slf4j.simpleLogger.defaultLogLevel=error',
      ...['-cp', classes.join(path.delimiter)],
      ...['org.apache.zookeeper.server.quorum.QuorumPeerMain', path.join(folder, 'zoo.cfg')],
    ]);
  }
  let leader = { port: 0, version: '' };
  for (const { id, port } of servers) {
    await processes.until(async () => {
      const state = await stateOf(port);
      const [, version = ''] = /version: ([\d.]+)/.exec(state) ?? [];
      if (state.includes('Mode: leader')) leader = { port, version };
      return state.includes('Mode: ');
    }, `server ${id} of ZooKeeper has a leader`);
  }
  // Opening a session is a write, so it shows that the ensemble commits.
  await processes.until(() => acceptsSessions(leader.port), 'ZooKeeper accepts sessions');
  return { name: `ZooKeeper ${leader.version}`, ...(await writerTo(leader.port)) };
}

/**
 * Creates the znodes, which must exist before they can be written, and returns a writer that uses the
 * sessions in round-robin order.
 */
async function writerTo(port: number): Promise<Pick<ComparedSystem, 'put' | 'close'>> {
  const first = await ZookeeperClient.connect(port);
  const others = Array.from({ length: sessionCount - 1 }, () => ZookeeperClient.connect(port));
  const sessions = [first, ...(await Promise.all(others))];
  for (const made of ['/bench', '/bench/latency', '/bench/load', ...benchKeys.latency, ...benchKeys.load])
    await first.create(made);
  let puts = 0;
  return {
    put: (key, value) => {
      puts += 1;
      return (sessions[puts % sessionCount] ?? first).setData(key, value);
    },
    close: () => {
      for (const session of sessions) session.close();
    },
  };
}

function acceptsSessions(port: number): Promise<boolean> {
  return ZookeeperClient.connect(port).then(
    (client) => {
      client.close();
      return true;
    },
    () => false,
  );
}

/** Returns a server's response to the `srvr` command, or an empty string if it is not listening yet. */
async function stateOf(port: number): Promise<string> {
  const socket = connect(port, '127.0.0.1');
  socket.write('srvr');
  return text(socket).catch(() => '');
}

/**
 * The session timeout. It is the longest that the ZooKeeper server allows, because this client sends no pings
 * to keep its session alive.
 */
const sessionTimeoutMs = 40_000;

type PendingRequest = { readonly resolve: (answer: Buffer) => void; readonly reject: (error: Error) => void };

/** A minimal ZooKeeper client with one session and pipelined requests. */
class ZookeeperClient {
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
