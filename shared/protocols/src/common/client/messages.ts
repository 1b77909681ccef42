import * as v from 'valibot';
import { listEntryOperations, mayClientSubmitCommand } from '../../commands/index.js';
import {
  type AdminAction,
  createWholeNumberSchema,
  type Epoch,
  type Index,
  type MessageDisplayInfo,
  maxVoters,
  type NodeId,
  type PermittedSenderTable,
  ReceivedNodeIdSchema,
} from '../../core/index.js';

/**
 * One request from a client. The body of a `write` is a command in its envelope, and that of a `read` is the bare command.
 */
export type ClientRequest = {
  readonly request: number;
  readonly mode: 'write' | 'read';
  readonly body: Uint8Array;
};
/**
 * A batch of requests from one client.
 * - `hops`: the number of servers that have forwarded it.
 * - `configuration`: the latest cluster configuration that the client knows.
 */
export type ClientRequests = {
  readonly type: 'clientRequests';
  readonly client: NodeId;
  readonly hops: number;
  readonly configuration: ClusterConfigurationId;
  readonly requests: readonly ClientRequest[];
};
/** An administrator's request to change the voters or the leader. It is answered with a `ClientResponse`. */
export type AdminRequestMessage = {
  readonly type: 'controlRequest';
  readonly client: NodeId;
  readonly hops: number;
  readonly configuration: ClusterConfigurationId;
  readonly request: number;
  readonly action: AdminAction;
};
/** The reasons for which a leader can refuse an administrator's request. */
export const adminRefusalReasons = [
  'change-in-progress',
  'conflict',
  'bad-voters',
  'not-caught-up',
  'not-transferred',
  'unsupported',
] as const;
export type AdminRefusalReason = (typeof adminRefusalReasons)[number];
/**
 * The response to one client request. Status `retry` asks the client to resend the request, whose outcome may
 * be unknown. Status `busy` asks it to resend after a delay.
 */
export type ClientResponse =
  | { readonly request: number; readonly status: 'ok'; readonly result: Uint8Array }
  | { readonly request: number; readonly status: 'retry' | 'busy' }
  | { readonly request: number; readonly status: 'refused'; readonly reason: AdminRefusalReason };
/**
 * A batch of responses to one client. `applied` is the last log index that the server has applied, and no
 * result reflects a later entry.
 */
export type ClientResponses = {
  readonly type: 'clientResponses';
  readonly leader: NodeId | null;
  readonly applied: Index;
  readonly responses: readonly ClientResponse[];
};

/**
 * A message that lists the cluster's current servers. It is sent to a client whose list is out of date, so
 * that it knows whose responses to accept.
 */
export type ClusterServersMessage = {
  readonly type: 'clusterServers';
  readonly configuration: ClusterConfigurationId;
  readonly servers: readonly NodeId[];
};

/**
 * Identifies a configuration by the term and index of its log entry. The initial configuration has term 0 and
 * index 0.
 */
export type ClusterConfigurationId = { readonly term: Epoch; readonly index: Index };

export const initialClusterConfigurationId: ClusterConfigurationId = { term: 0, index: 0 };

/**
 * Returns whether configuration `a` is newer than `b`. As for logs (Raft, section 5.4.1), the term is
 * compared before the index.
 */
export function isNewerConfiguration(a: ClusterConfigurationId, b: ClusterConfigurationId): boolean {
  return a.term > b.term || (a.term === b.term && a.index > b.index);
}

/** A message between a client and a server. All leader-based protocols share these types. */
export type ClientMessage = ClientRequests | AdminRequestMessage | ClientResponses | ClusterServersMessage;

/**
 * Lists which kind of node may send each type of client message. It applies to protocols with a fixed set of
 * voters.
 */
export const permittedClientMessageSenders: PermittedSenderTable<ClientMessage> = {
  clientRequests: 'participant',
  clientResponses: 'server',
  controlRequest: 'nobody',
  clusterServers: 'nobody',
};

/** Maximum number of requests or responses in one message. */
export const maxRequestsPerMessage = 512;
/**
 * Maximum total bytes of commands or results in one message. A single larger command or result is sent in a
 * message of its own.
 */
export const maxRequestBytesPerMessage = 128 * 1024;
/**
 * Maximum number of times that a request is forwarded: once to the presumed leader, and once more if the
 * leader has changed.
 */
export const maxForwardingHops = 2;

/**
 * Returns whether `from` may submit this request. Clients may act only for themselves, and only servers may
 * forward. Otherwise any node could use up another client's session numbers or have responses sent to it.
 */
export function isAuthorizedRequest(
  from: NodeId,
  message: ClientRequests | AdminRequestMessage,
  servers: readonly NodeId[],
): boolean {
  const { client, hops } = message;
  if (hops === 0 ? from !== client : !servers.includes(from)) return false;
  return (
    message.type === 'controlRequest' ||
    message.requests.every(({ body }) => mayClientSubmitCommand(client, body))
  );
}

/** Returns how many commands a request's body counts as in its client's quota. */
export function countCommands(body: Uint8Array): number {
  return Math.max(1, listEntryOperations(body).length);
}

/** Returns whether a message is a request that a server has received from its client and forwards. */
export function isForwardedRequest(message: object): boolean {
  return 'hops' in message && message.hops === 1;
}

/** Maximum size in bytes of a command together with its session header, however the options are set. */
export const maxCommandBytes = 257 * 1024;

const nonNegativeInt = createWholeNumberSchema();
const bytes = v.instance(Uint8Array);

/** Validates a command with its session envelope, as it appears in requests and logs. */
export const commandSchema = v.pipe(
  bytes,
  v.check((value) => value.length <= maxCommandBytes, 'a command is too large'),
);

/** Validates a list of at most `maxVoters` distinct node ids. */
export const nodeIdListSchema = v.pipe(
  v.array(ReceivedNodeIdSchema),
  v.maxLength(maxVoters),
  v.check((ids) => new Set(ids).size === ids.length, 'a node is named twice'),
);
export const votersSchema = v.pipe(nodeIdListSchema, v.minLength(1));

export const configurationIdSchema = v.strictObject({ term: nonNegativeInt, index: nonNegativeInt });

const actionSchema = v.variant('kind', [
  v.strictObject({
    kind: v.literal('reconfigure'),
    voters: votersSchema,
    epoch: v.exactOptional(nonNegativeInt),
  }),
  v.strictObject({ kind: v.literal('transferLeadership'), to: ReceivedNodeIdSchema }),
]);

const hops = v.pipe(nonNegativeInt, v.maxValue(maxForwardingHops));

/** The schemas of client messages by type, for inclusion in a protocol's message parser. */
export const clientMessageSchemas = {
  clientRequests: v.strictObject({
    type: v.literal('clientRequests'),
    client: ReceivedNodeIdSchema,
    hops,
    configuration: configurationIdSchema,
    requests: v.pipe(
      v.array(
        v.strictObject({
          request: nonNegativeInt,
          mode: v.picklist(['write', 'read']),
          body: commandSchema,
        }),
      ),
      v.minLength(1),
      v.maxLength(maxRequestsPerMessage),
    ),
  }),
  controlRequest: v.strictObject({
    type: v.literal('controlRequest'),
    client: ReceivedNodeIdSchema,
    hops,
    configuration: configurationIdSchema,
    request: nonNegativeInt,
    action: actionSchema,
  }),
  clusterServers: v.strictObject({
    type: v.literal('clusterServers'),
    configuration: configurationIdSchema,
    servers: v.pipe(v.array(ReceivedNodeIdSchema), v.minLength(1), v.maxLength(2 * maxVoters)),
  }),
  clientResponses: v.strictObject({
    type: v.literal('clientResponses'),
    leader: v.nullable(ReceivedNodeIdSchema),
    applied: nonNegativeInt,
    responses: v.pipe(
      v.array(
        v.variant('status', [
          v.strictObject({ request: nonNegativeInt, status: v.literal('ok'), result: bytes }),
          v.strictObject({ request: nonNegativeInt, status: v.picklist(['retry', 'busy']) }),
          v.strictObject({
            request: nonNegativeInt,
            status: v.literal('refused'),
            reason: v.picklist(adminRefusalReasons),
          }),
        ]),
      ),
      v.maxLength(maxRequestsPerMessage),
    ),
  }),
} satisfies { readonly [Type in ClientMessage['type']]: v.GenericSchema<unknown, ClientMessage> };

/** Summarises a client message for display. */
export function describeClientMessage(message: ClientMessage): MessageDisplayInfo {
  switch (message.type) {
    case 'clientRequests': {
      const { hops, requests } = message;
      const summary = { requests: requests.length, hops };
      return { kind: 'ClientRequests', epoch: 0, entries: requests.length, summary };
    }
    case 'controlRequest': {
      const { action, hops } = message;
      const asked = action.kind === 'reconfigure' ? action.voters.join(' ') : action.to;
      return {
        kind: 'ControlRequest',
        epoch: 0,
        entries: 0,
        summary: { action: action.kind, asked, hops },
      };
    }
    case 'clusterServers': {
      const { configuration, servers } = message;
      const summary = { index: configuration.index, servers: servers.join(' ') };
      return { kind: 'ClusterServers', epoch: 0, entries: 0, summary };
    }
    case 'clientResponses': {
      const ok = message.responses.filter(({ status }) => status === 'ok').length;
      const summary = { ok, others: message.responses.length - ok, leader: message.leader };
      return { kind: 'ClientResponses', epoch: 0, entries: 0, answer: ok > 0 ? 'yes' : 'no', summary };
    }
  }
}
