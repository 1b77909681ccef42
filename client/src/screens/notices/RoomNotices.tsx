import { isTabIsolated, usesRelay } from '../../api/link-path.js';
import { useConnection, useRoom } from '../../stores/index.js';
import { getRoomInfo } from '../../stores/room.js';
import { usePeriodicRerender } from '../../ui/hooks/usePeriodicRerender.js';
import { signalingText } from '../lobby/text.js';
import { offlineText } from '../text.js';
import { AuthenticationWarning } from './AuthenticationWarning.js';
import { HostAbsentNotice } from './HostAbsentNotice.js';
import { LateJoinRecap } from './LateJoinRecap.js';
import { NodeFailureNotice } from './NodeFailureNotice.js';
import { ReopenedRoomPrompt } from './ReopenedRoomPrompt.js';
import { ServerOfflineNotice } from './ServerOfflineNotice.js';

/** The notices above every screen of a room: warnings about the room, and the recap for late joiners. */
export function RoomNotices() {
  const room = useRoom();
  const connection = useConnection();
  return (
    <>
      <AutoTranslationWarning />
      <AuthenticationWarning />
      {connection !== null && <ServerOfflineNotice />}
      {/* A tab that is cut off from all others cannot know whether the host has left. */}
      {!isTabIsolated(getRoomInfo(room)) && <HostAbsentNotice />}
      <LateJoinRecap />
      <SignalingNotice />
      <ReopenedRoomPrompt />
      <NodeFailureNotice />
    </>
  );
}

function SignalingNotice() {
  const room = useRoom();
  const info = getRoomInfo(room);
  if (info?.signalingEnabled !== false) return null;
  return (
    <p class="notice info" role="status">
      {signalingText.value[usesRelay(info.tabs) ? 'stillRelays' : 'stopped']}
    </p>
  );
}

const checkIntervalMs = 2_000;

/**
 * Warns the user if the browser has translated the page despite its opt-out. Translation wraps each text in a
 * `font` element, after which the text no longer updates.
 */
function AutoTranslationWarning() {
  usePeriodicRerender(checkIntervalMs);
  if (document.querySelector('#app font') === null) return null;
  return (
    <p class="error notice" role="alert">
      {offlineText.value.translated}
    </p>
  );
}
