import { usesRelay } from '../../api/link-path.js';
import { strings } from '../../strings/index.js';
import { useScreen } from '../screen.js';

/** Shows in one sentence whether the signaling server is reachable and whether the room still needs it. */
export function ServerStatusLine() {
  const room = useScreen().app.room.value;
  const text = strings.value.lobby;
  if (usesRelay(room?.tabs ?? [])) return <p class="hint">{text.serverRelays}</p>;
  if (room?.signalingEnabled === false) return <p class="hint">{strings.value.signaling.waits}</p>;
  if (room?.server === 'online') return <p class="hint routine">{text.serverOnly}</p>;
  return <p class="hint">{room?.server === 'offline' ? text.serverOffline : text.serverConnecting}</p>;
}
