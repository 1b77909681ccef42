import { runStrings } from '../../strings/index.js';
import { TextLineInput } from '../../ui/TextLineInput.js';
import { useScreen } from '../screen.js';

/** A text input that broadcasts a message to all nodes. */
export function ChatBox() {
  const screen = useScreen();
  const { chat: text, submit } = runStrings.value;
  return (
    <TextLineInput
      title={text.title(screen.self?.name ?? runStrings.value.common.you)}
      placeholder={text.placeholder}
      help={submit.guarantees[screen.app.status.value.protocol ?? ''] ?? ''}
      send={(line) => screen.act(() => screen.app.quorate.broadcast(line))}
    />
  );
}
