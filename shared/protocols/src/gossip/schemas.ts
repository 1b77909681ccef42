import * as v from 'valibot';
import {
  nonNegativeIntegerSchema,
  payloadSchema,
  positiveIntegerSchema,
} from '../common/broadcast/schemas.js';
import {
  createMessageParser,
  formatBroadcastId,
  type InstanceName,
  type MessageDisplayInfo,
} from '../core/index.js';
import {
  maxAnnouncementsPerIHave,
  maxBroadcastsPerRepair,
  maxHops,
  maxNodeIdLength,
  maxRangesPerStream,
  maxStreamsPerDigest,
} from './limits.js';
import type { GossipMessage } from './messages.js';
import { areValidRanges } from './receipt/ranges.js';

/**
 * Schema for a node id. Ids are used as keys of plain objects, so names such as `__proto__` must be rejected.
 */
const nodeId = v.pipe(v.string(), v.maxLength(maxNodeIdLength), v.regex(/^[A-Za-z0-9][A-Za-z0-9._:-]*$/));
const round = v.pipe(nonNegativeIntegerSchema, v.maxValue(maxHops));
const messageId = {
  origin: nodeId,
  originIncarnation: positiveIntegerSchema,
  sequence: positiveIntegerSchema,
};
const broadcast = v.strictObject({ ...messageId, payload: payloadSchema });
/** Upper bound on the configurable length of a HyParView random walk, in hops. */
const maxWalkLength = 16;
const timeToLive = v.pipe(nonNegativeIntegerSchema, v.maxValue(maxWalkLength));
const path = v.pipe(v.array(nodeId), v.minLength(1), v.maxLength(maxWalkLength + 1));
/**
 * Schema for the node list of a SHUFFLE, which holds at most the sender, 16 nodes from its active view and 32
 * from its passive view.
 */
const nodes = v.pipe(v.array(nodeId), v.maxLength(1 + 16 + 32));
const cursor = v.nullable(v.pipe(v.string(), v.minLength(1), v.maxLength(maxNodeIdLength + 17)));
const range = v.tuple([positiveIntegerSchema, positiveIntegerSchema]);
const ranges = v.pipe(
  v.array(range),
  v.maxLength(maxRangesPerStream),
  v.check((given) => areValidRanges(given), 'ranges must be disjoint and ascending'),
);

const parse = createMessageParser<GossipMessage>('gossip', {
  join: v.strictObject({ type: v.literal('join') }),
  forwardJoin: v.strictObject({ type: v.literal('forwardJoin'), newNode: nodeId, timeToLive }),
  neighbor: v.strictObject({ type: v.literal('neighbor'), priority: v.picklist(['high', 'low']) }),
  neighborReply: v.strictObject({ type: v.literal('neighborReply'), accepted: v.boolean() }),
  disconnect: v.strictObject({ type: v.literal('disconnect') }),
  keepalive: v.strictObject({ type: v.literal('keepalive') }),
  shuffle: v.strictObject({
    type: v.literal('shuffle'),
    shuffle: positiveIntegerSchema,
    timeToLive,
    path,
    nodes,
  }),
  shuffleReply: v.strictObject({
    type: v.literal('shuffleReply'),
    shuffle: positiveIntegerSchema,
    path,
    nodes,
  }),
  gossip: v.strictObject({ type: v.literal('gossip'), message: broadcast, round, isRepair: v.boolean() }),
  ihave: v.strictObject({
    type: v.literal('ihave'),
    announcements: v.pipe(
      v.array(v.strictObject({ ...messageId, round })),
      v.minLength(1),
      v.maxLength(maxAnnouncementsPerIHave),
    ),
  }),
  graft: v.strictObject({ type: v.literal('graft'), message: v.nullable(v.strictObject(messageId)), round }),
  prune: v.strictObject({ type: v.literal('prune') }),
  digest: v.strictObject({
    type: v.literal('digest'),
    after: cursor,
    upTo: cursor,
    streams: v.pipe(
      v.array(v.strictObject({ origin: nodeId, originIncarnation: positiveIntegerSchema, ranges })),
      v.maxLength(maxStreamsPerDigest),
    ),
    isReply: v.boolean(),
  }),
  repair: v.strictObject({
    type: v.literal('repair'),
    messages: v.pipe(
      v.array(v.strictObject({ message: broadcast, round })),
      v.minLength(1),
      v.maxLength(maxBroadcastsPerRepair),
    ),
    more: v.boolean(),
  }),
});

/**
 * Validates a decoded message. Throws an `InvalidMessageError` with the reason if it is not a valid gossip
 * message.
 */
export function parseMessage(body: unknown, _to: InstanceName): GossipMessage {
  return parse(body);
}

/** Summarises a gossip message for display in the UI. */
export function describeMessage(message: GossipMessage): MessageDisplayInfo {
  const { type } = message;
  const kind = type === 'ihave' ? 'IHave' : type.charAt(0).toUpperCase() + type.slice(1);
  const shown = { kind, epoch: 0, entries: 0 } as const;
  switch (message.type) {
    case 'join':
    case 'disconnect':
    case 'keepalive':
    case 'prune':
      return { ...shown, summary: {} };
    case 'forwardJoin': {
      const { newNode, timeToLive } = message;
      return { ...shown, summary: { newNode, timeToLive } };
    }
    case 'neighbor':
      return { ...shown, summary: { priority: message.priority } };
    case 'neighborReply':
      return { ...shown, answer: message.accepted ? 'yes' : 'no', summary: {} };
    case 'shuffle': {
      const { path, timeToLive, nodes } = message;
      return { ...shown, summary: { origin: path[0] ?? '', timeToLive, nodes: nodes.length } };
    }
    case 'shuffleReply':
      return { ...shown, summary: { origin: message.path[0] ?? '', nodes: message.nodes.length } };
    case 'gossip': {
      const { message: carried, round, isRepair } = message;
      return { ...shown, entries: 1, summary: { message: formatBroadcastId(carried), round, isRepair } };
    }
    case 'ihave': {
      const { announcements } = message;
      const [first] = announcements;
      const text = first === undefined ? '' : formatBroadcastId(first);
      return { ...shown, summary: { message: text, announcements: announcements.length } };
    }
    case 'graft':
      return {
        ...shown,
        summary: { message: message.message === null ? null : formatBroadcastId(message.message) },
      };
    case 'digest':
      return { ...shown, summary: { streams: message.streams.length, isReply: message.isReply } };
    case 'repair': {
      const { messages, more } = message;
      return { ...shown, entries: messages.length, summary: { messages: messages.length, more } };
    }
  }
}
