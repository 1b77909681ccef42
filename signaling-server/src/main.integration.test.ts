import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { get } from 'node:https';
import { createRequire } from 'node:module';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { TestMember } from '@quorate/runtime/testing/member.js';
import { signalingVersion } from '@quorate/runtime/wire';
import { io, type Socket } from 'socket.io-client';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { createCommandLineParser } from './options.js';
import {
  createSocket,
  fetchIceServers,
  retryUntilPasses,
  startServer,
  waitForConnection,
} from './testing/tabs.js';

const workspace = fileURLToPath(new URL('..', import.meta.url));
const main = path.join(workspace, 'dist/src/main.js');

/** Starts the server CLI as a child process and collects its output. */
function run(...args: string[]) {
  const child = spawn(process.execPath, [main, ...args], {
    env: { ...process.env, npm_lifecycle_event: 'start' },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const printed = { stdout: '', stderr: '' };
  child.stdout.on('data', (chunk: Buffer) => {
    printed.stdout += chunk.toString();
  });
  child.stderr.on('data', (chunk: Buffer) => {
    printed.stderr += chunk.toString();
  });
  const ended = new Promise<{ code: number | null; signal: string | null }>((resolve) => {
    child.once('close', (code, signal) => resolve({ code, signal }));
  });
  onTestFinished(() => {
    child.kill('SIGKILL');
  });
  return { child, printed, ended };
}

async function start(...args: string[]) {
  const running = run('--port', '0', '--host', '127.0.0.1', ...args);
  await retryUntilPasses(() => expect(running.printed.stdout).toContain('Ctrl-C'));
  const url = /https?:\/\/(?:127\.0\.0\.1|localhost):\d+/.exec(running.printed.stdout)?.[0];
  if (url === undefined) throw new Error(`No address in: ${running.printed.stdout}`);
  return { ...running, url };
}

beforeAll(async () => {
  const tsc = path.join(
    path.dirname(createRequire(import.meta.url).resolve('typescript/package.json')),
    'bin/tsc',
  );
  await promisify(execFile)(process.execPath, [tsc, '-b', workspace]);
}, 120_000);

it.each<NodeJS.Signals>(isFull ? ['SIGINT', 'SIGTERM'] : ['SIGINT'])(
  'exits with code 0 on %s while a client is connected',
  async (signal) => {
    const { child, printed, ended, url } = await start();
    const socket = createSocket(url);
    await waitForConnection(socket);
    child.kill(signal);
    expect(await ended).toEqual({ code: 0, signal: null });
    expect(printed.stderr).toBe('');
  },
);

if (isFull)
  it('with --drain, fails /readyz after SIGTERM but keeps serving until a second signal', async () => {
    const { child, ended, url } = await start('--drain', '3600');
    expect((await fetch(`${url}/readyz`)).status).toBe(200);
    const socket = createSocket(url);
    await waitForConnection(socket);
    child.kill('SIGTERM');
    await retryUntilPasses(async () => expect((await fetch(`${url}/readyz`)).status).toBe(503));
    expect((await fetch(`${url}/healthz`)).status).toBe(200);
    expect(await socket.emitWithAck('open', { host: 'a'.repeat(26) })).toMatchObject({
      ok: true,
    });
    child.kill('SIGTERM');
    expect(await ended).toEqual({ code: null, signal: 'SIGTERM' });
  });

if (isFull)
  it('keeps running while clients hold all of its file descriptors', async () => {
    const args = ['-c', 'ulimit -n 200 && exec "$@"', 'sh', process.execPath, main, '--port', '0'];
    const child = spawn('sh', args, { stdio: ['ignore', 'pipe', 'ignore'] });
    onTestFinished(() => void child.kill('SIGKILL'));
    const port = Number(/localhost:(\d+)/.exec(String(await once(child.stdout, 'data')))?.[1]);
    const first = connect(port, '127.0.0.1');
    await once(first, 'connect');
    const others = Array.from({ length: 200 }, () => connect(port, '127.0.0.1').resume());
    // The server drops the connections for which it has no descriptor.
    await new Promise((resolve) => {
      for (const socket of others) socket.on('error', resolve).on('close', resolve);
    });
    let received = '';
    first.on('data', (chunk) => {
      received += String(chunk);
    });
    for (const target of ['/config.json', '/', '/healthz'])
      first.write(`GET ${target} HTTP/1.1\r\nHost: localhost\r\n\r\n`);
    await retryUntilPasses(() => expect(received).toContain('\nok\n'));
    for (const socket of [first, ...others]) socket.destroy();
    await retryUntilPasses(async () =>
      expect((await fetch(`http://127.0.0.1:${port}/healthz`)).status).toBe(200),
    );
  });

if (isFull)
  it('prints the LAN address and its QR code', async () => {
    const running = run('--port', '0');
    await retryUntilPasses(() => expect(running.printed.stdout).toContain('Ctrl-C'));
    expect(running.printed.stdout).toMatch(/On this machine: {2}http:\/\/localhost:\d+/);
    if (!/cannot reach/.test(running.printed.stdout)) expect(running.printed.stdout).toMatch(/[█▀▄]{8}/);
  });

if (isFull)
  it('with --https, prints https:// addresses and explains the certificate warning', async () => {
    const home = await mkdtemp(path.join(tmpdir(), 'quorate-home-'));
    onTestFinished(() => rm(home, { recursive: true }));
    vi.stubEnv('HOME', home).stubEnv('USERPROFILE', home);
    const { printed } = run('--port', '0', '--https');
    vi.unstubAllEnvs();
    await retryUntilPasses(() => expect(printed.stdout).toContain('Ctrl-C'));
    expect(printed.stdout).toMatch(/On this machine: {2}https:\/\/localhost:\d+/);
    expect(printed.stdout).toContain('keep their screens on');
    expect(printed.stdout).toContain('Press Advanced');
    expect(printed.stdout).not.toContain('http://');
  });

if (isFull)
  it('reports a missing certificate file in one line that names the option', async () => {
    const { printed, ended } = run('--port', '0', '--cert', '/nowhere.pem', '--key', '/nowhere.key');
    expect(await ended).toEqual({ code: 1, signal: null });
    expect(printed.stderr).toMatch(/^The server could not start: --cert \/nowhere.pem cannot be read.*\n$/);
  });

it('suggests another port when the port is in use', async () => {
  const { port } = await startServer();
  const { printed, ended } = run('--port', String(port), '--host', '127.0.0.1');
  expect(await ended).toEqual({ code: 1, signal: null });
  expect(printed).toEqual({
    stdout: '',
    stderr: `Port ${port} is taken. Try: npm start -- --port ${port + 1}\n`,
  });
});

it.each([
  [[], undefined],
  [['--metrics', '9464'], { host: '127.0.0.1', port: 9464 }],
  [['--metrics', '0.0.0.0:9464'], { host: '0.0.0.0', port: 9464 }],
  [['--metrics', '[::1]:9464'], { host: '::1', port: 9464 }],
])('with the arguments %j, serves the metrics at %j', (args, address) => {
  expect(createCommandLineParser('').parse(args, { from: 'user' }).opts()['metrics']).toEqual(address);
});

it('reads --open-from as a repeated option, as a list or from the environment', () => {
  const parse = (...args: string[]) => createCommandLineParser('').parse(args, { from: 'user' }).opts();
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('QUORATE_OPEN_FROM', ' 192.0.2.0/24  2001:db8::/32');
  expect(parse()).toMatchObject({ openFrom: ['192.0.2.0/24', '2001:db8::/32'] });
  expect(parse('--open-from', '10.0.0.5, 10.1.0.0/16', '--open-from', 'loopback')).toMatchObject({
    openFrom: ['10.0.0.5', '10.1.0.0/16', 'loopback'],
  });
});

it('does not start from the systemd unit until the networks that may open rooms are set', async () => {
  const unit = await readFile(new URL('../deploy/quorate.service', import.meta.url), 'utf8');
  const words = unit.match(/^ExecStart=quorate (.+)$/m)?.[1]?.split(' ') ?? [];
  // systemd replaces a variable in braces with exactly one argument, and omits an unset one without braces.
  const parse = (networks: string) =>
    createCommandLineParser('')
      .exitOverride()
      .configureOutput({ writeErr: () => undefined })
      .parse(
        words
          .map((word) => word.replace(/^\$\{QUORATE_OPEN_FROM\}$/, networks))
          .filter((word) => !word.startsWith('$')),
        { from: 'user' },
      );
  expect(() => parse('')).toThrow('--open-from');
  expect(parse('192.0.2.0/24 2001:db8::/32').opts()).toMatchObject({
    public: true,
    openFrom: ['192.0.2.0/24', '2001:db8::/32'],
  });
});

if (isFull)
  it('names --metrics when its port is in use', async () => {
    const { printed, ended } = run('--port', '0', '--metrics', String((await startServer()).port));
    expect(await ended).toEqual({ code: 1, signal: null });
    expect(printed.stderr).toMatch(/^[^\n]+ --metrics [^\n]+EADDRINUSE[^\n]+\n$/);
  });

if (isFull)
  it('sets HSTS with --cert, unless the certificate is self-signed by --https or other services could break', async () => {
    const home = await mkdtemp(path.join(tmpdir(), 'quorate-home-'));
    onTestFinished(() => rm(home, { recursive: true }));
    vi.stubEnv('HOME', home).stubEnv('USERPROFILE', home);
    const selfSigned = await start('--https').finally(() => vi.unstubAllEnvs());
    const pem = path.join(home, '.quorate', 'https.pem');
    const own = await start('--cert', pem, '--key', pem);
    const readHsts = ({ url }: typeof own, host: string) =>
      new Promise((resolve, reject) => {
        get(url, { headers: { host }, rejectUnauthorized: false }, (response) =>
          resolve(response.resume().headers['strict-transport-security']),
        ).on('error', reject);
      });
    expect(await readHsts(own, 'quorate.school.example')).toBe('max-age=31536000');
    expect(await readHsts(selfSigned, 'quorate.school.example')).toBeUndefined();
    for (const host of ['localhost', 'quorate.localhost', 'www.school.example:8443'])
      expect(await readHsts(own, host)).toBeUndefined();
  });

it('logs refusal codes by default, without addresses, names, room codes or node ids', async () => {
  const { url, printed } = await start();
  const socket = createSocket(url);
  await waitForConnection(socket);
  const application = new TestMember('ada').createApplication('maple-otter-42', socket.id);
  const { nodeId } = application;
  await socket.emitWithAck('apply', application);
  await socket.emitWithAck('apply', { ...application, name: '' });
  await expect(waitForConnection(createSocket(url, { version: 0 }))).rejects.toThrow();
  await retryUntilPasses(() => {
    for (const code of ['unknown-room', 'bad-name', 'version-mismatch'])
      expect(printed.stderr).toContain(`"code":"${code}"`);
  });
  for (const secret of ['127.0.0.1', 'maple-otter-42', 'ada', nodeId])
    expect(printed.stderr).not.toContain(secret);
});

if (isFull)
  it.each(['websocket', 'polling'])(
    'logs a packet that exceeds the size limit at the default log level, over the %s transport',
    async (transport) => {
      const { url, printed } = await start();
      const socket: Socket = io(url, {
        transports: [transport],
        forceNew: true,
        reconnection: false,
        auth: { version: signalingVersion },
      });
      onTestFinished(() => {
        socket.disconnect();
      });
      await new Promise<void>((resolve) => socket.once('connect', resolve));
      const ended = new Promise((resolve) => socket.once('disconnect', resolve));
      socket.emit('signal', 'x'.repeat(70 * 1024));
      await ended;
      await retryUntilPasses(() => expect(printed.stderr).toContain('"code":"oversized"'));
    },
  );

it.each([
  [['--port', 'x'], 'A port is a whole number from 0 to 65535.'],
  [['--port', '70000'], 'A port is a whole number from 0 to 65535.'],
  [['--members', '257'], 'A room holds 1 to 256 tabs.'],
  [['--ice', 'http://10.0.0.1'], 'must begin with stun:, stuns:, turn: or turns:'],
  [['--ice', 'turn:10.0.0.1'], 'needs username and credential'],
  [['--ice', '{"urls":'], 'looks like JSON'],
  [['--turn', 'https://turn.school.example'], 'looks like turn.school.example'],
  [['--https', '--cert', 'c.pem'], "cannot be used with option '--cert"],
  [['--drain', '1m'], 'whole seconds'],
  [['--open-from', '10.0.0.0/8 school'], 'a network (10.0.0.0/8)'],
  [['--open-from', ''], 'a network (10.0.0.0/8)'],
  [['--metrics', '10.0.0.5'], 'an address and a port'],
  [['--origin', 'school'], 'https://school.example'],
  [['--url', 'class.example'], 'looks like https://class.example'],
  [['--log-level', 'loud'], 'Allowed choices'],
  [['--prot', '3000'], "unknown option '--prot'"],
  [['serve'], 'too many arguments'],
])('rejects the arguments %j with a one-line error', (args, hint) => {
  let printed = '';
  const writeErr = (text: string): void => {
    printed += text;
  };
  const command = createCommandLineParser('').exitOverride().configureOutput({ writeErr });
  expect(() => command.parse([...args], { from: 'user' })).toThrow(expect.objectContaining({ exitCode: 1 }));
  expect(printed).toContain(hint);
  expect(printed).toMatch(/^[^\n]+\n$/);
});

if (isFull)
  it('does not start the server if an argument is invalid', async () => {
    const { printed, ended } = run('--port', 'x');
    expect((await ended).code).toBe(1);
    expect(printed.stdout).toBe('');
    expect(printed.stderr).toContain('A port is a whole number');
  });

if (isFull)
  it('accepts repeated --ice options as URLs or JSON', async () => {
    const turn = { urls: 'turn:10.0.0.2', username: 'u', credential: 'c' };
    const { url } = await start('--ice', 'stun:10.0.0.1', '--ice', JSON.stringify([turn]));
    expect(await fetchIceServers(url)).toEqual([{ urls: 'stun:10.0.0.1' }, turn]);
  });

if (isFull)
  it('reads the --turn secret from the environment, and fails if it is missing', async () => {
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('QUORATE_TURN_SECRET', undefined);
    const { printed, ended } = run('--port', '0', '--turn', 'turn.school.example');
    expect((await ended).code).toBe(1);
    expect(printed.stderr).toMatch(/^[^\n]+ QUORATE_TURN_SECRET[^\n]+\n$/);
    vi.stubEnv('QUORATE_TURN_SECRET', 's'.repeat(32));
    const { url } = await start('--turn', 'turn:10.0.0.2');
    expect(await fetchIceServers(url)).toMatchObject([
      { urls: ['turn:10.0.0.2'], username: expect.any(String) },
    ]);
  });

if (isFull)
  it('--help lists every option', async () => {
    const { printed, ended } = run('--help');
    expect((await ended).code).toBe(0);
    expect(printed.stdout).toContain('Usage: npm start -- [options]');
    for (const option of [
      '--port',
      '--host',
      '--members',
      '--ice',
      '--turn',
      '--stun',
      '--origin',
      '--https',
      '--cert',
      '--key',
      '--drain',
      '--log-level',
      '--static',
    ]) {
      expect(printed.stdout).toContain(option);
    }
  });
