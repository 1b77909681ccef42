import { useCluster, useCommands, useRoster } from '../../stores/index.js';
import { runStrings } from '../../strings/index.js';
import { TextLineInput } from './TextLineInput.js';
import { getRunText } from '../run-protocol.js';

/** A text input that broadcasts a message to all nodes. */
export function ChatBox() {
  const cluster = useCluster();
  const roster = useRoster();
  const commands = useCommands();
  const text = runStrings.value.chat;
  return (
    <TextLineInput
      title={text.title(roster.self?.name ?? runStrings.value.common.you)}
      placeholder={text.placeholder}
      help={getRunText(cluster).guarantee}
      send={(line) => commands.act(() => commands.client().broadcast(line))}
    />
  );
}
