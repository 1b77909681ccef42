import { canControl, supportsReconfiguration } from '../../cluster/cluster.js';
import { ActionButton } from '../actions/action.js';
import type { Feature } from '../feature.js';
import { showsTable } from '../stores/room.js';
import { transferLeadership } from './actions.js';
import { describeStartingProtocol, listMembershipCauses } from './causes.js';
import { ContinueWithoutItem, MembershipMenu } from './MembershipMenu.js';
import { RejoinedVotersNotice } from './RejoinedVotersNotice.js';

/** Lets the host change the voters and the leader. At a table, the voters change by themselves, and it narrates that. */
export const membership: Feature = {
  slots: {
    notices: () => <RejoinedVotersNotice />,
    nodeActions: ({ room }, { member }) => showsTable(room) && <ContinueWithoutItem member={member} />,
    nodeFaults: ({ cluster, room, roster }, { member }) => {
      if (!supportsReconfiguration(cluster) || !canControl(cluster)) return false;
      if (!showsTable(room)) return <MembershipMenu member={member} />;
      return roster.isUp(member.id) && <ActionButton action={transferLeadership(member)} />;
    },
  },
  causes: listMembershipCauses,
  headline: describeStartingProtocol,
};
