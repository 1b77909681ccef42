import {
  type AnyProtocol,
  assert,
  equalBytes,
  type NodeId,
  type RunId,
  type Signed,
  WeakCache,
} from '@quorate/protocols/core';
import { encodeStatement } from '../../evidence/index.js';
import type { Crypto } from '../ports.js';

export type MessageSignerOptions = {
  readonly crypto: Crypto;
  readonly self: NodeId;
  readonly room: string;
  readonly run: RunId;
  readonly protocol: AnyProtocol;
  /** Maximum number of signed statements in a message. A message with more is treated as forged. */
  readonly maxParts: number;
};

/**
 * Number of a message's signatures that are verified concurrently. Verifying one at a time is slow in
 * browsers, and the limit bounds the work that a Byzantine node can cause.
 */
const maxConcurrentChecks = 16;

type Part = Signed<unknown>;
type SignatureDone = (signature: Uint8Array) => void;

/**
 * Signs this node's parts (statements) of outgoing messages, and verifies all signatures in incoming
 * messages.
 */
export class MessageSigner {
  private readonly options: MessageSignerOptions;
  /** The signature of each statement, so that one sent to many peers is signed once. */
  private readonly signatures = new WeakCache<Part, Uint8Array>();
  /** The callbacks that wait for each statement that is being signed. */
  private readonly pendingSignatures = new Map<Part, SignatureDone[]>();
  /** The batches of signatures that are being verified. */
  private readonly pendingChecks = new Set<{ remaining: number; isValid: boolean }>();
  /** Signed copies by message object, so that a message sent to many peers is copied once. */
  private readonly signed = new WeakCache<object, unknown>();
  private readonly verified = new SignatureCache();

  constructor(options: MessageSignerOptions) {
    this.options = options;
  }

  /** Returns whether the message contains an unsigned statement of this node. */
  needsSigning(message: unknown): boolean {
    return this.partsOf(message).some((part) => this.isOwnUnsigned(part));
  }

  /**
   * Calls `done` with a copy of the message in which this node's statements are signed. Inner statements are
   * signed first, because outer signatures cover them. The original is not modified, as it may be part of the
   * state of the `Process`.
   */
  sign(message: unknown, done: (signed: unknown) => void): void {
    const known = isObject(message) ? this.signed.get(message) : undefined;
    if (known !== undefined) return done(known);
    const signed = deepCopyPlainData(message);
    const originals = this.partsOf(message);
    const parts = this.partsOf(signed)
      .map((copy, i) => ({ copy, original: originals[i] ?? copy }))
      .filter(({ copy }) => this.isOwnUnsigned(copy));
    const signDownFrom = (at: number): void => {
      const part = parts[at];
      if (part === undefined) {
        if (isObject(message)) this.signed.set(message, signed);
        return done(signed);
      }
      this.signature(part.original, part.copy, (signature) => {
        Object.assign(part.copy, { signature });
        signDownFrom(at - 1);
      });
    };
    signDownFrom(parts.length - 1);
  }

  /**
   * Returns a function that verifies an incoming message's signatures, or undefined if it has none. Whether
   * the signers are the right nodes is left to the protocol.
   */
  check(message: unknown): ((done: (valid: boolean) => void) => void) | undefined {
    const { maxParts } = this.options;
    const parts = this.partsOf(message);
    if (parts.length === 0) return undefined;
    return (done) => {
      if (parts.length > maxParts) return done(false);
      // Verify the outermost signature alone first, because the rest is worthless without it.
      this.checkFrom(parts, 0, 1, done);
    };
  }

  /**
   * Verifies the signatures of `parts` in batches, starting at position `at` with a batch of `count`. Stops
   * after a batch that contains an invalid signature.
   */
  private checkFrom(parts: readonly Part[], at: number, count: number, done: (valid: boolean) => void): void {
    const group = parts.slice(at, at + count);
    if (group.length === 0) return done(true);
    const batch = { remaining: group.length, isValid: true };
    this.pendingChecks.add(batch);
    const checked = (isValid: boolean): void => {
      batch.isValid &&= isValid;
      batch.remaining -= 1;
      if (batch.remaining > 0) return;
      this.pendingChecks.delete(batch);
      if (batch.isValid) this.checkFrom(parts, at + count, maxConcurrentChecks, done);
      else done(false);
    };
    for (const part of group) this.checkOne(part, checked);
  }

  private checkOne(part: Part, done: (isValid: boolean) => void): void {
    const { signer, signature } = part;
    if (signature === null) return done(false);
    const bytes = this.bytesOf(part);
    if (this.verified.has(bytes, signature)) return done(true);
    this.options.crypto.verify(
      signer,
      bytes,
      signature,
      (isValid) => {
        if (isValid) this.verified.add(bytes, signature);
        done(isValid);
      },
      part.instance,
    );
  }

  private partsOf(message: unknown): readonly Part[] {
    return this.options.protocol.signed?.statementsIn(message) ?? [];
  }

  private isOwnUnsigned({ signer, signature }: Part): boolean {
    return signature === null && signer === this.options.self;
  }

  private signature(original: Part, copy: Part, done: SignatureDone): void {
    const pending = this.pendingSignatures.get(original);
    if (pending !== undefined) {
      pending.push(done);
      return;
    }
    const known = this.signatures.get(original);
    if (known !== undefined) return done(known);
    const waiting = [done];
    this.pendingSignatures.set(original, waiting);
    const bytes = this.bytesOf(copy);
    this.options.crypto.sign(
      bytes,
      (signature) => {
        this.pendingSignatures.delete(original);
        this.signatures.set(original, signature);
        // Cache it, because other nodes' certificates will include this statement.
        this.verified.add(bytes, signature);
        for (const answer of waiting) answer(signature);
      },
      copy.instance,
    );
  }

  private bytesOf(part: Part): Uint8Array {
    const { room, run } = this.options;
    return encodeStatement(room, run, part);
  }
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

/**
 * Deep-copies plain data (numbers, strings, booleans, null, `Uint8Array`, and arrays and objects of these).
 * Byte arrays are treated as immutable and shared. Throws `AssertionFailed` on any other value, which the
 * state, events and messages of a `Process` must not contain.
 */
export function deepCopyPlainData<T>(value: T): T {
  return copyAny(value) as T;
}

function copyAny(value: unknown): unknown {
  return isPrimitive(value) ? value : copy(value);
}

function copy(value: object): object {
  if (Array.isArray(value)) {
    const items: unknown[] = value.slice();
    for (let i = 0; i < items.length; i++) {
      const item = items[i];
      if (!isPrimitive(item)) items[i] = copy(item);
    }
    return items;
  }
  if (value instanceof Uint8Array) return value;
  const prototype: unknown = Object.getPrototypeOf(value);
  assert(prototype === Object.prototype || prototype === null, 'plain data holds no instances of classes');
  // Spreading and then replacing fields is several times faster than building the object field by field.
  const fields: { [key: string]: unknown } = { ...value };
  for (const key in fields) {
    const field = fields[key];
    if (!isPrimitive(field)) fields[key] = copy(field);
  }
  return fields;
}

function isPrimitive(value: unknown): value is string | number | boolean | null | undefined {
  const type = typeof value;
  assert(type !== 'function' && type !== 'symbol', 'plain data holds no functions or symbols');
  return type !== 'object' || value === null;
}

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
