import type { Ticket } from '@quorate/runtime/wire';

/** Verifies a signature and calls `done`, possibly synchronously, with whether it is valid. */
export type SignatureVerifier = (
  publicKey: Uint8Array,
  bytes: Uint8Array,
  signature: Uint8Array,
  done: (isValid: boolean) => void,
) => void;

/**
 * Provides this tab's identity and verifies the identities of peers. It returns results through callbacks,
 * because signing and verifying may be asynchronous or run on another thread.
 */
export type MeshIdentityProvider = {
  /** The room's code. Identity proofs are valid only in this room. */
  readonly room: string;
  /** The Ed25519 public key, 32 bytes. This tab's id is its hash. */
  readonly publicKey: Uint8Array;
  /** This tab's ticket, and the checks that the tickets of its peers must pass. */
  readonly admission: {
    readonly ticket: Ticket;
    verify(ticket: Ticket, done: (isValid: boolean) => void): void;
    isRevoked(ticket: Ticket): boolean;
  };
  nodeIdOf(publicKey: Uint8Array): string;
  /** Returns `length` cryptographically secure random bytes. */
  randomBytes(length: number): Uint8Array<ArrayBuffer>;
  /** Signs the bytes and calls `done` with the signature, or with null if the browser failed to sign. */
  sign(bytes: Uint8Array, done: (signature: Uint8Array | null) => void): void;
  readonly verify: SignatureVerifier;
};
