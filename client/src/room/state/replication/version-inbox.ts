import { equalBytes, KeyedTokenBuckets, type NodeId } from '@quorate/protocols/core';
import type { RejectedRoomUpdate } from '../../../api/types.js';
import { InvalidDocumentVersionError } from '../document/signed.js';
import { rejectionNoticeRateLimits } from '../rejections.js';
import type { AnyVersion, Signed, VersionHolder } from './version.js';

/** The longest time that a document version is assumed to take to reach every tab, in real ms. */
export const propagationMs = 5_000;
/** Maximum number of peers whose newest version is tracked. The least recently active peer is evicted first. */
const maxTrackedPeers = 256;

type Dependencies<Version extends AnyVersion> = VersionHolder<Version> & {
  decode(from: NodeId, signed: Signed<Version>): Version | null;
  verify(version: Version, done: (isValid: boolean) => void): void;
  /** Returns a function that restores what `winner` lacks of an outranked version, or null if nothing is missing. */
  findRestoration(outranked: Version, winner: Version): (() => void) | null;
  onRefused(from: NodeId, kind: RejectedRoomUpdate['kind'], message: string): void;
  dateMs(): number;
  /** Returns when the current version was adopted, on the clock of `dateMs`. */
  adoptedAtMs(): number;
};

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

/** Checks the versions that other tabs send, and adopts each one that is valid and outranks the current version. */
export class VersionInbox<Version extends AnyVersion> {
  readonly #context: Dependencies<Version>;
  readonly #senders = new Map<NodeId, Sender<Version>>();
  /** Verification is expensive, so a peer that causes too many refusals is ignored for a while. */
  readonly #refusals = new KeyedTokenBuckets(rejectionNoticeRateLimits);

  constructor(context: Dependencies<Version>) {
    this.#context = context;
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

  refuse(from: NodeId, kind: RejectedRoomUpdate['kind'], message: string): void {
    this.#refusals.tryConsume(from, this.#context.dateMs());
    this.#context.onRefused(from, kind, message);
  }

  #checkNext(from: NodeId, sender: Sender<Version>): void {
    const next = sender.waiting;
    sender.waiting = null;
    sender.isChecking = next !== null;
    if (next !== null) this.#check(from, sender, next, () => this.#checkNext(from, sender));
    else for (const whenSettled of sender.onSettled.splice(0)) whenSettled();
  }

  #check(from: NodeId, sender: Sender<Version>, offer: Offer<Version>, checked: () => void): void {
    const { current, compare, verify, adopt, findRestoration } = this.#context;
    const version = this.#decode(from, offer.signed);
    if (version === null) return checked();
    const held = current();
    if (held !== null && compare(version, held) <= 0 && findRestoration(version, held) === null) {
      this.#handleOlder(from, sender, version, held);
      return checked();
    }
    verify(version, (isValid) => {
      try {
        if (!isValid) return this.refuse(from, 'forged', 'a room document with an invalid signature');
        sender.newest = version;
        const latest = current();
        // A tab's first version is always broadcast, because its hello messages did not include one.
        if (latest === null || compare(version, latest) > 0)
          adopt(version, offer.mustBroadcast || latest === null);
        else findRestoration(version, latest)?.();
      } finally {
        checked();
      }
    });
  }

  #decode(from: NodeId, signed: Signed<Version>): Version | null {
    if (this.#refusals.available(from, this.#context.dateMs()) < 1) return null;
    try {
      return this.#context.decode(from, signed);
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
    const { compare, dateMs, adoptedAtMs } = this.#context;
    // Peers that send the current version share one copy of it.
    if (isSameVersion(version, held)) sender.newest = held;
    else if (sender.newest === null || compare(version, sender.newest) > 0) sender.newest = version;
    else if (dateMs() - Math.max(adoptedAtMs(), sender.firstOfferMs) >= propagationMs) {
      const numbers = `version ${version.document.version}, but the current version is ${held.document.version}`;
      this.refuse(from, 'older', `an older room document: ${numbers}`);
    }
  }
}

function isSameVersion(a: AnyVersion, b: AnyVersion): boolean {
  const none = new Uint8Array();
  return a.digest === b.digest && equalBytes(a.signed?.signature ?? none, b.signed?.signature ?? none);
}
