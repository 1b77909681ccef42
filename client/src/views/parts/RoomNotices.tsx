import { isIsolated } from '../../api/link-path.js';
import { useScreen } from '../screen.js';
import { AuthenticationWarning } from './AuthenticationWarning.js';
import { AutoTranslationWarning } from './AutoTranslationWarning.js';
import { HostAbsentNotice } from './HostAbsentNotice.js';
import { LateJoinRecap } from './LateJoinRecap.js';
import { ServerOffline } from './ServerOffline.js';

/** The notices above every screen of a room: warnings about the room, and the recap for late joiners. */
export function RoomNotices() {
  const { playground, room } = useScreen().app;
  return (
    <>
      <AutoTranslationWarning />
      <AuthenticationWarning />
      {playground === null && <ServerOffline />}
      {/* A tab that is cut off from all others cannot know whether the host has left. */}
      {!isIsolated(room.value) && <HostAbsentNotice />}
      <LateJoinRecap />
    </>
  );
}
