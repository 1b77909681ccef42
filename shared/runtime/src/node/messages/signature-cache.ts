import { equalBytes } from '@quorate/protocols/core';

/** Maximum total size of the signature cache, in bytes. It holds about 10,000 typical signed statements. */
const maxBytes = 4 * 1024 * 1024;
/**
 * Maximum size of a cached statement, in bytes. A larger one would evict many small ones that are likely to
 * recur.
 */
const maxStatementBytes = 4 * 1024;

/**
 * Remembers recently verified signatures, so that they need not be verified again. This helps because PBFT's
 * messages often embed earlier signed messages. A hit requires identical bytes and signature.
 */
export class SignatureCache {
  /**
   * The signed bytes of each verified statement, keyed by its signature as a string with one character per
   * byte.
   */
  private readonly statements = new Map<string, Uint8Array>();
  private bytes = 0;

  has(bytes: Uint8Array, signature: Uint8Array): boolean {
    const known = this.statements.get(keyOf(signature));
    return known !== undefined && equalBytes(known, bytes);
  }

  add(bytes: Uint8Array, signature: Uint8Array): void {
    if (bytes.length > maxStatementBytes) return;
    const name = keyOf(signature);
    this.drop(name);
    this.statements.set(name, bytes);
    this.bytes += bytes.length + name.length;
    for (const [oldest] of this.statements) {
      if (this.bytes <= maxBytes) return;
      this.drop(oldest);
    }
  }

  private drop(name: string): void {
    const bytes = this.statements.get(name);
    if (bytes === undefined) return;
    this.statements.delete(name);
    this.bytes -= bytes.length + name.length;
  }
}

function keyOf(signature: Uint8Array): string {
  return String.fromCharCode(...signature);
}
