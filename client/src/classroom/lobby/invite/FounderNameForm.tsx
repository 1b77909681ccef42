import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Button } from '../../../ui/Button.js';
import { type Stores, useStores } from '../../../workbench/stores/index.js';
import { isStudyGroup, requireRoom } from '../../../workbench/stores/room.js';
import { NameField } from '../../home/JoinForm.js';
import { loadParticipantName, placeholderName, saveParticipantName } from '../../home/saved-names.js';
import { lobbyText } from '../text.js';
import '../../home/home.css';

/** Returns this tab's id if it has started a cluster under the placeholder name, which its user has not chosen. */
export function findUnnamedFounder({ room, roster: { self } }: Stores<'room' | 'roster'>): string | null {
  const hasPlaceholder = self?.name === placeholderName && loadParticipantName() !== placeholderName;
  return hasPlaceholder && self.host && isStudyGroup(room) ? self.id : null;
}

/** Asks the founder of a cluster for the name that their friends will see. */
export function FounderNameForm({ node, onNamed }: { readonly node: string; readonly onNamed: () => void }) {
  const { room, commands } = useStores();
  const text = lobbyText.value;
  const [name, setName] = useState(loadParticipantName);
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => field.current?.focus(), []);
  const rename = async (): Promise<void> => {
    await requireRoom(room).api.members.rename(node, name);
    saveParticipantName(name.trim());
    onNamed();
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    if (name.trim() === '') field.current?.focus();
    else commands.act(rename);
  };
  return (
    <form class="join-form with-name" noValidate onSubmit={submit}>
      <h2>{text.askName}</h2>
      <NameField field={field} name={name} setName={setName} />
      <div class="buttons">
        <Button kind="main">{text.showInvitation}</Button>
      </div>
    </form>
  );
}
