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

/** This tab's changes that are remembered, to make them again if others' overtake them. */
const ownChangesMax = 64;
/** Refused versions and changes that are remembered. */
const refusedMax = 32;
/** Maximum number of queued changes per requesting tab. */
const waitingMax = 64;
/** Rate limit for the changes that any student may request. Each one is broadcast, and can overtake a co-host's concurrent change. */
const ownNodeChangeLimits = { messagesMax: 32, messagesPerSecond: 1 } as const;
/** Others' versions may come while one's own is being signed; then it is made again on top of theirs. */
const triesMax = 16;
/** After so long no copy of what was told before is under way any more, over however many links. Real ms. */
const spreadMs = 5_000;
/** Tabs of which it is known what they have told; beyond, who has not told anything for the longest is forgotten. */
const tellersMax = 256;

export type SharedDocumentOptions = {
  readonly code: string;
  readonly self: NodeId;
  /** Null where the page only watches. */
  readonly signer: Signer | null;
  readonly verify: Verify;
  /** The beginning of the host's id, where the link has named it; null: the first version that comes is trusted. */
  readonly hostKey: string | null;
  /** The version that this tab kept on its disk, verified. */
  readonly kept: RoomVersion | null;
  /** A version has come into force; `mustTell`: it did not come to all alike. */
  readonly onVersion: (version: RoomVersion, mustTell: boolean) => void;
  /** A version of `from` was refused. */
  readonly onRefused: (from: NodeId, code: Refused['kind'], message: string) => void;
  /** Something else that the screen shows has changed. */
  readonly onChange: () => void;
  /** This machine's date, ms since 1970. */
  readonly dateMs: () => number;
};

type Offer = { readonly signed: SignedDocument; readonly mustTell: boolean };

/** A peer's versions: one is being checked, and of those that follow meanwhile only the last one waits. */
type Incoming = {
  isChecking: boolean;
  waiting: Offer | null;
  /** Called once nothing waits any more. */
  readonly onSettled: (() => void)[];
  /** The newest that it has told over this link. */
  told: RoomVersion | null;
};

type OwnChange = { readonly number: number; readonly change: Change };

/**
 * The room document as this tab holds it: takes versions that are signed and newer, makes its own where this tab may, and sees
 * to it that what it has changed is never lost without a word. Signing and checking answer later; nothing waits for them.
 */
export class SharedDocument {
  readonly #options: SharedDocumentOptions;
  readonly #log = new CountedLog<Omit<Refused, 'times'>>(
    refusedMax,
    (a, b) => a.kind === b.kind && a.from === b.from && a.message === b.message,
  );
  readonly #incoming = new Map<NodeId, Incoming>();
  /** Checking costs; who has sent so many bad versions is not listened to for a while. */
  readonly #failures = new PeerBudgets(refusalLimits);
  /** The beginning of the id of the one host that is believed; null: the first one that is met. */
  readonly #hostKey: string | null;
  #version: RoomVersion | null;
  #inForceSinceMs: number;
  #own: readonly OwnChange[] = [];
  readonly #changing = new InOrder(waitingMax);
  readonly #ownNodeChanges = new PeerBudgets(ownNodeChangeLimits);
  /** A version of another host came while this tab had none: the server, or the link, has led it astray. */
  #isAstray = false;

  constructor(options: SharedDocumentOptions) {
    this.#options = options;
    const { self, kept, hostKey } = options;
    // Who was removed may have been let in again since: only the same host's room can tell.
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

  /** The link named a host, and whoever the server led here knows only another one. */
  get isAstray(): boolean {
    return this.#isAstray && this.#version === null;
  }

  /** A tab tells its version. `mustTell`: it told this tab alone, which has to tell the others. */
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

  /** Calls back once all versions that have come so far have been looked at, perhaps at once. */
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

  /** The link to a peer has ended. */
  forget(peer: NodeId): void {
    this.#incoming.delete(peer);
  }

  /**
   * Makes a change in the name of `by`: this tab, or a student who has asked it. Answers with a refusal where they may not, where
   * the change can't be made, and where this tab can't sign.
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
      done(new QuorateError('busy', 'Too many changes of the room wait. Try again.'));
  }

  #make(change: Change, by: NodeId, triesLeft: number, done: Done): void {
    const { signer, self, dateMs } = this.#options;
    const base = this.#version;
    if (base === null || signer === null) return done(notTheHost());
    const refusal = changeRefusal(base, by, change) ?? changeRefusal(base, self, change);
    if (refusal !== null) return done(notTheHost(refusal));
    // While this change waited. Students who may do everything ask somebody who signs.
    if (roleOf(base, self) === 'student')
      return done(new QuorateError('busy', 'This tab is co-host no more. Try again.'));
    if (triesLeft === 0)
      return done(new QuorateError('busy', 'Others change the room all the time. Try again.'));
    const next = orRefusal(() => applyChange(base, change, self, dateMs()));
    if (next instanceof QuorateError) return done(next);
    const { document, coHosts } = next;
    signNext(signer, base, document, coHosts, (version) => {
      if (version === null)
        return done(new QuorateError('internal', 'The browser could not sign. Reload this tab.'));
      if (this.#version !== base) return this.#make(change, by, triesLeft - 1, done);
      if (compareVersions(version, base) <= 0)
        return done(
          new QuorateError('not-allowed', 'This co-host has no versions left: the host appoints another.'),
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
      // All who tell the same version share one copy of it here.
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
        // Another may have come into force meanwhile.
        // The first one is told on in any case: this tab has greeted others without it.
        if (this.#version === null || compareVersions(version, this.#version) > 0)
          this.#adopt(version, mustTell || this.#version === null, false);
      } else this.#refuse(from, 'forged', 'a room document whose signature does not hold');
      checked();
    });
  }

  /** Reads a version and checks what needs no signature; null where it was refused. */
  #read(from: NodeId, signed: SignedDocument): RoomVersion | null {
    let version: RoomVersion;
    try {
      version = readVersion(signed, this.#options.code);
    } catch (error) {
      if (!(error instanceof ForgedError)) throw error;
      this.#refuse(from, 'forged', `a room document that nobody here believes: ${error.message}`);
      return null;
    }
    const { host } = version.document;
    const isTrusted =
      this.#version === null
        ? this.#hostKey === null || host.startsWith(this.#hostKey)
        : host === this.#version.document.host;
    if (isTrusted) return version;
    this.#isAstray ||= this.#version === null;
    this.#refuse(from, 'other-host', `a room document of another host, ${host}`);
    return null;
  }

  /**
   * A tab may tell an old version: it was away, or frozen, and learns better; or a copy came by a longer way. But an honest tab
   * goes forward: once no copy can be under way any more, a version that it has told before, or an older one, is replayed.
   */
  #takeOlder(from: NodeId, incoming: Incoming, version: RoomVersion, current: RoomVersion): void {
    const { told } = incoming;
    if (told === null || compareVersions(version, told) > 0) {
      incoming.told = version;
    } else if (this.#options.dateMs() - this.#inForceSinceMs >= spreadMs) {
      const numbers = `version ${version.document.version}, where version ${current.document.version} stands`;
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

  /** Makes those of this tab's changes again that a version of others does not hold. */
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

/** The very same bytes under the very same signatures: what has been verified once. */
function isSameVersion(a: RoomVersion, b: RoomVersion): boolean {
  const one = a.signed;
  const other = b.signed;
  return (
    a.digest === b.digest &&
    equalBytes(one.signature, other.signature) &&
    equalBytes(one.charterSignature, other.charterSignature)
  );
}
