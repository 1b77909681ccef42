import type { Stores } from './index.js';
import { requireRoom } from './room.js';

type GroupStores = Stores<'room' | 'navigation' | 'selection' | 'commands'>;

/** Shows one group in the cluster view, or the overview of all groups if `run` is null. */
export function showGroup(stores: GroupStores, run: string | null): void {
  stores.navigation.chosenOverview.value = run === null;
  if (run !== null) selectGroup(stores, run);
  stores.navigation.show('cluster');
}

/** Displays the run of one of the room's groups, without switching to another screen. */
export function selectGroup({ room, selection, commands }: GroupStores, run: string): void {
  selection.inspect(null);
  commands.act(async () => requireRoom(room).api.groups.show(run));
}
