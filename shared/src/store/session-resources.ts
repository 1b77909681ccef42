import { assert, type Index, type NodeId, utf8Length } from '../core/index.js';
import {
  maxEphemeralEntries,
  maxSessionExpiryClaims,
  maxWatchBytesPerSession,
  watchOverheadBytes,
} from './bounds.js';
import { type EphemeralOwner, isValidStorePath, storeLimits, type WatchKind } from './command.js';
import type { SessionExpiryClaim } from './session-operations.js';

/** The client, session and log index of the command being executed. */
export type CommandOrigin = { readonly client: NodeId; readonly session: number; readonly index: Index };

/**
 * The notification that a watched path has changed. It holds the event's sequence number within its session,
 * the watch's id, and the log index of the change.
 */
export type WatchEvent = readonly [number: number, watch: Index, index: Index];

/** Session information that is sent to a client along with a result. */
export type SessionUpdate = {
  /** The session timeout in cluster ms, or 0 if the session has no ephemeral entries or watches. */
  readonly sessionMs: number;
  /** The watch events that the client has not acknowledged. */
  readonly events: readonly WatchEvent[];
};

type ResourceSet = {
  readonly client: NodeId;
  sessionMs: number;
  /** The log index of the session's last command. */
  lastUse: Index;
  /** The servers that have declared this session timed out since its last command. */
  claims: readonly NodeId[];
  /** Number of watches that have fired so far. */
  fired: number;
  events: readonly WatchEvent[];
  /** Maps the log index at which each watch was set to what it observes (its kind and path). */
  readonly watches: Map<Index, string>;
  readonly ephemerals: Set<string>;
};

export type SessionResourcesState = readonly [
  session: number,
  client: NodeId,
  sessionMs: number,
  lastUse: Index,
  claims: readonly NodeId[],
  fired: number,
  events: readonly WatchEvent[],
  watches: readonly (readonly [watch: Index, key: string])[],
];

/** Returns the key that identifies a watch target: its kind and path. */
export function createWatchKey(of: WatchKind, path: string): string {
  return `${of} ${path}`;
}

/** Returns whether the text is a valid result of `createWatchKey`. */
export function isWatchKey(text: string): boolean {
  const [of, ...rest] = text.split(' ');
  const path = rest.join(' ');
  return (of === 'value' || of === 'children') && (path === '/' || isValidStorePath(path));
}

const noClients: readonly NodeId[] = [];

function bytesOf({ watches, events }: ResourceSet): number {
  let bytes = events.length * watchOverheadBytes;
  for (const key of watches.values()) bytes += utf8Length(key) + watchOverheadBytes;
  return bytes;
}

/**
 * Tracks each session's watches and ephemeral entries, which are removed when the session ends. Sessions that
 * never had any are not stored.
 */
export class SessionResources {
  private readonly owned = new Map<number, ResourceSet>();
  /**
   * All watches, grouped by what they observe (kind and path). Each group maps a watch's id, which is a log
   * index, to its session.
   */
  private readonly watches = new Map<string, Map<Index, number>>();
  /** Sessions with a watch event that has not yet been sent to the client as part of an answer. */
  private readonly sessionsToNotify = new Set<number>();

  get hasWatches(): boolean {
    return this.watches.size > 0;
  }

  /**
   * Records that the session was used at `index`, and discards the events that its client has acknowledged
   * (up to `lastEventSeen`).
   */
  renew(session: number, index: Index, lastEventSeen: number): void {
    const owned = this.owned.get(session);
    if (owned === undefined) return;
    owned.lastUse = index;
    owned.claims = [];
    if (owned.events.length > 0) owned.events = owned.events.filter(([number]) => number > lastEventSeen);
  }

  /** Sets a watch. Returns false if the session's watches would exceed their size limit. */
  watch(key: string, origin: CommandOrigin, sessionMs: number | undefined): boolean {
    const owned = this.getOrCreate(origin, sessionMs);
    const { index, session } = origin;
    owned.watches.set(index, key);
    if (bytesOf(owned) > maxWatchBytesPerSession) {
      owned.watches.delete(index);
      return false;
    }
    this.indexWatch(key, index, session);
    return true;
  }

  /** Registers an ephemeral entry for the session. Returns false if it already has the maximum number. */
  addEphemeral(path: string, origin: CommandOrigin, sessionMs: number | undefined): boolean {
    const { ephemerals } = this.getOrCreate(origin, sessionMs);
    if (ephemerals.size >= maxEphemeralEntries) return false;
    ephemerals.add(path);
    return true;
  }

  removeEphemeral(path: string, session: number): void {
    this.owned.get(session)?.ephemerals.delete(path);
  }

  /** Returns the client and timeout of a session that owns resources. */
  owner(session: number): Omit<EphemeralOwner, 'session'> {
    const owned = this.owned.get(session);
    assert(owned !== undefined, 'the session that owns an entry exists');
    return { client: owned.client, sessionMs: owned.sessionMs };
  }

  /** Fires and removes all watches with this key, in the order in which they were set. */
  fire(key: string, index: Index): void {
    const watches = this.watches.get(key);
    if (watches === undefined) return;
    this.watches.delete(key);
    for (const [watch, session] of watches) {
      const owned = this.owned.get(session);
      if (owned === undefined) continue;
      owned.watches.delete(watch);
      owned.fired += 1;
      owned.events = [...owned.events, [owned.fired, watch, index]];
      this.sessionsToNotify.add(session);
    }
  }

  /**
   * Returns the session's timeout and the watch events after `lastEventSeen`, for sending to its client.
   * Returns null if there is nothing to send.
   */
  pendingUpdate(session: number, lastEventSeen: number): SessionUpdate | null {
    const owned = this.owned.get(session);
    if (owned === undefined) return null;
    const events = owned.events.filter(([number]) => number > lastEventSeen);
    const isOwner = owned.ephemerals.size + owned.watches.size > 0;
    if (!isOwner && events.length === 0) return null;
    return { sessionMs: isOwner ? owned.sessionMs : 0, events };
  }

  /**
   * Returns the session's timeout and pending watch events, to be sent along with a command's answer. The
   * client then needs no separate notification of those events.
   */
  takeUpdate(session: number): SessionUpdate | null {
    this.sessionsToNotify.delete(session);
    return this.pendingUpdate(session, 0);
  }

  /** Returns and clears the list of clients that must be notified of new watch events. */
  takeClientsToNotify(): readonly NodeId[] {
    if (this.sessionsToNotify.size === 0) return noClients;
    const clients = new Set([...this.sessionsToNotify].map((session) => this.owner(session).client));
    this.sessionsToNotify.clear();
    return [...clients];
  }

  /** Returns the sessions that expire when idle: those with ephemeral entries or watches. */
  expirableSessions(): readonly (SessionExpiryClaim & EphemeralOwner)[] {
    if (this.owned.size === 0) return [];
    return [...this.owned]
      .filter(([, { ephemerals, watches }]) => ephemerals.size + watches.size > 0)
      .map(([session, { client, lastUse, sessionMs }]) => ({ session, client, lastUse, sessionMs }));
  }

  /**
   * Records a server's report that a session has timed out. Returns true once `claimsNeeded` servers have
   * reported it since the session's last command.
   */
  claim({ session, lastUse }: SessionExpiryClaim, server: NodeId, claimsNeeded: number): boolean {
    const owned = this.owned.get(session);
    if (owned === undefined || owned.lastUse !== lastUse) return false;
    if (owned.ephemerals.size + owned.watches.size === 0) return false;
    if (!owned.claims.includes(server)) owned.claims = [...owned.claims, server];
    assert(claimsNeeded <= maxSessionExpiryClaims + 1, 'no run needs this many expiry claims');
    return owned.claims.length >= claimsNeeded;
  }

  /**
   * Removes an ended session's resources. Returns the paths of its ephemeral entries, sorted so that all
   * replicas delete them in the same order.
   */
  release(session: number): readonly string[] {
    const owned = this.owned.get(session);
    if (owned === undefined) return [];
    this.owned.delete(session);
    this.sessionsToNotify.delete(session);
    for (const [watch, key] of owned.watches) {
      const watches = this.watches.get(key);
      watches?.delete(watch);
      if (watches?.size === 0) this.watches.delete(key);
    }
    return [...owned.ephemerals].sort();
  }

  state(): SessionResourcesState[] {
    return [...this.owned].map(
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
    states: readonly SessionResourcesState[],
    ephemerals: readonly (readonly [path: string, session: number])[],
  ): SessionResources {
    const resources = new SessionResources();
    const all: (readonly [watch: Index, key: string, session: number])[] = [];
    for (const [session, client, sessionMs, lastUse, claims, fired, events, watches] of states) {
      const rest = { watches: new Map(watches), ephemerals: new Set<string>() };
      resources.owned.set(session, { client, sessionMs, lastUse, claims, fired, events, ...rest });
      for (const [watch, key] of watches) all.push([watch, key, session]);
    }
    // Watches with the same key must fire in the order in which they were set.
    for (const [watch, key, session] of all.sort(([a], [b]) => a - b))
      resources.indexWatch(key, watch, session);
    for (const [path, session] of ephemerals) resources.owned.get(session)?.ephemerals.add(path);
    return resources;
  }

  private indexWatch(key: string, watch: Index, session: number): void {
    const watches = this.watches.get(key);
    if (watches === undefined) this.watches.set(key, new Map([[watch, session]]));
    else watches.set(watch, session);
  }

  private getOrCreate({ client, session, index }: CommandOrigin, sessionMs: number | undefined): ResourceSet {
    let owned = this.owned.get(session);
    if (owned === undefined) {
      owned = {
        client,
        sessionMs: storeLimits.sessionMs.defaultValue,
        lastUse: index,
        claims: [],
        fired: 0,
        events: [],
        watches: new Map(),
        ephemerals: new Set(),
      };
      this.owned.set(session, owned);
    }
    if (sessionMs !== undefined) owned.sessionMs = sessionMs;
    return owned;
  }
}
