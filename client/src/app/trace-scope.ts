import { computed, effect } from '@preact/signals';
import type { TraceScope } from '../api/types.js';
import { getProtocolKind } from '../cluster/cluster.js';
import type { Stores } from '../stores/index.js';
import { showsLessonOrLab } from '../stores/room.js';

type ScopeStores = Stores<'cluster' | 'room' | 'navigation' | 'timeline'>;

/** Subscribes this tab only to the traces that its screen needs. Returns a function that stops doing so. */
export function followTraceScope(stores: ScopeStores): () => void {
  const scope = computed(() => getNeededScope(stores));
  return effect(() => stores.room?.setTraceScope(scope.value));
}

function getNeededScope({ cluster, room, navigation, timeline }: ScopeStores): TraceScope {
  if (showsLessonOrLab(room)) return 'run';
  switch (navigation.view.value) {
    case 'lobby':
      return 'nothing';
    case 'cluster':
      return 'run';
    case 'my-node':
      // A broadcast protocol shows all nodes' deliveries here too.
      return getProtocolKind(cluster) === 'broadcast' || timeline.hasJoinedLate ? 'run' : 'own';
  }
}
