import { canControl, isRunActive, supportsReconfiguration } from '../../cluster/cluster.js';
import type { Feature } from '../../screens/feature.js';
import { MembershipPanel, ProjectedMembership } from './MembershipPanel.js';
import { RejoinedVotersNotice } from './RejoinedVotersNotice.js';
import { membershipText } from './text.js';

/** Lets the host add and remove voters and transfer the leadership. */
export const membership: Feature = {
  slots: {
    aboveDiagram: () => <RejoinedVotersNotice />,
  },
  panels: [
    {
      name: 'membership',
      label: () => membershipText.value.button,
      isAvailable: ({ cluster }) =>
        supportsReconfiguration(cluster) && canControl(cluster) && isRunActive(cluster),
      Content: MembershipPanel,
      projection: {
        isAvailable: ({ cluster }) => supportsReconfiguration(cluster) && isRunActive(cluster),
        Content: ProjectedMembership,
      },
    },
  ],
};
