import type { IceServer } from '@quorate/runtime/wire';
import { expect, it } from 'vitest';
import {
  fetchIceServers,
  flushServerEvents,
  openRoom,
  openTab,
  retryUntilPasses,
  startServer,
  type TestTab,
} from '../testing/tabs.js';
import { createTurnConfig, createTurnCredentials, parseTurnUrls } from './turn.js';

const turn = { urls: ['turn:10.0.0.1'], secret: '0123456789abcdef0123456789abcdef' };

const expiryMsOf = (server: IceServer | undefined) => 1000 * Number(server?.username?.split(':')[0]);

function renewalsOf({ socket }: TestTab): IceServer[] {
  const renewals: IceServer[] = [];
  socket.on('iceServers', (servers) => renewals.push(...servers));
  return renewals;
}

it('creates the same TURN credentials as openssl does from the same secret', () => {
  expect(createTurnCredentials(turn, 'ann', 1_800_000_000_000)).toEqual({
    urls: turn.urls,
    username: '1800000000:07db5b4bba5fef53',
    credential: 'eH9i3oOh0FztmzrowaXT6FZ/CHI=',
  });
});

it('expands a bare hostname to TURN URLs for UDP on port 3478 and for TCP and TLS on port 443', () => {
  expect(parseTurnUrls('turn.school.example')).toEqual([
    'turn:turn.school.example:3478?transport=udp',
    'turn:turn.school.example:443?transport=tcp',
    'turns:turn.school.example:443?transport=tcp',
  ]);
});

it.each(['turn:10.0.0.1', 'turn:[fd00::1]:80?transport=tcp', 'turns:a.example:5349'])(
  'accepts the TURN URL %s unchanged',
  (url) => {
    expect(parseTurnUrls(url)).toEqual([url]);
  },
);

it.each([
  '',
  'a.example:443',
  'turn://a.example',
  'turn:a.example:0',
  'turns:a.example:70000',
  'turns:a.example?transport=udp',
  'turn:me@a.example',
  'stun:a.example',
])('rejects "%s" as a TURN address', (text) => {
  expect(parseTurnUrls(text)).toBeUndefined();
});

it('rejects a short secret without including it in the error', () => {
  expect(() => createTurnConfig(turn.urls, 'hunter2')).toThrow(/^(?!.*hunter2).*32 characters or more/);
});

it('issues one-hour TURN credentials to members, and omits them from config.json', async () => {
  const { url } = await startServer({ turn });
  const before = Date.now();
  const [server] = await fetchIceServers(url);
  expect(expiryMsOf(server)).toBeGreaterThanOrEqual(before + 3_600_000);
  expect(expiryMsOf(server)).toBeLessThanOrEqual(Date.now() + 3_601_000);
  expect(await (await fetch(`${url}/config.json`)).text()).not.toContain('turn:');
});

it('renews TURN credentials only for current room members', async () => {
  const server = await startServer({ turn, limits: { turnCredentialsTtlMs: 30 } });
  const stranger = await openTab(server, 'eve');
  const [ann, ben] = (await openRoom(server, 'ann', 'ben')).tabs;
  await ben.request('leave', {});
  const [ofAnn, ofBen, ofStranger] = [renewalsOf(ann), renewalsOf(ben), renewalsOf(stranger)];
  await retryUntilPasses(() => expect(ofAnn.length).toBeGreaterThan(3));
  await Promise.all([flushServerEvents(ben), flushServerEvents(stranger)]);
  expect([ofBen, ofStranger]).toEqual([[], []]);
});
