import { generateKeyPairSync, randomBytes, sign, X509Certificate } from 'node:crypto';
import type { Certificate } from './certificate.js';

/**
 * Validity period. Apple systems reject certificates valid for more than 825 days, and browsers those valid
 * for more than 398.
 */
const daysValid = 365;

/** Encodes a DER element (X.690) as tag, length and contents. */
function der(tag: number, ...parts: readonly Uint8Array[]): Buffer {
  const { length } = Buffer.concat(parts);
  const size =
    length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([tag, ...size]), ...parts]);
}

const sequence = (...parts: readonly Uint8Array[]): Buffer => der(0x30, ...parts);
const oid = (hex: string): Buffer => der(0x06, Buffer.from(hex, 'hex'));
const bits = (bytes: Uint8Array): Buffer => der(0x03, Buffer.from([0]), bytes);
const extension = (id: Buffer, value: Buffer): Buffer => sequence(id, der(0x04, value));

function utcTime(ms: number): Buffer {
  const digits = new Date(ms).toISOString().replaceAll(/\D/g, '');
  return der(0x17, Buffer.from(`${digits.slice(2, 14)}Z`));
}

const ecdsaWithSha256 = sequence(oid('2a8648ce3d040302'));
const commonName = oid('550403');
const subjectAltName = oid('551d11');
const extendedKeyUsage = oid('551d25');
const serverAuth = oid('2b06010505070301');

/**
 * Creates a self-signed certificate for `localhost` (RFC 5280, section 4.1). Other names are omitted, because
 * browsers show a warning in any case. It uses SHA-2 and has the extensions that iOS requires.
 */
export function createSelfSignedCertificate(now = Date.now()): Certificate {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const name = sequence(der(0x31, sequence(commonName, der(0x0c, Buffer.from('Quorate')))));
  const body = sequence(
    der(0xa0, der(0x02, Buffer.from([2]))),
    // The serial number is random, because Firefox rejects a second certificate with the same issuer and
    // serial number.
    der(0x02, Buffer.from([1]), randomBytes(15)),
    ecdsaWithSha256,
    name,
    // Backdate the certificate by a day, so that it is already valid on phones whose clocks are behind.
    sequence(utcTime(now - 86_400_000), utcTime(now + daysValid * 86_400_000)),
    name,
    publicKey.export({ type: 'spki', format: 'der' }),
    der(
      0xa3,
      sequence(
        extension(subjectAltName, sequence(der(0x82, Buffer.from('localhost')))),
        extension(extendedKeyUsage, sequence(serverAuth)),
      ),
    ),
  );
  const certificate = sequence(body, ecdsaWithSha256, bits(sign('sha256', body, privateKey)));
  return {
    cert: new X509Certificate(certificate).toString(),
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
  };
}
