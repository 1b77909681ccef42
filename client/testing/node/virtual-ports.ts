import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { equalBytes } from '@quorate/shared/core';
import { deriveNodeId, encodeTicket } from '@quorate/shared/wire';
import type { Scheduler } from '../../src/net/index.js';
import type { StoredKeys } from '../../src/node/keys/index.js';
import type { NodeAdmission } from '../../src/node/worker/messages.js';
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

/** Admits a node to a test room. The ticket is valid only if `issuer` is the room's host. */
export function createNodeAdmission({ publicKey }: StoredKeys, issuer = 'host'): NodeAdmission {
  const room = { code: 'maple-otter-42', host: deriveNodeId(createFakeKeyPair('host').publicKey) };
  const key = createFakeKeyPair(issuer).publicKey;
  const ticket = { nodeId: deriveNodeId(publicKey), name: 'ada', watch: false, admittedMs: 1, epoch: 0 };
  const signature = bytesToHex(createFakeSignature(key, encodeTicket(room, ticket)));
  return { ...room, issuers: [room.host], ticket: { ...ticket, issuer: bytesToHex(key), signature } };
}
