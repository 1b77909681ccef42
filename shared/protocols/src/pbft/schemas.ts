import * as v from 'valibot';
import {
  clientInstanceName,
  createMessageParser,
  createWholeNumberSchema,
  type InstanceName,
  InvalidMessageError,
  serverInstanceName,
} from '../core/index.js';
import {
  maxBatchBytes,
  maxBatchRequests,
  maxOperationsPerRequest,
  maxReplicas,
  maxRequestBytes,
  maxTrackedClients,
  maxWatermarkWindow,
  type PbftMessage,
  type RequestBody,
} from './messages.js';
import {
  bytes,
  checkpointBodySchema,
  digest,
  newViewBodySchema,
  nodeId,
  nonNegativeInteger,
  positive,
  prePrepareSchema,
  proposal,
  proposalBodySchema,
  signed,
} from './statement-schemas.js';

/** Maximum size of an operation: the largest allowed command plus room for its headers. */
const maxOperationBytes = 257 * 1024;
/**
 * Schema of a client's request number. It allows any non-negative safe integer, because the upper bits hold
 * the client's restart count.
 */
const requestNumber = createWholeNumberSchema();
const operation = v.pipe(
  bytes,
  v.check((value) => value.length <= maxOperationBytes, 'an operation is too large'),
);

function bytesIn({ operations }: RequestBody): number {
  return operations.reduce((sum, { length }) => sum + length, 0);
}

const request = signed(
  'request',
  clientInstanceName,
  v.pipe(
    v.strictObject({
      number: requestNumber,
      operations: v.pipe(v.array(operation), v.minLength(1), v.maxLength(maxOperationsPerRequest)),
    }),
    v.check((body) => bytesIn(body) <= maxRequestBytes, 'a request is too large'),
  ),
);
export const batchSchema = v.pipe(
  v.array(request),
  v.maxLength(maxBatchRequests),
  v.check(
    (batch) => batch.reduce((sum, { body }) => sum + bytesIn(body), 0) <= maxBatchBytes,
    'a batch is too large',
  ),
);
const prepareSchema = signed('prepare', serverInstanceName, proposalBodySchema);
const checkpointSchema = signed('checkpoint', serverInstanceName, checkpointBodySchema);
const proof = v.pipe(v.array(checkpointSchema), v.maxLength(maxReplicas));
export const certificateSchema = v.strictObject({
  prePrepare: prePrepareSchema,
  prepares: v.pipe(v.array(prepareSchema), v.maxLength(maxReplicas)),
});
/** Schema of a stable checkpoint. The digest is empty at sequence number 0, where there is no state yet. */
export const stableCheckpointSchema = v.strictObject({
  sequence: nonNegativeInteger,
  digest: v.union([digest, v.literal('')]),
  proof,
});
export const viewChangeSchema = signed(
  'view-change',
  serverInstanceName,
  v.strictObject({
    view: positive,
    stable: stableCheckpointSchema,
    prepared: v.pipe(v.array(certificateSchema), v.maxLength(maxWatermarkWindow)),
  }),
);
export const newViewSchema = signed('new-view', serverInstanceName, newViewBodySchema);
export const stateMetaSchema = v.strictObject({
  sequence: nonNegativeInteger,
  index: nonNegativeInteger,
  newest: v.pipe(
    v.array(v.strictObject({ client: nodeId, number: requestNumber })),
    v.maxLength(maxTrackedClients),
  ),
});

const results = v.pipe(
  v.array(
    v.strictObject({
      at: v.pipe(nonNegativeInteger, v.maxValue(maxOperationsPerRequest - 1)),
      result: bytes,
    }),
  ),
  v.maxLength(maxOperationsPerRequest),
);

const schemas = {
  request: v.strictObject({ type: v.literal('request'), request }),
  prePrepare: v.strictObject({
    type: v.literal('prePrepare'),
    prePrepare: prePrepareSchema,
    batch: batchSchema,
  }),
  prepare: v.strictObject({ type: v.literal('prepare'), prepare: prepareSchema }),
  commit: v.strictObject({ type: v.literal('commit'), ...proposal }),
  commitReport: v.strictObject({
    type: v.literal('commitReport'),
    proposals: v.pipe(v.array(proposalBodySchema), v.maxLength(maxWatermarkWindow)),
  }),
  reply: v.strictObject({
    type: v.literal('reply'),
    view: nonNegativeInteger,
    number: requestNumber,
    results,
  }),
  checkpoint: v.strictObject({
    type: v.literal('checkpoint'),
    checkpoints: v.pipe(proof, v.minLength(1)),
  }),
  viewChange: v.strictObject({ type: v.literal('viewChange'), viewChange: viewChangeSchema }),
  newView: v.strictObject({ type: v.literal('newView'), newView: newViewSchema }),
  batch: v.strictObject({ type: v.literal('batch'), batch: batchSchema }),
  status: v.strictObject({
    type: v.literal('status'),
    view: nonNegativeInteger,
    isActive: v.boolean(),
    stable: nonNegativeInteger,
    executed: nonNegativeInteger,
    open: positive,
    phases: v.pipe(v.array(v.pipe(nonNegativeInteger, v.maxValue(3))), v.maxLength(maxWatermarkWindow)),
    missing: v.pipe(v.array(digest), v.maxLength(maxWatermarkWindow)),
    viewChanges: v.pipe(v.array(nodeId), v.maxLength(maxReplicas)),
  }),
  fetch: v.strictObject({ type: v.literal('fetch'), sequence: positive }),
  state: v.strictObject({
    type: v.literal('state'),
    checkpoint: stableCheckpointSchema,
    meta: stateMetaSchema,
  }),
};

const parse = createMessageParser<PbftMessage>('PBFT', schemas);

/**
 * Validates a decoded PBFT message. Throws `InvalidMessageError` if it is malformed or not meant for this
 * kind of receiver (`to`: client or replica).
 */
export function parseMessage(given: unknown, to: InstanceName): PbftMessage {
  const message = parse(given);
  if ((message.type === 'reply') === (to === clientInstanceName)) return message;
  throw new InvalidMessageError(`${message.type} is not for an instance ${to}`);
}
