import type { Member, MemberLeft } from '@quorate/shared/wire';
import { Meter } from '../bounds/relay.js';
import type { Limits } from '../limits.js';
import type { Visitor } from '../visitor.js';
import { freeCode } from './codes.js';

/** A record that a member has joined a room, in the form that servers replicate to each other. */
export type Claim = {
  readonly code: string;
  readonly member: Member;
  /**
   * Whether the client proved that it holds the node's private key. An unproven claim never replaces a proven
   * one.
   */
  readonly isProven: boolean;
  /**
   * When this connection joined, as a hybrid timestamp: wall-clock time, but later than every claim that its
   * server had seen for the room.
   */
  readonly takenAt: number;
  /**
   * When the member first joined. It is preserved across reconnections, so that the member keeps its position
   * in the member list.
   */
  readonly firstTakenAt: number;
};

/**
 * A member's current claim and its location, which is either a local connection or the id of another server.
 */
export type Seat = { readonly claim: Claim; readonly at: Visitor | string };

export type Room = {
  readonly code: string;
  readonly seats: Map<string, Seat>;
  readonly relayed: Meter;
  /** The highest `takenAt` of any claim seen for this room. */
  latest: number;
};

/**
 * Whether `claim` replaces the existing claim: a proven claim beats an unproven one, and otherwise the newer
 * claim wins. All servers reach the same result regardless of arrival order.
 */
function outranks(claim: Claim, held: Claim): boolean {
  return claim.isProven === held.isProven ? claim.takenAt > held.takenAt : claim.isProven;
}

function* visitorsOf(room: Room): Generator<Visitor> {
  for (const { at } of room.seats.values()) if (typeof at !== 'string') yield at;
}

/**
 * Tracks the members of every room in the server cluster, and notifies local clients when members join or
 * leave. It holds no state about what runs in a room.
 */
export class Rooms {
  readonly #rooms = new Map<string, Room>();
  /** The deletion timers of empty rooms, by room code, oldest first. */
  readonly #empty = new Map<string, NodeJS.Timeout>();

  constructor(private readonly limits: Limits) {}

  get size(): number {
    return this.#rooms.size;
  }

  /** Whether the room limit has been reached. Empty rooms do not count, because they can be evicted. */
  get isFull(): boolean {
    return this.#rooms.size - this.#empty.size >= this.limits.roomsMax;
  }

  find(code: string): Room | undefined {
    return this.#rooms.get(code);
  }

  freeCode(): string {
    return freeCode((code) => this.#rooms.has(code));
  }

  /** Returns the claims of the clients connected to this server. */
  ownClaims(): Claim[] {
    return this.#seats().flatMap(({ claim, at }) => (typeof at === 'string' ? [] : [claim]));
  }

  /**
   * Creates a claim that is newer than all known claims for the room. A random fraction in the timestamp
   * breaks ties between servers.
   */
  claim(code: string, member: Member, isProven: boolean): Claim {
    const room = this.#rooms.get(code);
    const takenAt = Math.max(Date.now(), Math.floor(room?.latest ?? 0) + 1) + Math.random();
    const firstTakenAt = room?.seats.get(member.nodeId)?.claim.firstTakenAt ?? takenAt;
    return { code, member, isProven, takenAt, firstTakenAt };
  }

  /**
   * Records a membership unless an existing claim outranks it, and disconnects any local client that it
   * replaces. Creates the room if necessary.
   */
  sit(claim: Claim, at: Seat['at']): Room {
    const room = this.#rooms.get(claim.code) ?? this.#create(claim.code);
    const { nodeId } = claim.member;
    const held = room.seats.get(nodeId);
    room.latest = Math.max(room.latest, claim.takenAt);
    // A claim from the same location always replaces the previous one, because each server is the authority
    // on its own clients.
    if (held && (held.at === at ? held.claim.takenAt === claim.takenAt : !outranks(claim, held.claim)))
      return room;
    clearTimeout(this.#empty.get(room.code));
    this.#empty.delete(room.code);
    room.seats.set(nodeId, { claim, at });
    if (typeof at !== 'string') at.place = { room, nodeId };
    if (held && held.at !== at && typeof held.at !== 'string') {
      held.at.place = undefined;
      held.at.socket.emit('replaced', {});
      held.at.socket.disconnect(true);
    }
    for (const visitor of visitorsOf(room))
      if (visitor !== at) visitor.socket.emit('memberJoined', claim.member);
    return room;
  }

  /**
   * Removes a member unless it has since reconnected at another location. Returns whether the member was
   * removed.
   */
  stand(code: string, left: MemberLeft, at: Seat['at']): boolean {
    const room = this.#rooms.get(code);
    if (room?.seats.get(left.nodeId)?.at !== at) return false;
    room.seats.delete(left.nodeId);
    for (const { socket } of visitorsOf(room)) socket.emit('memberLeft', left);
    // Emitting can close an overloaded connection, in which case a nested call has already started the timer.
    if (room.seats.size === 0 && !this.#empty.has(code))
      this.#empty.set(code, setTimeout(() => this.#forget(code), this.limits.emptyRoomGraceMs).unref());
    return true;
  }

  /** Replaces all memberships on another server with `claims`. */
  replaceSeatsAt(server: string, claims: readonly Claim[]): void {
    const keyOf = ({ code, member }: Claim) => `${code} ${member.nodeId}`;
    const kept = new Set(claims.map(keyOf));
    for (const { claim, at } of this.#seats()) {
      if (at === server && !kept.has(keyOf(claim)))
        this.stand(claim.code, { nodeId: claim.member.nodeId, reason: 'disconnected' }, server);
    }
    for (const claim of claims) this.sit(claim, server);
  }

  /** Deletes all rooms without notifying clients. Later disconnections therefore emit no events. */
  clear(): void {
    for (const code of this.#rooms.keys()) this.#forget(code);
  }

  #seats(): Seat[] {
    return [...this.#rooms.values()].flatMap(({ seats }) => [...seats.values()]);
  }

  #create(code: string): Room {
    const [longestEmpty] = this.#empty.keys();
    if (longestEmpty !== undefined && this.#rooms.size >= this.limits.roomsMax) this.#forget(longestEmpty);
    const room: Room = { code, seats: new Map(), relayed: new Meter(), latest: 0 };
    this.#rooms.set(code, room);
    return room;
  }

  #forget(code: string): void {
    clearTimeout(this.#empty.get(code));
    this.#empty.delete(code);
    this.#rooms.delete(code);
  }
}

/** Returns a room's members in the order in which they joined. */
export function membersOf({ seats }: Room): Member[] {
  const claims = [...seats.values()].map(({ claim }) => claim);
  return claims.sort((a, b) => a.firstTakenAt - b.firstTakenAt).map(({ member }) => member);
}
