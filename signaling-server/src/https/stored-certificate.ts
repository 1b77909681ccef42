import { X509Certificate } from 'node:crypto';
import { existsSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { type Certificate, readCertificate } from './certificate.js';

/**
 * A certificate with less validity left than this is replaced at startup, so that it does not expire during a
 * class.
 */
const minRemainingValidityMs = 7 * 86_400_000;

/**
 * Loads the self-signed certificate and key from `file`, and creates new ones if they are missing or about to
 * expire. The certificate is persisted because a browser's security exception applies to one certificate:
 * with a new one, open tabs could not reconnect after a server restart. Throws an actionable error if the
 * file is unusable.
 */
export async function loadOrCreateCertificate(file: string, now = Date.now()): Promise<Certificate> {
  if (!existsSync(file)) await create(file, now);
  const stored = read(file);
  const { validFrom, validTo } = new X509Certificate(stored.cert);
  if (Date.parse(validFrom) <= now && Date.parse(validTo) - now >= minRemainingValidityMs) return stored;
  await create(file, now);
  return read(file);
}

function read(file: string): Certificate {
  try {
    return readCertificate(file, file);
  } catch (cause) {
    throw new Error(`${file} does not contain a certificate and its key. Delete it to generate a new one.`, {
      cause,
    });
  }
}

async function create(file: string, now: number): Promise<void> {
  // The certificate library is large, and most starts of the server do not need it.
  const { createSelfSignedCertificate } = await import('./self-signed.js');
  const { cert, key } = await createSelfSignedCertificate(now);
  const tempFile = `${file}.${process.pid}`;
  try {
    mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 });
    writeFileSync(tempFile, cert + key, { mode: 0o600 });
    renameSync(tempFile, file);
  } catch (cause) {
    throw new Error(
      `--https cannot write ${file}. Check the directory's permissions, or use --cert and --key.`,
      {
        cause,
      },
    );
  }
}
