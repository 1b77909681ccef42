import { usesRelay } from '../../../api/link-path.js';
import { useRoom } from '../../../stores/index.js';
import { getRoomInfo } from '../../../stores/room.js';
import { lobbyText, signalingText } from '../text.js';
import './invite.css';

/** Shows in one sentence whether the signaling server is reachable and whether the room still needs it. */
export function ServerStatusLine() {
  const room = useRoom();
  const info = getRoomInfo(room);
  const text = lobbyText.value;
  if (usesRelay(info?.tabs ?? [])) return <p class="hint">{text.serverRelays}</p>;
  if (info?.signalingEnabled === false) return <p class="hint">{signalingText.value.waits}</p>;
  if (info?.server === 'online') return <p class="hint routine">{text.serverOnly}</p>;
  return <p class="hint">{info?.server === 'offline' ? text.serverOffline : text.serverConnecting}</p>;
}
