import { useCommands, useRoom } from '../../../stores/index.js';
import { getRoomInfo, requireRoom } from '../../../stores/room.js';
import { Button } from '../../../ui/Button.js';
import { signalingText } from '../text.js';

/**
 * A button with which the room's host stops or resumes WebRTC signaling on the server. The server keeps
 * serving web pages either way.
 */
export function SignalingButton() {
  const room = useRoom();
  const commands = useCommands();
  const text = signalingText.value;
  const isStopped = getRoomInfo(room)?.signalingEnabled === false;
  return (
    <Button
      disabledReason={commands.hostOnlyReason()}
      title={text.title}
      onClick={() =>
        commands.act(() =>
          isStopped ? requireRoom(room).api.resumeSignaling() : requireRoom(room).api.stopSignaling(),
        )
      }
    >
      {isStopped ? text.resume : text.stop}
    </Button>
  );
}
