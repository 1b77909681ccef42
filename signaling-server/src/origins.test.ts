import { expect, it } from 'vitest';
import { connected, createSocket, startServer } from './testing/tabs.js';

const polling = '/socket.io/?EIO=4&transport=polling';
const allowOrigin = 'access-control-allow-origin';

it.each(['http://192.168.1.20:3000', 'http://localhost:1', 'http://[fd00::1]', 'http://adas-mac.local'])(
  'rejects a page from %s, although it is in the local network',
  async (origin) => {
    const { url } = await startServer();
    await expect(connected(createSocket(url, undefined, origin))).rejects.toThrow();
    const handshake = await fetch(url + polling, { headers: { origin } });
    expect([handshake.status, handshake.headers.get(allowOrigin)]).toEqual([403, null]);
    const config = await fetch(`${url}/config.json`, { headers: { origin } });
    expect([config.status, config.headers.get(allowOrigin)]).toEqual([403, '*']);
    expect(await config.text()).toContain('--origin');
  },
);

it.each(['/config.json', polling])('shares %s with an origin that --origin names', async (path) => {
  const origin = 'https://school.example';
  const { url } = await startServer({ origins: [origin] });
  const response = await fetch(url + path, { headers: { origin } });
  expect([response.status, response.headers.get(allowOrigin)]).toEqual([200, origin]);
});

it('allows its pages to connect only to their own origin', async () => {
  const { headers } = await fetch((await startServer()).url);
  expect(headers.get('content-security-policy')?.split('; ')).toContain("connect-src 'self'");
});
