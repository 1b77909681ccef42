import { concatBytes, hexToBytes } from '@noble/hashes/utils.js';
import {
  clientInstanceName,
  equalBytes,
  evictOldest,
  type InstanceName,
  type NodeId,
} from '@quorate/protocols/core';
import { decodeValue, encodeValue, WireError } from '@quorate/protocols/encoding';
import type { Crypto } from '@quorate/runtime';
import { deriveNodeId, getTicketSignature, type Ticket, TicketSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import type { StoredKeys } from '../keys/index.js';
import type { NodeAdmission } from './messages.js';
import type { WorkerPorts } from './ports.js';

const keyOffset = 64;
const ticketOffset = keyOffset + 32;
const maxCachedTickets = 512;

/**
 * Signs and verifies protocol statements. Each signature is followed by its signer's public key and, for a client,
 * by its ticket. Every node therefore reaches the same verdict, whichever tabs it has met.
 *
 * A revoked ticket still verifies, because nodes learn of a removal at different times. The runtime rejects the
 * messages that a removed tab itself sends.
 */
export class NodeCrypto implements Crypto {
  /** The page sets this before the node joins a run. */
  admission: NodeAdmission | null = null;
  readonly #keys: StoredKeys;
  readonly #ports: Pick<WorkerPorts, 'clock' | 'signatures'>;
  /** The encoded ticket that was last verified for each client. */
  readonly #tickets = new Map<NodeId, Uint8Array>();

  constructor(keys: StoredKeys, ports: Pick<WorkerPorts, 'clock' | 'signatures'>) {
    this.#keys = keys;
    this.#ports = ports;
  }

  sign(bytes: Uint8Array, done: (signature: Uint8Array) => void, instance?: InstanceName): void {
    const ticket =
      instance === clientInstanceName && this.admission !== null ? [encodeValue(this.admission.ticket)] : [];
    this.#ports.signatures.sign(this.#keys, bytes, (signature) =>
      done(concatBytes(signature, this.#keys.publicKey, ...ticket)),
    );
  }

  verify(
    signer: NodeId,
    bytes: Uint8Array,
    packed: Uint8Array,
    done: (valid: boolean) => void,
    instance?: InstanceName,
  ): void {
    const { signature, publicKey } = this.unpack(signer, packed);
    const proceed = (isEntitled: boolean): void => {
      if (isEntitled) this.#ports.signatures.verify(publicKey, bytes, signature, done);
      // The port requires an asynchronous reply.
      else this.#ports.clock.soon(() => done(false));
    };
    if (packed.length < ticketOffset || deriveNodeId(publicKey) !== signer) proceed(false);
    else if (instance === clientInstanceName) this.#verifyTicket(signer, packed.slice(ticketOffset), proceed);
    // The protocol checks that the signer is one of its servers.
    else proceed(packed.length === ticketOffset);
  }

  unpack(_signer: NodeId, packed: Uint8Array): { signature: Uint8Array; publicKey: Uint8Array } {
    return { signature: packed.subarray(0, keyOffset), publicKey: packed.subarray(keyOffset, ticketOffset) };
  }

  #verifyTicket(client: NodeId, encoded: Uint8Array, done: (isValid: boolean) => void): void {
    const known = this.#tickets.get(client);
    if (known !== undefined && equalBytes(known, encoded)) return done(true);
    const { admission } = this;
    const ticket = decodeTicket(encoded);
    if (admission === null || ticket?.nodeId !== client || ticket.watch) return done(false);
    if (!admission.issuers.includes(deriveNodeId(hexToBytes(ticket.issuer)))) return done(false);
    this.#ports.signatures.verify(...getTicketSignature(admission, ticket), (isValid) => {
      if (isValid) evictOldest(this.#tickets.set(client, encoded), maxCachedTickets);
      done(isValid);
    });
  }
}

function decodeTicket(encoded: Uint8Array): Ticket | null {
  try {
    return v.parse(TicketSchema, decodeValue(encoded));
  } catch (error) {
    if (error instanceof WireError || error instanceof v.ValiError) return null;
    throw error;
  }
}
