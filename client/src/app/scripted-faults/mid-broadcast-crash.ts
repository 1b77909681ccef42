import { maxRoomSizeForClientTraces } from '../../api/limits.js';
import { canControl, getProtocolKind } from '../../cluster/cluster.js';
import { chooseReceivers, crashMidBroadcast } from '../../course/broadcast/mid-broadcast-crash.js';
import type { Action } from '../../workbench/actions/action.js';
import type { Stores } from '../../workbench/stores/index.js';
import { canActAsAnyNode } from '../../workbench/stores/room.js';
import { runScript } from './run-script.js';
import { text } from './text.js';

/** Makes a node broadcast a message, and crashes it when only some of the others have received it. */
export function crashWhileBroadcasting(sender: string): Action {
  return {
    label: () => text.value.label,
    title: () => text.value.title,
    isAvailable: ({ cluster, room, roster }) =>
      getProtocolKind(cluster) === 'broadcast' &&
      canControl(cluster) &&
      (canActAsAnyNode(room) || sender === roster.self?.id) &&
      roster.isUp(sender) &&
      roster.nodes.value.filter((node) => roster.isUp(node)).length >= 3,
    disabledReason: needsTracedNeighbours,
    perform: (stores) =>
      runScript(stores, async (stage) => {
        await stage.resume();
        const receivers = await stage.until(() => chooseReceivers(stage, sender));
        await crashMidBroadcast(stage, { message: text.value.message, sender, receivers });
      }),
  };
}

/**
 * Returns why the script cannot start under gossip in a large room, or null. It waits for deliveries at
 * the sender's neighbours, but such a room shares only the voters' traces.
 */
function needsTracedNeighbours({ cluster, room, roster }: Stores): string | null {
  const isLarge =
    room !== null &&
    roster.tabs.filter(({ presence }) => presence === 'here').length > maxRoomSizeForClientTraces;
  return isLarge && cluster.status.value.protocol === 'gossip'
    ? text.value.tooManyTabs(maxRoomSizeForClientTraces)
    : null;
}
