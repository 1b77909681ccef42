import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { checkOrigin } from './socket-server.js';
import { createSocket, startServer, waitForConnection } from './testing/tabs.js';

const polling = '/socket.io/?EIO=4&transport=polling';
/** The directory served as the built client. Any folder with an index.html will do for these tests. */
const clientDir = fileURLToPath(new URL('../../client/check', import.meta.url));
const allowOrigin = 'access-control-allow-origin';

it.each(['http://192.168.1.20:3000', 'http://localhost:1', 'http://[fd00::1]', 'http://adas-mac.local'])(
  'rejects a page from %s, although the origin is on the local network',
  async (origin) => {
    const { url } = await startServer();
    await expect(waitForConnection(createSocket(url, undefined, origin))).rejects.toThrow();
    const handshake = await fetch(url + polling, { headers: { origin } });
    expect([handshake.status, handshake.headers.get(allowOrigin)]).toEqual([403, null]);
    const config = await fetch(`${url}/config.json`, { headers: { origin } });
    expect([config.status, config.headers.get(allowOrigin)]).toEqual([403, '*']);
    expect(await config.text()).toContain('--origin');
  },
);

it.each(['/config.json', polling])(
  'allows cross-origin requests for %s from an origin given with --origin',
  async (path) => {
    const origin = 'https://school.example';
    const { url } = await startServer({ origins: [origin] });
    const response = await fetch(url + path, { headers: { origin } });
    expect([response.status, response.headers.get(allowOrigin)]).toEqual([200, origin]);
  },
);

it('sends a Content-Security-Policy that restricts connections to its own origin', async () => {
  const { headers } = await fetch((await startServer()).url);
  expect(headers.get('content-security-policy')?.split('; ')).toContain("connect-src 'self'");
});

it.each(['.', 'playground', 'editor', 'check'])(
  'allows the inline scripts of %s/index.html by their hashes',
  async (folder) => {
    const html = readFileSync(new URL(`../../client/${folder}/index.html`, import.meta.url), 'utf8');
    const scripts = [...html.matchAll(/<script(?: id="start")?>(.*?)<\/script>/gs)];
    const { headers } = await fetch((await startServer()).url);
    expect(scripts).not.toEqual([]);
    for (const [, script = ''] of scripts)
      expect(headers.get('content-security-policy')).toContain(
        `'sha256-${createHash('sha256').update(script).digest('base64')}'`,
      );
  },
);

it('accepts its own origin when a proxy adds the default port to Host', () => {
  expect(checkOrigin('https://school.example', 'School.example:443', [])).toBeUndefined();
  expect(checkOrigin('https://school.example', 'school.example:8443', [])).toMatchObject({
    code: 'foreign-origin',
  });
});

it.each([
  ['check?host=1', 'check/?host=1'],
  ['playground', 'playground/'],
  ['some/page/?room=a', '?room=a'],
])('keeps a proxy’s path prefix when it redirects /%s', async (path, expected) => {
  const { headers } = await fetch(`${(await startServer({ staticDir: clientDir })).url}/${path}`, {
    redirect: 'manual',
  });
  const base = 'https://school.example/quorate/';
  expect(new URL(headers.get('location') ?? '', base + path).href).toBe(base + expected);
});
