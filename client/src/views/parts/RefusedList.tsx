import { useEffect } from 'preact/hooks';
import { isolated, runStrings, timeOfDay } from '../../strings/index.js';
import { useScreen } from '../screen.js';
import { useRefused } from './Refused.js';
import { Sentence } from './Sentence.js';

/** Lists the refused versions and changes of the room document, newest first. */
export function RefusedList() {
  const screen = useScreen();
  const text = runStrings.value.overlay;
  const entries = useRefused();
  const count = entries.reduce((sum, entry) => sum + entry.times, 0);
  useEffect(() => {
    screen.refusedSeen.value = count;
  }, [screen, count]);
  return (
    <>
      <h2>{text.refusedTitle}</h2>
      <p class="soft">{runStrings.value.control.refusedText}</p>
      <ul class="refused-list">
        {[...entries].reverse().map((entry) => {
          const sentence = text.refusedKinds[entry.kind]?.(isolated(screen.nameOf(entry.from)));
          return (
            <li key={`${entry.kind} ${entry.from} ${entry.message}`} title={entry.message}>
              <span class="mono soft">{timeOfDay(entry.atMs)}</span>
              <span>
                <Sentence text={sentence ?? entry.message} />
                {entry.times > 1 && <span class="soft"> · {text.times(entry.times)}</span>}
              </span>
            </li>
          );
        })}
      </ul>
    </>
  );
}
