import { computed, effect, untracked } from '@preact/signals';
import type { Stores } from './index.js';
import { getGroups, getOwnGroup, requireRoom } from './room.js';

type GroupStores = Stores<'room' | 'navigation' | 'selection' | 'commands'>;

/** Shows one group in the cluster view, or the overview of all groups if `run` is null. */
export function showGroup(stores: GroupStores, run: string | null): void {
  stores.navigation.chosenOverview.value = run === null;
  if (run !== null) selectGroup(stores, run);
  stores.navigation.show('cluster');
}

/** Keeps the displayed group consistent with the current screen. Returns a function that stops doing so. */
export function followGroups(stores: GroupStores): () => void {
  const { room, navigation } = stores;
  const hasGroups = computed(() => getGroups(room).length > 0);
  let hadGroups = false;
  return effect(() => {
    // Reset the choice when the groups stop, so that it does not apply to later groups.
    if (hadGroups && !hasGroups.value) navigation.chosenOverview.value = null;
    hadGroups = hasGroups.value;
    // The own-node view always shows this tab's group, whichever group was viewed last.
    const own = getOwnGroup(room);
    if (navigation.view.value === 'my-node' && own?.shown === false)
      untracked(() => selectGroup(stores, own.run));
  });
}

function selectGroup({ room, selection, commands }: GroupStores, run: string): void {
  selection.chosenNode.value = null;
  commands.act(async () => requireRoom(room).api.groups.show(run));
}
