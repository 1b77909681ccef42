import type { NodeId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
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
