import { isTabIsolated } from '../../api/link-path.js';
import { useConnection, useRoom } from '../../stores/index.js';
import { getRoomInfo } from '../../stores/room.js';
import { AuthenticationWarning } from './AuthenticationWarning.js';
import { AutoTranslationWarning } from './AutoTranslationWarning.js';
import { HostAbsentNotice } from './HostAbsentNotice.js';
import { LateJoinRecap } from './LateJoinRecap.js';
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
    </>
  );
}
