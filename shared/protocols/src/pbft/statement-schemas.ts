import * as v from 'valibot';
import {
  clientInstanceName,
  createWholeNumberSchema,
  type InstanceName,
  maxCounter,
  ReceivedNodeIdSchema,
  serverInstanceName,
} from '../core/index.js';
import { maxReplicas, maxWatermarkWindow } from './messages.js';

/* The schemas that the manifest needs. They are separate so that a page can load it without the schema of every message. */

/** Maximum size of a signature. A replica's has 96 bytes with its key, and a client's also includes its ticket. */
const maxSignatureBytes = { replica: 128, client: 768 } as const;

export const nonNegativeInteger = createWholeNumberSchema(maxCounter);
export const nodeId = ReceivedNodeIdSchema;
export const positive = v.pipe(nonNegativeInteger, v.minValue(1));
export const bytes = v.instance(Uint8Array);
export const digest = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/, 'a digest has 64 hexadecimal digits'));

export function signed<Statement extends string, Body extends v.GenericSchema>(
  statement: Statement,
  instance: InstanceName,
  body: Body,
) {
  const maxBytes = maxSignatureBytes[instance === clientInstanceName ? 'client' : 'replica'];
  return v.strictObject({
    signer: nodeId,
    instance: v.literal(instance),
    statement: v.literal(statement),
    body,
    signature: v.nullable(
      v.pipe(
        bytes,
        v.check((value) => value.length <= maxBytes, 'a signature is too long'),
      ),
    ),
  });
}
export const proposal = { view: nonNegativeInteger, sequence: positive, digest };
export const proposalBodySchema = v.strictObject(proposal);
export const checkpointBodySchema = v.strictObject({ sequence: positive, digest });
export const prePrepareSchema = signed('pre-prepare', serverInstanceName, proposalBodySchema);
export const newViewBodySchema = v.strictObject({
  view: positive,
  viewChanges: v.pipe(v.array(v.tuple([nodeId, digest])), v.maxLength(maxReplicas)),
  prePrepares: v.pipe(v.array(prePrepareSchema), v.maxLength(maxWatermarkWindow)),
});
