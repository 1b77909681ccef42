import type { Feature } from '../../screens/feature.js';
import { runStrings } from '../../strings/index.js';
import { LeasesPanel } from './LeasesPanel.js';

/** Charts each node's lease over time. */
export const leases: Feature = {
  sidePanels: [
    {
      name: 'leases',
      label: () => runStrings.value.leases.button,
      isAvailable: ({ viewStore }) =>
        [...viewStore.panels.value.nodes.values()].some(
          ({ observation }) => observation?.lease !== undefined,
        ),
      Content: () => <LeasesPanel />,
    },
  ],
};
