import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { Sentence } from '../../ui/Sentence.js';
import { useScreen } from '../screen.js';

/** Describes the event that the user has jumped to, with a button that returns to the live view. */
export function JumpBanner() {
  const screen = useScreen();
  const jump = screen.jumpedTo.value;
  if (jump === null || jump.run !== screen.store.panels.value.run) return null;
  return (
    <p class="jumped">
      <time>{(Math.max(0, jump.atMs) / 1000).toFixed(2)} s</time>
      <span>
        <Sentence text={jump.description} />
      </span>
      <Button onClick={() => screen.goToNow()}>{runStrings.value.safety.toNow}</Button>
    </p>
  );
}
