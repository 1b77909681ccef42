import { equalBytes } from '../../core/index.js';

/**
 * Total size of the cache, including signatures. Holds a few windows of sequence numbers at about 400 bytes
 * per statement.
 */
const maxBytes = 4 * 1024 * 1024;
/** Larger statements are not cached, because they would evict many small ones that recur. */
const maxStatementBytes = 4 * 1024;

/**
 * Caches recently verified statements. Certificates repeat earlier messages, and batches repeat client
 * requests, so these need no second verification. A hit requires identical bytes and signature.
 */
export class SignatureCache {
  /** Keyed by the signature, as one character per byte. */
  readonly #statements = new Map<string, Uint8Array>();
  #bytes = 0;

  has(bytes: Uint8Array, signature: Uint8Array): boolean {
    const known = this.#statements.get(keyOf(signature));
    return known !== undefined && equalBytes(known, bytes);
  }

  add(bytes: Uint8Array, signature: Uint8Array): void {
    if (bytes.length > maxStatementBytes) return;
    const name = keyOf(signature);
    this.#drop(name);
    this.#statements.set(name, bytes);
    this.#bytes += bytes.length + name.length;
    for (const [oldest] of this.#statements) {
      if (this.#bytes <= maxBytes) return;
      this.#drop(oldest);
    }
  }

  #drop(name: string): void {
    const bytes = this.#statements.get(name);
    if (bytes === undefined) return;
    this.#statements.delete(name);
    this.#bytes -= bytes.length + name.length;
  }
}

function keyOf(signature: Uint8Array): string {
  return String.fromCharCode(...signature);
}
