import { majority, type NodeId } from '@quorate/protocols/core';
import { QuorateError } from '../../api/error.js';
import { requestErrorMessages } from '../../api/request-errors.js';
import type { QuorateErrorCode } from '../../api/types.js';
import type { RunEntry } from '../document/document.js';
import type { Room } from '../room.js';
import { changeRoomDocument } from './async-commands.js';

/** The error codes after which a failed membership change has certainly left the set of voters unchanged. */
const unchangedCodes: ReadonlySet<QuorateErrorCode> = new Set([
  'not-caught-up',
  'change-in-progress',
  'bad-voters',
  'unsupported',
] as const);
/** How long a reloading tab may take to come back, in real ms. */
const reloadGraceMs = 10_000;
/**
 * How long to wait for a cluster to elect a leader, in real ms. It is the same as the timeout of a client
 * request.
 */
const leaderTimeoutMs = 60_000;

/**
 * Runs a membership change (`changeVoters`) and keeps the room's list of permitted servers in step with it.
 * New voters are added to the list first. Former voters are removed from it after the change commits. If the
 * outcome is unknown, nobody is removed.
 */
export async function changeVotersAndUpdateServers(
  room: Room,
  run: RunEntry,
  voters: readonly NodeId[],
  changeVoters: () => Promise<void>,
): Promise<void> {
  const retire = async (nodes: NodeId[]): Promise<void> => {
    if (nodes.length > 0) await changeRoomDocument(room, { kind: 'retireServers', run: run.id, nodes });
  };
  const active = run.servers.filter((id) => !run.retired.includes(id));
  const newcomers = voters.filter((id) => !active.includes(id));
  if (newcomers.length > 0)
    await changeRoomDocument(room, { kind: 'addServers', run: run.id, servers: newcomers });
  try {
    await changeVoters();
  } catch (error) {
    if (error instanceof QuorateError && unchangedCodes.has(error.code)) await retire(newcomers);
    throw error;
  }
  await retire(active.filter((id) => !voters.includes(id)));
}

/**
 * Calls `onStalled` if a membership change cannot complete, because a new voter or a majority of voters has
 * left. The protocol's own timeout would take too long when the cluster runs in slow motion. Returns a
 * function that stops watching.
 */
export function onReconfigurationStalled(
  room: Room,
  voters: readonly NodeId[],
  newcomers: readonly NodeId[],
  onStalled: () => void,
): () => void {
  let cancel: (() => void) | null = null;
  const check = (): void => {
    const up = voters.filter((node) => room.isUp(node));
    const isStalled = up.length < majority(voters.length) || newcomers.some((node) => !up.includes(node));
    if (isStalled) cancel ??= room.page.scheduler.after(reloadGraceMs, onStalled);
    else {
      cancel?.();
      cancel = null;
    }
  };
  check();
  const stopListening = room.onChange(check);
  return () => {
    stopListening();
    cancel?.();
  };
}

/**
 * Resolves to the leader of a cluster, waiting for an election if necessary. A tab outside the cluster uses
 * it to find where to send a membership change or leadership transfer.
 */
export function waitForLeader(room: Room, run: RunEntry, leader: () => NodeId | null): Promise<NodeId> {
  return new Promise((resolve, reject) => {
    if (!run.servers.some((node) => room.isUp(node)))
      return reject(new QuorateError('unreachable', 'No member of that group is present.'));
    const found = leader();
    if (found !== null) return resolve(found);
    const stopListening = room.trace.summaries.on(() => {
      const elected = leader();
      if (elected === null) return;
      stopListening();
      stopWaiting();
      resolve(elected);
    });
    const stopWaiting = room.page.scheduler.after(leaderTimeoutMs, () => {
      stopListening();
      reject(new QuorateError('timeout', requestErrorMessages.timeout));
    });
  });
}
