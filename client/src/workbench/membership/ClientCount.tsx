import { getProtocolKind } from '../../cluster/cluster.js';
import { useStores } from '../stores/index.js';
import { getCurrentGroup } from '../stores/room.js';
import { membershipText } from './text.js';

/** Counts the tabs without a vote in a class that shares one cluster. The picture draws only the viewer's own. */
export function ClientCount() {
  const { cluster, room, roster } = useStores();
  const { length } = roster.clients;
  if (room === null || getCurrentGroup(room) !== null || getProtocolKind(cluster) !== 'log' || length === 0)
    return null;
  return <p class="muted">{membershipText.value.clients(length)}</p>;
}
