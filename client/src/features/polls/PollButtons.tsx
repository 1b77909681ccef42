import { useScreen } from '../../screens/screen.js';
import { parseSentenceMarkup, runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { usePeriodicRerender } from '../../ui/usePeriodicRerender.js';
import { getPollContext } from './poll-context.js';
import { getPollText } from './poll-text.js';
import { suggestPolls } from './templates/index.js';

/** A button that starts the built-in poll that best fits the current state of the run. */
export function SuggestedPollButton() {
  const screen = useScreen();
  const text = runStrings.value.polls;
  usePeriodicRerender(500);
  if (!screen.canManageRoom || screen.poll.value !== null) return null;
  // The playground has no class to poll.
  const [best] = screen.app.playground === null ? suggestPolls(getPollContext(screen)) : [];
  if (best === undefined) return <ResumeButton />;
  const ask = parseSentenceMarkup(getPollText(screen, best).ask)
    .map((piece) => piece.text)
    .join('');
  return (
    <Button
      kind="main"
      disabledReason={screen.historyDisabledReason()}
      title={ask}
      onClick={() => screen.act(() => screen.app.quorate.polls.open(best))}
    >
      {text.askClass(ask)}
    </Button>
  );
}

/** A Resume button, shown when the run is paused and no poll applies. */
function ResumeButton() {
  const screen = useScreen();
  if (!screen.isRunActive || !screen.app.status.value.paused || screen.historyDisabledReason() !== null)
    return null;
  return (
    <Button kind="main" onClick={() => screen.act(() => screen.app.quorate.resume(screen.run))}>
      {runStrings.value.narration.resume}
    </Button>
  );
}

/** A button that opens the dialog for choosing or writing a poll. */
export function NewPollButton() {
  const screen = useScreen();
  if (!screen.canManageRoom || screen.poll.value !== null || screen.app.playground !== null) return null;
  return (
    <Button
      disabledReason={screen.historyDisabledReason()}
      onClick={() => {
        screen.overlay.value = 'new-poll';
      }}
    >
      {runStrings.value.lobby.ask}
    </Button>
  );
}
