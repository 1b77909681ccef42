import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import { evictOldest } from '@quorate/protocols/core';
import { signalingLimits } from '@quorate/runtime/wire';
import { PacketCipher } from './packets.js';
import type { EphemeralKeyPair, SignalKeyDirectory } from './ports.js';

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
