import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Signed } from './api.js';

/** The number of hexadecimal digits in a digest or signature. They are short, so that a replay is readable. */
export const hashLength = 12;

/**
 * Implements `node.sign`, `node.verify` and `node.digest` outside the sandbox. A signature is a hash of the
 * message and a secret that the cluster's runtimes share and its programs cannot read.
 *
 * Tests use no secret, so an assignment's rules must check that a node has received each signature that it relays.
 */
export class Signatures {
  constructor(private readonly secret = '') {}

  sign<const Body extends object>(signer: string, body: Body): Signed<Body> {
    return { ...body, signer, signature: this.computeSignature({ ...body, signer }) };
  }

  verify(message: unknown): boolean {
    if (typeof message !== 'object' || message === null || !('signature' in message)) return false;
    return message.signature === this.computeSignature(message);
  }

  digest(value: unknown): string {
    return this.hash('digest', value);
  }

  private computeSignature(message: object): string {
    return this.hash('signature', { ...message, signature: null });
  }

  private hash(purpose: string, value: unknown): string {
    const bytes = utf8ToBytes(toCanonicalJson([this.secret, purpose, value]));
    return bytesToHex(sha256(bytes).subarray(0, hashLength / 2));
  }
}

/** Writes a JSON value with its keys sorted. */
function toCanonicalJson(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(toCanonicalJson)}]`;
  const fields = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${fields.map(([name, field]) => `${JSON.stringify(name)}:${toCanonicalJson(field)}`)}}`;
}
