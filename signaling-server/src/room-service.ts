import {
  type AckResponse,
  type JoinRequest,
  type Member,
  type MemberLeftEvent,
  type MembershipProof,
  type OpenRequest,
  type RoomResponse,
  signalingLimits,
} from '@quorate/shared/wire';
import type { Logger } from 'pino';
import { JoinAttemptLimiter } from './bounds/attempt-limiter.js';
import type { IceServerProvider } from './ice/ice.js';
import type { ServerLimits } from './limits.js';
import { createRefusal, notInRoomRefusal } from './refuse.js';
import { verifyMembershipProof } from './rooms/membership-proof.js';
import { listMembers, type RoomRegistry } from './rooms/rooms.js';
import type { ConnectedClient } from './rooms/state.js';
import type { ServerCluster } from './server-cluster/cluster-messages.js';

const alreadyInRoom = createRefusal('already-in-room', 'You are already in a room. Leave it first.');
const unknownRoom = createRefusal(
  'unknown-room',
  'There is no room with this code. Check the code and try again.',
);
const clusterUnreachable = createRefusal(
  'internal',
  'The servers cannot reach each other. Try again in a moment.',
  1000,
);
const tooManyRooms = createRefusal(
  'too-many-rooms',
  'This server has reached its room limit. Try again later.',
  60_000,
);

/** Handles requests to open, join and leave rooms, and announces membership changes to the other servers. */
export class RoomService {
  readonly attempts: JoinAttemptLimiter;

  constructor(
    private readonly rooms: RoomRegistry,
    private readonly cluster: ServerCluster,
    private readonly limits: ServerLimits,
    private readonly ice: IceServerProvider,
    private readonly hasRelay: boolean,
    private readonly log: Logger,
  ) {
    this.attempts = new JoinAttemptLimiter(limits);
  }

  async open(client: ConnectedClient, { name, nodeId, proof }: OpenRequest): Promise<RoomResponse> {
    if (client.membership) return alreadyInRoom;
    const refused = await this.attempts.admit(client, false);
    return refused ?? this.#addMember(client, this.rooms.unusedCode(), { nodeId, name, watch: false }, proof);
  }

  async join(client: ConnectedClient, request: JoinRequest): Promise<RoomResponse> {
    const { code, nodeId, name, watch = false, known = false } = request;
    const { membership } = client;
    if (membership && (membership.room.code !== code || membership.nodeId !== nodeId)) return alreadyInRoom;
    const room = this.rooms.find(code);
    // A client that knows both the room code and a member's node id is not guessing codes.
    const refused = room?.memberships.has(nodeId)
      ? undefined
      : await this.attempts.admit(client, room !== undefined);
    if (refused) return refused;
    if (!known && !this.rooms.find(code)) {
      // Another server may have just opened the room.
      const isSynced = await this.cluster.sync();
      if (!this.rooms.find(code)) return isSynced ? unknownRoom : clusterUnreachable;
    }
    return this.#addMember(client, code, { nodeId, name, watch }, request.proof);
  }

  leave(client: ConnectedClient): AckResponse {
    return this.#removeMember(client, 'left') ? { ok: true } : notInRoomRefusal;
  }

  disconnected(client: ConnectedClient): void {
    this.#removeMember(client, 'disconnected');
  }

  #addMember(
    client: ConnectedClient,
    code: string,
    member: Member,
    proof: MembershipProof | undefined,
  ): RoomResponse {
    // If the connection closed while the request was delayed, its membership would never be removed.
    if (!client.socket.connected) return notInRoomRefusal;
    const memberships = this.rooms.find(code)?.memberships;
    const existing = memberships?.get(member.nodeId);
    if (!memberships?.size && this.rooms.isFull) return tooManyRooms;
    if (!this.rooms.hasCapacityFor(code, member.nodeId))
      return createRefusal('room-full', `The room is full (${this.limits.maxMembers} members).`);
    const isProven = verifyMembershipProof(member.nodeId, proof, client.socket.id);
    if (existing?.claim.isProven && !isProven && existing.location !== client)
      return createRefusal(
        'membership-proof-required',
        'Another tab has already joined as this node and has proved its identity.',
      );

    const claim = this.rooms.createClaim(code, member, isProven);
    const room = this.rooms.applyClaim(claim, client);
    this.cluster.broadcast({ kind: 'joined', claim });
    this.log.info({ socket: client.socket.id, members: room.memberships.size }, 'member joined');
    // Two servers can admit the last member concurrently, and clients reject a member list that exceeds the
    // protocol's limit.
    const members = listMembers(room).slice(-signalingLimits.maxMembers);
    const iceServers = this.ice.serversFor(client, code, member.nodeId);
    return { ok: true, code, members, iceServers, relay: this.hasRelay };
  }

  #removeMember(client: ConnectedClient, reason: MemberLeftEvent['reason']): boolean {
    const { membership } = client;
    if (!membership) return false;
    client.membership = undefined;
    const { room, nodeId } = membership;
    if (!this.rooms.removeMember(room.code, { nodeId, reason }, client)) return false;
    this.cluster.broadcast({ kind: 'left', code: room.code, nodeId, reason });
    this.log.info({ socket: client.socket.id, reason, members: room.memberships.size }, 'member left');
    return true;
  }
}
