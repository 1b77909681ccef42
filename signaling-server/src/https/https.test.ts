import { X509Certificate } from 'node:crypto';
import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { signalingVersion } from '@quorate/runtime/wire';
import { io } from 'socket.io-client';
import { expect, it, onTestFinished } from 'vitest';
import { startServer } from '../testing/tabs.js';
import { getCertificateDnsNames, readCertificate } from './certificate.js';
import { createSelfSignedCertificate } from './self-signed.js';
import { loadOrCreateCertificate } from './stored-certificate.js';

/** Fetches a URL as text, trusting only the certificate `ca`. */
function fetchText(url: string, ca: string): Promise<string> {
  return new Promise((resolve, reject) => {
    get(url, { ca }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (part: string) => {
        text += part;
      });
      response.on('end', () => resolve(text));
    }).on('error', reject);
  });
}

it('serves HTTPS to a client that trusts the certificate', async () => {
  const certificate = await createSelfSignedCertificate();
  const { url } = await startServer({ certificate });
  expect(url).toMatch(/^https:\/\/localhost:\d+$/);
  expect(await fetchText(`${url}/healthz`, certificate.cert)).toBe('ok\n');
  await expect(fetchText(`${url}/healthz`, (await createSelfSignedCertificate()).cert)).rejects.toThrow(
    'self-signed',
  );
});

it.each(['websocket', 'polling'])('opens a room over HTTPS with the %s transport', async (transport) => {
  const certificate = await createSelfSignedCertificate();
  const { url } = await startServer({ certificate });
  const socket = io(url, {
    ca: certificate.cert,
    transports: [transport],
    forceNew: true,
    reconnection: false,
    auth: { version: signalingVersion },
  });
  onTestFinished(() => {
    socket.disconnect();
  });
  await new Promise<void>((resolve, reject) => socket.once('connect', resolve).once('connect_error', reject));
  const answer: unknown = await socket.emitWithAck('open', { host: 'a'.repeat(26) });
  expect(answer).toMatchObject({ ok: true });
});

it('reads a certificate and its key, and rejects invalid files with an actionable error', async () => {
  const folder = await mkdtemp(path.join(tmpdir(), 'quorate-https-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const [cert, key, otherKey, nowhere] = ['cert', 'key', 'other-key', 'nowhere'].map((name) =>
    path.join(folder, `${name}.pem`),
  ) as [string, string, string, string];
  const made = await createSelfSignedCertificate();
  await writeFile(cert, made.cert);
  await writeFile(key, made.key);
  await writeFile(otherKey, (await createSelfSignedCertificate()).key);
  expect(readCertificate(cert, key)).toEqual(made);
  expect(getCertificateDnsNames(made)).toEqual(['localhost']);
  expect(() => readCertificate(cert, undefined)).toThrow('Add --key.');
  expect(() => readCertificate(undefined, key)).toThrow('Add --cert.');
  expect(() => readCertificate(nowhere, key)).toThrow(`--cert ${nowhere} cannot be read.`);
  expect(() => readCertificate(key, key)).toThrow(`${key} contains no certificate`);
  expect(() => readCertificate(cert, cert)).toThrow(`${cert} contains no private key`);
  expect(() => readCertificate(cert, otherKey)).toThrow(`${otherKey} is not the key of ${cert}.`);
});

it('reuses the self-signed certificate across restarts until it is about to expire', async () => {
  const folder = await mkdtemp(path.join(tmpdir(), 'quorate-https-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = path.join(folder, 'new/https.pem');
  const after = (days: number) => loadOrCreateCertificate(file, Date.now() + days * 86_400_000);
  const first = await after(0);
  const { url } = await startServer({ certificate: await after(0) });
  expect(await fetchText(`${url}/healthz`, first.cert)).toBe('ok\n');
  // Windows has no POSIX file modes.
  if (path.sep === '/') expect((await stat(file)).mode & 0o077).toBe(0);
  expect(await after(350)).toEqual(first);
  const second = await after(360);
  expect(second).not.toEqual(first);
  // The second certificate was created with the clock a year ahead, so it is not valid yet.
  expect(await after(0)).not.toEqual(second);

  await expect(loadOrCreateCertificate(path.join(file, 'https.pem'))).rejects.toThrow(
    'or use --cert and --key.',
  );
  await writeFile(file, 'torn');
  await expect(after(0)).rejects.toThrow('Delete it to generate a new one.');
});

it('generates a certificate that iOS accepts: DNS name, serverAuth, P-256 and at most 398 days', async () => {
  const made = new X509Certificate((await createSelfSignedCertificate()).cert);
  expect(made.subjectAltName).toBe('DNS:localhost');
  expect(made.keyUsage).toEqual(['1.3.6.1.5.5.7.3.1']);
  expect(made.publicKey.asymmetricKeyDetails).toEqual({ namedCurve: 'prime256v1' });
  expect(Date.parse(made.validTo) - Date.parse(made.validFrom)).toBeLessThanOrEqual(398 * 86_400_000);
});

it('gives each certificate another serial number, as Firefox requires', async () => {
  const createSerialNumber = async () =>
    new X509Certificate((await createSelfSignedCertificate()).cert).serialNumber;
  expect(await createSerialNumber()).not.toBe(await createSerialNumber());
});
