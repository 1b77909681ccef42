import { useState } from 'preact/hooks';
import { isTabIsolated } from '../../api/link-path.js';
import { useConnection, useNavigation, useRoom } from '../../stores/index.js';
import { getRoomInfo } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { useSustainedCondition } from '../../ui/hooks/useSustained.js';
import { commonText } from '../../ui/text/common.text.js';
import { serverOfflineText } from './text.js';

/**
 * How long the signaling server must be unreachable before the notice appears, in ms. This hides short
 * outages such as a restart.
 */
const graceMs = 4_000;

/** Reports that the signaling server is unreachable. */
export function ServerOfflineNotice() {
  const room = useRoom();
  const connection = useConnection();
  const navigation = useNavigation();
  const info = getRoomInfo(room);
  const isOffline = useSustainedCondition(
    info?.server !== 'online' && info?.signalingEnabled === true,
    graceMs,
  );
  // An upgraded server that rejects this page is not offline, and has a notice of its own.
  const isRejected = connection?.notice.value === 'server-upgraded';
  return isOffline && !isRejected && !navigation.isProjector ? (
    <Banner isIsolated={isTabIsolated(info)} />
  ) : null;
}

function Banner({ isIsolated }: { readonly isIsolated: boolean }) {
  const text = serverOfflineText.value;
  const [isDismissed, setDismissed] = useState(false);
  if (isDismissed && !isIsolated) return null;
  return (
    <section class="prompt" role="status">
      <p>{isIsolated ? text.isolated : text.connected}</p>
      {!isIsolated && (
        <Button kind="quiet" onClick={() => setDismissed(true)}>
          {commonText.value.close}
        </Button>
      )}
    </section>
  );
}
