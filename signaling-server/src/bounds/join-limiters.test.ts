import type { IncomingMessage } from 'node:http';
import { describe, expect, it } from 'vitest';
import { createRequestSourceResolver } from '../request-source.js';
import { openRoom, openTab, readMetric, retryUntilPasses, startServer } from '../testing/tabs.js';

const refusal = (code: string) => ({ error: { code } });
const delayed = 'quorate_attempts_delayed_total';
const forwardedFor = (address: string) => ({ extraHeaders: { 'x-forwarded-for': address } });

describe('guessing room codes', () => {
  it('refuses even a correct code from a connection that has made too many wrong guesses', async () => {
    const server = await startServer({ limits: { maxAttemptsPerConnection: 3 } });
    const { code } = await openRoom(server, 'ann');
    const eve = await openTab(server, 'eve');
    for (const number of [11, 12, 13])
      expect(await eve.join(`wrong-guess-${number}`)).toMatchObject(refusal('unknown-room'));
    for (const guess of ['wrong-guess-14', code])
      expect(await eve.join(guess)).toMatchObject(refusal('rate-limited'));
    expect(await (await openTab(server, 'ben')).join(code)).toMatchObject({ ok: true });
    expect(await readMetric(server, delayed)).toBe(0);
  });

  it('delays but does not refuse an IP address that guesses codes over many connections', async () => {
    const server = await startServer({ limits: { maxAttemptsPerAddress: 3, attemptDelayMs: 20 } });
    const { code, tabs } = await openRoom(server, 'ann');
    for (const number of [11, 12, 13]) await (await openTab(server, 'eve')).join(`wrong-guess-${number}`);
    expect(await readMetric(server, delayed)).toBe(2);
    expect(await (await openTab(server, 'ben')).join(code)).toMatchObject({ ok: true });
    await openRoom(server, 'teacher');
    expect(await readMetric(server, delayed)).toBe(5);
    // A returning member is not delayed.
    expect(await (await openTab(server, 'ann')).joinWith(tabs[0].credentials)).toMatchObject({ ok: true });
    expect(await readMetric(server, delayed)).toBe(5);
  });

  it('disconnects a client that queues many messages while its join attempt is being delayed', async () => {
    const server = await startServer({ limits: { maxAttemptsPerAddress: 1, attemptDelayMs: 3_600_000 } });
    const eve = await openTab(server, 'eve');
    await Promise.allSettled(Array.from({ length: 100 }, () => eve.join('wrong-guess-11')));
    await retryUntilPasses(() => expect(eve.socket.connected).toBe(false));
  });
});

it('does not delay clients that join an existing room from one IP address', async () => {
  const server = await startServer({ limits: { maxAttemptsPerAddress: 2 } });
  await openRoom(server, 's0', 's1', 's2', 's3');
  expect(await readMetric(server, delayed)).toBe(0);
});

describe('behind a proxy', () => {
  it.each([
    ['counts attempts per forwarded address if the proxy is trusted', ['loopback'], 0],
    ['ignores X-Forwarded-For if the proxy is not trusted', ['10.0.0.0/8'], 1],
  ])('%s', async (_, trustedProxies, count) => {
    const server = await startServer({
      trustedProxies,
      limits: { maxAttemptsPerAddress: 1, attemptDelayMs: 1 },
    });
    for (const address of ['203.0.113.1', '203.0.113.2'])
      await (await openTab(server, 'eve', forwardedFor(address))).join('wrong-guess-11');
    expect(await readMetric(server, delayed)).toBe(count);
  });

  it('checks the origin against X-Forwarded-Host, and hides the LAN addresses', async () => {
    const headers = { 'x-forwarded-for': '203.0.113.1', 'x-forwarded-host': 'school.example' };
    const from = (origin: string) => ({ extraHeaders: { ...headers, origin } });
    const server = await startServer({ host: '0.0.0.0', trustedProxies: ['loopback'] });
    await openTab(server, 'ann', from('https://school.example'));
    await expect(openTab(server, 'eve', from('https://evil.example'))).rejects.toThrow();
    await expect(openTab(await startServer(), 'eve', from('https://school.example'))).rejects.toThrow();
    expect(await (await fetch(`${server.url}/config.json`, { headers })).json()).toMatchObject({
      lanAddresses: [],
    });
  });

  it.each([
    ['1.1.1.1, 203.0.113.1, 10.0.0.2', '203.0.113.1'],
    ['2001:db8:0:7:1:2:3:4', '2001:db8:0:7'],
    ['2001:db8::5', '2001:db8:0:0'],
  ])('rate-limits X-Forwarded-For: %s under the key %s', (header, address) => {
    const request = { socket: { remoteAddress: '10.0.0.1' }, headers: { 'x-forwarded-for': header } };
    expect(createRequestSourceResolver(['10.0.0.0/8'])(request as unknown as IncomingMessage).address).toBe(
      address,
    );
  });
});
