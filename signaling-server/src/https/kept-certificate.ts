import { X509Certificate } from 'node:crypto';
import { existsSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { type Certificate, readCertificate } from './certificate.js';
import { makeCertificate } from './self-signed.js';

/**
 * A certificate with less validity left than this is replaced at startup, so that it does not expire during a
 * class.
 */
const lifeLeftMinMs = 7 * 86_400_000;

/**
 * Loads the self-signed certificate and key from `file`, and creates new ones if they are missing or about to
 * expire. The certificate is persisted because a browser's security exception applies to one certificate:
 * with a new one, open tabs could not reconnect after a server restart. Throws an actionable error if the
 * file is unusable.
 */
export function keptCertificate(file: string, now = Date.now()): Certificate {
  if (!existsSync(file)) keep(file, makeCertificate(now));
  const kept = read(file);
  const { validFrom, validTo } = new X509Certificate(kept.cert);
  if (Date.parse(validFrom) <= now && Date.parse(validTo) - now >= lifeLeftMinMs) return kept;
  keep(file, makeCertificate(now));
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

function keep(file: string, { cert, key }: Certificate): void {
  const draft = `${file}.${process.pid}`;
  try {
    mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 });
    writeFileSync(draft, cert + key, { mode: 0o600 });
    renameSync(draft, file);
  } catch (cause) {
    throw new Error(`--https cannot write ${file}. Check the directory's permissions, or use --cert and --key.`, {
      cause,
    });
  }
}
