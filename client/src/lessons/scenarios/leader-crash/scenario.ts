import { getProtocolKind, toleratesByzantine } from '../../../cluster/cluster.js';
import { submitPresetMessages } from '../../../features/polls/close-poll.js';
import { getRunText } from '../../../screens/run-protocol.js';
import { getShownLeader, needsLeader, type Scenario } from '../scenario.js';

export const leaderCrashScenario: Scenario = {
  name: 'crash',
  isPrimary: true,
  label: ({ cluster }) => getRunText(cluster).wording.crashLeader,
  isAvailable: ({ cluster }) => getProtocolKind(cluster) !== 'broadcast',
  disabledReason: needsLeader,
  setUp: async (stage, stores) => {
    await stage.crash(getShownLeader(stores));
    // PBFT backups suspect the primary only while a request is pending, so submit one.
    if (toleratesByzantine(stores.cluster)) submitPresetMessages(stores, 1);
  },
  polls: ['next-leader'],
};
