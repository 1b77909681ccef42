import { useState } from 'preact/hooks';
import type { PollInput } from '../../api/types.js';
import { isRunActive } from '../../cluster/cluster.js';
import { Button } from '../../ui/Button.js';
import type { Action } from '../../workbench/actions/action.js';
import { useStores } from '../../workbench/stores/index.js';
import { canManageRoom, getPresets, requireRoom } from '../../workbench/stores/room.js';
import { getPoll } from './poll-state.js';
import { getChoiceLetter } from './poll-text.js';
import { pollsText } from './text.js';
import './polls.css';

/** Maximum number of choices in a custom poll. */
const maxChoices = 6;

/**
 * Creates a warm-up poll, which the teacher uses to check that every phone works and that the back row can
 * read the projector.
 */
function warmUp(choices: readonly string[]): PollInput {
  const choice = choices[Math.floor(Math.random() * choices.length)] ?? '';
  return { topic: 'warm-up', about: [choice], choices };
}

/** Opens the dialog for writing a poll. */
export const newPoll: Action = {
  label: () => pollsText.value.newPoll,
  isAvailable: ({ room, connection }) => canManageRoom(room) && getPoll(room) === null && connection !== null,
  disabledReason: ({ commands }) => commands.historyDisabledReason(),
  perform: ({ navigation }) => navigation.toggleOverlay('new-poll'),
};

/** The form in which the teacher writes a poll. */
export function NewPollForm() {
  const { cluster, room, commands, navigation } = useStores();
  const text = pollsText.value;
  const [about, setAbout] = useState('');
  const [choices, setChoices] = useState<readonly string[]>(['', '']);
  const given = choices.map((choice) => choice.trim()).filter((choice) => choice !== '');
  const isComplete = about.trim() !== '' && given.length >= 2;
  const ask = (question: PollInput): void => {
    navigation.overlay.value = null;
    commands.act(() => requireRoom(room).api.polls.open(question));
  };
  return (
    <form
      class="new-poll"
      onSubmit={(event) => {
        event.preventDefault();
        if (isComplete) ask({ topic: 'own', about: [about.trim()], choices: given });
      }}
    >
      <h2>{text.startPoll}</h2>
      {!isRunActive(cluster) && (
        <Button onClick={() => ask(warmUp(getPresets(room).values))}>{text.warmUp}</Button>
      )}
      <label>
        {text.ownQuestion}
        <input value={about} maxLength={200} onInput={(event) => setAbout(event.currentTarget.value)} />
      </label>
      {choices.map((choice, i) => (
        <label key={getChoiceLetter(i)}>
          {text.ownChoice(getChoiceLetter(i))}
          <input
            value={choice}
            maxLength={120}
            onInput={(event) =>
              setChoices(choices.map((each, place) => (place === i ? event.currentTarget.value : each)))
            }
          />
        </label>
      ))}
      <div class="buttons">
        {choices.length < maxChoices && (
          <Button kind="quiet" onClick={() => setChoices([...choices, ''])}>
            {text.ownMore}
          </Button>
        )}
        <Button kind="main" disabledReason={isComplete ? null : text.ownMissing}>
          {text.startPoll}
        </Button>
      </div>
    </form>
  );
}
