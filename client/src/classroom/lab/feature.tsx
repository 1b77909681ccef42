import { toggleProjector, toggleRoomCode } from '../../workbench/actions/page-actions.js';
import type { Feature } from '../../workbench/feature.js';
import { getCurrentGroup, getGroupLabId } from '../../workbench/stores/room.js';
import { GroupLab } from './GroupLab.js';
import { InterventionNotice } from './InterventionNotice.js';

/** Shows the lab that a group has been assigned. */
export const groupLabs: Feature = {
  slots: {
    page: ({ room }) => getGroupLabId(room) !== null && <GroupLab />,
    notices: ({ room }) =>
      getGroupLabId(room) !== null && <InterventionNotice key={getCurrentGroup(room)?.number} />,
  },
  // The usual shortcuts, such as the one that heals the network, would interfere with the round.
  replacementActions: ({ room }) => (getGroupLabId(room) === null ? null : [toggleProjector, toggleRoomCode]),
};
