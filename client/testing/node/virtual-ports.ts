import { sha256 } from '@noble/hashes/sha2.js';
import { equalBytes } from '@quorate/shared/core';
import type { Scheduler } from '../../src/net/index.js';
import type { StoredKeys } from '../../src/node/keys/index.js';
import type { AsyncSignatureScheme, WorkerClock } from '../../src/node/worker/ports.js';
import { createFakeSignature } from '../net/virtual-identity.js';

/* A clock and signatures for a node worker that runs in virtual time. */

export function createVirtualWorkerClock(scheduler: Scheduler): WorkerClock {
  return {
    nowMs: () => scheduler.now(),
    dateMs: () => scheduler.dateMs(),
    schedule: (afterMs, callback) => scheduler.after(afterMs, callback),
    soon: (run) => scheduler.soon(run),
  };
}

/**
 * Derives a deterministic fake key pair from a name. The node id is derived from it in the same way as from a
 * real key.
 */
export function createFakeKeyPair(name: string): StoredKeys {
  const key = sha256(new TextEncoder().encode(name)).slice();
  return { publicKey: key, privateKey: key };
}

/**
 * Returns fake `sign` and `verify` functions for simulations. They use the same fake signatures as the
 * simulated network.
 */
export function createFakeSignatureScheme(scheduler: Pick<Scheduler, 'soon'>): AsyncSignatureScheme {
  return {
    sign: ({ publicKey }, bytes, done) => scheduler.soon(() => done(createFakeSignature(publicKey, bytes))),
    verify: (publicKey, bytes, signature, done) =>
      scheduler.soon(() => done(equalBytes(createFakeSignature(publicKey, bytes), signature))),
  };
}
