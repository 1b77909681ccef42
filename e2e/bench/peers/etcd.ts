import { once } from 'node:events';
import http2 from 'node:http2';
import path from 'node:path';
import { type ChildProcesses, fetchText, findFreePorts } from './processes.js';
import type { ComparedSystem } from './writes.js';

/** Starts an etcd cluster of `count` members with default settings and connects to its leader. */
export async function startEtcd(
  processes: ChildProcesses,
  program: string,
  count: number,
): Promise<ComparedSystem> {
  const ports = await findFreePorts(2 * count);
  const members = Array.from({ length: count }, (_, i) => ({
    name: `etcd-${i + 1}`,
    clients: `http://127.0.0.1:${ports[2 * i]}`,
    peers: `http://127.0.0.1:${ports[2 * i + 1]}`,
  }));
  const cluster = members.map(({ name, peers }) => `${name}=${peers}`).join(',');
  for (const { name, clients, peers } of members) {
    processes.start(program, [
      ...['--name', name, '--data-dir', path.join(processes.folder, name)],
      ...['--listen-client-urls', clients, '--advertise-client-urls', clients],
      ...['--listen-peer-urls', peers, '--initial-advertise-peer-urls', peers],
      ...['--initial-cluster', cluster, '--logger', 'zap', '--log-level', 'error'],
    ]);
  }
  let leader = '';
  for (const { name, clients } of members) {
    await processes.until(async () => {
      const metrics = await fetchText(`${clients}/metrics`);
      if (metrics.includes('\netcd_server_is_leader 1')) leader = clients;
      return metrics.includes('\netcd_server_has_leader 1');
    }, `${name} has a leader`);
  }
  await processes.until(
    async () => (await fetchText(`${leader}/health`)).includes('"true"'),
    'etcd is healthy',
  );
  const { etcdserver } = JSON.parse(await fetchText(`${leader}/version`));
  const session = http2.connect(leader);
  await once(session, 'connect');
  return {
    name: `etcd ${etcdserver}`,
    put: (key, value) => put(session, key, value),
    close: () => session.destroy(),
  };
}

/**
 * Makes one gRPC Put call: an HTTP/2 request whose message has a five-byte prefix, and whose status arrives
 * in the trailers.
 */
function put(session: http2.ClientHttp2Session, key: string, value: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const call = session.request({
      ':method': 'POST',
      ':path': '/etcdserverpb.KV/Put',
      'content-type': 'application/grpc',
      te: 'trailers',
    });
    const onStatus = (headers: http2.IncomingHttpHeaders): void => {
      const status = headers['grpc-status'];
      if (status === '0') resolve();
      else if (status !== undefined) reject(new Error(`etcd: ${status} ${headers['grpc-message']}`));
    };
    // A call that fails immediately has its status in the headers.
    call.on('response', onStatus).on('trailers', onStatus).on('error', reject);
    call.resume();
    call.end(putRequest(key, value));
  });
}

/**
 * Encodes a Protocol Buffers `PutRequest`. Field 1 is the key and field 2 the value, and each must be shorter
 * than 128 bytes.
 */
function putRequest(key: string, value: string): Buffer {
  const [keyBytes, valueBytes] = [Buffer.from(key), Buffer.from(value)];
  const message = [
    Buffer.of(0x0a, keyBytes.length),
    keyBytes,
    Buffer.of(0x12, valueBytes.length),
    valueBytes,
  ];
  const head = Buffer.alloc(5);
  head.writeUInt32BE(keyBytes.length + valueBytes.length + 4, 1);
  return Buffer.concat([head, ...message]);
}
