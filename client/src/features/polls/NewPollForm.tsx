import { useState } from 'preact/hooks';
import type { PollInput, PollsApi } from '../../api/types.js';
import { isRunActive } from '../../cluster/cluster.js';
import { useStores } from '../../stores/index.js';
import { getPresets, requireRoom } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { Sentence } from '../../ui/Sentence.js';
import { getPollContext } from './poll-context.js';
import { getChoiceLetter, getPollText } from './poll-text.js';
import { suggestPolls } from './templates/index.js';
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

/** A form that lists the applicable built-in polls and lets the host write a custom one. */
export function NewPollForm() {
  const stores = useStores();
  const { cluster, room, commands, navigation } = stores;
  const text = pollsText.value;
  const [about, setAbout] = useState('');
  const [choices, setChoices] = useState<readonly string[]>(['', '']);
  const given = choices.map((choice) => choice.trim()).filter((choice) => choice !== '');
  const isComplete = about.trim() !== '' && given.length >= 2;
  const ask = (question: Parameters<PollsApi['open']>[0]): void => {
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
      <ul class="suggested-polls">
        {!isRunActive(cluster) && (
          <li>
            <Button onClick={() => ask(warmUp(getPresets(room).values))}>
              {getPollText(stores, warmUp(getPresets(room).values)).ask}
            </Button>
          </li>
        )}
        {suggestPolls(getPollContext(stores)).map((question) => (
          <li key={question.topic}>
            <Button onClick={() => ask(question)}>
              <Sentence text={getPollText(stores, question).ask} />
            </Button>
          </li>
        ))}
      </ul>
      <label>
        {text.ownQuestion}
        <input value={about} maxLength={200} onInput={(event) => setAbout(event.currentTarget.value)} />
      </label>
      {choices.map((choice, i) => (
        <label key={getChoiceLetter(i)}>
          {text.ownChoice(getChoiceLetter(i))}
          <input
            value={choice}
            maxLength={80}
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
