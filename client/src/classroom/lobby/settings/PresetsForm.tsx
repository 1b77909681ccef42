import { useState } from 'preact/hooks';
import { Button } from '../../../ui/Button.js';
import { commonText } from '../../../ui/text/common.text.js';
import { useStores } from '../../../workbench/stores/index.js';
import { getPresets, getRoomInfo, requireRoom } from '../../../workbench/stores/room.js';
import { submitText } from '../../../workbench/text.js';
import { roomControlText, roomSettingsText } from '../text.js';
import './settings.css';

/** A form in which the host or a co-host edits the preset messages that users submit with one press. */
export function PresetsForm() {
  const { room, commands } = useStores();
  const text = roomSettingsText.value;
  const [isOpen, setOpen] = useState(false);
  const { topic, values, allowFreeText } = getPresets(room);
  if (!isOpen)
    return (
      <div class="buttons">
        <Button onClick={() => setOpen(true)}>{text.editPresets}</Button>
      </div>
    );
  const save = async (form: FormData): Promise<void> => {
    await requireRoom(room).api.setPresets({
      topic: String(form.get('about')),
      values: String(form.get('ready'))
        .split(',')
        .filter((word) => word.trim() !== ''),
      allowFreeText: form.has('typing'),
    });
    setOpen(false);
  };
  return (
    <form
      class="presets-form"
      onSubmit={(event) => {
        event.preventDefault();
        const form = new FormData(event.currentTarget);
        commands.act(() => save(form));
      }}
    >
      <label>
        <span>{text.presetTopic}</span>
        <input name="about" defaultValue={topic} />
      </label>
      <label>
        <span>{text.presetList}</span>
        <input name="ready" defaultValue={values.join(', ')} />
      </label>
      <label class="typing">
        <input type="checkbox" name="typing" defaultChecked={allowFreeText} />
        <span>{text.allowTyping}</span>
      </label>
      <div class="buttons">
        <Button kind="main">{roomControlText.value.save}</Button>
        <Button onClick={() => setOpen(false)}>{commonText.value.close}</Button>
      </div>
      <HiddenWords />
    </form>
  );
}

/**
 * Lists the words that the host has redacted from all screens, in clear text, so that each can be restored.
 */
function HiddenWords() {
  const { room, commands } = useStores();
  const hidden = getRoomInfo(room)?.hiddenWords ?? [];
  const text = submitText.value;
  if (hidden.length === 0) return null;
  return (
    <section class="hidden-texts" aria-label={text.hidden}>
      <h3>{text.hidden}</h3>
      <ul>
        {hidden.map((word) => (
          <li key={word} class="hidden-text">
            <span class="clip" title={word}>
              {word}
            </span>
            <Button
              kind="quiet"
              label={`${text.show}: ${word}`}
              onClick={() => commands.act(() => requireRoom(room).api.showWord(word))}
            >
              {text.show}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
