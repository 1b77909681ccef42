import { isCutOff } from '../../api/link-path.js';
import { useScreen } from '../screen.js';
import { HostGone } from './HostGone.js';
import { ServerOffline } from './ServerOffline.js';
import { SoFar } from './SoFar.js';
import { Translated } from './Translated.js';
import { UnprovenLine } from './Unproven.js';

/** The notices above every screen of a room: warnings about the room, and the recap for late joiners. */
export function RoomNotices() {
  const { lab, room } = useScreen().app;
  return (
    <>
      <Translated />
      <UnprovenLine />
      {lab === null && <ServerOffline />}
      {/* A tab that is cut off from all others cannot know whether the host has left. */}
      {!isCutOff(room.value) && <HostGone />}
      <SoFar />
    </>
  );
}
