import { canControl } from '../../cluster/cluster.js';
import type { Feature } from '../../screens/feature.js';
import { DelayNotice } from './DelayNotice.js';
import { manualPlayPanel } from './manual-play/ManualPlayPanel.js';
import { ScenarioButtons } from './ScenarioButtons.js';
import { scenarioDelay } from './scenario.js';

/** Buttons that each set up one situation, such as a partitioned leader. */
export const scenarios: Feature = {
  panels: [manualPlayPanel],
  slots: {
    aboveDiagram: () => scenarioDelay.value !== null && <DelayNotice />,
    clusterButtons: ({ cluster, viewStore }) => {
      // In the playground's past, the button that starts a branch takes their place.
      const canBranch = cluster.rewind !== null && viewStore.past.shown.value !== null;
      return canControl(cluster) && !canBranch && <ScenarioButtons />;
    },
  },
};
