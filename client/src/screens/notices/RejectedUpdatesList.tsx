import { useEffect } from 'preact/hooks';
import { useRoster } from '../../stores/index.js';
import { Sentence } from '../../ui/Sentence.js';
import { formatTimeOfDay } from '../../ui/text/format-time.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { roomControlText } from '../lobby/text.js';
import { seenRejectionCount, useRejectedRoomUpdates } from './RejectedUpdatesBadge.js';
import { rejectedUpdatesText } from './text.js';
import './notices.css';

/** Lists the rejected updates to the room's shared settings, newest first. */
export function RejectedUpdatesList() {
  const roster = useRoster();
  const text = rejectedUpdatesText.value;
  const entries = useRejectedRoomUpdates();
  const count = entries.reduce((sum, entry) => sum + entry.count, 0);
  useEffect(() => {
    seenRejectionCount.value = count;
  }, [roster, count]);
  return (
    <>
      <h2>{text.refusedTitle}</h2>
      <p class="muted">{roomControlText.value.refusedText}</p>
      <ul class="refused-list">
        {[...entries].reverse().map((entry) => {
          const sentence = text.refusedKinds[entry.kind]?.(markUpNodeName(roster.nameOf(entry.from)));
          return (
            <li key={`${entry.kind} ${entry.from} ${entry.message}`} title={entry.message}>
              <span class="mono muted">{formatTimeOfDay(entry.atMs)}</span>
              <span>
                <Sentence text={sentence ?? entry.message} />
                {entry.count > 1 && <span class="muted"> · {text.times(entry.count)}</span>}
              </span>
            </li>
          );
        })}
      </ul>
    </>
  );
}
