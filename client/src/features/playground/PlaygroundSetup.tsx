import { useState } from 'preact/hooks';
import { useScreen } from '../../screens/screen.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';

const maxTabs = 40;

/**
 * The setup panel of the simulated cluster. It sets the number of simulated tabs, and has links to the
 * challenges and the quiz.
 */
export function PlaygroundSetup() {
  const screen = useScreen();
  const { playground } = screen.app;
  const text = runStrings.value.challenges;
  const [typed, setTyped] = useState(String(playground?.challenge === null ? playground.tabs : 1));
  const tabs = Number(typed);
  const disabledReason =
    Number.isSafeInteger(tabs) && tabs >= 1 && tabs <= maxTabs ? null : text.tabsRange(maxTabs);
  if (playground === null) return null;
  return (
    <section class="invite" aria-label={text.simulatedRoom}>
      <h1>{text.simulatedRoom}</h1>
      <p>{text.simulatedRoomText}</p>
      <form
        class="buttons"
        onSubmit={(event) => {
          event.preventDefault();
          if (disabledReason === null) screen.act(() => playground.openPlayground(tabs));
        }}
      >
        <label>
          {text.tabs}{' '}
          <input
            type="number"
            min={1}
            max={maxTabs}
            value={typed}
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
        </label>
        <Button disabledReason={disabledReason}>{text.again}</Button>
      </form>
      {disabledReason !== null && <p class="hint">{disabledReason}</p>}
      <div class="buttons">
        <Button onClick={() => screen.act(() => playground.open(''))}>{text.toChallenges}</Button>
        <Button
          title={runStrings.value.quiz.buttonTitle}
          onClick={() => screen.act(() => playground.openQuiz())}
        >
          {runStrings.value.quiz.title}
        </Button>
        <Button title={text.answersTitle} onClick={() => screen.act(() => playground.openAnswers())}>
          {text.answers}
        </Button>
        <a class="button" href="?recording">
          {runStrings.value.recordings.open}
        </a>
      </div>
    </section>
  );
}
