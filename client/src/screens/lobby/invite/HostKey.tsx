import { useRoom } from '../../../stores/index.js';
import { getRoomInfo } from '../../../stores/room.js';
import { roomControlText } from '../text.js';
import './host-key.css';

/**
 * Shows the key that identifies the room's host, so that users can check that all screens show the same one.
 * A hint explains why this tab trusts the key.
 */
export function HostKey() {
  const room = useRoom();
  const text = roomControlText.value;
  const info = getRoomInfo(room);
  if (info === null || info.hostKey === null || info.trust === null) return null;
  return (
    <div class={`host-key ${info.trust}`}>
      <p>
        <span class="muted">
          {info.trust === 'first-use' && <span aria-hidden="true">△ </span>}
          {text.hostKey}
        </span>{' '}
        <span class="mono">{inGroups(info.hostKey)}</span>
      </p>
      <p class="hint">{text.trust[info.trust]}</p>
    </div>
  );
}

/** Splits a key into groups of four characters for reading aloud. */
function inGroups(key: string): string {
  return key.match(/.{1,4}/g)?.join(' ') ?? key;
}
