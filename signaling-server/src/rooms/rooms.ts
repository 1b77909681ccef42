import type { Member, MemberLeftEvent } from '@quorate/shared/wire';
import { RateMeter } from '../bounds/relay.js';
import type { ServerLimits } from '../limits.js';
import { generateUnusedRoomCode } from './codes.js';
import type { ConnectedClient, Membership, ReplicatedJoinRecord, Room } from './state.js';

/**
 * Whether the join record `claim` replaces the existing record for the same member. A join with proof of the
 * node's key beats one without, and otherwise the newer join wins. All servers reach the same result
 * regardless of arrival order.
 */
function outranks(claim: ReplicatedJoinRecord, existing: ReplicatedJoinRecord): boolean {
  return claim.isProven === existing.isProven ? claim.takenAt > existing.takenAt : claim.isProven;
}

function* localClients(room: Room): Generator<ConnectedClient> {
  for (const { location } of room.memberships.values()) if (typeof location !== 'string') yield location;
}

/**
 * Tracks the members of every room in the server cluster, and notifies local clients when members join or
 * leave. It holds no state about what runs in a room.
 */
export class RoomRegistry {
  readonly #rooms = new Map<string, Room>();
  /** The deletion timers of empty rooms, by room code, oldest first. */
  readonly #empty = new Map<string, NodeJS.Timeout>();

  constructor(private readonly limits: ServerLimits) {}

  get size(): number {
    return this.#rooms.size;
  }

  /** Whether the room limit has been reached. Empty rooms do not count, because they can be evicted. */
  get isFull(): boolean {
    return this.#rooms.size - this.#empty.size >= this.limits.maxRooms;
  }

  find(code: string): Room | undefined {
    return this.#rooms.get(code);
  }

  /** Returns whether a room can admit a node. The first member's place is reserved, so that the host can reload. */
  hasCapacityFor(code: string, nodeId: string): boolean {
    const room = this.#rooms.get(code);
    if (room === undefined || room.memberships.has(nodeId)) return true;
    const reserved = nodeId === room.firstMember || room.memberships.has(room.firstMember) ? 0 : 1;
    return room.memberships.size + reserved < this.limits.maxMembers;
  }

  unusedCode(): string {
    return generateUnusedRoomCode((code) => this.#rooms.has(code));
  }

  /** Returns the join records of the clients connected to this server. */
  localClaims(): ReplicatedJoinRecord[] {
    return this.#allMemberships().flatMap(({ claim, location }) =>
      typeof location === 'string' ? [] : [claim],
    );
  }

  /**
   * Creates a join record whose timestamp is later than that of every known join in the room. A random
   * fraction in the timestamp breaks ties between servers.
   */
  createClaim(code: string, member: Member, isProven: boolean): ReplicatedJoinRecord {
    const room = this.#rooms.get(code);
    const takenAt = Math.max(Date.now(), Math.floor(room?.latestClaimTime ?? 0) + 1) + Math.random();
    const firstTakenAt = room?.memberships.get(member.nodeId)?.claim.firstTakenAt ?? takenAt;
    return { code, member, isProven, takenAt, firstTakenAt };
  }

  /**
   * Records that a member joined, unless an existing record for that member takes precedence. Disconnects any
   * local client that the join replaces, and creates the room if necessary.
   */
  applyClaim(claim: ReplicatedJoinRecord, location: Membership['location']): Room {
    const room = this.#rooms.get(claim.code) ?? this.#create(claim.code, claim.member.nodeId);
    const { nodeId } = claim.member;
    const existing = room.memberships.get(nodeId);
    room.latestClaimTime = Math.max(room.latestClaimTime, claim.takenAt);
    // A claim from the same location always replaces the previous one, because each server is the authority
    // on its own clients.
    if (
      existing &&
      (existing.location === location
        ? existing.claim.takenAt === claim.takenAt
        : !outranks(claim, existing.claim))
    )
      return room;
    clearTimeout(this.#empty.get(room.code));
    this.#empty.delete(room.code);
    room.memberships.set(nodeId, { claim, location });
    if (typeof location !== 'string') location.membership = { room, nodeId };
    if (existing && existing.location !== location && typeof existing.location !== 'string') {
      existing.location.membership = undefined;
      existing.location.socket.emit('replaced', {});
      existing.location.socket.disconnect(true);
    }
    for (const client of localClients(room))
      if (client !== location) client.socket.emit('memberJoined', claim.member);
    return room;
  }

  /**
   * Removes a member unless it has since reconnected through another connection or server. Returns whether
   * the member was removed.
   */
  removeMember(code: string, left: MemberLeftEvent, location: Membership['location']): boolean {
    const room = this.#rooms.get(code);
    if (room?.memberships.get(left.nodeId)?.location !== location) return false;
    room.memberships.delete(left.nodeId);
    for (const { socket } of localClients(room)) socket.emit('memberLeft', left);
    // Emitting can close an overloaded connection, in which case a nested call has already started the timer.
    if (room.memberships.size === 0 && !this.#empty.has(code))
      this.#empty.set(code, setTimeout(() => this.#deleteRoom(code), this.limits.emptyRoomGraceMs).unref());
    return true;
  }

  /**
   * Replaces the list of members known to be connected to another server with the join records in `claims`.
   */
  replaceServerMemberships(server: string, claims: readonly ReplicatedJoinRecord[]): void {
    const keyOf = ({ code, member }: ReplicatedJoinRecord) => `${code} ${member.nodeId}`;
    const current = new Set(claims.map(keyOf));
    for (const { claim, location } of this.#allMemberships()) {
      if (location === server && !current.has(keyOf(claim)))
        this.removeMember(claim.code, { nodeId: claim.member.nodeId, reason: 'disconnected' }, server);
    }
    for (const claim of claims) this.applyClaim(claim, server);
  }

  /** Deletes all rooms without notifying clients. Later disconnections therefore emit no events. */
  clear(): void {
    for (const code of this.#rooms.keys()) this.#deleteRoom(code);
  }

  #allMemberships(): Membership[] {
    return [...this.#rooms.values()].flatMap(({ memberships }) => [...memberships.values()]);
  }

  #create(code: string, firstMember: string): Room {
    const [longestEmpty] = this.#empty.keys();
    if (longestEmpty !== undefined && this.#rooms.size >= this.limits.maxRooms)
      this.#deleteRoom(longestEmpty);
    const room: Room = {
      code,
      firstMember,
      memberships: new Map(),
      relayRate: new RateMeter(),
      latestClaimTime: 0,
    };
    this.#rooms.set(code, room);
    return room;
  }

  #deleteRoom(code: string): void {
    clearTimeout(this.#empty.get(code));
    this.#empty.delete(code);
    this.#rooms.delete(code);
  }
}

/** Returns a room's members in the order in which they joined. */
export function listMembers({ memberships }: Room): Member[] {
  const claims = [...memberships.values()].map(({ claim }) => claim);
  return claims.sort((a, b) => a.firstTakenAt - b.firstTakenAt).map(({ member }) => member);
}
