import type { NodeId } from '@quorate/protocols/core';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import type { GroupWork } from '../../../api/groups.js';
import { findGroupOf } from '../../../api/seating.js';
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

/**
 * The numbers of revoked keys at which students can revoke no more. The room's limit keeps them from starting an epoch,
 * and a group's limit keeps that group from using up the room's.
 */
const maxRevoked = { inRoom: 192, inGroup: 32 } as const;

/** Returns whether a student may still have a key of their group revoked, by replacing a tablemate's key or a spare. */
export function mayRevokeKey(
  document: Keys & { readonly groupWork: GroupWork | null },
  student: NodeId,
): boolean {
  const { members = [] } = findGroupOf(document.groupWork?.groups ?? [], student) ?? {};
  const inGroup = document.removed.filter((node) =>
    members.includes(getCurrentKey(document, findSpare(document, node)?.holder ?? node)),
  );
  return document.removed.length < maxRevoked.inRoom && inGroup.length < maxRevoked.inGroup;
}

/** Returns the removed keys whose past contributions are distrusted. Those of a replaced key and its spares are not. */
export function listDistrusted(document: Keys | null | undefined): NodeId[] {
  const isReplaced = (node: NodeId): boolean => getCurrentKey(document, node) !== node;
  return document?.removed.filter((node) => !isReplaced(findSpare(document, node)?.holder ?? node)) ?? [];
}
