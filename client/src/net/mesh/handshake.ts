import { equalBytes } from '@quorate/protocols/core';
import { PeerProtocolViolation } from '../framing/framing.js';
import type { AuthFailureReason, MeshIdentityProvider } from '../types.js';
import type { CertificateFingerprints } from './fingerprint.js';
import type { LinkMessage } from './link-messages.js';
import {
  checkSignedHandshakeData,
  encodeSignedHandshakeData,
  type HandshakeParty,
  type SignedHandshakeData,
} from './signed-handshake.js';

const NONCE_BYTES = 32;

export type HandshakeMessage = Extract<LinkMessage, { type: 'identity' | 'proof' | 'proofRejected' }>;
type Identity = Extract<LinkMessage, { type: 'identity' }>;
type Proof = Extract<LinkMessage, { type: 'proof' }>;

export type HandshakeOptions = {
  readonly self: string;
  readonly peer: string;
  readonly identity: MeshIdentityProvider;
  readonly send: (message: HandshakeMessage) => void;
  /** Called once the peer's identity is verified and the local proof has been sent. */
  readonly onProven: () => void;
  /**
   * Called when authentication fails; no callback follows it. `notifyPeer` is true if the peer does not yet
   * know about the failure.
   */
  readonly onFailed: (problem: AuthFailureReason, notifyPeer: boolean) => void;
  /** Called if the peer has proved its identity but has no valid ticket. No callback follows it. */
  readonly onNotAdmitted: () => void;
};

type HandshakeState =
  | { readonly kind: 'closed' }
  | { readonly kind: 'begun'; readonly fingerprints: CertificateFingerprints }
  | { readonly kind: 'proven' }
  | { readonly kind: 'ended' };

/**
 * Mutual authentication over one connection: both sides exchange public keys and then signed proofs of
 * identity. Each side signs one proof, and verifies one proof and one ticket, however many messages the peer
 * sends. A side sends its own proof even if it rejects the peer's, so that the peer can diagnose the failure.
 */
export class Handshake {
  readonly #options: HandshakeOptions;
  readonly #nonce: Uint8Array<ArrayBuffer>;
  #state: HandshakeState = { kind: 'closed' };
  #peerIdentity: Identity | null = null;
  #ownStatement: Uint8Array | null = null;
  #ownProofSent = false;
  #peerProof: Proof | null = null;
  /**
   * The problem found in the peer's proof: null if the proof is valid, undefined until it has been checked.
   */
  #verdict: AuthFailureReason | null | undefined = undefined;
  /** Whether the peer's ticket is valid, or undefined until it has been checked. */
  #isAdmitted: boolean | undefined = undefined;
  /** True if the peer has rejected this side's proof. */
  isRefused = false;

  constructor(options: HandshakeOptions) {
    this.#options = options;
    this.#nonce = options.identity.randomBytes(NONCE_BYTES);
  }

  get isProven(): boolean {
    return this.#state.kind === 'proven';
  }

  get isPeerRevoked(): boolean {
    const { identity, peer } = this.#options;
    return (
      this.#peerIdentity !== null &&
      identity.admission.isRevoked({ nodeId: peer, ...this.#peerIdentity.ticket })
    );
  }

  /**
   * Starts the handshake once the channels are open. `fingerprints` is null unless each session description
   * contains exactly one.
   */
  begin(fingerprints: CertificateFingerprints | null): void {
    if (this.#state.kind !== 'closed') return;
    const { identity, send } = this.#options;
    send({
      type: 'identity',
      publicKey: identity.publicKey,
      nonce: this.#nonce,
      ticket: identity.admission.ticket,
    });
    // No browser writes such a description, so it must have been modified in transit.
    if (fingerprints === null) return this.#fail('fingerprint-swapped', true);
    this.#state = { kind: 'begun', fingerprints };
    if (this.#peerIdentity !== null) this.#sendProof(this.#peerIdentity, fingerprints);
  }

  /** Handles a handshake message from the peer. Returns a violation if the message is out of sequence. */
  handleMessage(message: HandshakeMessage): PeerProtocolViolation | null {
    switch (message.type) {
      case 'identity':
        return this.#onIdentity(message);
      case 'proof':
        return this.#onProof(message);
      case 'proofRejected':
        this.#onAuthFailed();
        return null;
    }
  }

  /** Stops the handshake. No further messages are sent and no callbacks are called. */
  end(): void {
    this.#state = { kind: 'ended' };
  }

  #onIdentity(message: Identity): PeerProtocolViolation | null {
    if (this.#peerIdentity !== null)
      return new PeerProtocolViolation(
        'out-of-sequence',
        'received a second identity message on the same link',
      );
    this.#peerIdentity = message;
    // The peer's channels may open before the local ones do.
    if (this.#state.kind === 'begun') this.#sendProof(message, this.#state.fingerprints);
    return null;
  }

  #sendProof(peerIdentity: Identity, fingerprints: CertificateFingerprints): void {
    const { identity, peer } = this.#options;
    if (identity.nodeIdOf(peerIdentity.publicKey) !== peer) return this.#fail('identity-mismatch', true);
    const statement = encodeSignedHandshakeData({
      room: identity.room,
      signer: this.#localParty(fingerprints),
      verifier: this.#remoteParty(peerIdentity, fingerprints),
    });
    this.#ownStatement = statement;
    identity.sign(statement, (signature) => {
      if (this.#state.kind !== 'begun' || signature === null) return;
      this.#options.send({ type: 'proof', signature, statement });
      this.#ownProofSent = true;
      this.#finishIfReady();
    });
    identity.admission.verify({ nodeId: peer, ...peerIdentity.ticket }, (isValid) => {
      this.#isAdmitted = isValid;
      this.#finishIfReady();
    });
  }

  #onProof(proof: Proof): PeerProtocolViolation | null {
    const { identity } = this.#options;
    const peerIdentity = this.#peerIdentity;
    if (this.#state.kind !== 'begun' || peerIdentity === null || this.#peerProof !== null)
      return new PeerProtocolViolation(
        'out-of-sequence',
        'received a proof before the identity exchange, or a second proof',
      );
    this.#peerProof = proof;
    const { fingerprints } = this.#state;
    const expected: SignedHandshakeData = {
      room: identity.room,
      signer: this.#remoteParty(peerIdentity, fingerprints),
      verifier: this.#localParty(fingerprints),
    };
    const { statement, signature } = proof;
    if (this.#ownStatement !== null && equalBytes(statement, this.#ownStatement)) {
      // The peer reflected this side's own statement, so reject it without verifying the signature.
      this.#setVerdict('proof-replayed');
      return null;
    }
    identity.verify(peerIdentity.publicKey, statement, signature, (isValid) =>
      this.#setVerdict(isValid ? checkSignedHandshakeData(expected, statement) : 'proof-invalid'),
    );
    return null;
  }

  #onAuthFailed(): void {
    this.isRefused = true;
    // The peer sends its proof before its rejection. If no proof has arrived, there is nothing to diagnose.
    if (this.#peerProof === null || this.#state.kind === 'proven') this.#fail('proof-refused', false);
    else this.#finishIfReady();
  }

  #setVerdict(verdict: AuthFailureReason | null): void {
    this.#verdict = verdict;
    this.#finishIfReady();
  }

  #finishIfReady(): void {
    if (this.#state.kind !== 'begun' || this.#verdict === undefined || !this.#ownProofSent) return;
    if (this.#verdict !== null) return this.#fail(this.#verdict, !this.isRefused);
    if (this.isRefused) return this.#fail('proof-refused', false);
    if (this.#isAdmitted === undefined) return;
    this.#state = { kind: this.#isAdmitted ? 'proven' : 'ended' };
    if (this.#isAdmitted) this.#options.onProven();
    else this.#options.onNotAdmitted();
  }

  #fail(problem: AuthFailureReason, notifyPeer: boolean): void {
    if (this.#state.kind === 'ended') return;
    this.#state = { kind: 'ended' };
    this.#options.onFailed(problem, notifyPeer);
  }

  #localParty({ local }: CertificateFingerprints): HandshakeParty {
    const { self, identity } = this.#options;
    return { id: self, key: identity.publicKey, nonce: this.#nonce, fingerprint: local };
  }

  #remoteParty({ publicKey, nonce }: Identity, { remote }: CertificateFingerprints): HandshakeParty {
    return { id: this.#options.peer, key: publicKey, nonce, fingerprint: remote };
  }
}
