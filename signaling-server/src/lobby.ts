import {
  type DoneAnswer,
  type JoinRequest,
  type Member,
  type MemberLeft,
  type OpenRequest,
  type RoomAnswer,
  type SeatProof,
  signalingLimits,
} from '@quorate/shared/wire';
import type { Logger } from 'pino';
import { Attempts } from './bounds/attempts.js';
import type { Campus } from './campus/notes.js';
import type { Ice } from './ice/ice.js';
import type { Limits } from './limits.js';
import { notInRoom, refuse } from './refuse.js';
import { membersOf, type Rooms } from './rooms/rooms.js';
import { isOwnSeat } from './rooms/seat-proof.js';
import type { Visitor } from './visitor.js';

const secondRoom = refuse('already-in-room', 'You are already in a room. Leave it first.');
const unknownRoom = refuse('unknown-room', 'There is no room with this code. Check the code and try again.');
const unsure = refuse('internal', 'The servers cannot reach each other. Try again in a moment.', 1000);
const tooManyRooms = refuse(
  'too-many-rooms',
  'This server has reached its room limit. Try again later.',
  60_000,
);

/** Handles requests to open, join and leave rooms, and announces membership changes to the other servers. */
export class Lobby {
  readonly attempts: Attempts;

  constructor(
    private readonly rooms: Rooms,
    private readonly campus: Campus,
    private readonly limits: Limits,
    private readonly ice: Ice,
    private readonly hasRelay: boolean,
    private readonly log: Logger,
  ) {
    this.attempts = new Attempts(limits);
  }

  async open(visitor: Visitor, { name, nodeId, proof }: OpenRequest): Promise<RoomAnswer> {
    if (visitor.place) return secondRoom;
    const refused = await this.attempts.admit(visitor, false);
    return refused ?? this.#enter(visitor, this.rooms.freeCode(), { nodeId, name, watch: false }, proof);
  }

  async join(visitor: Visitor, request: JoinRequest): Promise<RoomAnswer> {
    const { code, nodeId, name, watch = false, known = false } = request;
    const { place } = visitor;
    if (place && (place.room.code !== code || place.nodeId !== nodeId)) return secondRoom;
    const room = this.rooms.find(code);
    // A client that knows both the room code and a member's node id is not guessing codes.
    const refused = room?.seats.has(nodeId)
      ? undefined
      : await this.attempts.admit(visitor, room !== undefined);
    if (refused) return refused;
    if (!known && !this.rooms.find(code)) {
      // Another server may have just opened the room.
      const isSure = await this.campus.catchUp();
      if (!this.rooms.find(code)) return isSure ? unknownRoom : unsure;
    }
    return this.#enter(visitor, code, { nodeId, name, watch }, request.proof);
  }

  leave(visitor: Visitor): DoneAnswer {
    return this.#stand(visitor, 'left') ? { ok: true } : notInRoom;
  }

  disconnected(visitor: Visitor): void {
    this.#stand(visitor, 'disconnected');
  }

  #enter(visitor: Visitor, code: string, member: Member, proof: SeatProof | undefined): RoomAnswer {
    // If the connection closed while the request was delayed, its membership would never be removed.
    if (!visitor.socket.connected) return notInRoom;
    const seats = this.rooms.find(code)?.seats;
    const held = seats?.get(member.nodeId);
    if (!seats?.size && this.rooms.isFull) return tooManyRooms;
    if (seats && !held && seats.size >= this.limits.membersMax)
      return refuse('room-full', `The room is full (${this.limits.membersMax} members).`);
    const isProven = isOwnSeat(member.nodeId, proof, visitor.socket.id);
    if (held?.claim.isProven && !isProven && held.at !== visitor)
      return refuse('not-your-seat', 'Another tab has already joined as this node and has proved its identity.');

    const claim = this.rooms.claim(code, member, isProven);
    const room = this.rooms.sit(claim, visitor);
    this.campus.tell({ kind: 'sat', claim });
    this.log.info({ socket: visitor.socket.id, members: room.seats.size }, 'member joined');
    // Two servers can admit the last member concurrently, and clients reject a member list that exceeds the
    // protocol's limit.
    const members = membersOf(room).slice(-signalingLimits.membersMax);
    const iceServers = this.ice.serversFor(visitor, code, member.nodeId);
    return { ok: true, code, members, iceServers, relay: this.hasRelay };
  }

  #stand(visitor: Visitor, reason: MemberLeft['reason']): boolean {
    const { place } = visitor;
    if (!place) return false;
    visitor.place = undefined;
    const { room, nodeId } = place;
    if (!this.rooms.stand(room.code, { nodeId, reason }, visitor)) return false;
    this.campus.tell({ kind: 'stood', code: room.code, nodeId, reason });
    this.log.info({ socket: visitor.socket.id, reason, members: room.seats.size }, 'member left');
    return true;
  }
}
