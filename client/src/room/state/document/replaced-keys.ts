import type { NodeId } from '@quorate/protocols/core';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import type { GroupAnswer } from '../../../api/groups.js';
import { findSpare, type Spare } from './spares.js';

/** Maximum number of replaced keys that a room remembers. An older one counts as removed by the teacher. */
export const maxReplacedKeys = 128;

/** The keys that have lost their seat to a claim, each with the key that has the seat now. */
export const ReplacedKeysSchema = v.pipe(
  v.array(v.object({ node: NodeIdSchema, by: NodeIdSchema, confirmedBy: v.exactOptional(NodeIdSchema) })),
  v.maxLength(maxReplacedKeys),
);

type Keys = {
  readonly replaced: v.InferOutput<typeof ReplacedKeysSchema>;
  readonly removed: readonly NodeId[];
  readonly spares: readonly Spare[];
};

/** Returns the key that has replaced `node`, or `node` itself if none has. */
export function getCurrentKey(document: Keys | null | undefined, node: NodeId): NodeId {
  return document?.replaced.find((key) => key.node === node)?.by ?? node;
}

/** Returns the removed keys whose past contributions are distrusted. Those of a replaced key and its spares are not. */
export function listDistrusted(document: Keys | null | undefined): NodeId[] {
  const isReplaced = (node: NodeId): boolean => getCurrentKey(document, node) !== node;
  return document?.removed.filter((node) => !isReplaced(findSpare(document, node)?.holder ?? node)) ?? [];
}

/** Attributes each answer to its seat's current key, so that a seat has one answer to each question. */
export function reassignAnswers(document: Keys, answers: readonly GroupAnswer[]): readonly GroupAnswer[] {
  if (document.replaced.length === 0) return answers;
  const moved = answers.map((answer) => ({ ...answer, node: getCurrentKey(document, answer.node) }));
  return [...new Map(moved.map((answer) => [answer.node + answer.question, answer])).values()];
}
