import { useCluster, useCommands, useRoster } from '../../stores/index.js';
import { commonText } from '../../ui/text/common.text.js';
import { getRunText } from '../run-protocol.js';
import { TextLineInput } from './TextLineInput.js';
import { chatText } from './text.js';

/** A text input that broadcasts a message to all nodes. */
export function ChatBox() {
  const cluster = useCluster();
  const roster = useRoster();
  const commands = useCommands();
  const text = chatText.value;
  return (
    <TextLineInput
      title={text.title(roster.self?.name ?? commonText.value.you)}
      placeholder={text.placeholder}
      help={getRunText(cluster).guarantee}
      send={(line) => commands.act(() => commands.client().broadcast(line))}
    />
  );
}
