import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Button } from '../../ui/Button.js';
import { requireConnection } from '../../workbench/stores/connection.js';
import { useStores } from '../../workbench/stores/index.js';
import { enterRoom, loadParticipantName, parseInvitation } from './enter-room.js';
import { homeText } from './text.js';
import './home.css';

export const maxNameLength = 32;
const requiredField = { required: true, autocomplete: 'off', spellcheck: false } as const;

/** Asks for a room code, and then for a name. Submitting it moves the focus to the first empty field, if any. */
export function JoinForm({ initialCode }: { readonly initialCode?: string }) {
  const stores = useStores();
  const text = homeText.value;
  const { invitedTo } = requireConnection(stores.connection);
  const [code, setCode] = useState(initialCode ?? invitedTo?.room ?? '');
  const [name, setName] = useState(loadParticipantName);
  const codeField = useRef<HTMLInputElement>(null);
  const nameField = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    // A returning student has nothing to type, and a phone's keyboard would cover the buttons.
    if (name === '') nameField.current?.focus();
  }, []);
  const typed = parseInvitation(code);
  const { room } = typed;
  // The invitation link that opened this page may include the host's key for this room.
  const key = typed.key ?? (invitedTo?.room === room ? invitedTo.key : null);
  const submit = (event: Event): void => {
    event.preventDefault();
    if (room === '') codeField.current?.focus();
    else if (name.trim() === '') nameField.current?.focus();
    else enterRoom(stores, { room, key, name: name.trim() });
  };
  return (
    <form class={`join-form ${room === '' ? '' : 'with-name'}`} noValidate onSubmit={submit}>
      <h2>{text.joinTitle}</h2>
      <label>
        {text.code}
        <input
          {...requiredField}
          ref={codeField}
          id="join-code"
          class="mono"
          value={code}
          placeholder={text.codeHint}
          autocapitalize="off"
          onInput={(event) => setCode(event.currentTarget.value)}
        />
      </label>
      {room !== '' && <NameField field={nameField} name={name} setName={setName} />}
      <div class="buttons">
        <Button kind={room === '' ? 'plain' : 'main'}>{text.joinButton}</Button>
        {room !== '' && (
          <Button kind="quiet" onClick={() => enterRoom(stores, { room, key, watch: true })}>
            {text.watchButton}
          </Button>
        )}
      </div>
    </form>
  );
}

export function NameField(props: {
  readonly field: RefObject<HTMLInputElement | null>;
  readonly name: string;
  readonly setName: (name: string) => void;
}) {
  return (
    <label>
      {homeText.value.name}
      <input
        {...requiredField}
        ref={props.field}
        id="join-name"
        value={props.name}
        maxLength={maxNameLength}
        autocapitalize="words"
        onInput={(event) => props.setName(event.currentTarget.value)}
      />
    </label>
  );
}
