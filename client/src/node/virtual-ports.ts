import { sha256 } from '@noble/hashes/sha2.js';
import { equalBytes } from '@quorate/shared/core';
import type { Scheduler } from '../mesh/index.js';
import { virtualSignature } from '../mesh/virtual-identity.js';
import type { StoredKeys } from './keys/index.js';
import type { Signatures, WorkerClock } from './worker/ports.js';

/* Time and signatures of a lab's worker in virtual time. */

export function virtualWorkerClock(scheduler: Scheduler): WorkerClock {
  return {
    nowMs: () => scheduler.now(),
    dateMs: () => scheduler.dateMs(),
    schedule: (afterMs, callback) => scheduler.after(afterMs, callback),
    soon: (run) => scheduler.soon(run),
  };
}

/** The keys of a name. The node's id is derived from them as from real ones. */
export function virtualKeys(name: string): StoredKeys {
  const key = sha256(new TextEncoder().encode(name)).slice();
  return { publicKey: key, privateKey: key };
}

/** An oracle, the same as that of the mesh. */
export function virtualSignatures(scheduler: Pick<Scheduler, 'soon'>): Signatures {
  return {
    sign: ({ publicKey }, bytes, done) => scheduler.soon(() => done(virtualSignature(publicKey, bytes))),
    verify: (publicKey, bytes, signature, done) =>
      scheduler.soon(() => done(equalBytes(virtualSignature(publicKey, bytes), signature))),
  };
}
