import { without } from '../../../activities/stage/nodes.js';
import { getProtocolKind } from '../../../cluster/cluster.js';
import { createPartitionFaults } from '../../../model/faults/partition-faults.js';
import { getRunProtocolText } from '../../../screens/run-protocol.js';
import { getShownLeader, needsLeader, needsThreeNodes } from '../preconditions.js';
import type { Scenario } from '../scenario.js';

/**
 * Creates a scenario that partitions the leader and some followers from the rest. The run is paused first, so
 * that both sides can submit a command before the majority elects a new leader.
 */
function createLeaderPartition(
  name: string,
  label: Scenario['label'],
  countFollowers: (nodes: number) => number,
): Scenario {
  return {
    name,
    label,
    isAvailable: ({ cluster }) => getProtocolKind(cluster) !== 'broadcast',
    disabledReason: (stores) => needsLeader(stores) ?? needsThreeNodes(stores),
    setUp: async (stage, stores) => {
      const leader = getShownLeader(stores);
      const nodes = stores.roster.nodes.value;
      const minority = [leader, ...without(nodes, leader).slice(0, countFollowers(nodes.length))];
      // Each version of the room's settings includes the previous one, so no node is partitioned while running.
      // A user's program may not accept commands.
      if (getProtocolKind(stores.cluster) !== 'custom')
        await stage.control((control, run) => control.pause(run, 'commands'));
      await stage.setFaults(
        createPartitionFaults(minority, without(nodes, ...minority), stores.roster.clients),
      );
    },
  };
}

export const leaderPartitionScenarios: readonly Scenario[] = [
  // The largest minority has floor((n - 1) / 2) nodes, including the leader.
  createLeaderPartition(
    'minority',
    ({ cluster }) => getRunProtocolText(cluster).wording.partitionMinority,
    (nodes) => Math.ceil(nodes / 2) - 2,
  ),
  createLeaderPartition(
    'isolation',
    ({ cluster }) => getRunProtocolText(cluster).wording.isolateLeader,
    () => 0,
  ),
];
