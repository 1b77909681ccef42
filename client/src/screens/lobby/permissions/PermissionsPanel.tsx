import { useState } from 'preact/hooks';
import type { StudentPermissions } from '../../../api/types.js';
import { useRoom, useStores } from '../../../stores/index.js';
import { canManageRoom, getRoomInfo, isHost, isSpectator, requireRoom } from '../../../stores/room.js';
import { Button } from '../../../ui/Button.js';
import { type Action, ActionButton, controlRoom } from '../../actions/action.js';
import { roomControlText } from '../text.js';
import { PresetsForm } from './PresetsForm.js';
import { roomSettingsText } from './text.js';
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
        <>
          <StudentsChoice />
          <PresetsForm />
          <p class="muted">{isHost(room) ? text.own.host : text.own.coHost}</p>
          {isHost(room) && <EndRoom />}
        </>
      ) : (
        <p class="muted">{text.own[isSpectator(room) ? 'watching' : students]}</p>
      )}
    </section>
  );
}

import './permissions.css';

const choices: readonly StudentPermissions[] = ['nothing', 'own-node', 'everything'];

function StudentsChoice() {
  const { room, commands } = useStores();
  const text = roomSettingsText.value;
  const students = getRoomInfo(room)?.studentPermissions;
  return (
    <fieldset class="student-permissions">
      <legend>{text.studentsMay}</legend>
      {choices.map((choice) => (
        <label key={choice}>
          <input
            type="radio"
            name="student-permissions"
            checked={students === choice}
            onChange={() => commands.act(() => requireRoom(room).api.setStudentPermissions(choice))}
          />
          <span>{text.students[choice]}</span>
        </label>
      ))}
    </fieldset>
  );
}

const endRoom: Action = {
  label: () => roomSettingsText.value.endYes,
  kind: () => 'fault',
  perform: controlRoom((api) => api.endRoom()),
};

/** The button that ends the room. It asks for confirmation, because this cannot be undone. */
function EndRoom() {
  const text = roomSettingsText.value;
  const [isAsking, setAsking] = useState(false);
  if (!isAsking) {
    return (
      <div class="buttons">
        <Button kind="quiet" onClick={() => setAsking(true)}>
          {text.end}
        </Button>
      </div>
    );
  }
  return (
    <div class="end-room" role="alertdialog" aria-label={text.end}>
      <p>{text.endWarning}</p>
      <div class="buttons">
        <ActionButton action={endRoom} />
        <Button onClick={() => setAsking(false)}>{text.endNo}</Button>
      </div>
    </div>
  );
}
