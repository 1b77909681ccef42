import * as v from 'valibot';
import {
  type ControlAction,
  type Index,
  type NodeId,
  NodeNameSchema,
  nodeIdLengthMax,
  type Senders,
} from '../../core/index.js';
import { isOwnCommand } from '../../store/index.js';
import { type ConfigurationId, votersMax } from './configuration-id.js';

/**
 * A write is an envelope of the store's sessions, a read an operation to look at the store with, in an envelope where a session is to hear its
 * news. A claim is a write by which who leads says that a session's time is over.
 */
export type ClientRequest = {
  readonly request: number;
  readonly mode: 'write' | 'read' | 'claim';
  readonly body: Uint8Array;
};
/**
 * Requests of one client, made in one go. `hops` counts the servers that have passed them on; `configuration` is the
 * newest that the client knows. With `seen` they are reads that any server may answer which has applied the log up to there.
 */
export type ClientRequests = {
  readonly type: 'clientRequests';
  readonly client: NodeId;
  readonly hops: number;
  readonly configuration: ConfigurationId;
  readonly seen?: Index;
  readonly requests: readonly ClientRequest[];
};
/** What an administrator asks of the leader; answered like a client's request. */
export type ControlRequest = {
  readonly type: 'controlRequest';
  readonly client: NodeId;
  readonly hops: number;
  readonly configuration: ConfigurationId;
  readonly request: number;
  readonly action: ControlAction;
};
/** Why an administrator's request came to nothing. */
export const controlRefusals = [
  'another-under-way',
  'bad-voters',
  'not-caught-up',
  'not-transferred',
] as const;
export type ControlRefusal = (typeof controlRefusals)[number];
/** `retry`: not taken, or its fate is unknown; the same request may be sent again. `busy`: the same, and not at once. */
export type ClientResponse =
  | { readonly request: number; readonly status: 'ok'; readonly result: Uint8Array }
  | { readonly request: number; readonly status: 'retry' | 'busy' }
  | { readonly request: number; readonly status: 'refused'; readonly reason: ControlRefusal };
/** `applied`: how far the server had applied the log. So its answers show nothing that comes later. */
export type ClientResponses = {
  readonly type: 'clientResponses';
  readonly leader: NodeId | null;
  readonly applied: Index;
  readonly responses: readonly ClientResponse[];
};
/** To a client that knows an older configuration: who serves now, so that it knows whose answers to believe. */
export type ClusterServers = {
  readonly type: 'clusterServers';
  readonly configuration: ConfigurationId;
  readonly servers: readonly NodeId[];
};

/** What clients and servers say to each other, whatever the servers agree by. */
export type ClientMessage = ClientRequests | ControlRequest | ClientResponses | ClusterServers;

/** Who may send them if the voters never change. `mayAsk` also checks in whose name a request is made. */
export const clientSenders: Senders<ClientMessage> = {
  clientRequests: 'participant',
  clientResponses: 'server',
  controlRequest: 'nobody',
  clusterServers: 'nobody',
};

/** Requests or answers in one message. */
export const requestsPerMessageMax = 512;
/** Bytes of commands or results in one message, unless a single one is larger: far below what a frame may carry. */
export const requestBytesPerMessageMax = 128 * 1024;
/** How often a request may be passed on: to whom the first server believes to lead, and once more if that has changed. */
export const hopsMax = 2;

/**
 * Whether a server takes a request from this sender: a client asks in its own name alone, and only servers pass on what
 * others ask. Else anybody could have answers sent to another tab's user, who never asked, or use up the numbers of its session.
 */
export function mayAsk(
  from: NodeId,
  message: ClientRequests | ControlRequest,
  servers: readonly NodeId[],
): boolean {
  const { client, hops } = message;
  if (hops === 0 ? from !== client : !servers.includes(from)) return false;
  return (
    message.type === 'controlRequest' ||
    message.requests.every(({ mode, body }) => isOwnCommand(client, body, mode !== 'write'))
  );
}
/** Of a node's id. */
export const idLengthMax = nodeIdLengthMax;
/** The largest command that options allow, in the store's envelope. */
export const commandBytesLimit = 257 * 1024;

const whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const bytes = v.instance(Uint8Array);

/** A command in the store's envelope, as requests and logs hold it. */
export const commandSchema = v.pipe(
  bytes,
  v.check((value) => value.length <= commandBytesLimit, 'a command is too large'),
);

/** At most as many nodes as may vote, each once. */
export const nodesSchema = v.pipe(
  v.array(NodeNameSchema),
  v.maxLength(votersMax),
  v.check((ids) => new Set(ids).size === ids.length, 'a node is named twice'),
);
export const votersSchema = v.pipe(nodesSchema, v.minLength(1));

export const configurationIdSchema = v.strictObject({ term: whole, index: whole });

const actionSchema = v.variant('kind', [
  v.strictObject({ kind: v.literal('reconfigure'), voters: votersSchema }),
  v.strictObject({ kind: v.literal('transferLeadership'), to: NodeNameSchema }),
]);

const hops = v.pipe(whole, v.maxValue(hopsMax));

/** By their type, for the protocol's own reader of messages. */
export const clientSchemas = {
  clientRequests: v.strictObject({
    type: v.literal('clientRequests'),
    client: NodeNameSchema,
    hops,
    configuration: configurationIdSchema,
    seen: v.exactOptional(whole),
    requests: v.pipe(
      v.array(
        v.strictObject({ request: whole, mode: v.picklist(['write', 'read', 'claim']), body: commandSchema }),
      ),
      v.minLength(1),
      v.maxLength(requestsPerMessageMax),
    ),
  }),
  controlRequest: v.strictObject({
    type: v.literal('controlRequest'),
    client: NodeNameSchema,
    hops,
    configuration: configurationIdSchema,
    request: whole,
    action: actionSchema,
  }),
  clusterServers: v.strictObject({
    type: v.literal('clusterServers'),
    configuration: configurationIdSchema,
    servers: v.pipe(v.array(NodeNameSchema), v.minLength(1), v.maxLength(2 * votersMax)),
  }),
  clientResponses: v.strictObject({
    type: v.literal('clientResponses'),
    leader: v.nullable(NodeNameSchema),
    applied: whole,
    responses: v.pipe(
      v.array(
        v.variant('status', [
          v.strictObject({ request: whole, status: v.literal('ok'), result: bytes }),
          v.strictObject({ request: whole, status: v.picklist(['retry', 'busy']) }),
          v.strictObject({
            request: whole,
            status: v.literal('refused'),
            reason: v.picklist(controlRefusals),
          }),
        ]),
      ),
      v.maxLength(requestsPerMessageMax),
    ),
  }),
} satisfies { readonly [Type in ClientMessage['type']]: v.GenericSchema<unknown, ClientMessage> };
