import { useEffect, useRef, useState } from 'preact/hooks';
import { Button } from '../../ui/Button.js';
import { useStores } from '../../workbench/stores/index.js';
import { enterRoom } from './enter-room.js';
import { NameField } from './JoinForm.js';
import { loadParticipantName } from './saved-names.js';
import { homeText } from './text.js';
import './home.css';

/** Asks for the name under which a student hosts a study group. */
export function StudyGroupForm({ cancel }: { readonly cancel: () => void }) {
  const stores = useStores();
  const text = homeText.value;
  const [name, setName] = useState(loadParticipantName);
  const nameField = useRef<HTMLInputElement>(null);
  useEffect(() => nameField.current?.focus(), []);
  const submit = (event: Event): void => {
    event.preventDefault();
    if (name.trim() === '') nameField.current?.focus();
    else enterRoom(stores, { host: name.trim(), isStudyGroup: true });
  };
  return (
    <form class="join-form with-name" noValidate onSubmit={submit}>
      <h2>{text.studyGroup}</h2>
      <p class="muted">{text.studyGroupIntro}</p>
      <NameField field={nameField} name={name} setName={setName} />
      <div class="buttons">
        <Button kind="main">{text.invite}</Button>
        <Button kind="quiet" onClick={cancel}>
          {text.cancel}
        </Button>
      </div>
    </form>
  );
}
