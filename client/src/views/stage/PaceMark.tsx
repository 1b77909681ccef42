import type { Status } from '../../api/types.js';
import { runStrings, strings } from '../../strings/index.js';
import { Pause } from '../parts/icons.js';
import { paceWords } from '../parts/PaceSlider.js';
import { type Screen, useScreen } from '../screen.js';
import { milestoneText } from './StopWhen.js';

/**
 * Indicates that the run is paused or that an earlier time is displayed. The projector view has no speed
 * slider, so there it also shows the speed.
 */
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

/** Describes why the run is paused, if a reason was given. */
export function stoppedText(screen: Screen, stoppedAt: Status['stoppedAt']): string {
  const text = runStrings.value.step;
  switch (stoppedAt) {
    case null:
      return strings.value.bar.paused;
    case 'question':
      // The playground has no polls.
      return screen.app.lab === null ? text.reasons.question : strings.value.bar.paused;
    case 'words':
      return text.reasons.words;
    default:
      return text.stopped(milestoneText(screen, stoppedAt));
  }
}
