import { useEffect, useState } from 'preact/hooks';
import { labsText } from '../../activities/lab/text.js';
import { Notice } from '../../ui/Notice.js';
import { useStores } from '../../workbench/stores/index.js';
import { getCurrentGroup } from '../../workbench/stores/room.js';

const shownMs = 8_000;

/** Names the member who has just restarted, skipped or reopened a round for the whole group. */
export function InterventionNotice() {
  const { room, roster } = useStores();
  const latest = getCurrentGroup(room)?.lab?.intervention;
  const [expired, setExpired] = useState(latest?.revision);
  useEffect(() => {
    const timer = setTimeout(() => setExpired(latest?.revision), shownMs);
    return () => clearTimeout(timer);
  }, [latest?.revision]);
  if (latest === undefined || latest.revision === expired || latest.by === roster.self?.id) return null;
  return (
    <Notice key={latest.revision}>
      <p>{labsText.value.interventions[latest.kind](roster.nameOf(latest.by))}</p>
    </Notice>
  );
}
