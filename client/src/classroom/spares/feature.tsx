import { useRef } from 'preact/hooks';
import { isTabResponding } from '../../api/availability.js';
import type { Member } from '../../cluster/state/membership/member.js';
import { spareNames } from '../../room/index.js';
import { useIsLarge } from '../../ui/hooks/media-queries.js';
import { useSustainedCondition } from '../../ui/hooks/timers.js';
import { Menu } from '../../ui/Menu.js';
import { Notice } from '../../ui/Notice.js';
import { isMobileDevice } from '../../ui/platform/device.js';
import { formatRoute } from '../../ui/platform/routes.js';
import { type Action, ActionButton, isActionAvailable } from '../../workbench/actions/action.js';
import type { Feature } from '../../workbench/feature.js';
import { getClusterMembers } from '../../workbench/members.js';
import { continueWithout } from '../../workbench/membership/actions.js';
import { membershipText } from '../../workbench/membership/text.js';
import { type Stores, useStores } from '../../workbench/stores/index.js';
import { getCurrentGroup, showsLessonOrLab } from '../../workbench/stores/room.js';
import { getInvitation } from '../lobby/invite/invite.js';
import { sparesText } from './text.js';

/** Moves spare nodes to tabs of their own. */
export const spares: Feature = {
  slots: {
    nodeActions: (stores, { member }) => isAlone(stores) && <ActionButton action={moveToTab(member)} />,
    runButtons: (stores) => {
      if (!isAlone(stores)) return false;
      const movable = getClusterMembers(stores).filter((member) =>
        isActionAvailable(moveToTab(member), stores),
      );
      return movable.length > 0 && <MoveMenu spares={movable} />;
    },
    notices: ({ room }) => (
      <>
        <OwnTabNotice />
        {getCurrentGroup(room) !== null && !showsLessonOrLab(room) && (
          <>
            <AbsentHolderNotice />
            <NextStepHint />
          </>
        )}
      </>
    ),
  },
};

/** Returns whether no friend has joined this visitor's cluster. */
function isAlone({ room }: Stores): boolean {
  return getCurrentGroup(room)?.members.length === 1;
}

function OwnTabNotice() {
  const { roster, cluster } = useStores();
  if (roster.self?.holder === undefined) return null;
  const text = sparesText.value;
  const { isMember } = cluster.status.value;
  return (
    <Notice key={isMember} kind="hint">
      <p>{isMember ? text.ownTab(roster.self.name) : text.unused}</p>
    </Notice>
  );
}

/** The new tab takes over the node with its key and its disk, so the others see a restart. A phone would suspend this tab. */
function moveToTab({ tab }: Member): Action {
  return {
    label: () => sparesText.value.move,
    isAvailable: ({ roster }) =>
      !isMobileDevice() &&
      tab?.holder !== undefined &&
      tab.holder === roster.self?.id &&
      !(tab.hasOwnTab && isTabResponding(tab)),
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
  // A phone's bar has no space for it, and each spare's own menu has the same action.
  if (!useIsLarge()) return null;
  return (
    <Menu title={text.title}>
      <p>{text.intro}</p>
      {spares.map((spare) => (
        <ActionButton key={spare.id} action={moveToTab(spare)}>
          {text.moveNamed(spare.name)}
        </ActionButton>
      ))}
    </Menu>
  );
}

/** Time to read the narration before a notice appears. */
const noticeDelayMs = 3_000;

/** Explains why several nodes went down at once. A spare's own tab can reopen its holder's, which is in this browser. */
function AbsentHolderNotice() {
  const { cluster, room, roster } = useStores();
  const { protocol, voters } = cluster.status.value;
  const lost = roster.tabs.filter(
    (tab) => tab.holder && !tab.hasOwnTab && voters.includes(tab.id) && !isTabResponding(tab),
  );
  const holder = roster.tab(lost[0]?.holder ?? '');
  const isDue = useSustainedCondition(Boolean(holder && !isTabResponding(holder)), noticeDelayMs);
  if (!isDue || !holder || holder.replacedBy || protocol === null) return null;
  const text = sparesText.value;
  const reopen: Action = {
    label: () => text.reopen(holder.name),
    perform: async ({ connection }) => {
      // The holder may have been renamed since its identity was stored.
      const stored = (await connection?.storedIdentities())?.find(({ nodeId }) => nodeId === holder.id);
      window.open(
        formatRoute('join', { ...getInvitation(room), name: stored?.name ?? holder.name }),
        '_blank',
        'noopener',
      );
    },
  };
  return (
    <Notice kind="request">
      <p>{text.lost(lost.map(({ name }) => name).join(', '), holder.name)}</p>
      <ActionButton
        action={
          roster.self?.holder
            ? reopen
            : { ...continueWithout(holder), label: () => membershipText.value.startWithout(holder.name) }
        }
      />
    </Notice>
  );
}

/** Leads a lone visitor from the first commit to a cluster of separate tabs or phones, unless they do something else. */
function NextStepHint() {
  const stores = useStores();
  const others = getClusterMembers(stores).filter(({ isSelf }) => !isSelf);
  const { committed, uncommitted } = stores.viewStore.now.value.narration;
  const unmoved = others.filter(({ tab }) => !tab?.hasOwnTab);
  // Moving restarts a node, which deposes a leader, so that comes last.
  const spare = unmoved.find(({ look }) => look !== 'leader') ?? unmoved[0];
  const isApt =
    isAlone(stores) &&
    stores.roster.self?.holder === undefined &&
    stores.navigation.overlay.value !== 'code' &&
    getClusterMembers(stores).every(({ look }) => look !== 'crashed') &&
    committed.size === 1 &&
    uncommitted.size === 0;
  return spare === undefined ? null : <TimedHint key={unmoved.length} spare={spare} isApt={isApt} />;
}

/** Suggests moving one spare or, on a phone, inviting friends, until `isApt` first ceases to hold. */
function TimedHint({ spare, isApt }: { readonly spare: Member; readonly isApt: boolean }) {
  const isDue = useSustainedCondition(isApt, noticeDelayMs) && isApt;
  const state = useRef<'waiting' | 'shown' | 'over'>('waiting');
  if (state.current === (isDue ? 'waiting' : 'shown')) state.current = isDue ? 'shown' : 'over';
  if (state.current !== 'shown') return null;
  if (isMobileDevice())
    return (
      <Notice kind="hint">
        <p>{sparesText.value.phoneHint}</p>
      </Notice>
    );
  return (
    <Notice kind="hint">
      <p>{sparesText.value.hint}</p>
      <ActionButton action={moveToTab(spare)}>{sparesText.value.moveNamed(spare.name)}</ActionButton>
    </Notice>
  );
}
