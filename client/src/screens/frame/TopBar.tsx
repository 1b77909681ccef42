import type { Cluster } from '../../cluster/cluster.js';
import {
  canControl,
  getProtocolKind,
  getRunId,
  isRunActive,
  needsQuorum,
  requireControl,
} from '../../cluster/cluster.js';
import { getEligibleVoterTabs } from '../../model/membership/tabs.js';
import { type Stores, useStores } from '../../stores/index.js';
import type { ViewName } from '../../stores/navigation.js';
import {
  canManageRoom,
  getAssignment,
  getCurrentGroup,
  getRoomInfo,
  getRoomLesson,
  isTeacher,
} from '../../stores/room.js';
import { useIsNarrow } from '../../ui/hooks/useIsNarrow.js';
import { PauseIcon, PlayIcon } from '../../ui/icons.js';
import { Menu } from '../../ui/Menu.js';
import { formatRoute } from '../../ui/platform/routes.js';
import { Tabs } from '../../ui/Tabs.js';
import { type Action, ActionButton } from '../actions/action.js';
import {
  switchLanguage,
  switchTheme,
  togglePause,
  toggleRoomCode,
  toggleShortcutHelp,
} from '../actions/page-actions.js';
import { runControlsText } from '../cluster/text.js';
import { Slot, useIsPageReplaced } from '../feature.js';
import { getInvitation } from '../lobby/invite/invite.js';
import { openMembersDialog } from '../lobby/members/MembersDialog.js';
import { lobbyText } from '../lobby/text.js';
import { RejectedUpdatesBadge } from '../notices/RejectedUpdates.js';
import { getRunProtocol, getRunProtocolText } from '../run-protocol.js';
import { ContentsLink, EditorLink } from './ContentsLink.js';
import { formatSpeed, SpeedSlider } from './SpeedSlider.js';
import { topBarText, viewsText } from './text.js';
import '../../ui/styles/chip.css';
import './bar.css';

/**
 * The bar at the top of every screen in a room and in the playground. It shows at most five controls on one
 * row, and puts the others in its menu.
 */
export function TopBar() {
  const stores = useStores();
  const { room, connection } = stores;
  const isNarrow = useIsNarrow();
  const hasTabs = !useIsPageReplaced();
  const hasRunControls = showsRunControls(stores);
  const hasSpeed = hasRunControls && !isNarrow;
  const views: readonly ViewName[] = getCurrentGroup(room) === null ? ['lobby', 'cluster'] : [];
  const isCrowded = hasRunControls || isNarrow;
  const otherPage = connection === null ? <ContentsLink /> : <ActionButton action={openProjector} />;
  return (
    <header class="bar top-bar">
      {!(isNarrow && hasTabs) && <span class="brand">Quorate</span>}
      {hasTabs && views.length > 1 && <ViewTabs views={views} />}
      {!isNarrow && <RunChip />}
      {isTeacher(room) && <RejectedUpdatesBadge />}
      <span class="space" />
      {!isNarrow && connection !== null && <span class="room-code mono">{getRoomInfo(room)?.code}</span>}
      {hasSpeed && <RunSpeed />}
      {hasRunControls && <PauseButton isIconOnly={isNarrow} />}
      {!isCrowded && otherPage}
      <Menu title="⋯" label={topBarText.value.menu}>
        {hasRunControls && isNarrow && <RunSpeed />}
        {isCrowded && otherPage}
        {connection === null && <EditorLink />}
        <ActionButton action={toggleRoomCode} />
        <ActionButton action={openMembersDialog} />
        <Slot name="menuItems" />
        {hasTabs && stores.navigation.view.value === 'lobby' && <Slot name="lobbyMenuItems" />}
        <hr />
        <ActionButton action={switchLanguage} />
        <ActionButton action={switchTheme} />
        {!isNarrow && <ActionButton action={toggleShortcutHelp} />}
      </Menu>
    </header>
  );
}

/** Opens the projector view in a new window, which can be moved to a second display. */
const openProjector: Action = {
  label: () => `${runControlsText.value.projector} ↗`,
  title: () => runControlsText.value.projectorTitle,
  isAvailable: ({ room }) => canManageRoom(room),
  perform: ({ room, commands }) => {
    const page = window.open(formatRoute('watch', getInvitation(room)), 'quorate-projector');
    if (page === null) commands.actionError.value = lobbyText.peek().blocked;
  },
};

function RunChip() {
  const { cluster, roster } = useStores();
  if (!isRunActive(cluster) || cluster.status.value.protocol === null) return null;
  const { voters, speed } = cluster.status.value;
  const others = getEligibleVoterTabs(roster.tabs).filter((tab) => !voters.includes(tab.id)).length;
  const hasClients = others > 0 && needsQuorum(cluster);
  return (
    <span class="chip run">
      <strong>{getRunProtocolText(cluster).name}</strong>

      <RunSummary
        parts={[
          describeRunSize(cluster, others),
          hasClients && runControlsText.value.clients(others),
          !canControl(cluster) && formatSpeed(speed),
        ]}
      />
    </span>
  );
}

/**
 * Returns a label with the number of voters. For a broadcast protocol, it gives the number of all nodes,
 * including non-voters.
 */
function describeRunSize(cluster: Cluster, nonVoters: number): string {
  const { voters, options } = cluster.status.value;
  const text = runControlsText.value;
  if (getProtocolKind(cluster) === 'broadcast') return text.nodes(voters.length + nonVoters);
  return getRunProtocol(cluster).describeRoles?.(voters, options) ?? text.voters(voters.length);
}

function RunSummary({ parts }: { readonly parts: readonly (string | false)[] }) {
  return parts
    .filter((part) => part !== false)
    .map((part, i) => <span key={part}>{` ${i === 0 ? '' : '· '}${part}`}</span>);
}

function ViewTabs({ views }: { readonly views: readonly ViewName[] }) {
  const { room, navigation } = useStores();
  const text = viewsText.value;
  return (
    <Tabs
      label={text.label}
      of={views.map((view) => [view, view === 'lobby' && room === null ? text.setup : text[view]])}
      shown={navigation.view.value}
      show={(view) => navigation.show(view)}
      arePages
    />
  );
}

/** Returns whether this tab can pause the displayed run and change its speed. */
function showsRunControls({ cluster, room }: Stores): boolean {
  // Lessons and labs pause and resume the run themselves.
  const isScripted =
    getRoomLesson(room) !== null || (getAssignment(room)?.activity.kind ?? 'protocol') !== 'protocol';
  return isRunActive(cluster) && canControl(cluster) && !isScripted;
}

function RunSpeed() {
  const { cluster, commands } = useStores();
  return (
    <SpeedSlider
      speed={cluster.status.value.speed}
      set={(speed) => commands.act(() => requireControl(cluster).speed.set(speed, getRunId(cluster)))}
    />
  );
}

function PauseButton({ isIconOnly }: { readonly isIconOnly: boolean }) {
  const stores = useStores();
  return (
    <ActionButton action={togglePause}>
      {stores.cluster.status.value.paused ? <PlayIcon /> : <PauseIcon />}
      <span class={isIconOnly ? 'visually-hidden' : undefined}>{togglePause.label(stores)}</span>
      <kbd>{runControlsText.value.space}</kbd>
    </ActionButton>
  );
}
