import {
  type DoneAnswer,
  JoinRequestSchema,
  LeaveRequestSchema,
  OpenRequestSchema,
  PingRequestSchema,
  type RoomAnswer,
  refusalOf,
  SignalRequestSchema,
  signalingLimits,
} from '@quorate/shared/wire';
import type { Logger } from 'pino';
import * as v from 'valibot';
import type { Backlog } from './bounds/backlog.js';
import { Limiter } from './bounds/limiter.js';
import type { Refusals } from './bounds/refusals.js';
import { Meter, packetCostBytes } from './bounds/relay.js';
import {
  floodFactor,
  type Limits,
  refusalCost,
  waitingMessagesMax,
  waitingSignalsLengthMax,
} from './limits.js';
import type { Lobby } from './lobby.js';
import type { Post } from './post.js';
import type { Caller } from './proxy.js';
import { isOversize, malformed, oversized, refuse, refuseRate } from './refuse.js';
import type { ServerSocket, Visitor } from './visitor.js';

type Answer = RoomAnswer | DoneAnswer;
type Acknowledge = (answer: Answer) => void;

/**
 * A validated message that is waiting for its turn. It must not refer to the received payload, which can take twenty
 * times as much memory as its text.
 */
type Task = {
  readonly run: (visitor: Visitor) => Answer | Promise<Answer>;
  /** Length of the serialised signal data that the task holds, if any. */
  readonly signalLength?: number;
};

type Handler = (payload: unknown) => Task;

function reply(answer: Answer): Task {
  return { run: () => answer };
}

function checked<Schema extends v.GenericSchema>(
  event: string,
  schema: Schema,
  toTask: (request: v.InferOutput<Schema>) => Task,
): [string, Handler] {
  const handler: Handler = (payload) => {
    const parsed = v.safeParse(schema, payload, { abortEarly: true });
    return parsed.success
      ? toTask(parsed.output)
      : reply({ ok: false, error: refusalOf(event, parsed.issues) });
  };
  return [event, handler];
}

const badPacket = refuse(
  'bad-message',
  `The "relay" message takes a node id and at most ${signalingLimits.relayPacketBytesMax} bytes, and no acknowledgement callback.`,
);

function isPacket(args: readonly unknown[]): args is [to: string, packet: Uint8Array] {
  const [to, packet] = args;
  const isBytes = packet instanceof Uint8Array && packet.length <= signalingLimits.relayPacketBytesMax;
  return args.length === 2 && typeof to === 'string' && to.length <= 64 && isBytes;
}

function handlersOf(lobby: Lobby, post: Post): ReadonlyMap<string, Handler> {
  return new Map<string, Handler>([
    checked('open', OpenRequestSchema, (request) => ({ run: (visitor) => lobby.open(visitor, request) })),
    checked('join', JoinRequestSchema, (request) => ({ run: (visitor) => lobby.join(visitor, request) })),
    checked('signal', SignalRequestSchema, ({ to, generation, data }) => {
      const json = JSON.stringify(data);
      return { run: (visitor) => post.signal(visitor, to, generation, json), signalLength: json.length };
    }),
    checked('leave', LeaveRequestSchema, () => ({ run: (visitor) => lobby.leave(visitor) })),
    checked('ping', PingRequestSchema, () => reply({ ok: true })),
    // Only malformed relay messages reach this handler. `accept` forwards valid packets directly.
    ['relay', () => reply(badPacket)],
  ]);
}

/**
 * Handles the messages of all client connections. Each message is validated, rate-limited, handled and
 * acknowledged, in that order. Relay packets bypass this pipeline and are forwarded immediately.
 */
export class Desk {
  readonly #messages: Limiter;
  readonly #handlers: ReadonlyMap<string, Handler>;

  constructor(
    private readonly lobby: Lobby,
    private readonly post: Post,
    private readonly limits: Limits,
    private readonly backlog: Backlog,
    private readonly refusals: Refusals,
    private readonly log: Logger,
  ) {
    this.#handlers = handlersOf(lobby, post);
    this.#messages = new Limiter(limits.messagePointsMax, limits.messageWindowMs);
  }

  accept(socket: ServerSocket, caller: Caller): Visitor {
    const visitor: Visitor = {
      ...caller,
      socket,
      place: undefined,
      waiting: this.backlog.watch(socket.conn),
      relayed: new Meter(),
      wasted: new Meter(),
    };
    // The rate limiter is asynchronous, so messages are queued: a signal sent right after a join must be
    // handled after that join.
    let turn = Promise.resolve();
    let waiting = 0;
    let waitingSignalsLength = 0;
    const fail = (error: unknown) => this.log.error({ err: error, socket: socket.id }, 'could not reply to a message');
    // This middleware never calls `next`. socket.io would otherwise emit the event on the socket itself, where a name
    // chosen by the client, such as "error", reaches listeners that are meant for local events.
    socket.use(([event, ...args]: readonly unknown[]) => {
      if (event === 'relay' && isPacket(args)) return this.#forward(visitor, ...args);
      const { run, signalLength = 0 } = this.#validate(String(event), args[0]);
      const last = args.at(-1);
      const acknowledge = typeof last === 'function' ? (last as Acknowledge) : undefined;
      waiting += 1;
      waitingSignalsLength += signalLength;
      // A join can be delayed, and the messages queued behind it are not rate-limited yet, so the queue is
      // bounded.
      if (!visitor.place && (waiting > waitingMessagesMax || waitingSignalsLength > waitingSignalsLengthMax))
        return this.#endFlood(visitor);
      turn = turn
        .then(() => this.#serve(visitor, run, acknowledge))
        .catch(fail)
        .finally(() => {
          waiting -= 1;
          waitingSignalsLength -= signalLength;
        });
    });
    socket.on('error', () => this.refusals.note(visitor.address, { ...malformed, socket: socket.id }));
    socket.on('disconnect', (reason, details: unknown) => {
      this.log.debug({ socket: socket.id, reason }, 'disconnected');
      if (isOversize(details)) this.refusals.note(visitor.address, { ...oversized, socket: socket.id });
      this.lobby.disconnected(visitor);
    });
    return visitor;
  }

  #forward(visitor: Visitor, to: string, packet: Uint8Array): void {
    const nowMs = performance.now();
    const drop = this.post.forward(visitor, to, packet, nowMs);
    if (drop === undefined) return;
    this.post.relay.noteDropped(drop);
    // A correct client waits for its peers' acknowledgements, so its dropped traffic never reaches its rate
    // limit.
    if (visitor.wasted.add(packet.length + packetCostBytes, nowMs) > this.limits.relayTabRateMax)
      this.#endFlood(visitor);
  }

  #endFlood({ socket, address }: Visitor): void {
    if (!socket.connected) return;
    this.refusals.note(address, {
      code: 'flood',
      message: 'The connection was closed because it sent too many messages.',
      socket: socket.id,
    });
    socket.disconnect(true);
  }

  async #serve(visitor: Visitor, run: Task['run'], acknowledge: Acknowledge | undefined): Promise<void> {
    const { socket } = visitor;
    if (!socket.connected) return;
    const overdrawn = await this.#messages.pay(socket.id, 1);
    const answer = overdrawn ? refuseRate(overdrawn.retryAfterMs) : await this.#handle(visitor, run);
    if (!answer.ok) {
      const { code, message } = answer.error;
      this.refusals.note(visitor.address, { code, message, socket: socket.id });
      if (!overdrawn) await this.#messages.fine(socket.id, refusalCost);
    }
    if (acknowledge) acknowledge(answer);
    else if (!answer.ok) socket.emit('refused', answer.error);
    if (overdrawn && overdrawn.pointsUsed > floodFactor * this.limits.messagePointsMax)
      this.#endFlood(visitor);
  }

  #validate(event: string, payload: unknown): Task {
    const handler = this.#handlers.get(event);
    if (!handler) {
      const known = [...this.#handlers.keys()].join(', ');
      return reply(refuse('bad-message', `Unknown message type. Supported types: ${known}.`));
    }
    try {
      return handler(payload);
    } catch (error) {
      return reply(this.#internalError(error));
    }
  }

  async #handle(visitor: Visitor, run: Task['run']): Promise<Answer> {
    try {
      return await run(visitor);
    } catch (error) {
      return this.#internalError(error);
    }
  }

  #internalError(error: unknown): Answer {
    this.log.error({ err: error }, 'failed to handle a message');
    return refuse('internal', 'Internal server error. Try again; the server log has details.');
  }
}
