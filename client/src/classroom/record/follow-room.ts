import { computed } from '@preact/signals';
import type { GroupInfo, RoomInfo } from '../../api/types.js';
import type { RoomSignals } from '../../room/index.js';

/**
 * Calls `record` whenever the result of `select` changes. The room's state changes several times a second, and
 * storage is slow. Returns an unsubscribe function.
 */
export function followRoom<Selected>(
  { api, info, groups }: RoomSignals,
  select: (room: RoomInfo, groups: readonly GroupInfo[]) => Selected | null,
  record: (selected: Selected) => void,
): () => void {
  // The signals are updated separately, so their values could pair one assignment with another's reports.
  const selected = computed(() => info.value && groups.value && select(api.room(), api.groups.list()));
  return computed(() => JSON.stringify(selected.value)).subscribe(() => {
    const value = selected.peek();
    if (value !== null) record(value);
  });
}
