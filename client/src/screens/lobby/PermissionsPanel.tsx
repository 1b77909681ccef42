import { RunScreen } from '../../app/RunScreen.js';
import { strings } from '../../strings/index.js';
import { useScreen } from '../screen.js';

/**
 * The lobby's permissions panel. The host and co-hosts get a lazily loaded editor, and other users see a
 * summary.
 */
export function PermissionsPanel() {
  const screen = useScreen();
  const text = strings.value.control;
  const { watching } = screen.app;
  const students = screen.app.room.value?.studentPermissions ?? 'nothing';
  return (
    <section class="panel permissions" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
      </header>
      {screen.canManageRoom ? (
        <RunScreen view="permissions" />
      ) : (
        <p class="muted">{text.own[watching ? 'watching' : students]}</p>
      )}
    </section>
  );
}
