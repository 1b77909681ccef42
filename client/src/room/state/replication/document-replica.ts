import { equalBytes, KeyedTokenBuckets, type NodeId } from '@quorate/protocols/core';
import { QuorateError } from '../../../api/error.js';
import type { RejectedRoomUpdate } from '../../../api/types.js';
import { FairTaskQueue, Listeners, type SignatureVerifier } from '../../../net/index.js';
import type { AppliedChange, Authoring } from '../changes/apply-change.js';
import {
  checkDocumentChangePermission,
  getPrecondition,
  isAutomaticKind,
  isControl,
  needsWitness,
} from '../changes/change-rules.js';
import type { DocumentChange } from '../changes/changes.js';
import { createPermissionDeniedError, isController } from '../changes/permissions.js';
import { countChangesBySigner, type RoomDocument } from '../document/document.js';
import type { GroupKey } from '../document/group-document.js';
import {
  InvalidDocumentVersionError,
  type RoomDocumentVersion,
  type SignedDocument,
  type Signer,
} from '../document/signed.js';
import { catchQuorateError, type DoneCallback } from '../done-callback.js';
import { CountedLog, rejectionNoticeRateLimits } from '../rejections.js';
import { maxOwnChanges, type OwnChange, OwnChanges, type StoredChanges } from './own-changes.js';
import { noWitnesses, proposalTimeoutMs, type Witnesses } from './proposal.js';

/** How long after its request a control that has lost a conflict is reapplied, in real ms. */
const reapplyControlsMs = 5_000;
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
  /** By default, the tab is alone. */
  readonly witnesses?: Witnesses;
};

export type ChangeOptions = {
  /** The precondition that the requesting tab saw. By default, it is that of this tab's current version. */
  readonly precondition?: string | undefined;
  /** True if no user has requested the change, so that its loss is not reported. */
  readonly isAutomatic?: boolean;
};

/** An unsigned document, with the code that signs it. */
export type NextVersion = AppliedChange &
  Authoring & { readonly change: DocumentChange; readonly isWitnessed: boolean };

/** What a replica needs to know about a version of its document. */
type AnyVersion = {
  readonly signed: (Pick<SignedDocument, 'body' | 'key' | 'signature'> & Partial<SignedDocument>) | null;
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

/** A change that is queued or being made. */
type Request<Version> = {
  readonly change: DocumentChange;
  readonly by: NodeId;
  readonly isAutomatic: boolean;
  readonly isRepeat: boolean;
  readonly atMs: number;
  /** Null for a fact, which applies to any version the first time. */
  precondition: string | null;
  /** The error with which the change must fail instead of being signed. */
  refusal: QuorateError | null;
  /** When the wait for a witness ends. Null until it has begun. */
  deadlineMs: number | null;
  triesLeft: number;
  /** The versions that have been proposed. A witness may have adopted any of them. */
  readonly proposed: Attempt<Version>[];
};

type Attempt<Version> = { readonly version: Version; readonly base: Version; readonly own: OwnChange };

/**
 * This tab's replica of a signed document: the room's or a group's. It adopts newer signed versions from other tabs
 * and, if permitted, signs new ones. See "How a conflict ends" in docs/room.md.
 */
export abstract class DocumentReplica<Version extends AnyVersion> {
  readonly #adopted = new Listeners<[version: Version, mustBroadcast: boolean]>();
  readonly #rejected = new Listeners<[from: NodeId, code: RejectedRoomUpdate['kind'], message: string]>();
  /** Subscribes to versions that take effect. `mustBroadcast` is true if other tabs may not have received one. */
  readonly onVersion = this.#adopted.add;
  readonly onRejected = this.#rejected.add;
  readonly #lost = new Listeners<[kind: 'conflict' | 'lost', by: NodeId, message: string]>();
  /** Subscribes to the loss of this tab's acknowledged changes. `by` has signed the version that lacks them. */
  readonly onLost = this.#lost.add;
  /** The group whose document this is, or null for the room's. */
  abstract readonly key: GroupKey | null;
  protected readonly maxBytes: number = maxDocumentBytes;
  readonly #witnesses: Witnesses;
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
  readonly #own: OwnChanges;
  readonly #requests = new Set<Request<Version>>();
  /** True if a user's control was made without a witness, and no other person's tab is known to have it. */
  #hasUnsharedControl = false;
  #isClosed = false;
  readonly #changing = new FairTaskQueue(maxQueuedChanges);
  readonly #ownNodeChanges = new KeyedTokenBuckets(ownNodeChangeLimits);
  readonly #reapplications = new KeyedTokenBuckets(reapplicationLimits);

  constructor(options: DocumentReplicaOptions, version: Version | null, changes: StoredChanges) {
    this.#options = options;
    this.#witnesses = options.witnesses ?? noWitnesses;
    this.#own = new OwnChanges(changes);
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
    next: NextVersion,
    done: (version: Version | null) => void,
  ): void;

  /** Returns a change that restores what must survive of a replaced version, regardless of its signer. */
  protected findMerge(_replaced: Version, _version: Version): DocumentChange | null {
    return null;
  }

  get version(): Version | null {
    return this.#version;
  }

  get storedChanges(): StoredChanges {
    return this.#own.stored;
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

  /** Records that another person's tab has this tab's version. */
  markShared(): void {
    this.#hasUnsharedControl = false;
  }

  /** Makes the pending controls lapse, because this tab now follows another document. `by` has changed the activity, if anyone has. */
  close(by: NodeId | null): void {
    this.#isClosed = true;
    this.#refuseControls(createLapsedError());
    if (this.#hasUnsharedControl && by !== null && by !== this.#options.self)
      this.#lost.emit('conflict', by, 'The group had moved on to another activity.');
  }

  /** Returns the precondition of a change that is requested now. */
  getPrecondition(change: DocumentChange): string {
    return this.#version === null ? '' : getPrecondition(this.combine(this.#version).document, change);
  }

  /** Calls `done` once this tab has a witness's version. That may be a newer one than it had. */
  confirm(done: DoneCallback): void {
    const [base, witnesses] = [this.#version, this.#witnesses];
    if (base === null || witnesses.isSoleSigner()) return done(null);
    const isOutdated = (): boolean => this.#version !== base || this.#isClosed;
    const deadlineMs = witnesses.now() + proposalTimeoutMs;
    witnesses.propose({ key: this.key, base: base.digest, signed: null, deadlineMs, isOutdated }, (outcome) =>
      done(outcome === 'unanswered' ? createUnconfirmedError() : this.#isClosed ? createLapsedError() : null),
    );
  }

  /**
   * Makes a change on behalf of `by`, which is this tab or a student who requested it. Calls `done` with an
   * error if `by` lacks permission, the change does not apply, or this tab cannot sign or find a witness.
   */
  change(change: DocumentChange, by: NodeId, done: DoneCallback, options: ChangeOptions = {}): void {
    const isLimited =
      ['reveal', 'endByzantine', 'join', 'claimSeat', 'answerClaim'].includes(change.kind) &&
      !isController(this.#version && this.combine(this.#version), by);
    if (isLimited && !this.#ownNodeChanges.tryConsume(by, this.#options.dateMs()))
      return done(new QuorateError('busy', 'Too many requests from this tab. Try again in a few seconds.'));
    const precondition = isControl(change) ? (options.precondition ?? this.getPrecondition(change)) : null;
    const isAutomatic = options.isAutomatic ?? isAutomaticKind(change);
    this.#enqueue(
      { change, by, precondition, isAutomatic, isRepeat: false, atMs: this.#witnesses.now() },
      done,
    );
  }

  #enqueue(
    given: Omit<Request<Version>, 'refusal' | 'deadlineMs' | 'triesLeft' | 'proposed'>,
    done: DoneCallback,
  ): void {
    const request = { ...given, refusal: null, deadlineMs: null, triesLeft: maxAttempts, proposed: [] };
    const make = (ended: () => void): void => {
      const finish: DoneCallback = (error) => {
        this.#requests.delete(request);
        try {
          done(error);
        } finally {
          ended();
        }
      };
      this.#options.loadChanges((code) =>
        code instanceof QuorateError ? finish(code) : this.#make(code, request, finish),
      );
    };
    this.#requests.add(request);
    if (this.#changing.add(make, request.by)) return;
    this.#requests.delete(request);
    done(new QuorateError('busy', 'Too many room changes are queued. Try again.'));
  }

  /**
   * Makes one attempt at a change: applies it to the current version, signs the result, and commits or proposes it.
   * Starts over if another version arrives meanwhile or no witness accepts the proposal, until `#apply` refuses.
   * `isAlone` is true if the previous proposal has shown that nobody is there to witness it.
   */
  #make(code: Authoring, request: Request<Version>, done: DoneCallback, { isAlone = false } = {}): void {
    const { signer, self } = this.#options;
    const { change, by, isAutomatic, atMs } = request;
    const base = this.#version;
    if (base === null || signer === null) return done(createPermissionDeniedError());
    const count = countChangesBySigner(base.document, self);
    const accepted = findAcceptedProposal(request, self, count);
    if (accepted !== undefined) return this.#commit(request, accepted, done);
    const whole = this.combine(base);
    const next = this.#apply(code, whole, request);
    if (next instanceof QuorateError) return done(next);
    const mustPropose = needsWitness(change, isAutomatic) && !isAlone && !this.#witnesses.isSoleSigner();
    const number = this.#own.takeNumber(count);
    const changes = next.document.changes.map((each) =>
      each.by === self ? { ...each, count: number } : each,
    );
    const document = { ...next.document, changes };
    const isWitnessed = mustPropose;
    this.sign(signer, base, { ...next, ...code, document, change, isWitnessed }, (version) => {
      if (!version?.signed)
        return done(
          new QuorateError('internal', 'The change could not be signed. If this continues, reload this tab.'),
        );
      if (this.#version !== base) return this.#make(code, request, done);
      const problem = this.#checkOwnVersion(version, base, by);
      if (problem !== null) return done(problem);
      const precondition = getPrecondition(whole.document, change);
      const attempt = { version, base, own: { number, change, by, precondition, isAutomatic, atMs } };
      if (mustPropose) return this.#propose(code, request, attempt, done);
      if (isControl(change) && !isAutomatic) this.#hasUnsharedControl = true;
      this.#commit(request, attempt, done);
    });
  }

  #apply(
    code: Authoring,
    whole: RoomDocumentVersion,
    request: Request<Version>,
  ): AppliedChange | QuorateError {
    const { self, dateMs } = this.#options;
    const { change, by, precondition } = request;
    if (request.refusal !== null) return request.refusal;
    const denial =
      checkDocumentChangePermission(whole, by, change) ?? checkDocumentChangePermission(whole, self, change);
    if (denial !== null) return createPermissionDeniedError(denial);
    // This tab was dismissed while the change was queued. Even students with full permissions cannot sign.
    if (!isController(whole, self))
      return new QuorateError('busy', 'This tab can no longer sign changes. Try again.');
    if (request.triesLeft === 0)
      return new QuorateError('busy', 'The change kept conflicting with other changes. Try again.');
    request.triesLeft -= 1;
    const next = catchQuorateError(() => code.apply(whole, change, self, dateMs(), by));
    const hasLapsed = precondition !== null && precondition !== getPrecondition(whole.document, change);
    return hasLapsed && !(next instanceof QuorateError) ? createLapsedError() : next;
  }

  #checkOwnVersion(version: Version, base: Version, by: NodeId): QuorateError | null {
    const maxBytes = Math.min(
      this.maxBytes,
      by === this.#options.self ? Infinity : maxDocumentBytesForStudents,
    );
    if ((version.signed?.body.length ?? 0) > maxBytes)
      return new QuorateError('too-large', 'The room document would be too large.');
    if (this.compare(version, base) > 0) return null;
    return new QuorateError(
      'not-allowed',
      'The document has run out of version numbers. The host must appoint another co-host, or start the groups again.',
    );
  }

  /** Adopts a version only after a witness has. Without one, this tab neither stores nor sends it again. */
  #propose(code: Authoring, request: Request<Version>, attempt: Attempt<Version>, done: DoneCallback): void {
    const { version, base } = attempt;
    request.proposed.push(attempt);
    // The page may have been suspended since the control was requested.
    const latestStartMs = isControl(request.change) ? request.atMs + proposalTimeoutMs : Infinity;
    request.deadlineMs ??= Math.min(this.#witnesses.now(), latestStartMs) + proposalTimeoutMs;
    const { deadlineMs } = request;
    const isOutdated = (): boolean => this.#version !== base || this.#isClosed;
    const proposal = { key: this.key, base: base.digest, signed: version.signed, deadlineMs, isOutdated };
    this.#witnesses.propose(proposal, (outcome) => {
      const isLatest = this.compare(version, this.#version ?? base) >= 0;
      if (outcome === 'accepted' && isLatest) {
        this.markShared();
        return this.#commit(request, attempt, done);
      }
      // The queued controls would otherwise take effect whenever the network returns.
      if (outcome === 'unanswered') this.#refuseControls(createUnconfirmedError());
      this.#make(code, request, done, { isAlone: outcome === 'alone' });
    });
  }

  #refuseControls(error: QuorateError): void {
    for (const request of this.#requests)
      if (needsWitness(request.change, request.isAutomatic)) request.refusal ??= error;
  }

  #commit({ by }: Request<Version>, { version, base, own }: Attempt<Version>, done: DoneCallback): void {
    const before = this.#version ?? base;
    this.#own.add(own);
    // A requester's changes do not make its own queued ones lapse.
    for (const queued of this.#requests)
      if (
        queued.by === by &&
        !queued.isRepeat &&
        queued.precondition === getPrecondition(this.combine(base).document, queued.change)
      )
        queued.precondition = getPrecondition(this.combine(version).document, queued.change);
    // A subscriber that throws must not block later changes, such as a removal.
    try {
      if (this.compare(version, before) >= 0) this.#adopt(version, true, before === base);
    } finally {
      done(null);
    }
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

  #adopt(version: Version, mustBroadcast: boolean, isOwnSuccessor: boolean): void {
    const { self, signer } = this.#options;
    const before = this.#version;
    this.#version = version;
    this.#inForceSinceMs = this.#options.dateMs();
    this.#adopted.emit(version, mustBroadcast);
    if (isOwnSuccessor || before === null || signer === null) return;
    const merge = this.findMerge(before, version);
    const held = countChangesBySigner(version.document, self);
    const made = countChangesBySigner(before.document, self);
    const lost = this.#own.takeLost(held);
    // A known change that is not among the lost ones is already being made again.
    if (made > held && (this.#own.isUnknown(made) || lost.length === maxOwnChanges))
      this.#lost.emit('lost', version.signer, 'changes that this tab no longer remembers');
    if (merge !== null) {
      const precondition = this.getPrecondition(merge);
      this.#reapply({ change: merge, by: self, precondition, isAutomatic: true, atMs: 0 }, version);
    }
    // Restoring the activity also restores the effects of its controls.
    const isRestored = ({ change }: OwnChange): boolean =>
      merge?.kind === 'restoreActivity' && (change === null || isControl(change));
    for (const own of lost) if (!isRestored(own)) this.#reapply(own, version);
  }

  /** Reapplies a change that is missing from `version`, or reports its loss. */
  #reapply(
    { change, by, precondition, isAutomatic, atMs }: Omit<OwnChange, 'number'>,
    version: Version,
  ): void {
    const { self, dateMs } = this.#options;
    const report = (kind: 'conflict' | 'lost', message: string): void => {
      if (!isAutomatic) this.#lost.emit(kind, version.signer, message);
    };
    if (change === null) return report('lost', 'a change made here before this page was opened');
    if (isControl(change) && this.#witnesses.now() - atMs > reapplyControlsMs)
      return report('conflict', `${change.kind}: It is too late to make it again.`);
    if (!this.#reapplications.tryConsume(version.signer, dateMs()))
      return report('conflict', `${change.kind}: It was overwritten too often.`);
    // In a lab or a lesson, several pages routinely take the same step at once.
    const { group, groupWork } = this.combine(version).document;
    const isRoutine = isControl(change) && group && groupWork?.assignment?.activity.kind !== 'protocol';
    // The effect of these changes depends on who has requested them.
    const requester = ['assign', 'answerClaim'].includes(change.kind) ? by : self;
    this.#enqueue({ change, by: requester, precondition, isAutomatic, isRepeat: true, atMs }, (error) => {
      if (error !== null && !isRoutine) report('conflict', `${change.kind}: ${error.message}`);
    });
  }

  protected refuse(from: NodeId, kind: RejectedRoomUpdate['kind'], message: string): void {
    this.#failures.tryConsume(from, this.#options.dateMs());
    this.note(kind, from, message);
    this.#rejected.emit(from, kind, message);
  }

  /** Adds an entry to `rejectedUpdates`. */
  note(kind: RejectedRoomUpdate['kind'], from: NodeId, message: string): void {
    this.#log.add({ kind, from, message, atMs: this.#options.dateMs() });
    this.#options.changed.emit();
  }
}

/**
 * Returns the earlier proposal, if any, that the current version already includes. A witness's version can arrive
 * before its reply, and the change must not be made twice. `count` is the number of `self`'s latest change in that version.
 */
function findAcceptedProposal<Version extends AnyVersion>(
  { proposed }: Request<Version>,
  self: NodeId,
  count: number,
): Attempt<Version> | undefined {
  return proposed.find(
    ({ own, base }) => own.number === count && count > countChangesBySigner(base.document, self),
  );
}

function createLapsedError(): QuorateError {
  return new QuorateError('conflict', 'Someone else changed this first, so your change was not applied.');
}

function createUnconfirmedError(): QuorateError {
  return new QuorateError(
    'unreachable',
    'No other tab confirmed the change. Check your connection and try again.',
  );
}

/**
 * Returns true if both versions have identical bytes and signatures, so that one verification covers both.
 */
function isSameVersion(a: AnyVersion, b: AnyVersion): boolean {
  const none = new Uint8Array();
  return (
    a.digest === b.digest &&
    equalBytes(a.signed?.signature ?? none, b.signed?.signature ?? none) &&
    equalBytes(a.signed?.coHostListSignature ?? none, b.signed?.coHostListSignature ?? none)
  );
}
