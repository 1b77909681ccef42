import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';

/** A TLS certificate chain and its private key, both in PEM format. */
export type Certificate = {
  /** The server's certificate, followed by those of its issuers. */
  readonly cert: string;
  readonly key: string;
};

function withErrorMessage<Result>(run: () => Result, message: string): Result {
  try {
    return run();
  } catch (cause) {
    throw new Error(message, { cause });
  }
}

function read(option: string, file: string | undefined): string {
  if (file === undefined) throw new Error(`HTTPS requires a certificate and its private key. Add ${option}.`);
  return withErrorMessage(
    () => readFileSync(file, 'utf8'),
    `${option} ${file} cannot be read. Check the path and permissions.`,
  );
}

/**
 * Reads and validates the files given by `--cert` and `--key`. Throws an actionable error if either is
 * missing or invalid, or if they do not match.
 */
export function readCertificate(certFile: string | undefined, keyFile: string | undefined): Certificate {
  const cert = read('--cert', certFile);
  const key = read('--key', keyFile);
  const certificate = withErrorMessage(
    () => new X509Certificate(cert),
    `${certFile} contains no certificate in PEM format.`,
  );
  const hint = `${keyFile} contains no private key in PEM format, or the key is encrypted. Provide an unencrypted key.`;
  const privateKey = withErrorMessage(() => createPrivateKey(key), hint);
  // Node would accept a key of a different type and then fail every TLS handshake.
  if (!certificate.checkPrivateKey(privateKey))
    throw new Error(
      `${keyFile} is not the key of ${certFile}. Provide a matching pair, with the server's certificate first in the chain.`,
    );
  return { cert, key };
}

/**
 * Returns the DNS names in a certificate. Wildcard names are omitted, because they cannot be shown as a URL.
 */
export function getCertificateDnsNames({ cert }: Certificate): string[] {
  const { subjectAltName = '' } = new X509Certificate(cert);
  return [...subjectAltName.matchAll(/DNS:([\w.-]+)(?=,|$)/g)].map(([, name = '']) => name);
}
