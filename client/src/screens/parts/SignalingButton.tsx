import { strings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { useScreen } from '../screen.js';

/**
 * A button with which the room's host stops or resumes WebRTC signaling on the server. The server keeps
 * serving web pages either way.
 */
export function SignalingButton() {
  const screen = useScreen();
  const text = strings.value.signaling;
  const isStopped = screen.app.room.value?.signalingEnabled === false;
  const { quorate } = screen.app;
  return (
    <Button
      disabledReason={screen.hostOnlyReason()}
      title={text.title}
      onClick={() => screen.act(() => (isStopped ? quorate.resumeSignaling() : quorate.stopSignaling()))}
    >
      {isStopped ? text.resume : text.stop}
    </Button>
  );
}
