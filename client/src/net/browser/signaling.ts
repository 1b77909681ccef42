import {
  AckResponseSchema,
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
  RoomResponseSchema,
  SignalEventSchema,
  SignalRequestSchema,
} from '@quorate/shared/wire';
import * as v from 'valibot';
import { Listeners } from '../mesh/listeners.js';
import type { RelayPacketTransport } from '../relay/ports.js';
import type { SignalingTransport } from '../types.js';
import { RelaySocket } from './relay-socket.js';
import {
  createBadResponseError,
  createConnectionClosedError,
  createPacketTooLargeError,
  createServerUnreachableError,
  isOversizedPacketDisconnect,
  parseHandshakeRefusal,
  SignalingError,
  type SignalingErrorCode,
  toSignalingError,
  transientErrorCodes,
  undeliveredSignalErrorCodes,
  validateRequest,
} from './signaling-error.js';
import {
  createSocket,
  maxReconnectDelayMs,
  type SignalingSocket,
  waitForConnection,
} from './signaling-socket.js';

/**
 * The state of the connection to the signaling server.
 *
 * - `connecting`: waiting for the server to accept the connection or the rejoin.
 * - `online`: connected, and in the room if there is one.
 * - `offline`: not connected. If there is a room, reconnection continues in the background.
 */
export type SignalingState = 'connecting' | 'online' | 'offline';

/** The server's view of a room. `members` is in join order and includes this tab. */
export type SignalingRoomInfo = {
  readonly code: string;
  readonly members: readonly Member[];
  readonly iceServers: readonly IceServer[];
  readonly relay: boolean;
};

export type SignalingOptions = {
  /** The server's URL. Defaults to the page's origin. */
  readonly url?: string;
  /** How long `open` and `join` wait for a connection, and how long each request waits for its response. */
  readonly timeoutMs?: number;
};

const maxTimeoutMs = 64_000;

/** Signs a connection id to prove to the server that this tab holds its node's private key. */
export type NodeIdOwnershipProver = (connection: string) => Promise<MembershipProof>;

/** Emits a request on a socket that has a timeout set, and resolves to the server's acknowledgement. */
type SendRequest = (socket: ReturnType<SignalingSocket['timeout']>) => Promise<unknown>;
type RoomMembership = Pick<JoinRequest, 'code' | 'name' | 'nodeId'> & { readonly watch: boolean };

/**
 * A tab's connection to the signaling server. After joining a room it reconnects indefinitely. When it
 * rejoins, it states that the room already exists, so that a restarted server can recreate the room.
 */
export class SignalingClient {
  #socket: SignalingSocket;
  #timeoutMs: number;
  readonly #members = new Map<string, Member>();
  readonly #stateListeners = new Listeners<[SignalingState]>();
  readonly #memberListeners = new Listeners<[readonly Member[]]>();
  readonly #signalListeners = new Listeners<[from: string, generation: number, data: Json]>();
  readonly #errorListeners = new Listeners<[SignalingError]>();
  readonly #relay = new RelaySocket();
  #state: SignalingState = 'offline';
  /** The room membership to restore after a reconnection. */
  #membership: RoomMembership | undefined;
  #retryTimer: ReturnType<typeof setTimeout> | undefined;
  #lastErrorCode: SignalingErrorCode | undefined;
  readonly #closing = new AbortController();
  #isPaused = false;
  #iceServers: readonly IceServer[] = [];
  /** Whether the server offers a relay. Assumed to be true until the server says otherwise. */
  hasRelay = true;
  #prover: NodeIdOwnershipProver | null = null;

  readonly onState = this.#stateListeners.add;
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
  readonly onError = this.#errorListeners.add;

  constructor({ url, timeoutMs = 8000 }: SignalingOptions = {}) {
    this.#timeoutMs = timeoutMs;
    this.#socket = this.#createSocket(url);
  }

  get state(): SignalingState {
    return this.#state;
  }

  /** The transport of the current connection to the server. */
  get transport(): 'websocket' | 'polling' {
    return this.#socket.io.engine.transport.name === 'polling' ? 'polling' : 'websocket';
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
    this.#timeoutMs = Math.min(2 * this.#timeoutMs, maxTimeoutMs);
    this.#socket.io.timeout(this.#timeoutMs);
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
    await this.#connect();
    const request = { ...checked, ...(await this.#proof()) };
    const room = await this.#requestRoom((socket) => socket.emitWithAck('open', request));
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
      await this.#connect();
      const request = { ...checked, ...(await this.#proof()) };
      const room = await this.#requestRoom((socket) => socket.emitWithAck('join', request));
      return this.#onJoined(membership, room);
    } catch (error) {
      if (
        checked.known &&
        error instanceof SignalingError &&
        transientErrorCodes.has(error.code) &&
        !this.#closing.signal.aborted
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
    if (!this.#socket.connected) throw createServerUnreachableError();
    await this.#requestAck((socket) => socket.emitWithAck('signal', request));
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
          else this.#report(error);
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
    this.#socket.off().disconnect();
    this.#socket = this.#createSocket(url);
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
        if (this.#state === 'online' && this.hasRelay) this.#relay.send(this.#socket, to, packet);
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
    this.#disconnect();
  }

  /** Reconnects after `pause` and rejoins the room. */
  resume(): void {
    if (!this.#isPaused || this.#closing.signal.aborted) return;
    this.#isPaused = false;
    if (!this.#membership) return;
    this.#setState('connecting');
    this.#socket.connect();
  }

  /**
   * Leaves the room permanently and disconnects. The membership is cleared even if the server is unreachable.
   */
  async leave(): Promise<void> {
    const { connected } = this.#socket;
    this.#clearMembership();
    try {
      if (connected) await this.#requestAck((socket) => socket.emitWithAck('leave', {}));
    } catch (error) {
      // The server removes the member when the connection closes, so a failed `leave` request is harmless.
      this.#report(error);
    } finally {
      this.#disconnectIfIdle();
    }
  }

  /** Closes the connection. No further events are emitted, and later requests fail. */
  close(): void {
    this.#closing.abort();
    this.#clearMembership();
    this.#disconnect();
  }

  #createSocket(url: string | undefined): SignalingSocket {
    const socket = createSocket(url);
    this.#listenToConnection(socket);
    this.#listenToRoom(socket);
    this.#relay.listenTo(socket);
    return socket;
  }

  #listenToConnection(socket: SignalingSocket): void {
    socket.on('connect', () => {
      if (this.#membership) void this.#rejoin(this.#membership);
      else this.#setState('online');
    });
    socket.on('disconnect', (_reason, details) => {
      this.#setState('offline');
      if (isOversizedPacketDisconnect(details)) this.#report(createPacketTooLargeError());
      // socket.io does not reconnect by itself after the server closes the connection.
      if (this.#membership && !socket.active) this.#retryLater(0);
    });
    socket.on('connect_error', (error) => {
      this.#setState('offline');
      const refusal = parseHandshakeRefusal(error);
      if (!this.#membership) return;
      this.#report(refusal ?? createServerUnreachableError());
      if (!socket.active) this.#retryLater(refusal?.retryAfterMs ?? 0);
    });
  }

  #listenToRoom(socket: SignalingSocket): void {
    const on = <Schema extends v.GenericSchema>(
      event: 'signal' | 'memberJoined' | 'memberLeft' | 'iceServers',
      schema: Schema,
      handle: (payload: v.InferOutput<Schema>) => void,
    ) =>
      socket.on(event, (payload: unknown) => {
        const parsed = v.safeParse(schema, payload, { abortEarly: true });
        if (parsed.success) handle(parsed.output);
        else this.#report(createBadResponseError(event));
      });
    on('signal', SignalEventSchema, ({ from, generation, data }) =>
      this.#signalListeners.emit(from, generation, data),
    );
    on('memberJoined', MemberJoinedSchema, (member) => {
      this.#members.set(member.nodeId, member);
      this.#memberListeners.emit(this.members);
    });
    on('memberLeft', MemberLeftSchema, ({ nodeId }) => {
      this.#members.delete(nodeId);
      this.#memberListeners.emit(this.members);
    });
    on('iceServers', IceServersSchema, (iceServers) => {
      this.#iceServers = iceServers;
    });
    socket.on('replaced', () => {
      // Reconnecting would evict the other connection, and the two would keep replacing each other.
      this.#clearMembership();
      this.#disconnect();
      this.#report(
        new SignalingError('replaced', 'This node has been opened elsewhere. Close one of the two.'),
      );
    });
  }

  /** Rejoins the room on a new connection. */
  async #rejoin(membership: RoomMembership): Promise<void> {
    this.#setState('connecting');
    try {
      const request = { ...membership, known: true, ...(await this.#proof()) };
      if (membership !== this.#membership) return;
      const room = await this.#requestRoom((socket) => socket.emitWithAck('join', request));
      if (membership === this.#membership) this.#onJoined(membership, room);
    } catch (error) {
      if (this.#isPaused) return;
      this.#report(error);
      if (membership !== this.#membership || !(error instanceof SignalingError)) return;
      if (transientErrorCodes.has(error.code)) this.#retryLater(error.retryAfterMs);
      else this.#clearMembership();
    }
  }

  async #proof(): Promise<Pick<JoinRequest, 'proof'>> {
    const { id } = this.#socket;
    return this.#prover === null || id === undefined ? {} : { proof: await this.#prover(id) };
  }

  #onJoined(membership: RoomMembership, room: SignalingRoomInfo): SignalingRoomInfo {
    this.#membership = membership;
    this.hasRelay = room.relay;
    this.#lastErrorCode = undefined;
    this.#iceServers = room.iceServers;
    this.#members.clear();
    for (const member of room.members) this.#members.set(member.nodeId, member);
    this.#setState('online');
    this.#memberListeners.emit(this.members);
    return room;
  }

  /** Resolves once the server has accepted the connection. */
  #connect(): Promise<void> {
    const socket = this.#socket;
    const { signal: closed } = this.#closing;
    if (closed.aborted) return Promise.reject(createConnectionClosedError());
    if (socket.connected) return Promise.resolve();
    const connected = waitForConnection(socket, this.#timeoutMs, closed, () => this.#disconnectIfIdle());
    this.#setState('connecting');
    socket.connect();
    return connected;
  }

  async #requestRoom(send: SendRequest): Promise<SignalingRoomInfo> {
    const response = await this.#request('room', RoomResponseSchema, send);
    if (!response.ok) throw toSignalingError(response.error);
    return response;
  }

  async #requestAck(send: SendRequest): Promise<void> {
    const response = await this.#request('done', AckResponseSchema, send);
    if (!response.ok) throw toSignalingError(response.error);
  }

  /** Sends a request and resolves to its validated response. `what` names the response in an error message. */
  async #request<Schema extends v.GenericSchema>(
    what: string,
    schema: Schema,
    send: SendRequest,
  ): Promise<v.InferOutput<Schema>> {
    const response = await send(this.#socket.timeout(this.#timeoutMs)).catch(() => {
      // socket.io rejects on a timeout or a lost connection, which are the same to callers. If there is no
      // room to rejoin, disconnect to release any membership that the server granted in the meantime.
      this.#disconnectIfIdle();
      throw this.#closing.signal.aborted ? createConnectionClosedError() : createServerUnreachableError();
    });
    const parsed = v.safeParse(schema, response, { abortEarly: true });
    if (!parsed.success) throw createBadResponseError(what);
    return parsed.output;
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
      if (this.#socket.connected) void this.#rejoin(this.#membership);
      else this.#socket.connect();
    }, delayMs);
  }

  #clearMembership(): void {
    clearTimeout(this.#retryTimer);
    this.#membership = undefined;
    this.#members.clear();
  }

  #disconnectIfIdle(): void {
    if (!this.#membership) this.#disconnect();
  }

  #disconnect(): void {
    this.#socket.disconnect();
    this.#setState('offline');
  }

  #setState(state: SignalingState): void {
    if (state === this.#state) return;
    this.#state = state;
    if (!this.#closing.signal.aborted) this.#stateListeners.emit(state);
  }

  #report(error: unknown): void {
    const known = error instanceof SignalingError ? error : new SignalingError('internal', String(error));
    if (known.code === this.#lastErrorCode || this.#closing.signal.aborted) return;
    this.#lastErrorCode = known.code;
    this.#errorListeners.emit(known);
  }
}
