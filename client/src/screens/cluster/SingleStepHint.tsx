import { runStrings } from '../../strings/index.js';
import { useScreen } from '../screen.js';

/** While the run is paused, explains that messages and timers can be triggered one at a time. */
export function SingleStepHint() {
  const screen = useScreen();
  const text = runStrings.value.step;
  if (!screen.isRunActive || !screen.app.status.value.paused || screen.app.watching) return null;
  return (
    <div class="part step">
      <h3>{text.title}</h3>
      <p class="hint">{text.choose}</p>
    </div>
  );
}
