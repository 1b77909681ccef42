import { assert, type Index, type NodeId, utf8Length } from '../core/index.js';
import { claimsMax, ephemeralsMax, watchBytesMax, watchHeadBytes } from './bounds.js';
import { isPath, type Owner, storeLimits, type Watched } from './command.js';
import type { ExpiryClaim } from './upkeep.js';

/** The client, session and log index of the command being executed. */
export type By = { readonly client: NodeId; readonly session: number; readonly index: Index };

/**
 * A fired watch: the event's sequence number in its session, the index of the entry that set the watch, and
 * the index of the entry that fired it.
 */
export type WatchEvent = readonly [number: number, watch: Index, index: Index];

/** Session information that is sent to a client along with a result. */
export type SessionNews = {
  /** The session timeout in cluster ms, or 0 if the session has no ephemeral entries or watches. */
  readonly sessionMs: number;
  /** The watch events that the client has not acknowledged. */
  readonly events: readonly WatchEvent[];
};

type Owned = {
  readonly client: NodeId;
  sessionMs: number;
  /** The log index of the session's last command. */
  lastUse: Index;
  /** Servers that have claimed since that command that the session has timed out. */
  claims: readonly NodeId[];
  /** Number of watches that have fired so far. */
  fired: number;
  events: readonly WatchEvent[];
  /** The key of each watch, by the index of the entry that set it. */
  readonly watches: Map<Index, string>;
  readonly ephemerals: Set<string>;
};

export type BelongingsState = readonly [
  session: number,
  client: NodeId,
  sessionMs: number,
  lastUse: Index,
  claims: readonly NodeId[],
  fired: number,
  events: readonly WatchEvent[],
  watches: readonly (readonly [watch: Index, place: string])[],
];

/** Returns the key that identifies a watch target: its kind and path. */
export function placeOf(of: Watched, path: string): string {
  return `${of} ${path}`;
}

/** Returns whether the text is a valid result of `watchKey`. */
export function isPlace(text: string): boolean {
  const [of, ...rest] = text.split(' ');
  const path = rest.join(' ');
  return (of === 'value' || of === 'children') && (path === '/' || isPath(path));
}

const nobody: readonly NodeId[] = [];

function bytesOf({ watches, events }: Owned): number {
  let bytes = events.length * watchHeadBytes;
  for (const place of watches.values()) bytes += utf8Length(place) + watchHeadBytes;
  return bytes;
}

/**
 * Tracks each session's watches and ephemeral entries, which are removed when the session ends. Sessions that
 * never had any are not stored.
 */
export class Belongings {
  readonly #owned = new Map<number, Owned>();
  /** By watch key: each watch and its session. */
  readonly #watches = new Map<string, Map<Index, number>>();
  /** Sessions with a watch event that no answer has carried yet. */
  readonly #untold = new Set<number>();

  get isWatched(): boolean {
    return this.#watches.size > 0;
  }

  /**
   * Records that the session was used at `index`, and discards the events that its client has acknowledged
   * (up to `lastEventSeen`).
   */
  renew(session: number, index: Index, heard: number): void {
    const owned = this.#owned.get(session);
    if (owned === undefined) return;
    owned.lastUse = index;
    owned.claims = [];
    if (owned.events.length > 0) owned.events = owned.events.filter(([number]) => number > heard);
  }

  /** Sets a watch. Returns false if the session's watches would exceed their size limit. */
  watch(place: string, by: By, sessionMs: number | undefined): boolean {
    const owned = this.#of(by, sessionMs);
    const { index, session } = by;
    owned.watches.set(index, place);
    if (bytesOf(owned) > watchBytesMax) {
      owned.watches.delete(index);
      return false;
    }
    this.#place(place, index, session);
    return true;
  }

  /** Registers an ephemeral entry for the session. Returns false if it already has the maximum number. */
  own(path: string, by: By, sessionMs: number | undefined): boolean {
    const { ephemerals } = this.#of(by, sessionMs);
    if (ephemerals.size >= ephemeralsMax) return false;
    ephemerals.add(path);
    return true;
  }

  disown(path: string, session: number): void {
    this.#owned.get(session)?.ephemerals.delete(path);
  }

  /** Returns the client and timeout of a session that owns resources. */
  owner(session: number): Omit<Owner, 'session'> {
    const owned = this.#owned.get(session);
    assert(owned !== undefined, 'the session that owns an entry exists');
    return { client: owned.client, sessionMs: owned.sessionMs };
  }

  /** Fires and removes all watches with this key, in the order in which they were set. */
  fire(place: string, index: Index): void {
    const watches = this.#watches.get(place);
    if (watches === undefined) return;
    this.#watches.delete(place);
    for (const [watch, session] of watches) {
      const owned = this.#owned.get(session);
      if (owned === undefined) continue;
      owned.watches.delete(watch);
      owned.fired += 1;
      owned.events = [...owned.events, [owned.fired, watch, index]];
      this.#untold.add(session);
    }
  }

  /**
   * Returns the update for a client that has seen the events up to `lastEventSeen`, or null if there is
   * nothing to send.
   */
  news(session: number, heard: number): SessionNews | null {
    const owned = this.#owned.get(session);
    if (owned === undefined) return null;
    const events = owned.events.filter(([number]) => number > heard);
    const isOwner = owned.ephemerals.size + owned.watches.size > 0;
    if (!isOwner && events.length === 0) return null;
    return { sessionMs: isOwner ? owned.sessionMs : 0, events };
  }

  /**
   * Returns the update for the answer to a logged command. That answer reaches the client, so no separate
   * notification is needed.
   */
  tell(session: number): SessionNews | null {
    this.#untold.delete(session);
    return this.news(session, 0);
  }

  /** Returns and clears the list of clients that must be notified of new watch events. */
  takeUntold(): readonly NodeId[] {
    if (this.#untold.size === 0) return nobody;
    const clients = new Set([...this.#untold].map((session) => this.owner(session).client));
    this.#untold.clear();
    return [...clients];
  }

  /** Returns the sessions that expire when idle: those with ephemeral entries or watches. */
  expiring(): readonly (ExpiryClaim & Owner)[] {
    if (this.#owned.size === 0) return [];
    return [...this.#owned]
      .filter(([, { ephemerals, watches }]) => ephemerals.size + watches.size > 0)
      .map(([session, { client, lastUse, sessionMs }]) => ({ session, client, lastUse, sessionMs }));
  }

  /**
   * Records a server's claim that a session has timed out. Returns true if the session has not been used
   * since and enough servers have made the same claim.
   */
  claim({ session, lastUse }: ExpiryClaim, server: NodeId, enough: number): boolean {
    const owned = this.#owned.get(session);
    if (owned === undefined || owned.lastUse !== lastUse) return false;
    if (owned.ephemerals.size + owned.watches.size === 0) return false;
    if (!owned.claims.includes(server)) owned.claims = [...owned.claims, server];
    assert(enough <= claimsMax + 1, 'no run needs this many expiry claims');
    return owned.claims.length >= enough;
  }

  /**
   * Removes an ended session's resources. Returns the paths of its ephemeral entries, sorted so that all
   * replicas delete them in the same order.
   */
  release(session: number): readonly string[] {
    const owned = this.#owned.get(session);
    if (owned === undefined) return [];
    this.#owned.delete(session);
    this.#untold.delete(session);
    for (const [watch, place] of owned.watches) {
      const watches = this.#watches.get(place);
      watches?.delete(watch);
      if (watches?.size === 0) this.#watches.delete(place);
    }
    return [...owned.ephemerals].sort();
  }

  state(): BelongingsState[] {
    return [...this.#owned].map(
      ([session, { client, sessionMs, lastUse, claims, fired, events, watches }]) => [
        session,
        client,
        sessionMs,
        lastUse,
        claims,
        fired,
        events,
        [...watches],
      ],
    );
  }

  /** Rebuilds the resources from a snapshot. `ephemerals` gives the owning session of each ephemeral path. */
  static from(
    states: readonly BelongingsState[],
    ephemerals: readonly (readonly [path: string, session: number])[],
  ): Belongings {
    const belongings = new Belongings();
    const all: (readonly [watch: Index, place: string, session: number])[] = [];
    for (const [session, client, sessionMs, lastUse, claims, fired, events, watches] of states) {
      const rest = { watches: new Map(watches), ephemerals: new Set<string>() };
      belongings.#owned.set(session, { client, sessionMs, lastUse, claims, fired, events, ...rest });
      for (const [watch, place] of watches) all.push([watch, place, session]);
    }
    // Watches with the same key must fire in the order in which they were set.
    for (const [watch, place, session] of all.sort(([a], [b]) => a - b))
      belongings.#place(place, watch, session);
    for (const [path, session] of ephemerals) belongings.#owned.get(session)?.ephemerals.add(path);
    return belongings;
  }

  #place(place: string, watch: Index, session: number): void {
    const watches = this.#watches.get(place);
    if (watches === undefined) this.#watches.set(place, new Map([[watch, session]]));
    else watches.set(watch, session);
  }

  #of({ client, session, index }: By, sessionMs: number | undefined): Owned {
    let owned = this.#owned.get(session);
    if (owned === undefined) {
      owned = {
        client,
        sessionMs: storeLimits.sessionMs.byDefault,
        lastUse: index,
        claims: [],
        fired: 0,
        events: [],
        watches: new Map(),
        ephemerals: new Set(),
      };
      this.#owned.set(session, owned);
    }
    if (sessionMs !== undefined) owned.sessionMs = sessionMs;
    return owned;
  }
}
