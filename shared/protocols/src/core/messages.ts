import * as v from 'valibot';

/** Thrown when received data is not a valid message of the protocol. */
export class InvalidMessageError extends Error {
  override readonly name = 'InvalidMessageError';
}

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
