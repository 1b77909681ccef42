import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { type CliOptions, createCommandLineParser } from '../options.js';
import { fetchIceServers, startServer } from '../testing/tabs.js';
import { createBindingResponse } from './stun.js';

/** A binding request with the transaction id of the test vectors in RFC 5769, sections 2.2 and 2.3. */
const request = Buffer.from('000100002112a442b7e7a701bc34d686fa87dfae', 'hex');
const port = 32_853;

it.each([
  ['192.0.2.1', 'IPv4', '002000080001a147e112a643'],
  ['::ffff:192.0.2.1', 'IPv6', '002000080001a147e112a643'],
  ['2001:db8:1234:5678:11:2233:4455:6677', 'IPv6', '002000140002a1470113a9faa5d3f179bc25f4b5bed2b9d9'],
  ['2001:db8::6677%eth0', 'IPv6', '002000140002a1470113a9fab7e7a701bc34d686fa87b9d9'],
] as const)(
  'responds to a binding request from %s with the XOR-mapped address',
  (address, family, attribute) => {
    const answer = createBindingResponse(request, { address, family, port })?.toString('hex');
    const length = (attribute.length / 2).toString(16).padStart(4, '0');
    expect(answer).toBe(`0101${length}2112a442b7e7a701bc34d686fa87dfae${attribute}`);
  },
);

it.each([
  ['no content', ''],
  ['a short header', '000100002112a442b7e7a701bc34d686fa87df'],
  ['a wrong length field', '000100042112a442b7e7a701bc34d686fa87dfae'],
  ['a response type', '010100002112a442b7e7a701bc34d686fa87dfae'],
  ['no magic cookie', '0001000000000000b7e7a701bc34d686fa87dfae'],
])('ignores a datagram with %s', (_, hex) => {
  const sender = { address: '192.0.2.1', family: 'IPv4', port } as const;
  expect(createBindingResponse(Buffer.from(hex, 'hex'), sender)).toBeNull();
});

it('ignores a request from source port 0', () => {
  expect(createBindingResponse(request, { address: '192.0.2.1', family: 'IPv4', port: 0 })).toBeNull();
});

async function stunUrls(url: string): Promise<readonly string[]> {
  return (await fetchIceServers(url)).flatMap(({ urls }) => urls);
}

it('advertises a STUN server on its LAN address that answers binding requests', async () => {
  const server = await startServer({ host: '0.0.0.0' });
  const [lan] = server.lanAddresses();
  // Without a network, no STUN server is advertised.
  if (lan === undefined) return expect(await stunUrls(server.url)).toEqual([]);
  const { hostname } = new URL(lan);
  const [url = ''] = await stunUrls(server.url);
  expect(await stunUrls(lan)).toEqual([url]);
  expect(url).toMatch(new RegExp(`^stun:${hostname}:\\d+$`));
  const socket = createSocket('udp4');
  onTestFinished(() => {
    socket.close();
  });
  socket.send(request, Number(url.split(':').at(-1)), hostname);
  const [answer] = (await once(socket, 'message')) as [Buffer];
  expect(answer.subarray(8, 20)).toEqual(request.subarray(8, 20));
});

it('advertises no STUN server with --stun off', async () => {
  const { stun } = createCommandLineParser('').parse(['--stun', 'off'], { from: 'user' }).opts<CliOptions>();
  expect(await stunUrls((await startServer({ host: '0.0.0.0', stunPort: stun })).url)).toEqual([]);
});

it('falls back to a free STUN port only if no port was configured explicitly', async () => {
  const taken = createSocket('udp4');
  // The port must be free for TCP too, so it lies below the ephemeral ports that other tests' connections get.
  taken.bind(20_000 + (process.pid % 10_000), '0.0.0.0');
  await once(taken, 'listening');
  onTestFinished(() => {
    taken.close();
  });
  const { port } = taken.address();
  await expect(startServer({ stunPort: port, host: '0.0.0.0' })).rejects.toMatchObject({
    code: 'EADDRINUSE',
  });
  const lines: string[] = [];
  const logger = pino({ level: 'warn' }, { write: (line: string) => lines.push(line) });
  const second = await startServer({ port, host: '0.0.0.0', logger });
  expect(second.port).toBe(port);
  const [, other] =
    /^STUN is listening on UDP port (\d+), not \d+:/.exec(JSON.parse(lines.join('')).msg) ?? [];
  expect(other).not.toBe(String(port));
  const probe = createSocket('udp4');
  onTestFinished(() => {
    probe.close();
  });
  probe.send(request, Number(other), '127.0.0.1');
  const [answer] = await once(probe, 'message');
  expect(answer.subarray(0, 2).toString('hex')).toBe('0101');
});
