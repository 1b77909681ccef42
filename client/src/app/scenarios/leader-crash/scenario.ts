import { getProtocolKind, toleratesByzantine } from '../../../cluster/cluster.js';
import { getRunProtocolText } from '../../../screens/run-protocol.js';
import type { Stores } from '../../../stores/index.js';
import { getShownLeader, needsHostOrCoHost, needsLeader } from '../preconditions.js';
import type { Scenario } from '../scenario.js';
import { submitPresetMessage } from '../submit.js';

export const leaderCrashScenario: Scenario = {
  name: 'crash',
  label: ({ cluster }) => getRunProtocolText(cluster).wording.crashLeader,
  isAvailable: ({ cluster }) => getProtocolKind(cluster) !== 'broadcast',
  disabledReason: (stores) =>
    needsLeader(stores) ?? (submitsAtOtherNode(stores) ? needsHostOrCoHost(stores) : null),
  setUp: async (stage, stores) => {
    // To the other nodes, a leader whose links have been cut is as good as crashed.
    if (stage.excluded.length === 0) {
      const leader = getShownLeader(stores);
      await stage.crash(leader);
      if (stores.room !== null) await stage.untilEach([leader], (node) => !stores.roster.isUp(node));
    }
    // PBFT backups suspect the primary only while a request is pending, so submit one.
    if (toleratesByzantine(stores.cluster)) submitPresetMessage(stores);
  },
};

/**
 * Returns whether the scenario must submit a request through another tab's node. PBFT needs a request to
 * detect the crash, and this tab cannot submit one if its node is the primary or cannot send commands.
 */
function submitsAtOtherNode(stores: Stores): boolean {
  const { cluster, commands, roster } = stores;
  const isOwnNodeUnable =
    commands.sendDisabledReason() !== null || roster.self?.id === getShownLeader(stores);
  return toleratesByzantine(cluster) && isOwnNodeUnable;
}
