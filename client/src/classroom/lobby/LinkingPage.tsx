import { useRoom } from '../../workbench/stores/index.js';
import { getRoomInfo } from '../../workbench/stores/room.js';
import { JoiningPage } from '../home/JoiningPage.js';
import { describeUnreachable } from './participants/describe-unreachable.js';

/** Continues the joining page in a tab that has been admitted and waits for other tabs. It reports failed links. */
export function LinkingPage() {
  const info = getRoomInfo(useRoom());
  return <JoiningPage problem={info?.unreachable.length ? describeUnreachable(info) : null} />;
}
