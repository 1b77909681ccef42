import { isTabResponding } from '../../api/availability.js';
import type { Member } from '../../cluster/state/membership/member.js';
import { spareNames } from '../../room/index.js';
import { useIsLarge } from '../../ui/hooks/useIsNarrow.js';
import { useSustainedCondition } from '../../ui/hooks/useSustained.js';
import { Menu, Submenu } from '../../ui/Menu.js';
import { Notice } from '../../ui/Notice.js';
import { formatRoute } from '../../ui/platform/routes.js';
import { type Action, ActionButton, isActionAvailable } from '../../workbench/actions/action.js';
import { switchProtocol } from '../../workbench/actions/switch-protocol.js';
import type { Feature } from '../../workbench/feature.js';
import { getClusterMembers } from '../../workbench/members.js';
import { useStores } from '../../workbench/stores/index.js';
import { getCurrentGroup, showsLessonOrLab } from '../../workbench/stores/room.js';
import { getInvitation } from '../lobby/invite/invite.js';
import { sparesText } from './text.js';

/** Moves spare nodes to tabs of their own, and offers a new run to people who arrive late. */
export const spares: Feature = {
  slots: {
    nodeActions: (_, { member }) => <ActionButton action={moveToTab(member)} />,
    runButtons: (stores) => {
      const movable = getClusterMembers(stores).filter((member) =>
        isActionAvailable(moveToTab(member), stores),
      );
      return movable.length > 0 && <MoveMenu spares={movable} />;
    },
    belowTopBar: ({ roster: { self }, cluster }) =>
      self?.holder !== undefined && (
        <p class="prompt" role="status">
          {cluster.status.value.isMember ? sparesText.value.ownTab(self.name) : sparesText.value.unused}
        </p>
      ),
    notices: ({ room }) =>
      getCurrentGroup(room)?.own === true && !showsLessonOrLab(room) && <NewcomerNotice />,
  },
};

/** The new tab takes over the node with its key and its disk, so the others see a restart. */
function moveToTab({ tab }: Member): Action {
  return {
    label: () => sparesText.value.move,
    isAvailable: ({ roster }) =>
      tab?.holder !== undefined && tab.holder === roster.self?.id && !(tab.hasOwnTab && isTabResponding(tab)),
    perform: ({ room }) => {
      // The displayed name has a suffix if a person has the same one.
      const name = spareNames.find((each) => tab?.name.startsWith(each)) ?? '';
      const url = formatRoute('join', { ...getInvitation(room), name, holder: tab?.holder ?? null });
      // Without an opener, the tab gets a process of its own.
      window.open(url, '_blank', 'noopener');
    },
  };
}

function MoveMenu({ spares }: { readonly spares: readonly Member[] }) {
  const text = sparesText.value;
  const Container = useIsLarge() ? Menu : Submenu;
  return (
    <Container title={text.title}>
      <p>{text.intro}</p>
      {spares.map((spare) => (
        <ActionButton key={spare.id} action={moveToTab(spare)}>
          {text.moveNamed(spare.name)}
        </ActionButton>
      ))}
    </Container>
  );
}

/** Time in which a run that nobody has used is replaced automatically. */
const automaticStartMs = 3_000;

function NewcomerNotice() {
  const { cluster, roster } = useStores();
  const { protocol, voters, incoming, learners } = cluster.status.value;
  const servers = [...voters, ...incoming, ...learners];
  const newcomers = roster.tabs.filter(
    (tab) => !tab.holder && isTabResponding(tab) && !servers.includes(tab.id),
  );
  const isDue = useSustainedCondition(protocol !== null && newcomers.length > 0, automaticStartMs);
  // A student who has returned without their disk gets another notice.
  const hasReturned = voters.some((id) => roster.tab(id)?.replacedBy === roster.self?.id);
  if (!isDue || protocol === null || hasReturned) return null;
  const text = sparesText.value;
  const names = newcomers.map(({ name }) => name).join(', ');
  return (
    <Notice key={names}>
      <p>{text.newcomers(names)}</p>
      <ActionButton action={{ ...switchProtocol(protocol), label: () => text.newRun, kind: () => 'main' }} />
    </Notice>
  );
}
