import { getProtocolKind, toleratesByzantine } from '../../../cluster/cluster.js';
import { submitPresetMessages } from '../../../features/polls/close-poll.js';
import { getRunText } from '../../../screens/run-protocol.js';
import { getShownLeader, needsLeader, type Scenario } from '../scenario.js';

export const leaderCrashScenario: Scenario = {
  name: 'crash',
  isPrimary: true,
  button: (stores) =>
    getProtocolKind(stores.cluster) === 'broadcast'
      ? null
      : {
          label: getRunText(stores.cluster).wording.crashLeader,
          disabledReason: needsLeader(stores),
        },
  setUp: async (stage, stores) => {
    await stage.crash(getShownLeader(stores));
    // PBFT backups suspect the primary only while a request is pending, so submit one.
    if (toleratesByzantine(stores.cluster)) submitPresetMessages(stores, 1);
  },
  polls: ['next-leader'],
};
