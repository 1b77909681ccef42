import { equalBytes, KeyedTokenBuckets, type NodeId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import type { RejectedRoomUpdate } from '../../api/types.js';
import { Listeners } from '../../net/index.js';
import { CountedLog } from '../tools/counted-log.js';
import { catchQuorateError, type DoneCallback } from '../tools/done.js';
import { FairTaskQueue } from '../tools/fair-task-queue.js';
import { rejectionNoticeRateLimits } from '../tools/rejection-limits.js';
import { applyDocumentChange } from './apply-change.js';
import type { DocumentChange } from './changes.js';
import { countChangesBySigner, findActiveRunForNode, type RunEntry } from './document.js';
import {
  checkDocumentChangePermission,
  createPermissionDeniedError,
  getRoomRole,
  isRemovedFromRoom,
} from './permissions.js';
import {
  compareDocumentVersions,
  decodeDocumentVersion,
  InvalidDocumentVersionError,
  type RoomDocumentVersion,
  type SignatureVerifier,
  type SignedDocument,
  type Signer,
  signNextDocumentVersion,
  verifyDocumentSignatures,
} from './signed.js';

/**
 * Maximum number of this tab's own changes that are remembered so that they can be reapplied after a
 * conflict.
 */
const maxOwnChanges = 64;
/** Maximum number of rejected versions and changes that are remembered. */
const maxRejections = 32;
/** Maximum number of queued changes per requesting tab. */
const maxQueuedChanges = 64;
/**
 * The rate limit on the document changes that a student may request for their own node. It is low because
 * every change is broadcast to the whole room.
 */
const ownNodeChangeLimits = { burst: 32, perSecond: 1 } as const;
/**
 * Maximum number of attempts to make a document change. A change is retried if another version arrives while
 * it is being signed.
 */
const maxAttempts = 16;
/**
 * Maximum size of a document that this tab publishes, in bytes. Other tabs reject one of about 1 MiB. A
 * student's limit is lower, so that the host can still revoke permissions or remove a tab.
 */
const maxDocumentBytes = 768 * 1024;
const maxDocumentBytesForStudents = 512 * 1024;
/** The longest time that a document version is assumed to take to reach every tab, in real ms. */
const propagationMs = 5_000;
/**
 * Maximum number of peers whose newest version is tracked. The least recently active peer is evicted first.
 */
const maxTrackedPeers = 256;

export type RoomDocumentReplicaOptions = {
  readonly code: string;
  readonly self: NodeId;
  /** Signs with this tab's key. Null if the page only observes. */
  readonly signer: Signer | null;
  readonly verify: SignatureVerifier;
  /**
   * A prefix of the host's id from the invite link. If null, this tab trusts the host that is named in the
   * first room document it receives.
   */
  readonly hostKey: string | null;
  /** The verified version that this tab loaded from disk, if any. */
  readonly stored: RoomDocumentVersion | null;
  /** Notifies the UI of a change. */
  readonly changed: Listeners<[]>;
  /** Returns the local time in ms since the Unix epoch. */
  readonly dateMs: () => number;
};

type Offer = { readonly signed: SignedDocument; readonly mustBroadcast: boolean };

/**
 * The verification queue for document versions from one peer. One version is verified at a time, and of those
 * that arrive meanwhile only the latest is kept.
 */
type Incoming = {
  isChecking: boolean;
  waiting: Offer | null;
  /** Callbacks to run once no version is queued or being verified. */
  readonly onSettled: (() => void)[];
  /** The newest version that the peer has sent over this link. */
  newestReceived: RoomDocumentVersion | null;
  /** When the peer first sent a version over this link, in ms since the Unix epoch. */
  readonly firstOfferMs: number;
};

type OwnChange = { readonly number: number; readonly change: DocumentChange };

/**
 * This tab's replica of the room document, which holds the room's shared settings. It adopts newer signed
 * versions from other tabs and, if permitted, signs new ones. If a concurrent version overwrites one of this
 * tab's changes, it reapplies the change or reports it as lost.
 */
export class RoomDocumentReplica {
  readonly #adopted = new Listeners<[version: RoomDocumentVersion, mustBroadcast: boolean]>();
  readonly #rejected = new Listeners<[from: NodeId, code: RejectedRoomUpdate['kind'], message: string]>();
  readonly #hostMismatched = new Listeners<[]>();
  /** Subscribes to versions that take effect. `mustBroadcast` is true if other tabs may not have received one. */
  readonly onVersion = this.#adopted.add;
  readonly onRejected = this.#rejected.add;
  /** Subscribes to the rejections that occur while `hasHostMismatch` is true. */
  readonly onHostMismatch = this.#hostMismatched.add;
  readonly #options: RoomDocumentReplicaOptions;
  readonly #log = new CountedLog<Omit<RejectedRoomUpdate, 'count'>>(
    maxRejections,
    (a, b) => a.kind === b.kind && a.from === b.from && a.message === b.message,
  );
  readonly #incoming = new Map<NodeId, Incoming>();
  /**
   * Rate-limits failed verifications, which are expensive. A peer that exceeds the limit is ignored for a
   * while.
   */
  readonly #failures = new KeyedTokenBuckets(rejectionNoticeRateLimits);
  /** A prefix of the trusted host's id. If null, the first host seen is trusted. */
  readonly #hostKey: string | null;
  #version: RoomDocumentVersion | null;
  #inForceSinceMs: number;
  #own: readonly OwnChange[] = [];
  readonly #changing = new FairTaskQueue(maxQueuedChanges);
  readonly #ownNodeChanges = new KeyedTokenBuckets(ownNodeChangeLimits);
  /**
   * True if this tab appears to have reached the wrong room: it has no document yet, and has received one
   * from an unexpected host.
   */
  #hasHostMismatch = false;

  constructor(options: RoomDocumentReplicaOptions) {
    this.#options = options;
    const { self, stored, hostKey } = options;
    // A removed tab may have been readmitted since, so discard its version and wait for one from the same
    // host.
    const wasRemoved = stored?.document.removed.includes(self) === true;
    this.#version = wasRemoved ? null : stored;
    this.#hostKey = wasRemoved ? stored.document.host : hostKey;
    this.#inForceSinceMs = options.dateMs();
  }

  get version(): RoomDocumentVersion | null {
    return this.#version;
  }

  /** The run that this tab takes part in. Null if no run is active or the tab is in no group. */
  get ownRun(): RunEntry | null {
    return findActiveRunForNode(this.#version?.document ?? null, this.#options.self);
  }

  isRemoved(node: NodeId): boolean {
    return isRemovedFromRoom(this.#version, node);
  }

  get rejectedUpdates(): readonly RejectedRoomUpdate[] {
    return this.#log.entries;
  }

  /** True if the invite link named a host but the peers reached so far belong to another host's room. */
  get hasHostMismatch(): boolean {
    return this.#hasHostMismatch && this.#version === null;
  }

  /**
   * Handles a version sent by a peer. `mustBroadcast` means that only this tab received it and must pass it
   * on.
   */
  offer(from: NodeId, signed: SignedDocument, mustBroadcast = true): void {
    const incoming = this.#incoming.get(from) ?? {
      isChecking: false,
      waiting: null,
      onSettled: [],
      newestReceived: null,
      firstOfferMs: this.#options.dateMs(),
    };
    this.#remember(from, incoming);
    incoming.waiting = { signed, mustBroadcast };
    if (!incoming.isChecking) this.#checkNext(from, incoming);
  }

  /** Calls `done`, possibly synchronously, once every version received so far has been processed. */
  whenSettled(done: () => void): void {
    const checking = [...this.#incoming.values()].filter(({ isChecking }) => isChecking);
    let left = checking.length;
    if (left === 0) done();
    for (const { onSettled } of checking)
      onSettled.push(() => {
        left -= 1;
        if (left === 0) done();
      });
  }

  #remember(from: NodeId, incoming: Incoming): void {
    this.#incoming.delete(from);
    this.#incoming.set(from, incoming);
    if (this.#incoming.size <= maxTrackedPeers) return;
    const [idle] = [...this.#incoming].find(([, { isChecking }]) => !isChecking) ?? [];
    if (idle !== undefined) this.#incoming.delete(idle);
  }

  /** Discards a peer's state after its link has ended. */
  forget(peer: NodeId): void {
    this.#incoming.delete(peer);
  }

  /**
   * Makes a change on behalf of `by`, which is this tab or a student who requested it. Calls `done` with an
   * error if `by` lacks permission, the change does not apply, or this tab cannot sign.
   */
  change(change: DocumentChange, by: NodeId, done: DoneCallback): void {
    const isLimited =
      (change.kind === 'reveal' || change.kind === 'endByzantine') &&
      getRoomRole(this.#version, by) === 'student';
    if (isLimited && !this.#ownNodeChanges.tryConsume(by, this.#options.dateMs()))
      return done(new QuorateError('busy', 'Too many requests from this tab. Try again in a few seconds.'));
    const make = (ended: () => void): void =>
      this.#make(change, by, maxAttempts, (error) => {
        try {
          done(error);
        } finally {
          ended();
        }
      });
    if (!this.#changing.add(make, by))
      done(new QuorateError('busy', 'Too many room changes are queued. Try again.'));
  }

  #make(change: DocumentChange, by: NodeId, triesLeft: number, done: DoneCallback): void {
    const { signer, self, dateMs } = this.#options;
    const base = this.#version;
    if (base === null || signer === null) return done(createPermissionDeniedError());
    const refusal =
      checkDocumentChangePermission(base, by, change) ?? checkDocumentChangePermission(base, self, change);
    if (refusal !== null) return done(createPermissionDeniedError(refusal));
    // This tab was dismissed while the change was queued. Even students with full permissions cannot sign.
    if (getRoomRole(base, self) === 'student')
      return done(new QuorateError('busy', 'This tab is no longer a co-host. Try again.'));
    if (triesLeft === 0)
      return done(new QuorateError('busy', 'The change kept conflicting with other changes. Try again.'));
    const next = catchQuorateError(() => applyDocumentChange(base, change, self, dateMs()));
    if (next instanceof QuorateError) return done(next);
    const { document, coHosts } = next;
    signNextDocumentVersion(signer, base, document, coHosts, (version) => {
      if (version === null)
        return done(
          new QuorateError('internal', 'The change could not be signed. If this continues, reload this tab.'),
        );
      if (this.#version !== base) return this.#make(change, by, triesLeft - 1, done);
      if (version.signed.body.length > (by === self ? maxDocumentBytes : maxDocumentBytesForStudents))
        return done(new QuorateError('too-large', 'The room document would be too large.'));
      if (compareDocumentVersions(version, base) <= 0)
        return done(
          new QuorateError(
            'not-allowed',
            'This co-host has run out of version numbers. The host must appoint another.',
          ),
        );
      this.#own = [...this.#own, { number: countChangesBySigner(document, self), change }].slice(
        -maxOwnChanges,
      );
      this.#adopt(version, true, true);
      done(null);
    });
  }

  #checkNext(from: NodeId, incoming: Incoming): void {
    const next = incoming.waiting;
    incoming.waiting = null;
    incoming.isChecking = next !== null;
    if (next !== null) this.#check(from, incoming, next, () => this.#checkNext(from, incoming));
    else for (const whenSettled of incoming.onSettled.splice(0)) whenSettled();
  }

  #check(from: NodeId, incoming: Incoming, { signed, mustBroadcast }: Offer, checked: () => void): void {
    const version =
      this.#failures.available(from, this.#options.dateMs()) < 1 ? null : this.#read(from, signed);
    if (version === null) return checked();
    const current = this.#version;
    if (current !== null && isSameVersion(version, current)) {
      // Peers that send the same version share one copy of it.
      incoming.newestReceived = current;
      return checked();
    }
    if (current !== null && compareDocumentVersions(version, current) <= 0) {
      this.#handleOlder(from, incoming, version, current);
      return checked();
    }
    verifyDocumentSignatures(version, this.#options.verify, (isValid) => {
      if (isValid) {
        incoming.newestReceived = version;
        // Another version may have been adopted meanwhile. Always broadcast the first one, because this tab's
        // hello messages did not include it.
        if (this.#version === null || compareDocumentVersions(version, this.#version) > 0)
          this.#adopt(version, mustBroadcast || this.#version === null, false);
      } else this.#refuse(from, 'forged', 'a room document with an invalid signature');
      checked();
    });
  }

  /**
   * Decodes a version and runs the checks that need no signature verification. Returns null if it is
   * rejected.
   */
  #read(from: NodeId, signed: SignedDocument): RoomDocumentVersion | null {
    let version: RoomDocumentVersion;
    try {
      version = decodeDocumentVersion(signed, this.#options.code);
    } catch (error) {
      if (!(error instanceof InvalidDocumentVersionError)) throw error;
      this.#refuse(from, 'forged', `an invalid room document: ${error.message}`);
      return null;
    }
    const { host } = version.document;
    const isTrusted =
      this.#version === null
        ? this.#hostKey === null || host.startsWith(this.#hostKey)
        : host === this.#version.document.host;
    if (isTrusted) return version;
    this.#hasHostMismatch ||= this.#version === null;
    this.#refuse(from, 'other-host', `a room document from another host, ${host}`);
    return null;
  }

  /**
   * Handles a document version that is older than the current one. That is usually harmless, because the peer
   * was offline or the message was delayed. It counts as a replay attack only if the peer has already sent a
   * version at least as new and has had `propagationMs` to receive the current one.
   */
  #handleOlder(
    from: NodeId,
    incoming: Incoming,
    version: RoomDocumentVersion,
    current: RoomDocumentVersion,
  ): void {
    const { newestReceived, firstOfferMs } = incoming;
    if (newestReceived === null || compareDocumentVersions(version, newestReceived) > 0) {
      incoming.newestReceived = version;
    } else if (this.#options.dateMs() - Math.max(this.#inForceSinceMs, firstOfferMs) >= propagationMs) {
      const numbers = `version ${version.document.version}, but the current version is ${current.document.version}`;
      this.#refuse(from, 'older', `an older room document: ${numbers}`);
    }
  }

  #adopt(version: RoomDocumentVersion, mustBroadcast: boolean, isOwn: boolean): void {
    const before = this.#version;
    this.#version = version;
    this.#inForceSinceMs = this.#options.dateMs();
    this.#adopted.emit(version, mustBroadcast);
    if (!isOwn) this.#reapplyLostChanges(before, version);
  }

  /** Reapplies this tab's changes that are missing from a version signed by another tab. */
  #reapplyLostChanges(before: RoomDocumentVersion | null, version: RoomDocumentVersion): void {
    const { self } = this.#options;
    const held = countChangesBySigner(version.document, self);
    const made = before === null ? 0 : countChangesBySigner(before.document, self);
    if (made <= held) return;
    const lost = this.#own.filter(({ number }) => number > held);
    this.#own = this.#own.filter(({ number }) => number <= held);
    const forgotten = made - held - lost.length;
    if (forgotten > 0) {
      const what = forgotten === 1 ? 'a change' : `${forgotten} changes`;
      this.#note('lost', version.signer, `${what} made here before this page was opened`);
    }
    for (const { change } of lost) {
      this.change(change, self, (error) => {
        if (error !== null) this.#note('conflict', version.signer, `${change.kind}: ${error.message}`);
      });
    }
  }

  #refuse(from: NodeId, kind: RejectedRoomUpdate['kind'], message: string): void {
    this.#failures.tryConsume(from, this.#options.dateMs());
    this.#note(kind, from, message);
    this.#rejected.emit(from, kind, message);
  }

  #note(kind: RejectedRoomUpdate['kind'], from: NodeId, message: string): void {
    this.#log.add({ kind, from, message, atMs: this.#options.dateMs() });
    if (this.hasHostMismatch) this.#hostMismatched.emit();
    this.#options.changed.emit();
  }
}

/**
 * Returns true if both versions have identical bytes and signatures, so that one verification covers both.
 */
function isSameVersion(a: RoomDocumentVersion, b: RoomDocumentVersion): boolean {
  const one = a.signed;
  const other = b.signed;
  return (
    a.digest === b.digest &&
    equalBytes(one.signature, other.signature) &&
    equalBytes(one.charterSignature, other.charterSignature)
  );
}
