import { runStrings } from '../../strings/index.js';
import { useScreen } from '../screen.js';
import { LineBox } from './LineBox.js';

/** A text input that broadcasts a message to all nodes. */
export function ChatBox() {
  const screen = useScreen();
  const { chat: text, say } = runStrings.value;
  return (
    <LineBox
      title={text.title(screen.self?.name ?? runStrings.value.common.you)}
      placeholder={text.placeholder}
      help={say.promises[screen.app.status.value.protocol ?? ''] ?? ''}
      send={(line) => screen.act(() => screen.app.quorate.broadcast(line))}
    />
  );
}
