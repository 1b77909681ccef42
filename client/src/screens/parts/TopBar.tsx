import { canControl, getProtocolKind, getRunId, isRunActive, requireControl } from '../../cluster/cluster.js';
import { isPollFullScreen } from '../../features/polls/poll-state.js';
import { findVotersWithClosedTabs } from '../../model/membership/closed-voters.js';
import { getEligibleVoterTabs } from '../../model/membership/voters.js';
import {
  useCluster,
  useCommands,
  useConnection,
  useNavigation,
  useRoom,
  useRoster,
} from '../../stores/index.js';
import type { NavigationStore, ViewName } from '../../stores/navigation.js';
import { canManageRoom, getGroups, getRoomInfo } from '../../stores/room.js';
import { strings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { PauseIcon, PlayIcon } from '../../ui/icons.js';
import { Menu } from '../../ui/Menu.js';
import { Tabs } from '../../ui/Tabs.js';
import { languages, nextLanguage, setLanguage } from '../../ui/text/language.js';
import { setTheme, theme } from '../../ui/theme.js';
import { useTransientText } from '../../ui/useTransientText.js';
import { useInvite } from './invite.js';
import { protocolName } from './protocol-names.js';
import { RejectedUpdatesBadge } from './RejectedUpdatesBadge.js';
import { SpeedSlider } from './SpeedSlider.js';

/**
 * The bar at the top of every screen in a room, with the room code, the current run, the speed and the Pause
 * button.
 */
export function TopBar() {
  const room = useRoom();
  const connection = useConnection();
  const navigation = useNavigation();
  const text = strings.value;
  const info = getRoomInfo(room);
  return (
    <header class="bar">
      <span class="brand">Quorate</span>
      {info !== null && connection !== null && (
        <button
          type="button"
          class="chip mono"
          title={text.bar.code}
          onClick={() => {
            navigation.overlay.value = 'code';
          }}
        >
          {info.code}
        </button>
      )}
      <RunChip />
      <RejectedUpdatesBadge />
      {!isPollFullScreen({ room, navigation }) && <ViewTabs />}
      <span class="space" />
      {info !== null && <RunControls />}
      {canManageRoom(room) && connection !== null && <ProjectorButton />}
      <Menu title="⋯" label={text.bar.more}>
        <PreferenceButtons />
      </Menu>
    </header>
  );
}

/** A button that opens the projector view in a new window, which can be moved to a second display. */
function ProjectorButton() {
  const text = strings.value.bar;
  const { query } = useInvite();
  const [feedback, setFeedback] = useTransientText();
  return (
    <Button
      title={text.projectorTitle}
      onClick={() => {
        const page = window.open(`?${query}&watch=1`, 'quorate-projector');
        if (page === null) setFeedback(strings.peek().lobby.blocked);
      }}
    >
      {feedback ?? `${text.projector} ↗`}
    </Button>
  );
}

function RunChip() {
  const cluster = useCluster();
  const room = useRoom();
  const roster = useRoster();
  const navigation = useNavigation();
  const text = strings.value;
  const status = cluster.status.value;
  const groups = getGroups(room);
  if (!isRunActive(cluster) || status.protocol === null) return null;
  const voters = groups.length === 0 ? status.voters : groups.flatMap((group) => group.voters);
  const watching = getEligibleVoterTabs(roster.tabs).filter((tab) => !voters.includes(tab.id)).length;
  const isAll = groups.length > 0 && showsAllGroups(navigation);
  const shown = groups.find((group) => group.shown);
  // Under a broadcast protocol, every tab is a node and none votes.
  const isBroadcast = getProtocolKind(cluster) === 'broadcast';
  const size = isBroadcast
    ? text.bar.nodes(status.voters.length + (groups.length === 0 ? watching : 0))
    : text.bar.voters(status.voters.length);
  const what = [
    shown === undefined || isAll ? '' : text.groups.name(shown.number),
    isAll ? text.groups.count(groups.length) : size,
    watching === 0 || ((shown !== undefined || isBroadcast) && !isAll)
      ? ''
      : text.bar[isAll ? 'watching' : 'clients'](watching),
  ];
  return (
    <span class="chip run">
      <strong>{protocolName(status.protocol)}</strong>
      {what
        .filter((part) => part !== '')
        .map((part, i) => (
          <span key={part}>{` ${i === 0 ? '' : '· '}${part}`}</span>
        ))}
    </span>
  );
}

/**
 * Returns whether the screen shows all groups at once. A group is a subset of the room's tabs that runs its
 * own cluster.
 */
function showsAllGroups(navigation: NavigationStore): boolean {
  const view = navigation.view.value;
  return view === 'lobby' || (view === 'cluster' && navigation.isOverview.value);
}

function ViewTabs() {
  const navigation = useNavigation();
  const text = strings.value.views;
  const views: readonly ViewName[] = ['lobby', 'cluster', 'my-node'];
  return (
    <Tabs
      label={text.label}
      of={views.map((view) => [view, text[view]])}
      shown={navigation.view.value}
      show={(view) => navigation.show(view)}
      arePages
    />
  );
}

function RunControls() {
  const cluster = useCluster();
  const room = useRoom();
  const roster = useRoster();
  const commands = useCommands();
  const navigation = useNavigation();
  const text = strings.value.bar;
  const status = cluster.status.value;
  const hostOnly = commands.hostOnlyReason();
  const closed = findVotersWithClosedTabs(status, roster.tabs).map((tab) => tab.name);
  const openAgain = closed.length === 0 ? null : text.offlineHint(closed.join(', '));
  // These controls apply to one run, so hide them while all groups are shown.
  if (!isRunActive(cluster) || (getGroups(room).length > 0 && showsAllGroups(navigation))) return null;
  return (
    <div class={`controls ${canControl(cluster) ? '' : 'wide-only'}`}>
      <SpeedSlider
        pace={status.pace}
        disabledReason={hostOnly}
        set={(pace) => commands.act(() => requireControl(cluster).pace.set(pace, getRunId(cluster)))}
      />
      <Button disabledReason={hostOnly} onClick={() => commands.togglePause()}>
        {status.paused ? <PlayIcon /> : <PauseIcon />} {status.paused ? text.resume : text.pause}{' '}
        <kbd>{text.space}</kbd>
      </Button>
      <Button
        // Show this button even without faults. Otherwise its presence on a projector would reveal secret
        // Byzantine nodes.
        disabledReason={hostOnly}
        title={openAgain === null ? text.clearFaultsTitle : `${text.clearFaultsTitle}. ${openAgain}`}
        onClick={() => {
          commands.setScenario(null);
          commands.act(() => requireControl(cluster).clearFaults(getRunId(cluster)));
        }}
      >
        {text.clearFaults}
      </Button>
    </div>
  );
}

/** The buttons that switch the language and theme. */
export function LanguageAndThemeButtons() {
  const text = strings.value;
  const next = nextLanguage.value;
  return (
    <>
      <button type="button" title={languages[next].switchTitle} onClick={() => setLanguage(next)}>
        {languages[next].name}
      </button>
      <button
        type="button"
        title={text.theme.title}
        onClick={() => setTheme(theme.value === 'dark' ? 'light' : 'dark')}
      >
        {theme.value === 'dark' ? text.theme.light : text.theme.dark}
      </button>
    </>
  );
}

/** The buttons for the language, the theme and the keyboard shortcuts. */
export function PreferenceButtons() {
  const navigation = useNavigation();
  const text = strings.value;
  return (
    <div class="preferences">
      <LanguageAndThemeButtons />
      <button
        type="button"
        class="wide-only"
        aria-label={text.bar.keys}
        title={text.bar.keys}
        onClick={() => {
          navigation.overlay.value = 'keys';
        }}
      >
        <kbd>?</kbd>
      </button>
    </div>
  );
}
