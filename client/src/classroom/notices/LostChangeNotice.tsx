import type { RejectedRoomUpdate } from '../../api/types.js';
import { useSustainedCondition } from '../../ui/hooks/useSustained.js';
import { Notice } from '../../ui/Notice.js';
import { useRoom } from '../../workbench/stores/index.js';
import { getRoomInfo } from '../../workbench/stores/room.js';
import { rejectedUpdatesText } from './text.js';

/** How long the notice stays, in ms. */
const noticeMs = 20_000;

/** Returns whether an entry is about a change made in this tab, rather than about another tab's misconduct. */
export function isLostChange({ kind }: RejectedRoomUpdate): boolean {
  return kind === 'conflict' || kind === 'lost';
}

/** Reports that a change which had taken effect in this tab has been undone by a conflict. */
export function LostChangeNotice() {
  const latest = getRoomInfo(useRoom())?.rejectedUpdates.findLast(isLostChange);
  return latest ? <TimedNotice key={`${latest.atMs} ${latest.count}`} /> : null;
}

function TimedNotice() {
  const hasExpired = useSustainedCondition(true, noticeMs);
  return hasExpired ? null : (
    <Notice role="alert">
      <p>{rejectedUpdatesText.value.lostChange}</p>
    </Notice>
  );
}
