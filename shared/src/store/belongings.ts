import { assert, type Index, type NodeId, utf8Length } from '../core/index.js';
import { claimsMax, ephemeralsMax, watchBytesMax, watchHeadBytes } from './bounds.js';
import { isPath, type Owner, storeLimits, type Watched } from './command.js';
import type { ExpiryClaim } from './upkeep.js';

/** Whose command is carried out, as which entry. */
export type By = { readonly client: NodeId; readonly session: number; readonly index: Index };

/** A watch that fired: its number among those of its session, the entry that set it, and the one that fired it. */
export type WatchEvent = readonly [number: number, watch: Index, index: Index];

/** What an answer tells a client of its session beside the result. */
export type SessionNews = {
  /** How long it may be silent, in ms of the lab's time; 0 while it owns nothing. */
  readonly sessionMs: number;
  /** Those that the client has not said it has heard of. */
  readonly events: readonly WatchEvent[];
};

type Owned = {
  readonly client: NodeId;
  sessionMs: number;
  /** The entry of its last command. */
  lastUse: Index;
  /** Servers that have claimed since then that its time is over. */
  claims: readonly NodeId[];
  /** Watches that ever fired. */
  fired: number;
  events: readonly WatchEvent[];
  /** By the entry that set each: the place that it watches. */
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

/** What is watched, as one text. */
export function placeOf(of: Watched, path: string): string {
  return `${of} ${path}`;
}

/** Whether `placeOf` may have made it. */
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
 * What sessions own in the store, and lose when they end: watches and ephemeral entries. Of a session that has never owned anything
 * nothing is here.
 */
export class Belongings {
  readonly #owned = new Map<number, Owned>();
  /** By place: each watch there, and whose it is. */
  readonly #watches = new Map<string, Map<Index, number>>();
  /** Sessions whose client lacks an event that no answer has told yet. */
  readonly #untold = new Set<number>();

  get isWatched(): boolean {
    return this.#watches.size > 0;
  }

  /** A command of the session is the entry `index`: it is not silent, and its client has heard of events up to number `heard`. */
  renew(session: number, index: Index, heard: number): void {
    const owned = this.#owned.get(session);
    if (owned === undefined) return;
    owned.lastUse = index;
    owned.claims = [];
    if (owned.events.length > 0) owned.events = owned.events.filter(([number]) => number > heard);
  }

  /** Sets a watch; answers false where the session has no room for it. */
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

  /** Makes a path's entry the session's; answers false where it has too many. */
  own(path: string, by: By, sessionMs: number | undefined): boolean {
    const { ephemerals } = this.#of(by, sessionMs);
    if (ephemerals.size >= ephemeralsMax) return false;
    ephemerals.add(path);
    return true;
  }

  disown(path: string, session: number): void {
    this.#owned.get(session)?.ephemerals.delete(path);
  }

  /** Who has ephemeral entries in this session, and how long they may be silent. */
  owner(session: number): Omit<Owner, 'session'> {
    const owned = this.#owned.get(session);
    assert(owned !== undefined, 'an entry goes with the session that owns it');
    return { client: owned.client, sessionMs: owned.sessionMs };
  }

  /** All watches of a place fire, once, in the order in which they were set. */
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

  /** What the next answer to a client has to tell it, which has heard of events up to number `heard`; null where that is nothing. */
  news(session: number, heard: number): SessionNews | null {
    const owned = this.#owned.get(session);
    if (owned === undefined) return null;
    const events = owned.events.filter(([number]) => number > heard);
    const isOwner = owned.ephemerals.size + owned.watches.size > 0;
    if (!isOwner && events.length === 0) return null;
    return { sessionMs: isOwner ? owned.sessionMs : 0, events };
  }

  /** As `news`, in the answer to an ordered command, which reaches the client without further ado. */
  tell(session: number): SessionNews | null {
    this.#untold.delete(session);
    return this.news(session, 0);
  }

  /** Clients to be told that there is news. */
  takeUntold(): readonly NodeId[] {
    if (this.#untold.size === 0) return nobody;
    const clients = new Set([...this.#untold].map((session) => this.owner(session).client));
    this.#untold.clear();
    return [...clients];
  }

  /** Sessions that expire when they are silent for too long. */
  expiring(): readonly (ExpiryClaim & Owner)[] {
    if (this.#owned.size === 0) return [];
    return [...this.#owned]
      .filter(([, { ephemerals, watches }]) => ephemerals.size + watches.size > 0)
      .map(([session, { client, lastUse, sessionMs }]) => ({ session, client, lastUse, sessionMs }));
  }

  /** A server claims that a session's time is over. Answers whether it is: it has said nothing since, and enough have claimed the same. */
  claim({ session, lastUse }: ExpiryClaim, server: NodeId, enough: number): boolean {
    const owned = this.#owned.get(session);
    if (owned === undefined || owned.lastUse !== lastUse) return false;
    if (owned.ephemerals.size + owned.watches.size === 0) return false;
    if (!owned.claims.includes(server)) owned.claims = [...owned.claims, server];
    assert(enough <= claimsMax + 1, 'no run bears so many liars');
    return owned.claims.length >= enough;
  }

  /** Takes all from a session that has ended. Answers with the paths of its ephemeral entries, in one order at all replicas. */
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

  /** `ephemerals`: whose entry each path is. */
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
    // Watches of one place fire in the order in which they were set.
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
