import { randomUUID } from 'node:crypto';
import { TestMember } from '@quorate/runtime/testing/member.js';
import {
  type ClientToServerEvents,
  type Credentials,
  type RoomResponse,
  type ServerToClientEvents,
  signalingVersion,
} from '@quorate/runtime/wire';
import { io, type Socket } from 'socket.io-client';

const name = 'Annabelle';
const responseTimeoutMs = 8000;

/**
 * Simulates a browser tab with a real socket.io client. Like the real page, it proves its identity,
 * reconnects with the same delays and then rejoins its room.
 */
export class SimulatedTab {
  readonly socket: Socket<ServerToClientEvents, ClientToServerEvents>;
  readonly nodeId: string;
  /** The members of the room, including this tab, as reported by the servers. */
  readonly members = new Set<string>();
  credentials: Credentials | undefined;
  isJoined = false;
  isReplaced = false;
  connections = 0;
  /** Number of packets received, and how many of them were duplicated or reordered. */
  readonly packets = { got: 0, outOfOrder: 0 };
  readonly #latestFrom = new Map<string, number>();
  #sent = 0;

  constructor(
    url: string,
    transport: 'websocket' | 'polling' = 'websocket',
    readonly keys = new TestMember(name, randomUUID()),
  ) {
    this.nodeId = keys.nodeId;
    this.socket = io(url, {
      transports: [transport],
      forceNew: true,
      auth: { version: signalingVersion },
      timeout: 5000,
      reconnectionDelay: 300,
      reconnectionDelayMax: 3000,
    });
    this.socket.on('connect', () => {
      this.connections += 1;
      void this.#rejoin();
    });
    this.socket.on('disconnect', () => {
      this.isJoined = false;
    });
    this.socket.on('replaced', () => {
      this.isReplaced = true;
    });
    this.socket.on('applicant', (applicant, answer) =>
      answer(this.credentials ? keys.admit(this.credentials.policy, applicant).ticket : 'host-away'),
    );
    this.socket.on('policy', (policy) => {
      this.credentials &&= { ...this.credentials, policy };
    });
    this.socket.on('memberJoined', ({ nodeId }) => this.members.add(nodeId));
    this.socket.on('memberLeft', ({ nodeId }) => this.members.delete(nodeId));
    this.socket.on('relay', (from, packet) => {
      const number = Buffer.from(new Uint8Array(packet)).readUInt32BE();
      this.packets.got += 1;
      if (number <= (this.#latestFrom.get(from) ?? 0)) this.packets.outOfOrder += 1;
      else this.#latestFrom.set(from, number);
    });
  }

  /** Opens a room and returns its code. */
  async open(): Promise<string> {
    const opened = await (await this.#connect()).emitWithAck('open', { host: this.nodeId });
    const answer = opened.ok ? await this.joinWith(this.keys.createRoom(opened.code)) : opened;
    if (!answer.ok) throw new Error(answer.error.message);
    return answer.code;
  }

  /** Applies to a room and joins it. Returns `ok` or the server's error code. */
  async join(code: string): Promise<string> {
    const applied = await (await this.#connect()).emitWithAck(
      'apply',
      this.keys.createApplication(code, this.socket.id),
    );
    const answer = applied.ok ? await this.joinWith(this.keys.accept(applied)) : applied;
    return answer.ok ? 'ok' : answer.error.code;
  }

  /** Sends a numbered packet through the relay. */
  send(to: SimulatedTab, bytes = 200): void {
    const packet = Buffer.alloc(bytes);
    this.#sent += 1;
    packet.writeUInt32BE(this.#sent);
    this.socket.emit('relay', to.nodeId, packet);
  }

  async #connect() {
    if (!this.socket.connected) await new Promise<void>((resolve) => this.socket.once('connect', resolve));
    return this.socket.timeout(responseTimeoutMs);
  }

  async joinWith({ ticket, policy }: Credentials): Promise<RoomResponse> {
    const socket = await this.#connect();
    this.credentials = { ticket, policy };
    return new Promise((resolve, reject) => {
      // Use a callback instead of a promise, so that the member list is set before any event that directly
      // follows the response.
      const onResponse = (error: Error | null, answer: RoomResponse) => {
        if (error) return reject(error);
        if (answer.ok) {
          this.isJoined = true;
          this.members.clear();
          for (const { nodeId } of answer.members) this.members.add(nodeId);
        }
        resolve(answer);
      };
      socket.emit('join', { ticket, policy, proof: this.keys.prove(this.socket.id) }, onResponse);
    });
  }

  async #rejoin(): Promise<void> {
    if (this.credentials === undefined || this.isJoined || !this.socket.connected) return;
    if (!(await this.joinWith(this.credentials).catch(() => null))?.ok)
      setTimeout(() => void this.#rejoin(), 2000);
  }
}

/** Returns whether every tab has joined and lists exactly these tabs as members. */
export function hasConsistentMembers(room: readonly SimulatedTab[]): boolean {
  return room.every(
    ({ isJoined, members }) =>
      isJoined && members.size === room.length && room.every(({ nodeId }) => members.has(nodeId)),
  );
}

/**
 * Returns a function that checks packet delivery: each tab sends a packet to the next one in a ring.
 * The function returns true once all packets have arrived, and resends the missing ones on each call.
 */
export function createRingDeliveryCheck(room: readonly SimulatedTab[]): () => boolean {
  const before = room.map(({ packets }) => packets.got);
  return () => {
    const waiting = room.filter(({ packets }, i) => packets.got === before[i]);
    for (const tab of waiting) room.at(room.indexOf(tab) - 1)?.send(tab);
    return waiting.length === 0;
  };
}
