import { getProtocolKind } from '../../../cluster/cluster.js';
import { getPaxosNodeStates } from '../../../protocols/paxos/ballots.js';
import { getClusterMembers } from '../../../screens/members.js';
import { getOwnNode } from '../preconditions.js';
import type { Scenario } from '../scenario.js';
import { leaveQuorumWithOneAcceptance } from './script.js';
import { text } from './text.js';

/** A speed at which the class can follow both phases. */
const slowMotion = 1 / 20;

export const interruptedProposalScenario: Scenario = {
  name: 'interrupted-proposal',
  label: () => text.value.label,
  title: () => text.value.title,
  isAvailable: ({ cluster }) => getProtocolKind(cluster) === 'decision',
  disabledReason: (stores) => {
    const { cluster, roster, commands } = stores;
    const { voters } = cluster.status.value;
    const isFit =
      voters.length >= 5 && voters.length % 2 === 1 && voters.some((id) => id === roster.self?.id);
    const isBegun = getPaxosNodeStates(getClusterMembers(stores)).some(({ promised }) => promised > 0);
    const unfitReason = isFit ? null : text.value.needsFive;
    return commands.sendDisabledReason() ?? unfitReason ?? (isBegun ? text.value.alreadyProposed : null);
  },
  setUp: async (stage, stores) => {
    if (stage.status.pace > slowMotion) await stage.setSpeed(slowMotion);
    await leaveQuorumWithOneAcceptance(stage, getOwnNode(stores), text.value.value);
    await stage.pause('poll');
  },
  polls: ['which-value'],
};
