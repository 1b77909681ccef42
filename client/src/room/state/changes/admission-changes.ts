import { type NodeId, nextCounterValue } from '@quorate/protocols/core';
import { type AdmissionRules, isHostOrCoHost, signalingLimits } from '@quorate/runtime/wire';
import { QuorateError } from '../../../api/error.js';
import { getActiveRun, type RoomDocument, setSpeed } from '../document/document.js';
import { revokeSeats } from '../document/group-generation.js';
import type { RoomDocumentVersion } from '../document/signed.js';
import { findSpare, listSpares } from '../document/spares.js';
import type { ChangeContext, ChangeOf, Reducers } from './changes.js';
import { createPermissionDeniedError } from './permissions.js';

const { maxMembers, maxFormerCoHosts } = signalingLimits;

/** The changes to the admission rules. */
export const admissionReducers = {
  lock: ({ admission, removed }, { admitted }) => ({
    admission: { ...startEpoch(admission, admitted, removed), locked: true },
  }),
  unlock: ({ admission }) => ({ admission: { ...admission, locked: false } }),
  remove(document, { nodes, admitted }, { version }) {
    const { speedOverride } = document;
    return {
      ...removeMembers(version, nodes, admitted),
      ...(speedOverride && nodes.includes(speedOverride.by) && setSpeed(document, speedOverride.original)),
    };
  },
  admit({ admission, removed, replaced }, { node }) {
    const listed = union(admission.listed, [node]);
    if (listed.length > maxMembers) throw new QuorateError('room-full', 'The room is full.');
    return {
      admission: { ...admission, listed },
      removed: without(removed, [node]),
      replaced: replaced.filter((key) => key.node !== node),
    };
  },
  addSpare,
  dismiss({ admission, removed }, { node, admitted }, { version }) {
    if (!version.coHostList.coHosts.includes(node)) return {};
    const formerCoHosts = union(admission.formerCoHosts, [node]).slice(-maxFormerCoHosts);
    return { admission: { ...startEpoch(admission, admitted, removed), formerCoHosts } };
  },
} satisfies Partial<Reducers>;

function addSpare(
  document: RoomDocument,
  { spare, admitted }: ChangeOf<'addSpare'>,
  { version }: ChangeContext,
): Partial<RoomDocument> {
  const { node, holder, slot } = spare;
  // The holder may have been removed while this change was queued.
  if (document.removed.includes(holder)) throw createPermissionDeniedError();
  if (findSpare(document, holder) || listSpares(document, [node]).length > 0)
    throw new QuorateError('not-allowed', 'A spare node cannot hold spare nodes.');
  const replaced = listSpares(document, [holder]).flatMap((each) =>
    each.slot === slot && each.node !== node ? each.node : [],
  );
  const next = { ...document, ...removeMembers(version, replaced, admitted) };
  const { admission } = next;
  return {
    removed: next.removed,
    spares: findSpare(next, node) ? next.spares : [...next.spares, spare],
    admission: admission.locked ? { ...admission, listed: union(admission.listed, [node]) } : admission,
  };
}

/** Keeps the spares of students who are not working in a group out of a locked room. They can be registered again. */
export function unlistIdleSpares(document: RoomDocument, coHosts: readonly NodeId[]): RoomDocument {
  const { host, groupWork, admission, spares } = document;
  const working = groupWork?.assignment ? groupWork.groups.flatMap(({ members }) => members) : [];
  const entitled = [host, ...coHosts, ...working];
  const idle = spares.flatMap(({ node, holder }) => (entitled.includes(holder) ? [] : node));
  return { ...document, admission: { ...admission, listed: without(admission.listed, idle) } };
}

/** Returns rules under which all existing tickets expire, except those of the listed members and of `admitted`. */
function startEpoch(
  rules: AdmissionRules,
  admitted: readonly NodeId[],
  removed: readonly NodeId[],
): AdmissionRules {
  const listed = without(union(rules.listed, admitted), removed).slice(0, maxMembers);
  return { ...rules, epoch: nextCounterValue(rules.epoch), listed };
}

export function removeMembers(
  { document, policy }: RoomDocumentVersion,
  nodes: readonly NodeId[],
  admitted: readonly NodeId[],
): Partial<RoomDocument> {
  if (nodes.some((node) => isHostOrCoHost(policy, node)))
    throw new QuorateError(
      'not-allowed',
      'The host and co-hosts cannot be removed. The host must dismiss a co-host first.',
    );
  const { admission } = document;
  const removed = union(document.removed, [...listSpares(document, nodes).map(({ node }) => node), ...nodes]);
  const groupWork = document.groupWork && revokeSeats(document.groupWork, nodes);
  if (removed.length <= maxMembers)
    return { groupWork, removed, admission: { ...admission, listed: without(admission.listed, removed) } };
  // The new epoch keeps the forgotten members' tickets revoked. The active run must still discount its servers.
  const servers = getActiveRun(document)?.servers ?? [];
  const forgotten = without(removed, servers).slice(0, removed.length - maxMembers);
  return {
    groupWork,
    removed: without(removed, forgotten),
    spares: document.spares.filter(({ node }) => !forgotten.includes(node)),
    admission: startEpoch(admission, admitted, removed),
  };
}

function union(a: readonly NodeId[], b: readonly NodeId[]): NodeId[] {
  return [...new Set([...a, ...b])];
}

function without(nodes: readonly NodeId[], excluded: readonly NodeId[]): NodeId[] {
  return nodes.filter((node) => !excluded.includes(node));
}
