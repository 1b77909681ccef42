import type { QuorateApi } from '../../api/types.js';
import type { RoomSignals } from '../../room/index.js';
import { getAssignment, getRoomLesson } from '../../workbench/stores/room.js';

/** Returns whether the room has a lesson, group work or a run. A poll alone is not an activity. */
export function hasActivity(room: RoomSignals | null): boolean {
  return room !== null && (getRoomLesson(room) ?? getAssignment(room) ?? room.status.value.run) !== null;
}

/** Withdraws the room's poll, if any. It would otherwise cover the next activity. */
export async function withdrawPoll(api: QuorateApi): Promise<void> {
  if (api.room().poll !== null) await api.polls.withdraw();
}
