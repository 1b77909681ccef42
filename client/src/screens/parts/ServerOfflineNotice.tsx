import { useState } from 'preact/hooks';
import { isTabIsolated } from '../../api/link-path.js';
import { runStrings, strings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { useSustainedCondition } from '../../ui/useSustained.js';
import { useScreen } from '../screen.js';

/**
 * How long the signaling server must be unreachable before the notice appears, in ms. This hides short
 * outages such as a restart.
 */
const graceMs = 4_000;

/** Reports that the signaling server is unreachable. */
export function ServerOfflineNotice() {
  const screen = useScreen();
  const room = screen.app.room.value;
  const isOffline = useSustainedCondition(
    room?.server !== 'online' && room?.signalingEnabled === true,
    graceMs,
  );
  // An upgraded server that rejects this page is not offline, and has a notice of its own.
  const isRejected = screen.app.notice.value === 'server-upgraded';
  return isOffline && !isRejected && !screen.isProjector ? <Banner isIsolated={isTabIsolated(room)} /> : null;
}

function Banner({ isIsolated }: { readonly isIsolated: boolean }) {
  const text = runStrings.value.serverOffline;
  const [isDismissed, setDismissed] = useState(false);
  if (isDismissed && !isIsolated) return null;
  return (
    <section class="prompt" role="status">
      <p>{isIsolated ? text.isolated : text.connected}</p>
      {!isIsolated && (
        <Button kind="quiet" onClick={() => setDismissed(true)}>
          {strings.value.common.close}
        </Button>
      )}
    </section>
  );
}
