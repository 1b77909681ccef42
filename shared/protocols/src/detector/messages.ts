import * as v from 'valibot';
import { CounterSchema, type MessageDisplayInfo, type NodeId } from '../core/index.js';

/**
 * The statuses that nodes gossip about each other. At equal incarnation numbers `suspect` overrides `alive`
 * (SWIM section 4.2). Confirmed failures are never gossiped, because a partitioned node would declare all
 * others failed without giving them a chance to refute it.
 */
export const memberStatuses = ['alive', 'suspect'] as const;
export type MemberStatus = (typeof memberStatuses)[number];

/** A member's status at an incarnation number. Only the member itself can raise that number. */
export type MemberStatusReport = { readonly status: MemberStatus; readonly incarnation: number };
/** A status report about a named node, as piggybacked on messages. */
export type MemberUpdate = MemberStatusReport & { readonly node: NodeId };

/**
 * The fields that every detector message carries. `incarnation` is the sender's own number.
 * `suspectedIncarnation` is the incarnation number at which the sender suspects the receiver, or null if it
 * does not. `updates` are piggybacked reports about other nodes (SWIM section 4.1).
 */
type PiggybackedFields = {
  readonly incarnation: number;
  readonly suspectedIncarnation: number | null;
  readonly updates: readonly MemberUpdate[];
};

/**
 * SWIM's PING, answered by an `ack`. `onBehalfOf` is the node that requested an indirect probe, or null for a
 * direct one. Sequence number 0 marks a ping that is not a heartbeat.
 */
export type Ping = PiggybackedFields & {
  readonly type: 'ping';
  readonly sequence: number;
  readonly onBehalfOf: NodeId | null;
};
/** SWIM's ACK, which echoes the `sequence` and `onBehalfOf` of the ping that it answers. */
export type Ack = PiggybackedFields & {
  readonly type: 'ack';
  readonly sequence: number;
  readonly onBehalfOf: NodeId | null;
};
/**
 * SWIM's PING-REQ, which asks a helper to ping `target` (section 3.1). `held` is the sender's recorded status
 * for the target.
 */
export type PingReq = PiggybackedFields & {
  readonly type: 'pingReq';
  readonly sequence: number;
  readonly target: NodeId;
  readonly held: MemberStatusReport;
};
/**
 * The answer to SWIM's PING-REQ. `reached` is true if the target answered, and false if the responder has no
 * link to it. `held` is the status that the responder has recorded for the target.
 */
export type PingReqResponse = PiggybackedFields & {
  readonly type: 'pingReqResponse';
  readonly sequence: number;
  readonly target: NodeId;
  readonly reached: boolean;
  readonly held: MemberStatusReport;
};

export type DetectorMessage = Ping | Ack | PingReq | PingReqResponse;

/**
 * Schema of a node id. An id that matches an Object property, such as `constructor`, never becomes a member.
 */
const nodeId = v.pipe(v.string(), v.regex(/^[a-z0-9-]{1,64}$/i, 'invalid node id'));
/** Maximum number of updates in a received message. It equals the largest value that the options allow. */
export const maxUpdatesPerMessage = 32;

const verdict = { status: v.picklist(memberStatuses), incarnation: CounterSchema };
const held = v.strictObject(verdict);
const carried = {
  incarnation: CounterSchema,
  suspectedIncarnation: v.nullable(CounterSchema),
  updates: v.pipe(v.array(v.strictObject({ node: nodeId, ...verdict })), v.maxLength(maxUpdatesPerMessage)),
};

const schemas = {
  ping: v.strictObject({
    type: v.literal('ping'),
    sequence: CounterSchema,
    onBehalfOf: v.nullable(nodeId),
    ...carried,
  }),
  ack: v.strictObject({
    type: v.literal('ack'),
    sequence: CounterSchema,
    onBehalfOf: v.nullable(nodeId),
    ...carried,
  }),
  pingReq: v.strictObject({
    type: v.literal('pingReq'),
    sequence: CounterSchema,
    target: nodeId,
    held,
    ...carried,
  }),
  pingReqResponse: v.strictObject({
    type: v.literal('pingReqResponse'),
    sequence: CounterSchema,
    target: nodeId,
    reached: v.boolean(),
    held,
    ...carried,
  }),
} satisfies { readonly [type in DetectorMessage['type']]: v.GenericSchema<unknown, DetectorMessage> };

/** Thrown when a received message is not a valid failure detector message. */
export class DetectorMessageError extends Error {
  override readonly name = 'DetectorMessageError';
}

/** Validates a decoded message. Throws a `DetectorMessageError` with the reason if it is invalid. */
export function parseDetectorMessage(given: unknown): DetectorMessage {
  const type = typeof given === 'object' && given !== null && 'type' in given ? given.type : undefined;
  if (typeof type !== 'string' || !isMessageType(type)) {
    throw new DetectorMessageError(`unknown detector message type: ${String(type)}`);
  }
  const parsed = v.safeParse<v.GenericSchema<unknown, DetectorMessage>>(schemas[type], given, {
    abortEarly: true,
  });
  if (parsed.success) return parsed.output;
  const [issue] = parsed.issues;
  throw new DetectorMessageError(`${type}.${v.getDotPath(issue) ?? ''}: ${issue.message}`);
}

function isMessageType(type: string): type is DetectorMessage['type'] {
  return Object.hasOwn(schemas, type);
}

/** Returns whether a message belongs to the failure detector, as opposed to the protocol that uses it. */
export function isDetectorMessage(message: { readonly type: string }): message is DetectorMessage {
  return isMessageType(message.type);
}

/** Summarises a detector message for display in the UI. */
export function describeDetectorMessage(message: DetectorMessage): MessageDisplayInfo {
  const { type, sequence, incarnation, suspectedIncarnation, updates } = message;
  const summary = {
    sequence,
    incarnation,
    ...(suspectedIncarnation === null ? {} : { suspectedIncarnation }),
    ...(updates.length === 0
      ? {}
      : { updates: updates.map(({ node, status }) => `${node} ${status}`).join(', ') }),
  };
  const shown = { kind: type.charAt(0).toUpperCase() + type.slice(1), epoch: 0, entries: 0 };
  switch (message.type) {
    case 'ping':
      return { ...shown, summary: { ...summary, onBehalfOf: message.onBehalfOf } };
    case 'ack':
      return { ...shown, answer: 'yes', summary: { ...summary, onBehalfOf: message.onBehalfOf } };
    case 'pingReq':
      return { ...shown, summary: { ...summary, target: message.target } };
    case 'pingReqResponse':
      return {
        ...shown,
        answer: message.reached ? 'yes' : 'no',
        summary: { ...summary, target: message.target },
      };
  }
}
