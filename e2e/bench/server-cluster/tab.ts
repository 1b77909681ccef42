import { generateKeyPairSync, sign } from 'node:crypto';
import {
  type ClientToServerEvents,
  deriveNodeId,
  encodeMembershipChallenge,
  type RoomResponse,
  type ServerToClientEvents,
  signalingVersion,
} from '@quorate/shared/wire';
import { io, type Socket } from 'socket.io-client';

export type TabKeyPair = ReturnType<typeof makeKeys>;

function makeKeys() {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  return { publicKey: publicKey.export({ format: 'der', type: 'spki' }).subarray(-32), privateKey };
}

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
  code: string | undefined;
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
    readonly keys: TabKeyPair = makeKeys(),
  ) {
    this.nodeId = deriveNodeId(keys.publicKey);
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
    const answer = await this.#requestMembership();
    if (!answer.ok) throw new Error(answer.error.message);
    return answer.code;
  }

  /** Joins a room. Returns `ok` or the server's error code. */
  async join(code: string): Promise<string> {
    const answer = await this.#requestMembership(code);
    return answer.ok ? 'ok' : answer.error.code;
  }

  /** Sends a numbered packet through the relay. */
  send(to: SimulatedTab, bytes = 200): void {
    const packet = Buffer.alloc(bytes);
    this.#sent += 1;
    packet.writeUInt32BE(this.#sent);
    this.socket.emit('relay', to.nodeId, packet);
  }

  async #requestMembership(code?: string): Promise<RoomResponse> {
    if (!this.socket.connected) await new Promise<void>((resolve) => this.socket.once('connect', resolve));
    const signature = sign(
      null,
      encodeMembershipChallenge(this.socket.id ?? ''),
      this.keys.privateKey,
    ).toString('hex');
    const request = {
      name,
      nodeId: this.nodeId,
      proof: { publicKey: this.keys.publicKey.toString('hex'), signature },
    };
    return new Promise((resolve, reject) => {
      // Use a callback instead of a promise, so that the member list is set before any event that directly
      // follows the response.
      const onResponse = (error: Error | null, answer: RoomResponse) => {
        if (error) return reject(error);
        if (answer.ok) {
          this.code = answer.code;
          this.isJoined = true;
          this.members.clear();
          for (const { nodeId } of answer.members) this.members.add(nodeId);
        }
        resolve(answer);
      };
      const socket = this.socket.timeout(responseTimeoutMs);
      if (code === undefined) socket.emit('open', request, onResponse);
      else socket.emit('join', { ...request, code, known: code === this.code }, onResponse);
    });
  }

  async #rejoin(): Promise<void> {
    if (this.code === undefined || this.isJoined || !this.socket.connected) return;
    if ((await this.join(this.code).catch(() => 'unreachable')) !== 'ok')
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
