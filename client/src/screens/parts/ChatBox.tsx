import { useCluster, useCommands, useRoster } from '../../stores/index.js';
import { runStrings } from '../../strings/index.js';
import { TextLineInput } from '../../ui/TextLineInput.js';

/** A text input that broadcasts a message to all nodes. */
export function ChatBox() {
  const cluster = useCluster();
  const roster = useRoster();
  const commands = useCommands();
  const { chat: text, submit } = runStrings.value;
  return (
    <TextLineInput
      title={text.title(roster.self?.name ?? runStrings.value.common.you)}
      placeholder={text.placeholder}
      help={submit.guarantees[cluster.status.value.protocol ?? ''] ?? ''}
      send={(line) => commands.act(() => commands.client().broadcast(line))}
    />
  );
}
