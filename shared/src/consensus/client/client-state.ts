import type {
  ControlAction,
  Effect,
  Index,
  JumpGuard,
  NodeId,
  RequestId,
  WriteId,
} from '../../core/index.js';
import type { ConfigurationId } from './configuration-id.js';
import type { ClientMessage } from './messages.js';
import type { LeaderClientOptions } from './options.js';
import type { Ownership } from './ownership.js';

/** A request of a local user, or the client's own: to open a session, to renew it, or to ask for its news. */
export type Request = {
  /** Its number among all that this client ever sends, earlier lives included: rises. */
  readonly id: number;
  readonly request: RequestId | null;
  mode: 'write' | 'read' | 'localRead' | 'openSession' | 'control';
  readonly operation: Uint8Array;
  /** What an administrator asks for; of `control` alone. */
  readonly action: ControlAction | null;
  /** Within the session; 0 without. */
  sequence: number;
  deadlineAt: number;
  resendAt: number;
  attempts: number;
  /** Times that nobody answered; what waits for an election is not kept waiting longer for it. */
  silences: number;
  /** The message that it last went with; 0 before it has been sent. */
  batch: number;
};

/** Raft's dissertation, section 6.3. Plain data. */
export type ClientState = JumpGuard & {
  readonly self: NodeId;
  /** Drawn for this life alone. */
  readonly seed: number;
  readonly options: LeaderClientOptions;
  /** The newest configuration that this client has heard of, and who serves in it. */
  configuration: ConfigurationId;
  servers: readonly NodeId[];
  /** Those that served before, the last ones first: where none of today's can be reached, they may know who serves now. */
  former: readonly NodeId[];
  lastWrite: WriteId;
  /** Counts this client's lives, durably: no request or session of an earlier one is ever taken for one of this. */
  incarnation: number;
  nextRequest: number;
  session: number | null;
  /** Requests wait here until the session is open. */
  opening: boolean;
  nextSequence: number;
  ownership: Ownership;
  /** The server that is believed to lead; without one, the place of the server that is asked. */
  leader: NodeId | null;
  rotation: number;
  /** How far the log had been applied where this client was answered: no later answer may show less. */
  seen: Index;
  /** A server runs in this tab, too. */
  isBesideServer: boolean;
  /** Nodes that this one has a link to. */
  readonly linked: NodeId[];
  /** By id, rising: all that is not answered yet. */
  readonly requests: Request[];
  /** Messages that are not wholly answered, and how many of their requests are open. */
  readonly batches: { readonly batch: number; open: number }[];
  nextBatch: number;
  /** When the retry timer is due; null when it is not set. */
  wakeAt: number | null;
};

export type ClientStep = {
  readonly state: ClientState;
  readonly now: number;
  readonly effects: Effect<ClientMessage>[];
};
