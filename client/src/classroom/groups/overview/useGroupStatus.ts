import type { GroupAssignment, GroupInfo } from '../../../api/types.js';
import { usePeriodicRerender } from '../../../ui/hooks/timers.js';
import { useStores } from '../../../workbench/stores/index.js';
import { getTabs } from '../../../workbench/stores/room.js';
import { isPublicScreen } from '../group-page.js';
import { getMemberName } from '../names.js';
import { describeGroup, type GroupStatus } from './group-status.js';

/** Returns a function that describes a group as this page sees it, and rerenders as time passes. */
export function useGroupStatus(assignment: GroupAssignment): (group: GroupInfo) => GroupStatus {
  const stores = useStores();
  const { room } = stores;
  usePeriodicRerender(500);
  return (group) =>
    describeGroup(assignment, group, room?.dateMs() ?? 0, {
      isPublic: isPublicScreen(stores),
      nameOf: (id) => getMemberName(room, id),
      isInRoom: (id) => getTabs(room).some((tab) => tab.id === id && tab.presence === 'here'),
    });
}
