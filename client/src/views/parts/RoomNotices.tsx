import { isCutOff } from '../../api/link-path.js';
import { useScreen } from '../screen.js';
import { HostGone } from './HostGone.js';
import { ServerOffline } from './ServerOffline.js';
import { SoFar } from './SoFar.js';
import { Translated } from './Translated.js';
import { UnprovenLine } from './Unproven.js';

/** What stands above every screen of a room: what is wrong with it, and for who has come late what has happened. */
export function RoomNotices() {
  const { lab, room } = useScreen().app;
  return (
    <>
      <Translated />
      <UnprovenLine />
      {lab === null && <ServerOffline />}
      {/* Who hears nobody does not know who has gone. */}
      {!isCutOff(room.value) && <HostGone />}
      <SoFar />
    </>
  );
}
