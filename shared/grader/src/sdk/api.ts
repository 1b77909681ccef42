/* The API that a user's protocol imports as `quorate`. `sandbox/guest.ts` implements it. */

/** A message, request or output: a JSON object with a `type`. */
export type Tagged = { readonly type: string };

/** A client's request. Its `id` is unique in the cluster. */
export type Request<Body extends Tagged = Tagged> = Body & { readonly id: string };

/** A message with the id and the signature of the node that signed it. */
export type Signed<Body> = Body & { readonly signer: string; readonly signature: string };

/** One node of the cluster. Every handler receives it as its first argument. */
export interface Node<Durable = object, Volatile = object, Message extends Tagged = Tagged> {
  /** This node's id: `n1`, `n2` and so on. */
  readonly id: string;
  /** The ids of all other nodes, whether or not they are running. */
  readonly peers: readonly string[];
  /** JSON state that survives a crash. It is saved when a handler returns, before any message leaves. */
  durable: Durable;
  /** State that is lost in a crash. It may contain a `Set` or a `Map`. */
  volatile: Volatile;
  /** Sends a copy of a message to one node. A message to this node itself is lost only in a crash. */
  send(to: string, message: Message): void;
  /** Sends a message to every peer, but not to this node. */
  broadcast(message: Message): void;
  /** Calls `onTimer` once, after `delayMs`. Replaces any pending timer with the same name. */
  setTimer(name: string, delayMs: number): void;
  /** Cancels a timer, if it is pending. */
  clearTimer(name: string): void;
  /** Returns this node's clock in ms. */
  now(): number;
  /** Returns a random integer from `min` to `max` inclusive, or a fraction in [0, 1) without arguments. */
  random(min?: number, max?: number): number;
  /** Answers a client's request. Does nothing unless that request is waiting at this node. */
  reply(requestId: string, result?: unknown): void;
  /** Reports something that the assignment checks, such as a delivery or a decision. */
  output<Output extends Tagged>(output: Output): void;
  /** Returns a copy of a message with this node's id as `signer`, and a `signature` that covers every field. */
  sign<const Body extends Tagged>(message: Body): Signed<Body>;
  /** Returns whether `message.signer` signed exactly this message. It does not verify messages nested in it. */
  verify(message: unknown): boolean;
  /** Returns a short hash of a JSON value. The order of an object's fields does not matter. */
  digest(value: unknown): string;
  /** Adds a line to the replay of a run. */
  log(...values: unknown[]): void;
}

/** How a node is drawn. The role `leader` gets a crown, and the epoch (term or ballot) follows the role. */
export type Display = { readonly role?: string | undefined; readonly epoch?: number | undefined };

/** A protocol's initial state and its handlers. Each handler runs to completion before the next starts. */
export type ProtocolDefinition<Durable, Volatile, Message extends Tagged, Body extends Tagged> = {
  readonly name?: string;
  /** Returns the durable state of a node that starts for the first time. */
  durable?(): Durable;
  /** Returns the volatile state, at the first start and after every restart. */
  volatile?(): Volatile;
  /** Runs at the first start and after every restart. A crash cancels all timers. */
  onStart?(node: Node<Durable, Volatile, Message>): void;
  onMessage?(node: Node<Durable, Volatile, Message>, from: string, message: Message): void;
  onTimer?(node: Node<Durable, Volatile, Message>, name: string): void;
  /** Handles a client's request. Answer it with `node.reply`, now or in a later handler. */
  onRequest?(node: Node<Durable, Volatile, Message>, request: Request<Body>): void;
  display?(node: Node<Durable, Volatile, Message>): Display;
  /**
   * Your own checks, which return false when they are violated. Tests call them after every step with JSON
   * copies of the running nodes' states. They never affect a grade.
   */
  readonly invariants?: {
    readonly [name: string]: (
      nodes: readonly { id: string; durable: Durable; volatile: unknown }[],
    ) => boolean;
  };
};

/** Declares a protocol. The result must be the file's default export. */
export function defineProtocol<Durable, Volatile, Message extends Tagged, Body extends Tagged>(
  definition: ProtocolDefinition<Durable, Volatile, Message, Body>,
): ProtocolDefinition<Durable, Volatile, Message, Body> {
  return definition;
}
