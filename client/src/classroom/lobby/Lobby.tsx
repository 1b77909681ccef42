import { Slot } from '../../workbench/feature.js';
import { type Stores, useRoom, useStores } from '../../workbench/stores/index.js';
import { InvitePanel } from './invite/InvitePanel.js';
import { ParticipantsPanel } from './participants/ParticipantsPanel.js';
import { hasActivity } from './room-activity.js';
import { SettingsButton, StartPanel } from './StartPanel.js';
import './lobby.css';
import { canControl, isRunActive } from '../../cluster/cluster.js';
import { useSustainedCondition } from '../../ui/hooks/timers.js';
import { Notice } from '../../ui/Notice.js';
import { isMobileDevice } from '../../ui/platform/device.js';
import { canKeepScreenOn } from '../../ui/platform/wake-lock.js';
import { ActionButton } from '../../workbench/actions/action.js';
import { leaveRoom } from '../../workbench/actions/page-actions.js';
import { getHostName } from '../../workbench/stores/room.js';
import { runControlsText } from '../../workbench/text.js';
import { joiningText } from '../home/text.js';
import { lobbyText } from './text.js';

/** The lobby screen: how to join, who has joined, and what to start. Everything else is in its settings. */
export function Lobby() {
  const stores = useStores();
  return (
    <main class="lobby">
      <InvitePanel />
      <ParticipantsPanel />
      <div class="lobby-start">
        {!hasActivity(stores.room) && <Slot name="aboveStart" />}
        {isWaitingForHost(stores) ? <WaitingPanel /> : <StartPanel />}
      </div>
    </main>
  );
}

/** The panel that a student sees while waiting for the host to start a run. */
export function WaitingPanel() {
  const room = useRoom();
  const { joined } = joiningText.value;
  return (
    <section class="panel start-card" aria-label={joined}>
      <h2>{joined}</h2>
      <p>{lobbyText.value.willStart(getHostName(room))}</p>
      <KeepScreenOnHint />
      <div class="buttons">
        <SettingsButton />
        <LeaveButton />
      </div>
    </section>
  );
}

export function LeaveButton() {
  return (
    <ActionButton
      action={{ ...leaveRoom, kind: () => 'quiet', title: () => runControlsText.value.leaveTitle }}
    />
  );
}

/** Whether this tab has joined and has nothing to do until the host starts a run. */
function isWaitingForHost({ cluster }: Stores<'cluster'>): boolean {
  return !isRunActive(cluster) && !canControl(cluster);
}

const noticeMs = 30_000;

/** Asks the user to keep the screen on if their phone grants no wake lock, for example over plain HTTP. */
export function KeepScreenOnHint({ isNotice = false }: { readonly isNotice?: boolean }) {
  const isNeeded = !canKeepScreenOn.value && isMobileDevice();
  const hasExpired = useSustainedCondition(isNeeded && isNotice, noticeMs);
  if (!isNeeded || hasExpired) return null;
  const hint = <p class="muted">{lobbyText.value.keepScreenOn}</p>;
  return isNotice ? <Notice kind="hint">{hint}</Notice> : hint;
}
