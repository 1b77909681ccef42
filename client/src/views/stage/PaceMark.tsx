import type { Status } from '../../api/types.js';
import { runStrings, strings } from '../../strings/index.js';
import { Pause } from '../parts/icons.js';
import { paceWords } from '../parts/PaceSlider.js';
import { type Screen, useScreen } from '../screen.js';
import { milestoneText } from './StopWhen.js';

/** That all stands still, or what is shown was before; on a wall, which has no slider, also how fast it runs. */
export function PaceMark({ hint = '' }: { readonly hint?: string }) {
  const screen = useScreen();
  const { paused, pace, stoppedAt } = screen.app.status.value;
  if (!screen.isOn) return null;
  if (screen.store.past.shown.value !== null)
    return (
      <p class="pace-mark paused" role="status">
        ◀ {runStrings.value.story.past}
        {hint}
      </p>
    );
  const replayed = screen.app.room.value?.replayed ?? null;
  if (replayed !== null && replayed.run === screen.run && !screen.isWall)
    return (
      <p class="pace-mark paused" role="status">
        ◀ {runStrings.value.story.wallPast}
      </p>
    );
  if (paused)
    return (
      <p class="pace-mark paused" role="status">
        <Pause /> {stoppedText(screen, stoppedAt)}
        {hint}
      </p>
    );
  return screen.isWall ? <p class="pace-mark">{paceWords(pace)}</p> : null;
}

/** Why all stands still, as far as anybody has said. */
export function stoppedText(screen: Screen, stoppedAt: Status['stoppedAt']): string {
  const text = runStrings.value.step;
  switch (stoppedAt) {
    case null:
      return strings.value.bar.paused;
    case 'question':
      // Alone nobody asks anything.
      return screen.app.lab === null ? text.reasons.question : strings.value.bar.paused;
    case 'words':
      return text.reasons.words;
    default:
      return text.stopped(milestoneText(screen, stoppedAt));
  }
}
