import { maxRoomSizeForClientTraces } from '../../../api/limits.js';
import { getProtocolKind } from '../../../cluster/cluster.js';
import { chooseReceivers, crashMidBroadcast } from '../../../course/broadcast/mid-broadcast-crash.js';
import type { Stores } from '../../../stores/index.js';
import { getOwnNode, needsThreeNodes } from '../preconditions.js';
import type { Scenario } from '../scenario.js';
import { text } from './text.js';

export const midBroadcastCrashScenario: Scenario = {
  name: 'mid-broadcast-crash',
  label: () => text.value.label,
  title: () => text.value.title,
  isAvailable: ({ cluster }) => getProtocolKind(cluster) === 'broadcast',
  disabledReason: (stores) =>
    stores.commands.sendDisabledReason() ?? needsThreeNodes(stores) ?? needsTracedNeighbours(stores),
  setUp: async (stage, stores) => {
    const sender = getOwnNode(stores);
    await stage.resume();
    const receivers = await stage.until(() => chooseReceivers(stage, sender));
    await crashMidBroadcast(stage, { message: text.value.message, sender, receivers });
  },
};

/**
 * Returns why the scenario cannot start under gossip in a large room, or null. The script waits for deliveries at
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
