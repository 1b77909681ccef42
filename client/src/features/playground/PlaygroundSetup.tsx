import { useState } from 'preact/hooks';
import { useCommands } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { usePlayground } from './context.js';
import { maxTabCount, playgroundNavigation } from './playground-url.js';
import { playgroundSetupText } from './text.js';
import '../../screens/lobby/invite/invite.css';

/**
 * The setup panel of the simulated cluster. It sets the number of simulated tabs, and has links to the
 * challenges and the quiz.
 */
export function PlaygroundSetup() {
  const commands = useCommands();
  const playground = usePlayground();
  const [typed, setTyped] = useState(String(playground?.tabs ?? 1));
  const tabs = Number(typed);
  const disabledReason =
    Number.isSafeInteger(tabs) && tabs >= 1 && tabs <= maxTabCount
      ? null
      : playgroundSetupText.value.tabsRange(maxTabCount);
  if (playground === null) return null;
  return (
    <section class="invite" aria-label={playgroundSetupText.value.simulatedRoom}>
      <h1>{playgroundSetupText.value.simulatedRoom}</h1>
      <p>{playgroundSetupText.value.simulatedRoomText}</p>
      <form
        class="buttons"
        onSubmit={(event) => {
          event.preventDefault();
          if (disabledReason === null) commands.act(() => playgroundNavigation.openPlayground(tabs));
        }}
      >
        <label>
          {playgroundSetupText.value.tabs}{' '}
          <input
            type="number"
            min={1}
            max={maxTabCount}
            value={typed}
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
        </label>
        <Button disabledReason={disabledReason}>{playgroundSetupText.value.again}</Button>
      </form>
      {disabledReason !== null && <p class="hint">{disabledReason}</p>}
      <div class="buttons">
        <Button onClick={() => commands.act(() => playgroundNavigation.open(''))}>
          {playgroundSetupText.value.toChallenges}
        </Button>
        <Button
          title={playgroundSetupText.value.quizTitle}
          onClick={() => commands.act(() => playgroundNavigation.openQuiz())}
        >
          {playgroundSetupText.value.quiz}
        </Button>
        <Button
          title={playgroundSetupText.value.answersTitle}
          onClick={() => commands.act(() => playgroundNavigation.openAnswers())}
        >
          {playgroundSetupText.value.answers}
        </Button>
        <a class="button" href="?recording">
          {playgroundSetupText.value.openRecording}
        </a>
      </div>
    </section>
  );
}
