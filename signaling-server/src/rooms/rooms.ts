import type { Member, MemberLeft } from '@quorate/shared/wire';
import { Meter } from '../bounds/relay.js';
import type { Limits } from '../limits.js';
import type { Visitor } from '../visitor.js';
import { freeCode } from './codes.js';

/** That a member sits in a room, as servers tell it each other. */
export type Claim = {
  readonly code: string;
  readonly member: Member;
  /** It came with the proof of the node's key: nobody without one takes its place. */
  readonly isProven: boolean;
  /** When this connection took the seat: by the clock, but later than all that its server knew of the room. */
  readonly takenAt: number;
  /** When the first one did: coming back keeps one's place in the order of joining. */
  readonly firstTakenAt: number;
};

/** A claim that holds, and where: at a connection to this server, or at the server of this id. */
export type Seat = { readonly claim: Claim; readonly at: Visitor | string };

export type Room = {
  readonly code: string;
  readonly seats: Map<string, Seat>;
  readonly relayed: Meter;
  /** The latest `takenAt` that was seen. */
  latest: number;
};

/** Whether `claim` takes the seat from `held`. All servers judge alike, in whatever order they hear of the two. */
function outranks(claim: Claim, held: Claim): boolean {
  return claim.isProven === held.isProven ? claim.takenAt > held.takenAt : claim.isProven;
}

function* visitorsOf(room: Room): Generator<Visitor> {
  for (const { at } of room.seats.values()) if (typeof at !== 'string') yield at;
}

/** The rooms of all servers by code: who is in, and nothing about what they do there. Tells this server's tabs of each change. */
export class Rooms {
  readonly #rooms = new Map<string, Room>();
  /** The longest empty first, each with the timer that will forget it. */
  readonly #empty = new Map<string, NodeJS.Timeout>();

  constructor(private readonly limits: Limits) {}

  get size(): number {
    return this.#rooms.size;
  }

  /** Empty rooms do not count: they give way. */
  get isFull(): boolean {
    return this.#rooms.size - this.#empty.size >= this.limits.roomsMax;
  }

  find(code: string): Room | undefined {
    return this.#rooms.get(code);
  }

  freeCode(): string {
    return freeCode((code) => this.#rooms.has(code));
  }

  /** The claims of this server's tabs. */
  ownClaims(): Claim[] {
    return this.#seats().flatMap(({ claim, at }) => (typeof at === 'string' ? [] : [claim]));
  }

  /** A claim that is later than all known ones. The random fraction keeps two servers from making the same. */
  claim(code: string, member: Member, isProven: boolean): Claim {
    const room = this.#rooms.get(code);
    const takenAt = Math.max(Date.now(), Math.floor(room?.latest ?? 0) + 1) + Math.random();
    const firstTakenAt = room?.seats.get(member.nodeId)?.claim.firstTakenAt ?? takenAt;
    return { code, member, isProven, takenAt, firstTakenAt };
  }

  /** Gives the seat to this claim, unless a better one holds it. The room is made if there is none. */
  sit(claim: Claim, at: Seat['at']): Room {
    const room = this.#rooms.get(claim.code) ?? this.#create(claim.code);
    const { nodeId } = claim.member;
    const held = room.seats.get(nodeId);
    room.latest = Math.max(room.latest, claim.takenAt);
    // A server's word on its own seats holds, whatever it has said before.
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

  /** Frees a seat, unless it is held elsewhere by now; answers whether it was freed. */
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

  /** These claims are all that another server has. */
  replaceSeatsAt(server: string, claims: readonly Claim[]): void {
    const keyOf = ({ code, member }: Claim) => `${code} ${member.nodeId}`;
    const kept = new Set(claims.map(keyOf));
    for (const { claim, at } of this.#seats()) {
      if (at === server && !kept.has(keyOf(claim)))
        this.stand(claim.code, { nodeId: claim.member.nodeId, reason: 'disconnected' }, server);
    }
    for (const claim of claims) this.sit(claim, server);
  }

  /** Forgets all rooms; whoever stands up afterwards had no seat. */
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

/** A room's members, in the order of joining. */
export function membersOf({ seats }: Room): Member[] {
  const claims = [...seats.values()].map(({ claim }) => claim);
  return claims.sort((a, b) => a.firstTakenAt - b.firstTakenAt).map(({ member }) => member);
}
