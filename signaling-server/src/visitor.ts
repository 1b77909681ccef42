import type { ClientToServerEvents, ServerToClientEvents } from '@quorate/shared/wire';
import type { DefaultEventsMap, Socket } from 'socket.io';
import type { Waiting } from './bounds/backlog.js';
import type { Meter } from './bounds/relay.js';
import type { Caller } from './proxy.js';
import type { Room } from './rooms/rooms.js';

export type ServerSocket = Socket<ClientToServerEvents, ServerToClientEvents, DefaultEventsMap, unknown>;

/** The server's state for one client connection, including the room that the client has joined. */
export type Visitor = Caller & {
  readonly socket: ServerSocket;
  place: { readonly room: Room; readonly nodeId: string } | undefined;
  readonly waiting: Waiting;
  /** Rates of this client's forwarded and dropped relay traffic. */
  readonly relayed: Meter;
  readonly wasted: Meter;
};
