import { type NodeId, Throttle } from '@quorate/shared/core';
import { formsStudyGroup } from '../../api/seating.js';
import { maxRequestedRecords } from '../control-plane/messages.js';
import type { Room } from '../room.js';

/** Real ms between two checks, and until a request is repeated. */
const waitMs = { check: 250, repeat: 5_000 } as const;

/**
 * Asks every neighbour for the records that this tab lacks of its group's members and servers, so that it can name
 * them. An absent node cannot send its own record, and possibly only a teacher has seen it.
 */
export function requestMissingRecords(room: Room): void {
  const { scheduler } = room.page;
  /** The recent requests, each as `PEER NODE`. */
  const requested = new Set<string>();
  const check = (): void => {
    const missing = listMissing(room);
    for (const peer of room.reachability.peers) {
      const nodes = missing.filter((node) => !requested.has(`${peer} ${node}`));
      if (nodes.length === 0) continue;
      for (const node of nodes) requested.add(`${peer} ${node}`);
      room.requestRecords(peer, nodes);
      scheduler.after(waitMs.repeat, () => {
        for (const node of nodes) requested.delete(`${peer} ${node}`);
        checking.request();
      });
    }
  };
  const checking = new Throttle(check, () => waitMs.check, scheduler);
  const follow = (): void => {
    if (listMissing(room).length > 0) checking.request();
  };
  room.onChange(follow);
  follow();
}

function listMissing({ document, reachability, admission }: Room): NodeId[] {
  const work = document?.groupWork;
  // A study group's newcomer needs the members' names before it has a seat, because one may be its own.
  const group = document?.group ?? (formsStudyGroup(work) ? work?.groups[0] : undefined);
  if (document === null || group === undefined) return [];
  // A friend who has left is still a co-host, and appears in the list of members.
  const friends = formsStudyGroup(work) ? [document.host, ...admission.policy.coHostList.coHosts] : [];
  return [...new Set([...group.members, ...friends, ...(document.runs.at(-1)?.servers ?? [])])]
    .filter((node) => !reachability.isKnown(node) && !document.removed.includes(node))
    .slice(0, maxRequestedRecords);
}
