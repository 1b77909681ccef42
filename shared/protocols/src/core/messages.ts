import * as v from 'valibot';
import type { InstanceName, NodeId } from './ids.js';

/**
 * Creates a parser that selects a schema by the message's `type`. The parser throws `InvalidMessageError` for
 * invalid input.
 */
export function createMessageParser<Message extends { readonly type: string }>(
  protocol: string,
  schemas: { readonly [Type in Message['type']]: v.GenericSchema<unknown, Message> },
): (given: unknown) => Message {
  const known: { readonly [type: string]: v.GenericSchema<unknown, Message> } = schemas;
  return (given) => {
    const type = typeof given === 'object' && given !== null && 'type' in given ? given.type : undefined;
    const schema = typeof type === 'string' && Object.hasOwn(known, type) ? known[type] : undefined;
    if (schema === undefined) {
      throw new InvalidMessageError(`unknown ${protocol} message type: ${String(type)}`);
    }
    const parsed = v.safeParse(schema, given, { abortEarly: true });
    if (parsed.success) return parsed.output;
    const [issue] = parsed.issues;
    throw new InvalidMessageError(`${String(type)}.${v.getDotPath(issue) ?? ''}: ${issue.message}`);
  };
}

/** Thrown when received data is not a valid message of the protocol. */
export class InvalidMessageError extends Error {
  override readonly name = 'InvalidMessageError';
}

/**
 * Who may send a message.
 *
 * - `server`: one of the run's servers, that is, an initial voter or a node that an administrator has added since.
 * - `participant`: any node that takes part in the run, with or without a vote.
 * - `nobody`: the message can be parsed, but this protocol never sends it.
 */
export type PermittedSender = 'server' | 'participant' | 'nobody';

/** The permitted sender of each message type. A missing type fails to compile. */
export type PermittedSenderTable<Message extends { readonly type: string }> = {
  readonly [Type in Message['type']]: PermittedSender;
};

/**
 * A signed part of a message, which any node can verify even after it has been relayed. A process creates it
 * with `signature: null`, and the runtime signs it on sending and verifies it on receipt. The signature
 * covers `body`, its type name (`statement`), `instance`, the room and the run. The protocol must still check
 * that the signer is the expected node.
 */
export type Signed<Body> = {
  readonly signer: NodeId;
  /**
   * The name of the signing process, such as `server` or `client`. It is signed too, so that a client's
   * signature cannot pass for that of the server on the same node.
   */
  readonly instance: InstanceName;
  readonly statement: string;
  readonly body: Body;
  readonly signature: Uint8Array | null;
};
