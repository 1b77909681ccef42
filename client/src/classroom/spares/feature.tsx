import type { Member } from '../../cluster/state/membership/member.js';
import { useIsLarge } from '../../ui/hooks/media-queries.js';
import { Menu } from '../../ui/Menu.js';
import { Notice } from '../../ui/Notice.js';
import { ActionButton, isActionAvailable } from '../../workbench/actions/action.js';
import type { Feature } from '../../workbench/feature.js';
import { getClusterMembers } from '../../workbench/members.js';
import { type Stores, useStores } from '../../workbench/stores/index.js';
import { getCurrentGroup } from '../../workbench/stores/room.js';
import { openSpareInTab } from './actions.js';
import { sparesText } from './text.js';

/** Moves spare nodes to tabs of their own. */
export const spares: Feature = {
  slots: {
    nodeActions: (stores, { member }) =>
      isAlone(stores) && <ActionButton action={openSpareInTab(member.tab)} />,
    runButtons: (stores) => {
      if (!isAlone(stores)) return false;
      const movable = getClusterMembers(stores).filter((member) =>
        isActionAvailable(openSpareInTab(member.tab), stores),
      );
      return movable.length > 0 && <MoveMenu spares={movable} />;
    },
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

function MoveMenu({ spares }: { readonly spares: readonly Member[] }) {
  const text = sparesText.value;
  // A phone's bar has no space for it, and each spare's own menu has the same action.
  if (!useIsLarge()) return null;
  return (
    <Menu title={text.title}>
      <p>{text.intro}</p>
      {spares.map((spare) => (
        <ActionButton key={spare.id} action={openSpareInTab(spare.tab)}>
          {text.moveNamed(spare.name)}
        </ActionButton>
      ))}
    </Menu>
  );
}
