import { useState } from 'preact/hooks';
import type { StudentPermissions } from '../../../api/types.js';
import { useCommands, useRoom } from '../../../stores/index.js';
import { getRoomInfo, isHost, requireRoom } from '../../../stores/room.js';
import { Button } from '../../../ui/Button.js';
import { roomControlText } from '../text.js';
import { PresetsForm } from './PresetsForm.js';
import { roomSettingsText } from './text.js';
import './permissions.css';

const choices: readonly StudentPermissions[] = ['nothing', 'own-node', 'everything'];

/** The room settings that the host and co-hosts can change. Only the host can end the room. */
export function PermissionsEditor() {
  const room = useRoom();
  const { own } = roomControlText.value;
  return (
    <>
      <StudentsChoice />
      <PresetsForm />
      <p class="muted">{isHost(room) ? own.host : own.coHost}</p>
      {isHost(room) && <EndRoom />}
    </>
  );
}

function StudentsChoice() {
  const room = useRoom();
  const commands = useCommands();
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

/** The button that ends the room. It asks for confirmation, because this cannot be undone. */
function EndRoom() {
  const room = useRoom();
  const commands = useCommands();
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
        <Button kind="fault" onClick={() => commands.act(() => requireRoom(room).api.endRoom())}>
          {text.endYes}
        </Button>
        <Button onClick={() => setAsking(false)}>{text.endNo}</Button>
      </div>
    </div>
  );
}
