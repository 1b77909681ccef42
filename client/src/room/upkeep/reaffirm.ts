import type { NodeId } from '@quorate/protocols/core';
import { haveSameRules } from '@quorate/runtime/wire';
import type { Room } from '../room.js';
import { findSpare, listSigners } from '../state/index.js';
import { checkOnChange } from './check-on-change.js';

const checkEveryMs = 1_000;
/** How long people wait for the others to wake up before they continue without them, in real ms. */
const gatheringMs = 5_000;

type Scope = Parameters<Room['reaffirm']>[0];

/**
 * Protects those who continue after a break from someone who returns later.
 *
 * While this tab was closed or asleep, another person may have replaced the run alone, and left before anyone saw it.
 * That version is newer, and submitting commands changes no document, so it would win whenever its author returned.
 * Once two people are together again, they therefore sign what they have, which outranks every control made alone.
 */
export function reaffirmAfterBreaks(room: Room): void {
  for (const scope of ['room', 'group'] as const) followBreaks(room, scope);
}

function followBreaks(room: Room, scope: Scope): void {
  const { scheduler, onVisibility } = room.page;
  /** When to reaffirm. Infinite during a break, and null if nothing has to be done before the next one. */
  let dueMs: number | null = Number.POSITIVE_INFINITY;
  const beginBreak = (): void => {
    dueMs = Number.POSITIVE_INFINITY;
  };
  const check = (): void => {
    if (!hasCompany(room, scope)) return beginBreak();
    if (dueMs === null) return;
    dueMs = Math.min(dueMs, scheduler.now() + gatheringMs);
    if (scheduler.now() < dueMs) return requestCheck();
    const absent = listAuthors(room, scope).filter(
      (node) => node !== room.self && !room.reachability.responds(node),
    );
    if (absent.length === 0) dueMs = null;
    else if (isTurnToReaffirm(room, scope, absent)) {
      dueMs = null;
      room.reaffirm(scope, (error) => {
        if (error === null) return;
        console.warn(
          `The ${scope}’s document could not be reaffirmed, and this will be repeated: ${error.message}`,
        );
        beginBreak();
      });
    }
  };
  const isCoAuthor = (): boolean => {
    const authors = listAuthors(room, scope);
    return authors.length > 1 && authors.includes(room.self) && !room.document?.ended;
  };
  const requestCheck = checkOnChange(room, isCoAuthor, check, checkEveryMs);
  onVisibility(beginBreak);
}

function listAuthors({ document, roomVersion }: Room, scope: Scope): readonly NodeId[] {
  return (scope === 'group' ? document?.group?.members : listSigners(roomVersion)) ?? [];
}

/** Returns whether a possible witness responds. */
function hasCompany({ document, reachability }: Room, scope: Scope): boolean {
  return reachability.members.some(
    ({ nodeId, watch }) =>
      !watch &&
      reachability.responds(nodeId) &&
      (scope === 'group' ? document?.group?.members.includes(nodeId) : !findSpare(document, nodeId)),
  );
}

function isTurnToReaffirm(room: Room, scope: Scope, absent: readonly NodeId[]): boolean {
  const { reachability, roomVersion, admission } = room;
  // A tab that the server lists may be about to link, and to bring the version that its person is looking at.
  if (reachability.members.some(({ nodeId }) => absent.includes(nodeId))) return false;
  if (scope === 'group') return room.groupSync.actingMember === room.self;
  // The server may have reported a lock or a removal that this version lacks, and must not undo.
  return room.isActingHost && roomVersion !== null && haveSameRules(admission.policy, roomVersion.policy);
}
