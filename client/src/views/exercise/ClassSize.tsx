import { useState } from 'preact/hooks';
import { runStrings } from '../../strings/index.js';
import { Button } from '../parts/Button.js';
import { useScreen } from '../screen.js';

const tabsMax = 40;

/**
 * The playground's replacement for the lobby's invitation panel. It sets the number of simulated tabs and
 * links to the challenges and the quiz.
 */
export function ClassSize() {
  const screen = useScreen();
  const { lab } = screen.app;
  const text = runStrings.value.exercises;
  const [typed, setTyped] = useState(String(lab?.exercise === null ? lab.tabs : 1));
  const tabs = Number(typed);
  const off = Number.isSafeInteger(tabs) && tabs >= 1 && tabs <= tabsMax ? null : text.tabsRange(tabsMax);
  if (lab === null) return null;
  return (
    <section class="invite" aria-label={text.ownClass}>
      <h1>{text.ownClass}</h1>
      <p>{text.ownClassText}</p>
      <form
        class="buttons"
        onSubmit={(event) => {
          event.preventDefault();
          if (off === null) screen.act(() => lab.playFreely(tabs));
        }}
      >
        <label>
          {text.tabs}{' '}
          <input
            type="number"
            min={1}
            max={tabsMax}
            value={typed}
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
        </label>
        <Button off={off}>{text.again}</Button>
      </form>
      {off !== null && <p class="why">{off}</p>}
      <div class="buttons">
        <Button onClick={() => screen.act(() => lab.open(''))}>{text.toExercises}</Button>
        <Button title={runStrings.value.beNode.buttonTitle} onClick={() => screen.act(() => lab.beNode())}>
          {runStrings.value.beNode.title}
        </Button>
        <Button title={text.answersTitle} onClick={() => screen.act(() => lab.openAnswers())}>
          {text.answers}
        </Button>
        <a class="button" href="?recorded">
          {runStrings.value.recordings.open}
        </a>
      </div>
    </section>
  );
}
