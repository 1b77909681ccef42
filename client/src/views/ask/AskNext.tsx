import { questionsFor } from '../../story/index.js';
import { pieces, runStrings } from '../../strings/index.js';
import { Button } from '../parts/Button.js';
import { useTick } from '../parts/useTick.js';
import { useScreen } from '../screen.js';
import { wordsOfQuestion } from './question-words.js';
import { sceneOf } from './scene.js';

/** A button that starts the built-in poll that best fits the current state of the run. */
export function AskNext() {
  const screen = useScreen();
  const text = runStrings.value.questions;
  useTick(500);
  if (!screen.mayManage || screen.question.value !== null) return null;
  // The playground has no class to poll.
  const [best] = screen.app.lab === null ? questionsFor(sceneOf(screen)) : [];
  if (best === undefined) return <GoOn />;
  const ask = pieces(wordsOfQuestion(screen, best).ask)
    .map((piece) => piece.text)
    .join('');
  return (
    <Button
      kind="main"
      off={screen.pastOff()}
      title={ask}
      onClick={() => screen.act(() => screen.app.quorate.questions.ask(best))}
    >
      {text.askClass(ask)}
    </Button>
  );
}

/** A Resume button, shown when the run is paused and no poll applies. */
function GoOn() {
  const screen = useScreen();
  if (!screen.isOn || !screen.app.status.value.paused || screen.pastOff() !== null) return null;
  return (
    <Button kind="main" onClick={() => screen.act(() => screen.app.quorate.resume(screen.run))}>
      {runStrings.value.story.goOn}
    </Button>
  );
}

/** A button that opens the dialog for choosing or writing a poll. */
export function AskSomething() {
  const screen = useScreen();
  if (!screen.mayManage || screen.question.value !== null || screen.app.lab !== null) return null;
  return (
    <Button
      off={screen.pastOff()}
      onClick={() => {
        screen.overlay.value = 'ask';
      }}
    >
      {runStrings.value.lobby.ask}
    </Button>
  );
}
