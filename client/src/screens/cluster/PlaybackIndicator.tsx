import type { ClusterStatus } from '../../api/types.js';
import { runStrings, strings } from '../../strings/index.js';
import { PauseIcon } from '../../ui/icons.js';
import { formatSpeed } from '../parts/SpeedSlider.js';
import { type Screen, useScreen } from '../screen.js';
import { describePauseCondition } from './PauseConditionSelect.js';

/**
 * Indicates that the run is paused or that an earlier time is displayed. On a projector it also shows the
 * simulation speed.
 */
export function PlaybackIndicator({ hint = '' }: { readonly hint?: string }) {
  const screen = useScreen();
  const { paused, pace, stoppedAt } = screen.app.status.value;
  if (!screen.isRunActive) return null;
  if (screen.store.past.shown.value !== null)
    return (
      <p class="playback-indicator paused" role="status">
        ◀ {runStrings.value.narration.past}
        {hint}
      </p>
    );
  const replayed = screen.app.room.value?.projectorReplay ?? null;
  if (replayed !== null && replayed.run === screen.run && !screen.isProjector)
    return (
      <p class="playback-indicator paused" role="status">
        ◀ {runStrings.value.narration.projectorShowsPast}
      </p>
    );
  if (paused)
    return (
      <p class="playback-indicator paused" role="status">
        <PauseIcon /> {describePauseReason(screen, stoppedAt)}
        {hint}
      </p>
    );
  return screen.isProjector ? <p class="playback-indicator">{formatSpeed(pace)}</p> : null;
}

/** Describes why the run is paused, if a reason was given. */
export function describePauseReason(screen: Screen, stoppedAt: ClusterStatus['stoppedAt']): string {
  const text = runStrings.value.step;
  switch (stoppedAt) {
    case null:
      return strings.value.bar.paused;
    case 'poll':
      // The playground has no polls.
      return screen.app.playground === null ? text.reasons.poll : strings.value.bar.paused;
    case 'commands':
      return text.reasons.commands;
    default:
      return text.stopped(describePauseCondition(screen, stoppedAt));
  }
}
