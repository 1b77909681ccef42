import type { Feature } from '../../screens/feature.js';
import { ScenarioButtons } from './ScenarioButtons.js';
import { SecretFaultNote } from './SecretFaultNote.js';

/** Buttons that each set up one situation, such as a split vote. */
export const scenarios: Feature = {
  slots: {
    aboveDiagram: () => <SecretFaultNote />,
    clusterButtons: ({ cluster }) => cluster.control !== null && <ScenarioButtons />,
  },
};
