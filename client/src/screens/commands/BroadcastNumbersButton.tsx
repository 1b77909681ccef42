import { useCommands, useNavigation, useRoster } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { broadcastNumberedMessages, numberedMessageCount } from './broadcast-numbers.js';
import { chatText } from './text.js';

/**
 * A button that broadcasts a burst of numbered messages. If two users press it together, the result shows
 * whether all nodes deliver in the same order.
 */
export function BroadcastNumbersButton() {
  const roster = useRoster();
  const commands = useCommands();
  const navigation = useNavigation();
  const text = chatText.value;
  const broadcast = (): void => {
    navigation.showResults('deliveries');
    commands.act(() => broadcastNumberedMessages(commands.client(), roster.self?.name ?? ''));
  };
  return (
    <Button
      kind="quiet"
      disabledReason={commands.sendDisabledReason()}
      title={text.numberedHint}
      onClick={broadcast}
    >
      {text.numbered(numberedMessageCount)}
    </Button>
  );
}
