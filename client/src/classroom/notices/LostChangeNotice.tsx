import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { RejectedRoomUpdate } from '../../api/types.js';
import { Notice } from '../../ui/Notice.js';
import { useRoom } from '../../workbench/stores/index.js';
import { getRoomInfo } from '../../workbench/stores/room.js';
import { rejectedUpdatesText } from './text.js';

/** How long the notice stays, in ms. */
const noticeMs = 20_000;
/** Identifies the latest entry whose notice has expired, so that the next screen does not show it again. */
const expired = signal<string | null>(null);

/** Returns whether an entry is about a change made in this tab, rather than about another tab's misconduct. */
export function isLostChange({ kind }: RejectedRoomUpdate): boolean {
  return kind === 'conflict' || kind === 'lost';
}

/** Reports that a change which had taken effect in this tab has been undone by a conflict. */
export function LostChangeNotice() {
  const latest = getRoomInfo(useRoom())?.rejectedUpdates.findLast(isLostChange);
  const key = latest ? `${latest.atMs} ${latest.count}` : null;
  useEffect(() => {
    if (key === null) return undefined;
    const timer = setTimeout(() => {
      expired.value = key;
    }, noticeMs);
    return () => clearTimeout(timer);
  }, [key]);
  return key === null || key === expired.value ? null : (
    <Notice key={key} kind="warning">
      <p>{rejectedUpdatesText.value.lostChange}</p>
    </Notice>
  );
}
