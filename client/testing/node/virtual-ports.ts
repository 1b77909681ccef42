import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { equalBytes } from '@quorate/protocols/core';
import { deriveNodeId, encodeTicket } from '@quorate/runtime/wire';
import type { Scheduler } from '../../src/net/index.js';
import type { StoredKeys } from '../../src/node/keys/index.js';
import type { NodeAdmission } from '../../src/node/worker/messages.js';
import type { AsyncSignatureScheme, WorkerClock } from '../../src/node/worker/ports.js';
import type { DataChannelLike } from '../../src/node/worker/worker-channels.js';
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

/**
 * One end of a simulated WebRTC data channel. Messages that arrive before it is open are lost, as in
 * browsers.
 */
class VirtualChannel extends EventTarget implements DataChannelLike {
  binaryType = '';
  bufferedAmountLowThreshold = 0;
  bufferedAmount = 0;
  readyState = 'connecting';
  other: VirtualChannel | null = null;
  sent = 0;

  constructor(readonly clock: Pick<Scheduler, 'after'>) {
    super();
  }

  open(): void {
    this.readyState = 'open';
    this.dispatchEvent(new Event('open'));
  }

  send(message: Uint8Array): void {
    const data = message.slice().buffer;
    this.sent += 1;
    this.clock.after(1, () => {
      if (this.other?.readyState === 'open')
        this.other.dispatchEvent(Object.assign(new Event('message'), { data }));
    });
  }

  close(): void {
    for (const end of [this, this.other]) {
      if (end === null || end.readyState === 'closed') continue;
      end.readyState = 'closed';
      end.dispatchEvent(new Event('close'));
    }
  }
}

/** Returns both ends of a channel that is not open yet. */
export function createChannelPair(
  clock: Pick<Scheduler, 'after'>,
): readonly [VirtualChannel, VirtualChannel] {
  const ends = [new VirtualChannel(clock), new VirtualChannel(clock)] as const;
  [ends[0].other, ends[1].other] = [ends[1], ends[0]];
  return ends;
}
