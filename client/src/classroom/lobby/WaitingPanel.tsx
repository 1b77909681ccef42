import { canControl, isRunActive } from '../../cluster/cluster.js';
import { useSustainedCondition } from '../../ui/hooks/timers.js';
import { Notice } from '../../ui/Notice.js';
import { isMobileDevice } from '../../ui/platform/device.js';
import { canKeepScreenOn } from '../../ui/platform/wake-lock.js';
import { ActionButton } from '../../workbench/actions/action.js';
import { leaveRoom } from '../../workbench/actions/page-actions.js';
import type { Stores } from '../../workbench/stores/index.js';
import { useRoom } from '../../workbench/stores/index.js';
import { getHostName } from '../../workbench/stores/room.js';
import { runControlsText } from '../../workbench/text.js';
import { joiningText } from '../home/text.js';
import { SettingsButton } from './SettingsButton.js';
import { lobbyText } from './text.js';
import './lobby.css';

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
export function isWaitingForHost({ cluster }: Stores<'cluster'>): boolean {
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
