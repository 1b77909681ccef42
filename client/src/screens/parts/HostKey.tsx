import { strings } from '../../strings/index.js';
import { useScreen } from '../screen.js';

/**
 * Shows the key that identifies the room's host, so that users can check that all screens show the same one.
 * A hint explains why this tab trusts the key.
 */
export function HostKey() {
  const screen = useScreen();
  const text = strings.value.control;
  const room = screen.app.room.value;
  if (room === null || room.hostKey === null || room.trust === null) return null;
  return (
    <div class={`host-key ${room.trust}`}>
      <p>
        <span class="muted">
          {room.trust === 'first-use' && <span aria-hidden="true">△ </span>}
          {text.hostKey}
        </span>{' '}
        <span class="mono">{inGroups(room.hostKey)}</span>
      </p>
      <p class="hint">{text.trust[room.trust]}</p>
    </div>
  );
}

/** Splits a key into groups of four characters for reading aloud. */
function inGroups(key: string): string {
  return key.match(/.{1,4}/g)?.join(' ') ?? key;
}
