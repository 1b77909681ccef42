import { toleratesByzantine } from '../../../cluster/cluster.js';
import { needsHostOrCoHost, needsLeader } from '../preconditions.js';
import type { Scenario } from '../scenario.js';
import { submitPresetMessage } from '../submit.js';
import { text } from './text.js';

/**
 * Makes the primary equivocate without announcing it to the class. First ends any existing Byzantine
 * behaviour that this tab has permission to end.
 */
export const equivocationScenario: Scenario = {
  name: 'equivocation',
  label: () => text.value.label,
  isAvailable: ({ cluster }) => toleratesByzantine(cluster),
  disabledReason: (stores) => needsHostOrCoHost(stores) ?? needsLeader(stores),
  setUp: async (stage, stores) => {
    const active = stage.cluster.byzantineNodes.value.filter(
      ({ node, ended, canEnd }) => !ended && canEnd && !stage.excluded.includes(node),
    );
    for (const node of new Set(active.map((each) => each.node)))
      await stage.control(({ byzantine }, run) => byzantine.remove(node, undefined, run));
    const primary = await stage.untilLeader();
    await stage.control(({ byzantine }, run) => byzantine.add(primary, 'equivocating', { run }));
    submitPresetMessage(stores);
  },
};
