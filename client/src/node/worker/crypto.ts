import type { NodeId } from '@quorate/shared/core';
import type { Crypto } from '@quorate/shared/runtime';
import { deriveNodeId } from '@quorate/shared/wire';
import type { StoredKeys } from '../keys/index.js';
import type { NodeWorkerEnvironment } from './ports.js';

/**
 * Signs with this node's key, and verifies other nodes' signatures with the public keys that their ids are
 * derived from.
 */
export class NodeCrypto implements Crypto {
  readonly #keys: StoredKeys;
  readonly #ports: Pick<NodeWorkerEnvironment, 'clock' | 'signatures'>;
  readonly #publicKeys = new Map<NodeId, Uint8Array>();

  constructor(keys: StoredKeys, ports: Pick<NodeWorkerEnvironment, 'clock' | 'signatures'>) {
    this.#keys = keys;
    this.#ports = ports;
    // Other nodes forward statements that this node has signed, so it must be able to verify its own.
    this.addKey(deriveNodeId(keys.publicKey), keys.publicKey);
  }

  /**
   * Stores a node's public key. Node ids are hashes of public keys, so a key that does not match the id is
   * ignored. The caller must limit the number of keys.
   */
  addKey(node: NodeId, publicKey: Uint8Array): void {
    if (deriveNodeId(publicKey) === node) this.#publicKeys.set(node, publicKey);
  }

  removeKey(node: NodeId): void {
    this.#publicKeys.delete(node);
  }

  sign(bytes: Uint8Array, done: (signature: Uint8Array) => void): void {
    this.#ports.signatures.sign(this.#keys, bytes, done);
  }

  verify(signer: NodeId, bytes: Uint8Array, signature: Uint8Array, done: (valid: boolean) => void): void {
    const publicKey = this.#publicKeys.get(signer);
    // Without the key the signature cannot be verified. Still reply asynchronously, as the port requires.
    if (publicKey === undefined) this.#ports.clock.soon(() => done(false));
    else this.#ports.signatures.verify(publicKey, bytes, signature, done);
  }

  publicKey(node: NodeId): Uint8Array | undefined {
    return this.#publicKeys.get(node);
  }
}
