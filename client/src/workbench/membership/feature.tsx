import { canControl, supportsReconfiguration } from '../../cluster/cluster.js';
import type { Feature } from '../feature.js';
import { MembershipMenu } from './MembershipMenu.js';
import { RejoinedVotersNotice } from './RejoinedVotersNotice.js';

/** Lets the host add and remove voters and transfer the leadership. */
export const membership: Feature = {
  slots: {
    notices: () => <RejoinedVotersNotice />,
    nodeFaults: ({ cluster }, { member }) =>
      supportsReconfiguration(cluster) && canControl(cluster) && <MembershipMenu member={member} />,
  },
};
