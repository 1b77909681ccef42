import { getProtocolKind, toleratesByzantine } from '../../../cluster/cluster.js';
import { submitPresetMessage } from '../../../features/polls/close-poll.js';
import { getPollContext } from '../../../features/polls/poll-context.js';
import { suggestPolls } from '../../../features/polls/templates/index.js';
import { getRunProtocol, getRunProtocolText } from '../../../screens/run-protocol.js';
import type { Stores } from '../../../stores/index.js';
import { without } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import { getShownLeader, needsHostOrCoHost, needsLeader } from '../preconditions.js';
import type { Scenario } from '../scenario.js';

export const leaderCrashScenario: Scenario = {
  name: 'crash',
  label: ({ cluster }) => getRunProtocolText(cluster).wording.crashLeader,
  isAvailable: ({ cluster }) => getProtocolKind(cluster) !== 'broadcast',
  disabledReason: (stores) =>
    needsLeader(stores) ?? (submitsAtOtherNode(stores) ? needsHostOrCoHost(stores) : null),
  setUp: async (stage, stores) => {
    const leader = getShownLeader(stores);
    const { election } = getRunProtocol(stores.cluster);
    const hasSurvivor = without(stage.status.voters, leader).some((node) => stage.isUp(node));
    // The playground has no class to poll.
    if (stores.connection === null || election === undefined || !hasSurvivor)
      return crash(stage, stores, leader);
    const electionStart = await stage.hold(election.startsWith);
    await electionStart.releaseOnResume();
    await crash(stage, stores, leader);
    // The poll is offered once the leader's last heartbeat has arrived and has restarted the election timers.
    await stage.until(() => isPollOffered(stores) || electionStart.hasMatched() || stage.status.paused);
    await stage.pause('poll');
  },
  // The script itself pauses for the poll.
  polls: [],
};

async function crash(stage: Stage, stores: Stores, leader: string): Promise<void> {
  await stage.crash(leader);
  // PBFT backups suspect the primary only while a request is pending, so submit one.
  if (toleratesByzantine(stores.cluster)) submitPresetMessage(stores);
}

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

function isPollOffered(stores: Stores): boolean {
  return suggestPolls(getPollContext(stores)).some(({ topic }) => topic === 'next-leader');
}
