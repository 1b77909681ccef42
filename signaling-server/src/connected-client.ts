import type { ClientToServerEvents, ServerToClientEvents } from '@quorate/shared/wire';
import type { DefaultEventsMap, Socket } from 'socket.io';
import type { SendQueue } from './bounds/backlog.js';
import type { RateMeter } from './bounds/relay.js';
import type { RequestSource } from './proxy.js';
import type { Room } from './rooms/rooms.js';

export type ServerSocket = Socket<ClientToServerEvents, ServerToClientEvents, DefaultEventsMap, unknown>;

/** The server's state for one client connection, including the room that the client has joined. */
export type ConnectedClient = RequestSource & {
  readonly socket: ServerSocket;
  membership: { readonly room: Room; readonly nodeId: string } | undefined;
  readonly sendQueue: SendQueue;
  /** Rates of this client's forwarded and dropped relay traffic. */
  readonly relayRate: RateMeter;
  readonly droppedRate: RateMeter;
};
