import type { NodeId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import type { QuorateErrorCode } from '../../api/types.js';
import type { RunEntry } from '../document/document.js';
import type { Room } from '../room.js';
import { changeRoom } from './when-done.js';

/** Errors after which the voters are certainly unchanged. */
const unchangedCodes: ReadonlySet<QuorateErrorCode> = new Set([
  'not-caught-up',
  'change-in-progress',
  'bad-voters',
  'unsupported',
] as const);

/**
 * Keeps the room document's list of servers in step with a membership change. New voters get server rights before `changeVoters` runs,
 * and former voters lose theirs after it has committed. If the outcome is unknown, both keep them.
 */
export async function withServerRights(
  room: Room,
  run: RunEntry,
  voters: readonly NodeId[],
  changeVoters: () => Promise<void>,
): Promise<void> {
  const retire = async (nodes: NodeId[]): Promise<void> => {
    if (nodes.length > 0) await changeRoom(room, { kind: 'retireServers', run: run.id, nodes });
  };
  const active = run.servers.filter((id) => !run.retired.includes(id));
  const newcomers = voters.filter((id) => !active.includes(id));
  if (newcomers.length > 0) await changeRoom(room, { kind: 'addServers', run: run.id, servers: newcomers });
  try {
    await changeVoters();
  } catch (error) {
    if (error instanceof QuorateError && unchangedCodes.has(error.code)) await retire(newcomers);
    throw error;
  }
  await retire(active.filter((id) => !voters.includes(id)));
}
