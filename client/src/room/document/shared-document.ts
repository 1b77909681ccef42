import { equalBytes, type NodeId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import type { Refused } from '../../api/types.js';
import { PeerBudgets } from '../../mesh/index.js';
import { CountedLog } from '../tools/counted-log.js';
import { type Done, orRefusal } from '../tools/done.js';
import { InOrder } from '../tools/in-order.js';
import { refusalLimits } from '../tools/refusals.js';
import { applyChange, type Change } from './changes.js';
import { changesBy } from './document.js';
import { changeRefusal, notTheHost, roleOf } from './rights.js';
import {
  compareVersions,
  ForgedError,
  type RoomVersion,
  readVersion,
  type SignedDocument,
  type Signer,
  signNext,
  type Verify,
  verifyVersion,
} from './signed.js';

/**
 * Maximum number of this tab's own changes that are remembered so that they can be reapplied after a
 * conflict.
 */
const ownChangesMax = 64;
/** Maximum number of rejected versions and changes that are remembered. */
const refusedMax = 32;
/** Maximum number of queued changes per requesting tab. */
const waitingMax = 64;
/** Rate limit for the changes that any student may request. Each one is broadcast, and can overtake a co-host's concurrent change. */
const ownNodeChangeLimits = { messagesMax: 32, messagesPerSecond: 1 } as const;
/**
 * Maximum number of attempts for a change. If another version arrives during signing, the change is reapplied
 * on top of it.
 */
const triesMax = 16;
/**
 * After this many real ms, no copy of an older version can still be in flight, however many links it crosses.
 */
const spreadMs = 5_000;
/**
 * Maximum number of peers whose newest version is tracked. The least recently active peer is evicted first.
 */
const tellersMax = 256;

export type SharedDocumentOptions = {
  readonly code: string;
  readonly self: NodeId;
  /** Signs with this tab's key. Null if the page only observes. */
  readonly signer: Signer | null;
  readonly verify: Verify;
  /**
   * A prefix of the host's id from the invite link. If null, the host of the first version to arrive is
   * trusted.
   */
  readonly hostKey: string | null;
  /** The verified version that this tab loaded from disk, if any. */
  readonly kept: RoomVersion | null;
  /** Called when a version takes effect. `mustBroadcast` is true if other tabs may not have received it. */
  readonly onVersion: (version: RoomVersion, mustTell: boolean) => void;
  /** Called when a version sent by `from` is rejected. */
  readonly onRefused: (from: NodeId, code: Refused['kind'], message: string) => void;
  /** Called when other state that the UI shows has changed. */
  readonly onChange: () => void;
  /** Returns the local time in ms since the Unix epoch. */
  readonly dateMs: () => number;
};

type Offer = { readonly signed: SignedDocument; readonly mustTell: boolean };

/**
 * The state of one peer's incoming versions. One is verified at a time, and only the latest of those that
 * arrive meanwhile is queued.
 */
type Incoming = {
  isChecking: boolean;
  waiting: Offer | null;
  /** Callbacks to run once no version is queued or being verified. */
  readonly onSettled: (() => void)[];
  /** The newest version that the peer has sent over this link. */
  told: RoomVersion | null;
};

type OwnChange = { readonly number: number; readonly change: Change };

/**
 * This tab's replica of the room document. It adopts newer signed versions, signs new ones if this tab is
 * permitted to, and reapplies or reports any of its own changes that are lost. Signing and verification are
 * asynchronous and block nothing else.
 */
export class SharedDocument {
  readonly #options: SharedDocumentOptions;
  readonly #log = new CountedLog<Omit<Refused, 'times'>>(
    refusedMax,
    (a, b) => a.kind === b.kind && a.from === b.from && a.message === b.message,
  );
  readonly #incoming = new Map<NodeId, Incoming>();
  /**
   * Rate-limits failed verifications, which are expensive. A peer that exceeds the limit is ignored for a
   * while.
   */
  readonly #failures = new PeerBudgets(refusalLimits);
  /** A prefix of the trusted host's id. If null, the first host seen is trusted. */
  readonly #hostKey: string | null;
  #version: RoomVersion | null;
  #inForceSinceMs: number;
  #own: readonly OwnChange[] = [];
  readonly #changing = new InOrder(waitingMax);
  readonly #ownNodeChanges = new PeerBudgets(ownNodeChangeLimits);
  /**
   * True if another host's version arrived while this tab had none, so the server or the invite link led to
   * the wrong room.
   */
  #isAstray = false;

  constructor(options: SharedDocumentOptions) {
    this.#options = options;
    const { self, kept, hostKey } = options;
    // A removed tab may have been readmitted since, so discard its version and wait for one from the same
    // host.
    const isOut = kept?.document.removed.includes(self) === true;
    this.#version = isOut ? null : kept;
    this.#hostKey = isOut ? kept.document.host : hostKey;
    this.#inForceSinceMs = options.dateMs();
  }

  get version(): RoomVersion | null {
    return this.#version;
  }

  get refused(): readonly Refused[] {
    return this.#log.entries;
  }

  /** True if the invite link named a host but the peers reached so far belong to another host's room. */
  get isAstray(): boolean {
    return this.#isAstray && this.#version === null;
  }

  /**
   * Handles a version sent by a peer. `mustBroadcast` means that only this tab received it and must pass it
   * on.
   */
  offer(from: NodeId, signed: SignedDocument, mustTell = true): void {
    const incoming = this.#incoming.get(from) ?? {
      isChecking: false,
      waiting: null,
      onSettled: [],
      told: null,
    };
    this.#remember(from, incoming);
    incoming.waiting = { signed, mustTell };
    if (!incoming.isChecking) this.#checkNext(from, incoming);
  }

  /** Calls `done`, possibly synchronously, once every version received so far has been processed. */
  settled(done: () => void): void {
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
    if (this.#incoming.size <= tellersMax) return;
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
  change(change: Change, by: NodeId, done: Done): void {
    const isLimited =
      (change.kind === 'reveal' || change.kind === 'recant') && roleOf(this.#version, by) === 'student';
    if (isLimited && !this.#ownNodeChanges.spend(by, this.#options.dateMs()))
      return done(new QuorateError('busy', 'Too many requests from this tab. Try again in a few seconds.'));
    const make = (ended: () => void): void =>
      this.#make(change, by, triesMax, (error) => {
        try {
          done(error);
        } finally {
          ended();
        }
      });
    if (!this.#changing.add(make, by))
      done(new QuorateError('busy', 'Too many room changes are queued. Try again.'));
  }

  #make(change: Change, by: NodeId, triesLeft: number, done: Done): void {
    const { signer, self, dateMs } = this.#options;
    const base = this.#version;
    if (base === null || signer === null) return done(notTheHost());
    const refusal = changeRefusal(base, by, change) ?? changeRefusal(base, self, change);
    if (refusal !== null) return done(notTheHost(refusal));
    // This tab was dismissed while the change was queued. Even students with full permissions cannot sign.
    if (roleOf(base, self) === 'student')
      return done(new QuorateError('busy', 'This tab is no longer a co-host. Try again.'));
    if (triesLeft === 0)
      return done(new QuorateError('busy', 'The change kept conflicting with other changes. Try again.'));
    const next = orRefusal(() => applyChange(base, change, self, dateMs()));
    if (next instanceof QuorateError) return done(next);
    const { document, coHosts } = next;
    signNext(signer, base, document, coHosts, (version) => {
      if (version === null)
        return done(new QuorateError('internal', 'The browser could not sign. Reload this tab.'));
      if (this.#version !== base) return this.#make(change, by, triesLeft - 1, done);
      if (compareVersions(version, base) <= 0)
        return done(
          new QuorateError('not-allowed', 'This co-host has run out of version numbers. The host must appoint another.'),
        );
      this.#own = [...this.#own, { number: changesBy(document, self), change }].slice(-ownChangesMax);
      this.#adopt(version, true, true);
      done(null);
    });
  }

  #checkNext(from: NodeId, incoming: Incoming): void {
    const next = incoming.waiting;
    incoming.waiting = null;
    incoming.isChecking = next !== null;
    if (next !== null) this.#check(from, incoming, next, () => this.#checkNext(from, incoming));
    else for (const settled of incoming.onSettled.splice(0)) settled();
  }

  #check(from: NodeId, incoming: Incoming, { signed, mustTell }: Offer, checked: () => void): void {
    const version = this.#failures.isSpent(from, this.#options.dateMs()) ? null : this.#read(from, signed);
    if (version === null) return checked();
    const current = this.#version;
    if (current !== null && isSameVersion(version, current)) {
      // Peers that send the same version share one copy of it.
      incoming.told = current;
      return checked();
    }
    if (current !== null && compareVersions(version, current) <= 0) {
      this.#takeOlder(from, incoming, version, current);
      return checked();
    }
    verifyVersion(version, this.#options.verify, (holds) => {
      if (holds) {
        incoming.told = version;
        // Another version may have been adopted meanwhile. Always broadcast the first one, because this tab's
        // hello messages did not include it.
        if (this.#version === null || compareVersions(version, this.#version) > 0)
          this.#adopt(version, mustTell || this.#version === null, false);
      } else this.#refuse(from, 'forged', 'a room document with an invalid signature');
      checked();
    });
  }

  /**
   * Decodes a version and runs the checks that need no signature verification. Returns null if it is
   * rejected.
   */
  #read(from: NodeId, signed: SignedDocument): RoomVersion | null {
    let version: RoomVersion;
    try {
      version = readVersion(signed, this.#options.code);
    } catch (error) {
      if (!(error instanceof ForgedError)) throw error;
      this.#refuse(from, 'forged', `an invalid room document: ${error.message}`);
      return null;
    }
    const { host } = version.document;
    const isTrusted =
      this.#version === null
        ? this.#hostKey === null || host.startsWith(this.#hostKey)
        : host === this.#version.document.host;
    if (isTrusted) return version;
    this.#isAstray ||= this.#version === null;
    this.#refuse(from, 'other-host', `a room document from another host, ${host}`);
    return null;
  }

  /**
   * Handles an outdated version. That can be harmless: the peer was away or frozen, or the copy took a longer
   * route. But a correct tab only moves forward, so once no copy can still be in flight, a version no newer
   * than one that the peer already sent is a replay.
   */
  #takeOlder(from: NodeId, incoming: Incoming, version: RoomVersion, current: RoomVersion): void {
    const { told } = incoming;
    if (told === null || compareVersions(version, told) > 0) {
      incoming.told = version;
    } else if (this.#options.dateMs() - this.#inForceSinceMs >= spreadMs) {
      const numbers = `version ${version.document.version}, but the current version is ${current.document.version}`;
      this.#refuse(from, 'older', `an older room document: ${numbers}`);
    }
  }

  #adopt(version: RoomVersion, mustTell: boolean, isOwn: boolean): void {
    const before = this.#version;
    this.#version = version;
    this.#inForceSinceMs = this.#options.dateMs();
    this.#options.onVersion(version, mustTell);
    if (!isOwn) this.#makeAgain(before, version);
  }

  /** Reapplies this tab's changes that are missing from a version signed by another tab. */
  #makeAgain(before: RoomVersion | null, version: RoomVersion): void {
    const { self } = this.#options;
    const held = changesBy(version.document, self);
    const made = before === null ? 0 : changesBy(before.document, self);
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
        if (error !== null) this.#note('overtaken', version.signer, `${change.kind}: ${error.message}`);
      });
    }
  }

  #refuse(from: NodeId, kind: Refused['kind'], message: string): void {
    this.#failures.spend(from, this.#options.dateMs());
    this.#note(kind, from, message);
    this.#options.onRefused(from, kind, message);
  }

  #note(kind: Refused['kind'], from: NodeId, message: string): void {
    this.#log.add({ kind, from, message, atMs: this.#options.dateMs() });
    this.#options.onChange();
  }
}

/**
 * Returns true if both versions have identical bytes and signatures, so that one verification covers both.
 */
function isSameVersion(a: RoomVersion, b: RoomVersion): boolean {
  const one = a.signed;
  const other = b.signed;
  return (
    a.digest === b.digest &&
    equalBytes(one.signature, other.signature) &&
    equalBytes(one.charterSignature, other.charterSignature)
  );
}
