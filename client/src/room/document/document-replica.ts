import { equalBytes, KeyedTokenBuckets, type NodeId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import type { RejectedRoomUpdate } from '../../api/types.js';
import { FairTaskQueue, Listeners } from '../../net/index.js';
import { CountedLog } from '../tools/counted-log.js';
import { catchQuorateError, type DoneCallback } from '../tools/done.js';
import { rejectionNoticeRateLimits } from '../tools/rejection-limits.js';
import type { AppliedChange } from './apply-change.js';
import type { Authoring } from './authoring.js';
import type { DocumentChange } from './changes.js';
import { countChangesBySigner, type RoomDocument } from './document.js';
import { checkDocumentChangePermission, createPermissionDeniedError, isController } from './permissions.js';
import {
  InvalidDocumentVersionError,
  type RoomDocumentVersion,
  type SignatureVerifier,
  type SignedDocument,
  type Signer,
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
/** The rate limit on reapplying changes that one signer has overwritten. It could otherwise make this tab flood its peers. */
const reapplicationLimits = { burst: 2 * maxOwnChanges, perSecond: 10 } as const;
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

export type ChangeLoader = (done: (authoring: Authoring | QuorateError) => void) => void;

export type DocumentReplicaOptions = {
  readonly loadChanges: ChangeLoader;
  readonly self: NodeId;
  /** Signs with this tab's key. Null if the page only observes. */
  readonly signer: Signer | null;
  readonly verify: SignatureVerifier;
  /** Notifies the UI of a change. */
  readonly changed: Listeners<[]>;
  /** Returns the local time in ms since the Unix epoch. */
  readonly dateMs: () => number;
};

/** What a replica needs to know about a version of its document. */
type AnyVersion = {
  readonly signed: (Pick<SignedDocument, 'body' | 'signature'> & Partial<SignedDocument>) | null;
  readonly document: Pick<RoomDocument, 'version' | 'changes'>;
  readonly signer: NodeId;
  readonly digest: string;
};
type Signed<Version extends AnyVersion> = NonNullable<Version['signed']>;

type Offer<Version extends AnyVersion> = {
  readonly signed: Signed<Version>;
  readonly mustBroadcast: boolean;
};

/**
 * The verification queue for document versions from one peer. One version is verified at a time, and of those
 * that arrive meanwhile only the latest is kept.
 */
type Incoming<Version extends AnyVersion> = {
  isChecking: boolean;
  waiting: Offer<Version> | null;
  /** Callbacks to run once no version is queued or being verified. */
  readonly onSettled: (() => void)[];
  /** The newest version that the peer has sent over this link. */
  newestReceived: Version | null;
  /** When the peer first sent a version over this link, in ms since the Unix epoch. */
  readonly firstOfferMs: number;
};

type OwnChange = { readonly number: number; readonly change: DocumentChange; readonly by: NodeId };

/**
 * This tab's replica of a signed document: the room's or a group's. It adopts newer signed
 * versions from other tabs and, if permitted, signs new ones. If a concurrent version overwrites one of this
 * tab's changes, it reapplies the change or reports it as lost.
 */
export abstract class DocumentReplica<Version extends AnyVersion> {
  readonly #adopted = new Listeners<[version: Version, mustBroadcast: boolean]>();
  readonly #rejected = new Listeners<[from: NodeId, code: RejectedRoomUpdate['kind'], message: string]>();
  /** Subscribes to versions that take effect. `mustBroadcast` is true if other tabs may not have received one. */
  readonly onVersion = this.#adopted.add;
  readonly onRejected = this.#rejected.add;
  protected readonly maxBytes: number = maxDocumentBytes;
  readonly #options: DocumentReplicaOptions;
  readonly #log = new CountedLog<Omit<RejectedRoomUpdate, 'count'>>(
    maxRejections,
    (a, b) => a.kind === b.kind && a.from === b.from && a.message === b.message,
  );
  readonly #incoming = new Map<NodeId, Incoming<Version>>();
  /**
   * Rate-limits failed verifications, which are expensive. A peer that exceeds the limit is ignored for a
   * while.
   */
  readonly #failures = new KeyedTokenBuckets(rejectionNoticeRateLimits);
  #version: Version | null;
  #inForceSinceMs: number;
  #own: readonly OwnChange[] = [];
  readonly #changing = new FairTaskQueue(maxQueuedChanges);
  readonly #ownNodeChanges = new KeyedTokenBuckets(ownNodeChangeLimits);
  readonly #reapplications = new KeyedTokenBuckets(reapplicationLimits);

  constructor(options: DocumentReplicaOptions, version: Version | null) {
    this.#options = options;
    this.#version = version;
    this.#inForceSinceMs = options.dateMs();
  }

  /** Returns a positive number if `a` takes precedence over `b`. */
  protected abstract compare(a: Version, b: Version): number;
  protected abstract verify(
    version: Version,
    verify: SignatureVerifier,
    done: (isValid: boolean) => void,
  ): void;
  /** Returns the version as a whole room document, to which permissions and changes apply. */
  protected abstract combine(version: Version): RoomDocumentVersion;
  /**
   * Decodes a version and runs the checks that need no signature verification. Returns null or throws
   * `InvalidDocumentVersionError` if it is not acceptable.
   */
  protected abstract decode(from: NodeId, signed: Signed<Version>): Version | null;
  /** Signs the version that follows `base`. Calls `done` with null if that fails. */
  protected abstract sign(
    signer: Signer,
    base: Version,
    next: AppliedChange & Authoring,
    done: (version: Version | null) => void,
  ): void;

  /** Returns a change that restores what must survive of a replaced version, regardless of its signer. */
  protected findMerge?(replaced: Version, version: Version): DocumentChange | null;

  get version(): Version | null {
    return this.#version;
  }

  get rejectedUpdates(): readonly RejectedRoomUpdate[] {
    return this.#log.entries;
  }

  /**
   * Handles a version sent by a peer. `mustBroadcast` means that only this tab received it and must pass it
   * on.
   */
  offer(from: NodeId, signed: Signed<Version>, mustBroadcast = true): void {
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

  #remember(from: NodeId, incoming: Incoming<Version>): void {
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
      ['reveal', 'endByzantine', 'join', 'claimSeat', 'answerClaim'].includes(change.kind) &&
      !isController(this.#version && this.combine(this.#version), by);
    if (isLimited && !this.#ownNodeChanges.tryConsume(by, this.#options.dateMs()))
      return done(new QuorateError('busy', 'Too many requests from this tab. Try again in a few seconds.'));
    const make = (ended: () => void): void => {
      const finish: DoneCallback = (error) => {
        try {
          done(error);
        } finally {
          ended();
        }
      };
      this.#options.loadChanges((code) =>
        code instanceof QuorateError ? finish(code) : this.#make(code, change, by, maxAttempts, finish),
      );
    };
    if (!this.#changing.add(make, by))
      done(new QuorateError('busy', 'Too many room changes are queued. Try again.'));
  }

  #make(code: Authoring, change: DocumentChange, by: NodeId, triesLeft: number, done: DoneCallback): void {
    const { signer, self, dateMs } = this.#options;
    const base = this.#version;
    if (base === null || signer === null) return done(createPermissionDeniedError());
    const whole = this.combine(base);
    const refusal =
      checkDocumentChangePermission(whole, by, change) ?? checkDocumentChangePermission(whole, self, change);
    if (refusal !== null) return done(createPermissionDeniedError(refusal));
    // This tab was dismissed while the change was queued. Even students with full permissions cannot sign.
    if (!isController(whole, self))
      return done(new QuorateError('busy', 'This tab can no longer sign changes. Try again.'));
    if (triesLeft === 0)
      return done(new QuorateError('busy', 'The change kept conflicting with other changes. Try again.'));
    const next = catchQuorateError(() => code.apply(whole, change, self, dateMs(), by));
    if (next instanceof QuorateError) return done(next);
    this.sign(signer, base, { ...next, ...code }, (version) => {
      if (!version?.signed)
        return done(
          new QuorateError('internal', 'The change could not be signed. If this continues, reload this tab.'),
        );
      if (this.#version !== base) return this.#make(code, change, by, triesLeft - 1, done);
      if (
        version.signed.body.length >
        Math.min(this.maxBytes, by === self ? Infinity : maxDocumentBytesForStudents)
      )
        return done(new QuorateError('too-large', 'The room document would be too large.'));
      if (this.compare(version, base) <= 0)
        return done(
          new QuorateError(
            'not-allowed',
            'The document has run out of version numbers. The host must appoint another co-host, or start the groups again.',
          ),
        );
      this.#own = [...this.#own, { number: countChangesBySigner(next.document, self), change, by }].slice(
        -maxOwnChanges,
      );
      // A subscriber that throws must not block later changes, such as a removal.
      try {
        this.#adopt(version, true, true);
      } finally {
        done(null);
      }
    });
  }

  #checkNext(from: NodeId, incoming: Incoming<Version>): void {
    const next = incoming.waiting;
    incoming.waiting = null;
    incoming.isChecking = next !== null;
    if (next !== null) this.#check(from, incoming, next, () => this.#checkNext(from, incoming));
    else for (const whenSettled of incoming.onSettled.splice(0)) whenSettled();
  }

  #check(
    from: NodeId,
    incoming: Incoming<Version>,
    { signed, mustBroadcast }: Offer<Version>,
    checked: () => void,
  ): void {
    const version =
      this.#failures.available(from, this.#options.dateMs()) < 1 ? null : this.#read(from, signed);
    if (version === null) return checked();
    const current = this.#version;
    if (current !== null && isSameVersion(version, current)) {
      // Peers that send the same version share one copy of it.
      incoming.newestReceived = current;
      return checked();
    }
    if (current !== null && this.compare(version, current) <= 0) {
      this.#handleOlder(from, incoming, version, current);
      return checked();
    }
    this.verify(version, this.#options.verify, (isValid) => {
      try {
        if (!isValid) return this.refuse(from, 'forged', 'a room document with an invalid signature');
        incoming.newestReceived = version;
        // Another version may have been adopted meanwhile. Always broadcast the first one, because this tab's
        // hello messages did not include it.
        if (this.#version === null || this.compare(version, this.#version) > 0)
          this.#adopt(version, mustBroadcast || this.#version === null, false);
      } finally {
        checked();
      }
    });
  }

  #read(from: NodeId, signed: Signed<Version>): Version | null {
    try {
      return this.decode(from, signed);
    } catch (error) {
      if (!(error instanceof InvalidDocumentVersionError)) throw error;
      this.refuse(from, 'forged', `an invalid room document: ${error.message}`);
      return null;
    }
  }

  /**
   * Handles a document version that is older than the current one. That is usually harmless, because the peer
   * was offline or the message was delayed. It counts as a replay attack only if the peer has already sent a
   * version at least as new and has had `propagationMs` to receive the current one.
   */
  #handleOlder(from: NodeId, incoming: Incoming<Version>, version: Version, current: Version): void {
    const { newestReceived, firstOfferMs } = incoming;
    if (newestReceived === null || this.compare(version, newestReceived) > 0) {
      incoming.newestReceived = version;
    } else if (this.#options.dateMs() - Math.max(this.#inForceSinceMs, firstOfferMs) >= propagationMs) {
      const numbers = `version ${version.document.version}, but the current version is ${current.document.version}`;
      this.refuse(from, 'older', `an older room document: ${numbers}`);
    }
  }

  #adopt(version: Version, mustBroadcast: boolean, isOwn: boolean): void {
    const before = this.#version;
    this.#version = version;
    this.#inForceSinceMs = this.#options.dateMs();
    this.#adopted.emit(version, mustBroadcast);
    if (isOwn) return;
    this.#reapplyLostChanges(before, version);
    const merge = before && this.#options.signer && this.findMerge?.(before, version);
    if (merge) this.#reapply(merge, this.#options.self, version);
  }

  /** Reapplies this tab's changes that are missing from a version signed by another tab. */
  #reapplyLostChanges(before: Version | null, version: Version): void {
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
    // The effect of these changes depends on who has requested them.
    for (const { change, by } of lost)
      this.#reapply(change, ['assign', 'answerClaim'].includes(change.kind) ? by : self, version);
  }

  #reapply(change: DocumentChange, by: NodeId, { signer }: Version): void {
    if (!this.#reapplications.tryConsume(signer, this.#options.dateMs()))
      return this.#note('conflict', signer, `${change.kind}: It was overwritten too often.`);
    this.change(change, by, (error) => {
      if (error !== null) this.#note('conflict', signer, `${change.kind}: ${error.message}`);
    });
  }

  protected refuse(from: NodeId, kind: RejectedRoomUpdate['kind'], message: string): void {
    this.#failures.tryConsume(from, this.#options.dateMs());
    this.#note(kind, from, message);
    this.#rejected.emit(from, kind, message);
  }

  #note(kind: RejectedRoomUpdate['kind'], from: NodeId, message: string): void {
    this.#log.add({ kind, from, message, atMs: this.#options.dateMs() });
    this.#options.changed.emit();
  }
}

/**
 * Returns true if both versions have identical bytes and signatures, so that one verification covers both.
 */
function isSameVersion(a: AnyVersion, b: AnyVersion): boolean {
  const none = new Uint8Array();
  return (
    a.digest === b.digest &&
    equalBytes(a.signed?.signature ?? none, b.signed?.signature ?? none) &&
    equalBytes(a.signed?.charterSignature ?? none, b.signed?.charterSignature ?? none)
  );
}
