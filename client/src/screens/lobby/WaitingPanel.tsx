import { requireConnection } from '../../stores/connection.js';
import { useCommands, useConnection, useRoom } from '../../stores/index.js';
import { getHostName } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { topBarText } from '../frame/text.js';
import { KeepScreenOnHint } from './KeepScreenOnHint.js';
import { lobbyText } from './text.js';

/** The panel that a student sees while waiting for the host to start a run. */
export function WaitingPanel() {
  const room = useRoom();
  const hostName = getHostName(room);
  const text = lobbyText.value;
  return (
    <section class="panel start" aria-label={text.joined}>
      <h2>{text.joined}</h2>
      <p>{text.willStart(hostName)}</p>
      <KeepScreenOnHint />
      <div class="buttons">
        <LeaveButton />
      </div>
    </section>
  );
}

export function LeaveButton() {
  const connection = useConnection();
  const commands = useCommands();
  const text = topBarText.value;
  return (
    <Button
      kind="quiet"
      title={text.leaveTitle}
      onClick={() => commands.act(() => requireConnection(connection).leave())}
    >
      {text.leave}
    </Button>
  );
}
