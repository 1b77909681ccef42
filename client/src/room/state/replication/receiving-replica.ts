import { equalBytes, KeyedTokenBuckets, type NodeId } from '@quorate/protocols/core';
import type { RejectedRoomUpdate } from '../../../api/types.js';
import { Listeners, type SignatureVerifier } from '../../../net/index.js';
import type { RoomDocument } from '../document/document.js';
import { InvalidDocumentVersionError, type SignedBody, type SignedDocument } from '../document/signed.js';
import { rejectionNoticeRateLimits } from '../rejections.js';

/** The longest time that a document version is assumed to take to reach every tab, in real ms. */
export const propagationMs = 5_000;
/** Maximum number of peers whose newest version is tracked. The least recently active peer is evicted first. */
const maxTrackedPeers = 256;

/** What replication needs to know about a version of the room document or of a group's document. */
export type AnyVersion = {
  readonly signed: (SignedBody & Partial<SignedDocument>) | null;
  readonly document: Pick<RoomDocument, 'version' | 'changes'>;
  readonly signer: NodeId;
  readonly digest: string;
};
type Signed<Version extends AnyVersion> = NonNullable<Version['signed']>;

type Dependencies = { readonly verify: SignatureVerifier; dateMs(): number };

type Offer<Version extends AnyVersion> = {
  readonly signed: Signed<Version>;
  readonly mustBroadcast: boolean;
};

/** One peer's offers. One is verified at a time, and of those that arrive meanwhile only the latest is kept. */
type Sender<Version extends AnyVersion> = {
  isChecking: boolean;
  waiting: Offer<Version> | null;
  readonly onSettled: (() => void)[];
  /** The newest version that the peer has sent over this link. */
  newest: Version | null;
  readonly firstOfferMs: number;
};

/**
 * The part of a `DocumentReplica` that holds the current version. It checks the versions that other tabs send, and adopts
 * each one that is valid and outranks the current version.
 */
export abstract class ReceivingReplica<Version extends AnyVersion> {
  readonly #rejected = new Listeners<[from: NodeId, code: RejectedRoomUpdate['kind'], message: string]>();
  readonly onRejected = this.#rejected.add;
  readonly #senders = new Map<NodeId, Sender<Version>>();
  /** Verification is expensive, so a peer that causes too many refusals is ignored for a while. */
  readonly #refusals = new KeyedTokenBuckets(rejectionNoticeRateLimits);
  readonly #context: Dependencies;
  #version: Version | null;
  #adoptedAtMs: number;

  constructor(version: Version | null, context: Dependencies) {
    this.#version = version;
    this.#context = context;
    this.#adoptedAtMs = context.dateMs();
  }

  /** Returns a positive number if `a` takes precedence over `b`. */
  protected abstract compare(a: Version, b: Version): number;
  protected abstract verify(
    version: Version,
    verify: SignatureVerifier,
    done: (isValid: boolean) => void,
  ): void;
  /**
   * Decodes a version and runs the checks that need no signature verification. Returns null or throws
   * `InvalidDocumentVersionError` if it is not acceptable.
   */
  protected abstract decode(from: NodeId, signed: Signed<Version>): Version | null;
  /** Returns a function that restores what `winner` lacks of an outranked version, or null if nothing is missing. */
  protected abstract findRestoration(outranked: Version, winner: Version): (() => void) | null;
  protected abstract onAdopted(version: Version, replaced: Version | null, mustBroadcast: boolean): void;

  /** The current version. It only ever advances in the order of `compare`. */
  get version(): Version | null {
    return this.#version;
  }

  /** Handles a version sent by a peer. `mustBroadcast` means that only this tab received it and must pass it on. */
  offer(from: NodeId, signed: Signed<Version>, mustBroadcast = true): void {
    const sender = this.#senders.get(from) ?? {
      isChecking: false,
      waiting: null,
      onSettled: [],
      newest: null,
      firstOfferMs: this.#context.dateMs(),
    };
    this.#senders.delete(from);
    if (this.#senders.size >= maxTrackedPeers)
      this.#senders.delete([...this.#senders].find(([, { isChecking }]) => !isChecking)?.[0] ?? '');
    this.#senders.set(from, sender);
    sender.waiting = { signed, mustBroadcast };
    if (!sender.isChecking) this.#checkNext(from, sender);
  }

  /** Calls `done`, possibly synchronously, once every version received so far has been processed. */
  whenSettled(done: () => void): void {
    const checking = [...this.#senders.values()].filter(({ isChecking }) => isChecking);
    let left = checking.length;
    if (left === 0) done();
    for (const { onSettled } of checking)
      onSettled.push(() => {
        left -= 1;
        if (left === 0) done();
      });
  }

  /** Discards a peer's state after its link has ended. */
  forget(peer: NodeId): void {
    this.#senders.delete(peer);
  }

  /** Makes a version the current one. `mustBroadcast` is true if other tabs may not have received it. */
  protected adopt(version: Version, mustBroadcast: boolean): void {
    const replaced = this.#version;
    this.#version = version;
    this.#adoptedAtMs = this.#context.dateMs();
    this.onAdopted(version, replaced, mustBroadcast);
  }

  protected refuse(from: NodeId, kind: RejectedRoomUpdate['kind'], message: string): void {
    this.#refusals.tryConsume(from, this.#context.dateMs());
    this.#rejected.emit(from, kind, message);
  }

  #checkNext(from: NodeId, sender: Sender<Version>): void {
    const next = sender.waiting;
    sender.waiting = null;
    sender.isChecking = next !== null;
    if (next !== null) this.#check(from, sender, next, () => this.#checkNext(from, sender));
    else for (const whenSettled of sender.onSettled.splice(0)) whenSettled();
  }

  #check(from: NodeId, sender: Sender<Version>, offer: Offer<Version>, checked: () => void): void {
    const version = this.#decode(from, offer.signed);
    if (version === null) return checked();
    const held = this.#version;
    if (held !== null && this.compare(version, held) <= 0 && this.findRestoration(version, held) === null) {
      this.#handleOlder(from, sender, version, held);
      return checked();
    }
    this.verify(version, this.#context.verify, (isValid) => {
      try {
        if (!isValid) return this.refuse(from, 'forged', 'a room document with an invalid signature');
        sender.newest = version;
        const latest = this.#version;
        // A tab's first version is always broadcast, because its hello messages did not include one.
        if (latest === null || this.compare(version, latest) > 0)
          this.adopt(version, offer.mustBroadcast || latest === null);
        else this.findRestoration(version, latest)?.();
      } finally {
        checked();
      }
    });
  }

  #decode(from: NodeId, signed: Signed<Version>): Version | null {
    if (this.#refusals.available(from, this.#context.dateMs()) < 1) return null;
    try {
      return this.decode(from, signed);
    } catch (error) {
      if (!(error instanceof InvalidDocumentVersionError)) throw error;
      this.refuse(from, 'forged', `an invalid room document: ${error.message}`);
      return null;
    }
  }

  /**
   * Handles a version that does not outrank the current one. It counts as a replay only if the peer has already sent
   * a version at least as new, and has had time to receive the current one.
   */
  #handleOlder(from: NodeId, sender: Sender<Version>, version: Version, held: Version): void {
    // Peers that send the current version share one copy of it.
    if (isSameVersion(version, held)) sender.newest = held;
    else if (sender.newest === null || this.compare(version, sender.newest) > 0) sender.newest = version;
    else if (this.#context.dateMs() - Math.max(this.#adoptedAtMs, sender.firstOfferMs) >= propagationMs) {
      const numbers = `version ${version.document.version}, but the current version is ${held.document.version}`;
      this.refuse(from, 'older', `an older room document: ${numbers}`);
    }
  }
}

function isSameVersion(a: AnyVersion, b: AnyVersion): boolean {
  const none = new Uint8Array();
  return a.digest === b.digest && equalBytes(a.signed?.signature ?? none, b.signed?.signature ?? none);
}
