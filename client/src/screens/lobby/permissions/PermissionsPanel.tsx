import { useRoom } from '../../../stores/index.js';
import { canManageRoom, getRoomInfo, isSpectator } from '../../../stores/room.js';
import { roomControlText } from '../text.js';
import { PermissionsEditor } from './PermissionsEditor.js';
import './permissions.css';

/**
 * The lobby's permissions panel. The host and co-hosts get an editor, and other users see a
 * summary.
 */
export function PermissionsPanel() {
  const room = useRoom();
  const text = roomControlText.value;
  const students = getRoomInfo(room)?.studentPermissions ?? 'nothing';
  return (
    <section class="panel permissions" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
      </header>
      {canManageRoom(room) ? (
        <PermissionsEditor />
      ) : (
        <p class="muted">{text.own[isSpectator(room) ? 'watching' : students]}</p>
      )}
    </section>
  );
}
