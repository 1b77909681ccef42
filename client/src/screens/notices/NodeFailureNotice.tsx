import { requireControl } from '../../cluster/cluster.js';
import { requireConnection } from '../../stores/connection.js';
import { useCluster, useCommands, useConnection, useRoom } from '../../stores/index.js';
import { isHost } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { nodeFailureText } from './text.js';
import './notices.css';

/** Shows why this tab's node stopped by itself, and how to recover. */
export function NodeFailureNotice() {
  const cluster = useCluster();
  const room = useRoom();
  const connection = useConnection();
  const commands = useCommands();
  const failure = connection?.nodeFailure?.value ?? null;
  if (failure === null) return null;
  const text = nodeFailureText.value;
  const { isDiskUnreadable, reason } = failure;
  return (
    <section class="prompt">
      <div role="alert">
        <p class="error">
          {isDiskUnreadable ? text.diskUnreadable : text.stopped}{' '}
          {isDiskUnreadable && isHost(room) && text.hostWarning}
        </p>
        <p class="muted failure-detail" lang="en">
          {reason}
        </p>
      </div>
      <div class="buttons">
        <Button kind="main" onClick={() => commands.act(() => requireControl(cluster).restart())}>
          {text.restart}
        </Button>
        {isDiskUnreadable && (
          <Button onClick={() => commands.act(async () => requireConnection(connection).joinAsNewNode?.())}>
            {text.joinAsNew}
          </Button>
        )}
      </div>
    </section>
  );
}
