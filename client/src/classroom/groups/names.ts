import type { RoomSignals } from '../../room/index.js';
import { getTabs } from '../../workbench/stores/room.js';

/** Returns the name of a tab in any group, or undefined if `id` is not a tab's id. */
export function findTabName(room: RoomSignals | null, id: string): string | undefined {
  return getTabs(room).find((tab) => tab.id === id)?.name;
}

/** Returns a placeholder until the member's record has arrived. */
export function getMemberName(room: RoomSignals | null, id: string): string {
  return findTabName(room, id) ?? '…';
}

export function formatMemberNames(room: RoomSignals | null, members: readonly string[]): string {
  return members.map((id) => getMemberName(room, id)).join(', ');
}
