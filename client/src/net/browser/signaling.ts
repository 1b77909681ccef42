import {
  type IceServer,
  IceServersSchema,
  type JoinRequest,
  JoinRequestSchema,
  type Json,
  type Member,
  MemberJoinedSchema,
  MemberLeftSchema,
  type MembershipProof,
  OpenRequestSchema,
  SignalEventSchema,
  SignalRequestSchema,
} from '@quorate/shared/wire';
import { Listeners } from '../mesh/listeners.js';
import type { RelayPacketTransport } from '../relay/ports.js';
import type { SignalingTransport } from '../types.js';
import { RelaySocket } from './relay-socket.js';
import {
  SignalingConnection,
  type SignalingOptions,
  type SignalingRoomInfo,
  type SignalingState,
} from './signaling-connection.js';
import {
  createPacketTooLargeError,
  createServerUnreachableError,
  isOversizedPacketDisconnect,
  parseHandshakeRefusal,
  SignalingError,
  transientErrorCodes,
  undeliveredSignalErrorCodes,
  validateRequest,
} from './signaling-error.js';
import { maxReconnectDelayMs, type SignalingSocket } from './signaling-socket.js';

/** Signs a connection id to prove to the server that this tab holds its node's private key. */
export type NodeIdOwnershipProver = (connection: string) => Promise<MembershipProof>;

type RoomMembership = Pick<JoinRequest, 'code' | 'name' | 'nodeId'> & { readonly watch: boolean };

/**
 * A tab's client of the signaling server. After joining a room it reconnects indefinitely. When it
 * rejoins, it states that the room already exists, so that a restarted server can recreate the room.
 */
export class SignalingClient {
  readonly #connection: SignalingConnection;
  readonly #members = new Map<string, Member>();
  readonly #memberListeners = new Listeners<[readonly Member[]]>();
  readonly #signalListeners = new Listeners<[from: string, generation: number, data: Json]>();
  readonly #relay = new RelaySocket();
  /** The room membership to restore after a reconnection. */
  #membership: RoomMembership | undefined;
  #retryTimer: ReturnType<typeof setTimeout> | undefined;
  #isPaused = false;
  #iceServers: readonly IceServer[] = [];
  /** Whether the server offers a relay. Assumed to be true until the server says otherwise. */
  hasRelay = true;
  #prover: NodeIdOwnershipProver | null = null;

  readonly onState: SignalingConnection['onState'];
  /**
   * Subscribes to the member list, which is emitted in full after each change. The list does not change while
   * offline.
   */
  readonly onMembers = this.#memberListeners.add;
  /** Subscribes to signaling messages from other members. The server sets the sender's id. */
  readonly onSignal = this.#signalListeners.add;
  /**
   * Subscribes to background errors. An error is reported once, until it changes or clears. `replaced` means
   * that another connection took over this node id; the client then does not reconnect.
   */
  readonly onError: SignalingConnection['onError'];

  constructor(options: SignalingOptions = {}) {
    this.#connection = new SignalingConnection(options, () => this.#membership !== undefined);
    this.onState = this.#connection.onState;
    this.onError = this.#connection.onError;
    this.#listen();
  }

  get state(): SignalingState {
    return this.#connection.state;
  }

  /** The transport of the current connection to the server. */
  get transport(): 'websocket' | 'polling' {
    return this.#connection.socket.io.engine.transport.name === 'polling' ? 'polling' : 'websocket';
  }

  get members(): readonly Member[] {
    return [...this.#members.values()];
  }

  /**
   * The ICE servers to use for new links. The server sends them on join, and again before TURN credentials
   * expire.
   */
  get iceServers(): readonly IceServer[] {
    return this.#iceServers;
  }

  /**
   * Doubles the timeouts for connecting and for requests, up to a limit, so that a retry succeeds on a slow
   * device or network.
   */
  extendTimeouts(): void {
    this.#connection.extendTimeouts();
  }

  /**
   * Sets the function that proves to the server that this tab owns its node id. The proof stops other clients
   * from joining under that id.
   */
  setProver(prover: NodeIdOwnershipProver): void {
    this.#prover = prover;
  }

  /**
   * Creates a room with a new code and joins it.
   *
   * @throws SignalingError `unreachable`, `bad-name`, `too-many-rooms`, `rate-limited`, ...
   */
  async open(name: string, nodeId: string): Promise<SignalingRoomInfo> {
    const checked = validateRequest('open', OpenRequestSchema, { name, nodeId });
    await this.#connection.connect();
    const request = { ...checked, ...(await this.#proof()) };
    const room = await this.#connection.requestRoom((socket) => socket.emitWithAck('open', request));
    return this.#onJoined({ name: checked.name, nodeId, code: room.code, watch: false }, room);
  }

  /**
   * Joins the room with this code. Set `known` if this tab has been in the room before. The server then
   * recreates the room if it has forgotten it. Transient failures are then retried in the background, and
   * `onMembers` fires on success.
   *
   * @throws SignalingError `unreachable`, `unknown-room`, `room-full`, `bad-name`, `bad-code`,
   * `rate-limited`, ...
   */
  async join(request: JoinRequest): Promise<SignalingRoomInfo> {
    const checked = validateRequest('join', JoinRequestSchema, request);
    const { code, name, nodeId, watch = false } = checked;
    const membership: RoomMembership = { code, name, nodeId, watch };
    try {
      await this.#connection.connect();
      const request = { ...checked, ...(await this.#proof()) };
      const room = await this.#connection.requestRoom((socket) => socket.emitWithAck('join', request));
      return this.#onJoined(membership, room);
    } catch (error) {
      if (
        checked.known &&
        error instanceof SignalingError &&
        transientErrorCodes.has(error.code) &&
        !this.#connection.isClosed
      ) {
        this.#membership = membership;
        this.#retryLater(error.retryAfterMs);
      }
      throw error;
    }
  }

  /**
   * Sends `data` to another member. Resolves when the server has accepted it, not when it is delivered.
   *
   * @throws SignalingError `unreachable` (immediately; nothing is queued), `unknown-member`, `bad-message`,
   * ...
   */
  async signal(to: string, generation: number, data: Json): Promise<void> {
    const request = validateRequest('signal', SignalRequestSchema, { to, generation, data });
    if (!this.#connection.socket.connected) throw createServerUnreachableError();
    await this.#connection.requestAck((socket) => socket.emitWithAck('signal', request));
  }

  /**
   * Returns this connection as a `SignalingTransport`, through which tabs exchange WebRTC offers and answers.
   * Messages that cannot reach the server or the peer are handed back through `onUndelivered`. Other failures
   * go to `onError`.
   */
  port(self: string): SignalingTransport {
    const returned = new Listeners<[to: string, generation: number, data: unknown]>();
    return {
      self,
      send: (to, generation, data) => {
        // signal() validates that the data is JSON.
        this.signal(to, generation, data as Json).catch((error: unknown) => {
          if (error instanceof SignalingError && undeliveredSignalErrorCodes.has(error.code))
            returned.emit(to, generation, data);
          else this.#connection.report(error);
        });
      },
      onSignal: (handler) => {
        this.onSignal(handler);
      },
      onUndelivered: (handler) => {
        returned.add(handler);
      },
    };
  }

  /** Sets the server's URL. A tab that is still trying to join a room continues at the new URL. */
  setUrl(url: string): void {
    this.#connection.replaceSocket(url);
    this.#listen();
    if (this.#membership) this.#retryLater(0);
  }

  /**
   * Returns an interface for exchanging packets with other tabs through the server's relay. Packets are
   * dropped while this tab is not connected to its room.
   */
  packets(self: string): RelayPacketTransport {
    return {
      self,
      send: (to, packet) => {
        if (this.#connection.state === 'online' && this.hasRelay)
          this.#relay.send(this.#connection.socket, to, packet);
      },
      onPacket: this.#relay.onPacket,
      onReconnect: (handler) => this.onState((state) => state === 'online' && handler()),
    };
  }

  /**
   * Disconnects from the server but remembers the room. No signaling goes through the server until `resume`.
   */
  pause(): void {
    this.#isPaused = true;
    clearTimeout(this.#retryTimer);
    this.#connection.disconnect();
  }

  /** Reconnects after `pause` and rejoins the room. */
  resume(): void {
    if (!this.#isPaused || this.#connection.isClosed) return;
    this.#isPaused = false;
    if (!this.#membership) return;
    this.#connection.setState('connecting');
    this.#connection.socket.connect();
  }

  /**
   * Leaves the room permanently and disconnects. The membership is cleared even if the server is unreachable.
   */
  async leave(): Promise<void> {
    const { connected } = this.#connection.socket;
    this.#clearMembership();
    try {
      if (connected) await this.#connection.requestAck((socket) => socket.emitWithAck('leave', {}));
    } catch (error) {
      // The server removes the member when the connection closes, so a failed `leave` request is harmless.
      this.#connection.report(error);
    } finally {
      this.#connection.disconnectIfIdle();
    }
  }

  /** Closes the connection. No further events are emitted, and later requests fail. */
  close(): void {
    this.#clearMembership();
    this.#connection.close();
  }

  #listen(): void {
    const { socket } = this.#connection;
    this.#listenToConnection(socket);
    this.#listenToRoom(socket);
    this.#relay.listenTo(socket);
  }

  #listenToConnection(socket: SignalingSocket): void {
    socket.on('connect', () => {
      if (this.#membership) void this.#rejoin(this.#membership);
      else this.#connection.setState('online');
    });
    socket.on('disconnect', (_reason, details) => {
      this.#connection.setState('offline');
      if (isOversizedPacketDisconnect(details)) this.#connection.report(createPacketTooLargeError());
      // socket.io does not reconnect by itself after the server closes the connection.
      if (this.#membership && !socket.active) this.#retryLater(0);
    });
    socket.on('connect_error', (error) => {
      this.#connection.setState('offline');
      const refusal = parseHandshakeRefusal(error);
      if (!this.#membership) return;
      this.#connection.report(refusal ?? createServerUnreachableError());
      if (!socket.active) this.#retryLater(refusal?.retryAfterMs ?? 0);
    });
  }

  #listenToRoom(socket: SignalingSocket): void {
    this.#connection.on('signal', SignalEventSchema, ({ from, generation, data }) =>
      this.#signalListeners.emit(from, generation, data),
    );
    this.#connection.on('memberJoined', MemberJoinedSchema, (member) => {
      this.#members.set(member.nodeId, member);
      this.#memberListeners.emit(this.members);
    });
    this.#connection.on('memberLeft', MemberLeftSchema, ({ nodeId }) => {
      this.#members.delete(nodeId);
      this.#memberListeners.emit(this.members);
    });
    this.#connection.on('iceServers', IceServersSchema, (iceServers) => {
      this.#iceServers = iceServers;
    });
    socket.on('replaced', () => {
      // Reconnecting would evict the other connection, and the two would keep replacing each other.
      this.#clearMembership();
      this.#connection.disconnect();
      this.#connection.report(
        new SignalingError('replaced', 'This node has been opened elsewhere. Close one of the two.'),
      );
    });
  }

  /** Rejoins the room on a new connection. */
  async #rejoin(membership: RoomMembership): Promise<void> {
    this.#connection.setState('connecting');
    try {
      const request = { ...membership, known: true, ...(await this.#proof()) };
      if (membership !== this.#membership) return;
      const room = await this.#connection.requestRoom((socket) => socket.emitWithAck('join', request));
      if (membership === this.#membership) this.#onJoined(membership, room);
    } catch (error) {
      if (this.#isPaused) return;
      this.#connection.report(error);
      if (membership !== this.#membership || !(error instanceof SignalingError)) return;
      if (transientErrorCodes.has(error.code)) this.#retryLater(error.retryAfterMs);
      else this.#clearMembership();
    }
  }

  async #proof(): Promise<Pick<JoinRequest, 'proof'>> {
    const { id } = this.#connection.socket;
    return this.#prover === null || id === undefined ? {} : { proof: await this.#prover(id) };
  }

  #onJoined(membership: RoomMembership, room: SignalingRoomInfo): SignalingRoomInfo {
    this.#membership = membership;
    this.hasRelay = room.relay;
    this.#connection.clearError();
    this.#iceServers = room.iceServers;
    this.#members.clear();
    for (const member of room.members) this.#members.set(member.nodeId, member);
    this.#connection.setState('online');
    this.#memberListeners.emit(this.members);
    return room;
  }

  #retryLater(afterMs: number): void {
    clearTimeout(this.#retryTimer);
    if (this.#isPaused) return;
    // A whole class loses the server at the same moment, so add jitter. Cap the server's retry hint, which is
    // meant for people: a place that becomes free should not stay unused for a minute.
    const delayMs =
      Math.min(afterMs, maxReconnectDelayMs) + maxReconnectDelayMs * (0.2 + 0.8 * Math.random());
    this.#retryTimer = setTimeout(() => {
      if (!this.#membership) return;
      if (this.#connection.socket.connected) void this.#rejoin(this.#membership);
      else this.#connection.socket.connect();
    }, delayMs);
  }

  #clearMembership(): void {
    clearTimeout(this.#retryTimer);
    this.#membership = undefined;
    this.#members.clear();
  }
}
