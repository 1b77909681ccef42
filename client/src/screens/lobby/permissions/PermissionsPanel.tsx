import { useRoom } from '../../../stores/index.js';
import { canManageRoom, getRoomInfo, isSpectator } from '../../../stores/room.js';
import { strings } from '../../../strings/index.js';
import { Slot } from '../../feature.js';

/**
 * The lobby's permissions panel. The host and co-hosts get a lazily loaded editor, and other users see a
 * summary.
 */
export function PermissionsPanel() {
  const room = useRoom();
  const text = strings.value.control;
  const students = getRoomInfo(room)?.studentPermissions ?? 'nothing';
  return (
    <section class="panel permissions" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
      </header>
      {canManageRoom(room) ? (
        <Slot name="permissionsEditor" />
      ) : (
        <p class="muted">{text.own[isSpectator(room) ? 'watching' : students]}</p>
      )}
    </section>
  );
}
