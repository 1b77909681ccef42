import { CounterSchema, maxVoters } from '@quorate/protocols/core';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';

/* Schemas with an upper limit. Every version of a document carries its fields to every tab, so each needs one. */

export const textUpTo = (maxLength: number) => v.pipe(v.string(), v.maxLength(maxLength));
export const oneUpTo = (max: number) => v.pipe(CounterSchema, v.minValue(1), v.maxValue(max));
export const listOf = <Item extends v.GenericSchema>(item: Item, maxLength: number) =>
  v.pipe(v.array(item), v.maxLength(maxLength));
export const readonlyListOf = <Item extends v.GenericSchema>(item: Item, maxLength: number) =>
  v.pipe(listOf(item, maxLength), v.readonly());

export const NameSchema = textUpTo(64);
/** At most as many nodes as a cluster has voters. */
export const NodesSchema = listOf(NodeIdSchema, maxVoters);
export const ReadonlyNodesSchema = readonlyListOf(NodeIdSchema, maxVoters);

/** Maximum number of signers whose changes are counted: the host, the co-hosts and some former co-hosts. */
export const maxDocumentSigners = 16;

/** Validates the number of each signer's latest change that a version includes. */
export const ChangeCountsSchema = listOf(
  v.object({ by: NodeIdSchema, count: CounterSchema }),
  maxDocumentSigners,
);
