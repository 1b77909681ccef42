import { canControl, isRunActive, supportsReconfiguration } from '../../cluster/cluster.js';
import type { Feature } from '../../screens/feature.js';
import { runStrings } from '../../strings/index.js';
import { MembershipPanel } from './MembershipPanel.js';

/** Lets the host add and remove voters and transfer the leadership. */
export const membership: Feature = {
  sidePanels: [
    {
      name: 'membership',
      label: () => runStrings.value.membership.button,
      isAvailable: ({ cluster }) =>
        supportsReconfiguration(cluster) && canControl(cluster) && isRunActive(cluster),
      Content: MembershipPanel,
    },
  ],
};
