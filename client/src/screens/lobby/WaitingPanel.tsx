import { canControl, isRunActive } from '../../cluster/cluster.js';
import { requireConnection } from '../../stores/connection.js';
import type { Stores } from '../../stores/index.js';
import { useCommands, useConnection, useRoom } from '../../stores/index.js';
import { getHostName, isSpectator } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { topBarText } from '../frame/text.js';
import { joiningText } from '../home/text.js';
import { KeepScreenOnHint } from './KeepScreenOnHint.js';
import { lobbyText } from './text.js';
import './lobby.css';

/** The panel that a student sees while waiting for the host to start a run. */
export function WaitingPanel() {
  const room = useRoom();
  const hostName = getHostName(room);
  const { joined } = joiningText.value;
  return (
    <section class="panel start" aria-label={joined}>
      <h2>{joined}</h2>
      <p>{lobbyText.value.willStart(hostName)}</p>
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

/** Whether this tab has joined and has nothing to do until the host starts a run. */
export function isWaitingForHost({ cluster, room }: Stores<'cluster' | 'room'>): boolean {
  return !isRunActive(cluster) && !canControl(cluster) && !isSpectator(room);
}
