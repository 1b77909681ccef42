import type { NodeId } from '@quorate/protocols/core';
import type { Situation } from '@quorate/runtime/situation';
import { QuorateError } from '../../api/error.js';
import { assertNoGroupWork, mayStudentStartSituation } from '../state/index.js';
import { buildSituationRun, gatherPlayers, startGroupRun } from '../upkeep/index.js';
import { changeRoomDocument, promisify } from './async-commands.js';
import type { RoomWithDocument } from './preconditions.js';

/**
 * Replaces the run of a group's free cluster, or of the whole room, with one that starts from a situation. The run in
 * progress continues until all spares respond. Resolves to the id of the new run.
 */
export async function startSituation(
  { room, document }: RoomWithDocument,
  situation: Situation,
): Promise<string> {
  assertNoGroupWork(document);
  if (!room.isSigner && !mayStudentStartSituation(document, situation))
    throw new QuorateError('not-allowed', 'The host does not allow students to type their own text.');
  if (document.group !== undefined) {
    await promisify((done) => room.catchUp('group', done));
    await promisify((done) => startGroupRun(room, document, { situation }, done));
    return (room.document ?? document).runs.at(-1)?.id ?? '';
  }
  const players = await new Promise<NodeId[] | QuorateError>((resolve) =>
    gatherPlayers(room, situation.nodes, resolve),
  );
  if (players instanceof QuorateError) throw players;
  const run = buildSituationRun(room, room.document ?? document, situation, players);
  await changeRoomDocument(room, { kind: 'start', run, replaces: true });
  return run.id;
}
