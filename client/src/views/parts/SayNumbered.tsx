import { runStrings } from '../../strings/index.js';
import { useScreen } from '../screen.js';
import { Button } from './Button.js';
import { numberedCount, sayNumbered } from './say-numbered.js';

/**
 * A button that broadcasts a burst of numbered messages. If two users press it together, the result shows
 * whether all nodes deliver in the same order.
 */
export function SayNumbered() {
  const screen = useScreen();
  const text = runStrings.value.chat;
  const say = (): void => {
    screen.showRecord('said');
    screen.act(() => sayNumbered(screen.app.quorate, screen.self?.name ?? ''));
  };
  return (
    <Button kind="quiet" off={screen.sendOff()} title={text.numberedHint} onClick={say}>
      {text.numbered(numberedCount)}
    </Button>
  );
}
