// The certificate library needs this polyfill before it loads.
import 'reflect-metadata';
import { KeyObject, webcrypto } from 'node:crypto';
import {
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  SubjectAlternativeNameExtension,
  X509CertificateGenerator,
} from '@peculiar/x509';
import type { Certificate } from './certificate.js';

const dayMs = 86_400_000;

/**
 * Validity period. Apple systems reject certificates valid for more than 825 days, and browsers those valid
 * for more than 398.
 */
const daysValid = 365;

const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };

/**
 * Creates a self-signed certificate for `localhost`. Other names are omitted, because browsers show a warning
 * in any case. It uses SHA-2 and has the extensions that iOS requires.
 */
export async function createSelfSignedCertificate(now = Date.now()): Promise<Certificate> {
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
  // The default serial number is random. Firefox rejects a second certificate with the same issuer and serial number.
  const certificate = await X509CertificateGenerator.createSelfSigned({
    name: 'CN=Quorate',
    keys,
    signingAlgorithm: algorithm,
    // Backdate the certificate by a day, so that it is already valid on phones whose clocks are behind.
    notBefore: new Date(now - dayMs),
    notAfter: new Date(now + daysValid * dayMs),
    extensions: [
      new SubjectAlternativeNameExtension([{ type: 'dns', value: 'localhost' }]),
      new ExtendedKeyUsageExtension([ExtendedKeyUsage.serverAuth]),
    ],
  });
  return {
    cert: `${certificate.toString('pem')}\n`,
    key: KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' }).toString(),
  };
}
