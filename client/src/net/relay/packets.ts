import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { equalBytes, evictOldest } from '@quorate/protocols/core';
import { signalingLimits } from '@quorate/runtime/wire';
import type { PacketTamperingKind } from '../types.js';
import type { EphemeralKeyPair, SignalKeyDirectory } from './ports.js';

/*
 * The format of packets relayed by the server:
 *
 *   packet := SIGNAL value
 *           | SEALED route[4] connection[8] number:u32 ciphertext tag[16]
 *
 * Signals are the same as for WebRTC, with a public key in place of the session description. In a tunnel,
 * the value is itself a sealed packet (`SignalCipher`). `route` is a
 * hash of the sender and receiver ids, and `connection` is a prefix of the receiver's key. Each direction has
 * its own ChaCha20-Poly1305 key (RFC 8439), which also authenticates the header. `number` is the nonce and
 * counts from 1.
 */
export const SIGNALING_PACKET_TYPE = 0;
export const ENCRYPTED_PACKET_TYPE = 1;
const ROUTE_OFFSET = 1;
const CONNECTION_OFFSET = 5;
const NUMBER_OFFSET = 13;
const HEADER_BYTES = 17;
const TAG_BYTES = 16;
const NONCE_BYTES = 12;
const X25519_KEY_BYTES = 32;
export const MAX_PACKET_NUMBER = 0xffff_ffff;

/** One end of a relay connection: the tab's id and its public key for this connection. */
export type RelayEndpoint = { readonly id: string; readonly key: Uint8Array };

/**
 * Encrypts or decrypts the packets for one direction of a relay connection. Both ends derive the same key;
 * the sender calls `seal` and the receiver calls `open`.
 */
export class PacketCipher {
  readonly #key: Uint8Array;
  /** The fixed part of the header, which precedes the packet number. */
  readonly #prefix: Uint8Array;
  /** The number of the last packet that was sealed or opened. */
  number = 0;

  constructor(secret: Uint8Array, from: RelayEndpoint, to: RelayEndpoint) {
    const route = utf8ToBytes(`quorate relay 1 ${from.id} ${to.id}`);
    this.#key = hkdf(sha256, secret, concatBytes(from.key, to.key), route, X25519_KEY_BYTES);
    this.#prefix = concatBytes(
      Uint8Array.of(ENCRYPTED_PACKET_TYPE),
      sha256(route).subarray(0, CONNECTION_OFFSET - ROUTE_OFFSET),
      to.key.subarray(0, NUMBER_OFFSET - CONNECTION_OFFSET),
    );
  }

  seal(plaintext: Uint8Array): Uint8Array<ArrayBuffer> {
    this.number += 1;
    const packet = new Uint8Array(HEADER_BYTES + plaintext.length + TAG_BYTES);
    packet.set(this.#prefix);
    new DataView(packet.buffer).setUint32(NUMBER_OFFSET, this.number);
    packet.set(this.#cipher(packet).encrypt(plaintext), HEADER_BYTES);
    return packet;
  }

  /**
   * Decrypts a packet. Returns the plaintext, or the reason why the packet was rejected. Returns null for a
   * harmless leftover from an earlier connection between the same two tabs.
   */
  open(packet: Uint8Array): Uint8Array | PacketTamperingKind | null {
    const isSame = (from: number, to: number): boolean =>
      equalBytes(packet.subarray(from, to), this.#prefix.subarray(from, to));
    if (packet.length < HEADER_BYTES + TAG_BYTES || !isSame(0, ROUTE_OFFSET)) return 'changed';
    if (!isSame(ROUTE_OFFSET, CONNECTION_OFFSET)) return 'misdirected';
    if (!isSame(CONNECTION_OFFSET, NUMBER_OFFSET)) return null;
    let plaintext: Uint8Array;
    try {
      plaintext = this.#cipher(packet).decrypt(packet.subarray(HEADER_BYTES));
    } catch {
      // The library throws here only if the authentication tag does not match.
      return 'changed';
    }
    const number = new DataView(packet.buffer, packet.byteOffset).getUint32(NUMBER_OFFSET);
    if (number <= this.number) return 'late';
    this.number = number;
    return plaintext;
  }

  #cipher(packet: Uint8Array) {
    const header = packet.subarray(0, HEADER_BYTES);
    return chacha20poly1305(this.#key, header.subarray(HEADER_BYTES - NONCE_BYTES), header);
  }
}

/** Maximum number of signals to or from one peer that wait for the key agreement. */
const MAX_WAITING_SIGNALS = 16;

type Ciphers = { readonly inbound: PacketCipher; readonly outbound: PacketCipher };
type Agreement = {
  readonly peerKey: string;
  /** Null until the agreement has succeeded. */
  ciphers: Ciphers | null;
  readonly waiting: ((ciphers: Ciphers) => void)[];
};

/**
 * Encrypts and authenticates signals with a secret that two pages derive from their published X25519 keys.
 * A forwarder cannot forge or replay a signal, and rejecting its attempts needs no public-key operation.
 */
export class SignalCipher {
  readonly #self: string;
  readonly #keyPair: EphemeralKeyPair;
  readonly #directory: SignalKeyDirectory;
  readonly #agreements = new Map<string, Agreement>();
  /** Counts the signals to all peers, so that repeating an agreement never repeats a nonce. */
  #sealedCount = 0;

  constructor(self: string, keyPair: EphemeralKeyPair, directory: SignalKeyDirectory) {
    this.#self = self;
    this.#keyPair = keyPair;
    this.#directory = directory;
    directory.publish(bytesToHex(keyPair.publicKey));
  }

  /** Calls `done` with the encrypted signal, unless the peer has not published a valid key. */
  seal(to: string, signal: Uint8Array, done: (sealed: Uint8Array) => void): void {
    this.#withCiphers(to, ({ outbound }) => {
      outbound.number = this.#sealedCount;
      this.#sealedCount += 1;
      done(outbound.seal(signal));
    });
  }

  /** Calls `done` with the signal if the peer's current page sealed it after every signal opened so far. */
  open(from: string, sealed: Uint8Array, done: (signal: Uint8Array) => void): void {
    this.#withCiphers(from, ({ inbound }) => {
      const signal = inbound.open(sealed);
      if (signal instanceof Uint8Array) done(signal);
    });
  }

  #withCiphers(peer: string, use: (ciphers: Ciphers) => void): void {
    const peerKey = this.#directory.keyOf(peer);
    if (peerKey === undefined) return;
    const known = this.#agreements.get(peer);
    const { ciphers, waiting } = known?.peerKey === peerKey ? known : this.#agree(peer, peerKey);
    if (ciphers !== null) use(ciphers);
    else if (waiting.length < MAX_WAITING_SIGNALS) waiting.push(use);
  }

  #agree(peer: string, peerKey: string): Agreement {
    const agreement: Agreement = { peerKey, ciphers: null, waiting: [] };
    this.#agreements.set(peer, agreement);
    evictOldest(this.#agreements, signalingLimits.maxMembers);
    const local = { id: this.#self, key: this.#keyPair.publicKey };
    const remote = { id: peer, key: hexToBytes(peerKey) };
    this.#keyPair.agree(remote.key, (secret) => {
      if (secret === null) return;
      const inbound = new PacketCipher(secret, remote, local);
      agreement.ciphers = { inbound, outbound: new PacketCipher(secret, local, remote) };
      for (const use of agreement.waiting.splice(0)) use(agreement.ciphers);
    });
    return agreement;
  }
}
