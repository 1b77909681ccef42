import { useState } from 'preact/hooks';
import { useCommands } from '../../stores/index.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { usePlayground } from './context.js';
import { maxTabCount, playgroundNavigation } from './playground-url.js';

/**
 * The setup panel of the simulated cluster. It sets the number of simulated tabs, and has links to the
 * challenges and the quiz.
 */
export function PlaygroundSetup() {
  const commands = useCommands();
  const playground = usePlayground();
  const text = runStrings.value.challenges;
  const [typed, setTyped] = useState(String(playground?.tabs ?? 1));
  const tabs = Number(typed);
  const disabledReason =
    Number.isSafeInteger(tabs) && tabs >= 1 && tabs <= maxTabCount ? null : text.tabsRange(maxTabCount);
  if (playground === null) return null;
  return (
    <section class="invite" aria-label={text.simulatedRoom}>
      <h1>{text.simulatedRoom}</h1>
      <p>{text.simulatedRoomText}</p>
      <form
        class="buttons"
        onSubmit={(event) => {
          event.preventDefault();
          if (disabledReason === null) commands.act(() => playgroundNavigation.openPlayground(tabs));
        }}
      >
        <label>
          {text.tabs}{' '}
          <input
            type="number"
            min={1}
            max={maxTabCount}
            value={typed}
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
        </label>
        <Button disabledReason={disabledReason}>{text.again}</Button>
      </form>
      {disabledReason !== null && <p class="hint">{disabledReason}</p>}
      <div class="buttons">
        <Button onClick={() => commands.act(() => playgroundNavigation.open(''))}>{text.toChallenges}</Button>
        <Button
          title={runStrings.value.quiz.buttonTitle}
          onClick={() => commands.act(() => playgroundNavigation.openQuiz())}
        >
          {runStrings.value.quiz.title}
        </Button>
        <Button
          title={text.answersTitle}
          onClick={() => commands.act(() => playgroundNavigation.openAnswers())}
        >
          {text.answers}
        </Button>
        <a class="button" href="?recording">
          {runStrings.value.recordings.open}
        </a>
      </div>
    </section>
  );
}
