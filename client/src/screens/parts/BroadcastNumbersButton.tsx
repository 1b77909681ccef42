import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { useScreen } from '../screen.js';
import { broadcastNumberedMessages, numberedMessageCount } from './broadcast-numbers.js';

/**
 * A button that broadcasts a burst of numbered messages. If two users press it together, the result shows
 * whether all nodes deliver in the same order.
 */
export function BroadcastNumbersButton() {
  const screen = useScreen();
  const text = runStrings.value.chat;
  const broadcast = (): void => {
    screen.showResults('deliveries');
    screen.act(() => broadcastNumberedMessages(screen.app.quorate, screen.self?.name ?? ''));
  };
  return (
    <Button
      kind="quiet"
      disabledReason={screen.sendDisabledReason()}
      title={text.numberedHint}
      onClick={broadcast}
    >
      {text.numbered(numberedMessageCount)}
    </Button>
  );
}
