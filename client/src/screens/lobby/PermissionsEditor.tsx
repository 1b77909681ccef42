import { useState } from 'preact/hooks';
import type { StudentPermissions } from '../../api/types.js';
import { runStrings, strings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { useScreen } from '../screen.js';
import { PresetsForm } from './PresetsForm.js';

const choices: readonly StudentPermissions[] = ['nothing', 'own-node', 'everything'];

/** The room settings that the host and co-hosts can change. Only the host can end the room. */
export function PermissionsEditor() {
  const screen = useScreen();
  const { own } = strings.value.control;
  return (
    <>
      <StudentsChoice />
      <PresetsForm />
      <p class="muted">{screen.isHost ? own.host : own.coHost}</p>
      {screen.isHost && <EndRoom />}
    </>
  );
}

function StudentsChoice() {
  const screen = useScreen();
  const text = runStrings.value.roomSettings;
  const students = screen.app.room.value?.studentPermissions;
  return (
    <fieldset class="student-permissions">
      <legend>{text.studentsMay}</legend>
      {choices.map((choice) => (
        <label key={choice}>
          <input
            type="radio"
            name="student-permissions"
            checked={students === choice}
            onChange={() => screen.act(() => screen.app.quorate.setStudentPermissions(choice))}
          />
          <span>{text.students[choice]}</span>
        </label>
      ))}
    </fieldset>
  );
}

/** The button that ends the room. It asks for confirmation, because this cannot be undone. */
function EndRoom() {
  const screen = useScreen();
  const text = runStrings.value.roomSettings;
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
        <Button kind="fault" onClick={() => screen.act(() => screen.app.quorate.endRoom())}>
          {text.endYes}
        </Button>
        <Button onClick={() => setAsking(false)}>{text.endNo}</Button>
      </div>
    </div>
  );
}
