import { Notice } from '../../ui/Notice.js';
import type { Feature } from '../../workbench/feature.js';
import { type Stores, useStores } from '../../workbench/stores/index.js';
import { getCurrentGroup } from '../../workbench/stores/room.js';
import { openSpareInTab } from './actions.js';
import { sparesText } from './text.js';

/** Moves spare nodes to tabs of their own. */
export const spares: Feature = {
  openInTab: (stores, { tab }) => (isAlone(stores) ? openSpareInTab(tab) : undefined),
  slots: {
    notices: () => <UnusedSpareNotice />,
  },
};

/** Returns whether no friend has joined this visitor's cluster. */
function isAlone({ room }: Stores): boolean {
  return getCurrentGroup(room)?.members.length === 1;
}

function UnusedSpareNotice() {
  const { roster, cluster } = useStores();
  if (roster.self?.holder === undefined || cluster.status.value.isMember) return null;
  return (
    <Notice>
      <p>{sparesText.value.unused}</p>
    </Notice>
  );
}
