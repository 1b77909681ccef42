import type { ComponentChildren } from 'preact';
import { getRunId, isRunActive } from '../../cluster/cluster.js';
import { PauseIcon } from '../../ui/icons.js';
import { runControlsText } from '../controls.text.js';
import { formatSpeed } from '../frame/SpeedSlider.js';
import { narrationText } from '../headline/text.js';
import { useStores } from '../stores/index.js';
import { getRoomInfo } from '../stores/room.js';
import { describePauseCondition } from './PauseConditionMenu.js';
import { stepText } from './text.js';
import './playback.css';

/**
 * Indicates that the run is paused or that an earlier time is displayed. On a projector it also shows the
 * simulation speed.
 */
export function PlaybackIndicator({ hint }: { readonly hint?: ComponentChildren }) {
  const { cluster, room, viewStore, navigation } = useStores();
  const { paused, speed, stoppedAt } = cluster.status.value;
  if (!isRunActive(cluster)) return null;
  if (viewStore.past.shown.value !== null)
    return (
      <p class="playback-indicator paused" role="status">
        ◀ {narrationText.value.past}
        {hint}
      </p>
    );
  const replayed = getRoomInfo(room)?.projectorReplay ?? null;
  if (replayed !== null && replayed.run === getRunId(cluster) && !navigation.isProjector)
    return (
      <p class="playback-indicator paused" role="status">
        ◀ {narrationText.value.projectorShowsPast}
      </p>
    );
  if (paused)
    return (
      <p class="playback-indicator paused" role="status">
        <PauseIcon />{' '}
        {stoppedAt === null
          ? runControlsText.value.paused
          : stepText.value.stopped(describePauseCondition(cluster, stoppedAt))}
        {hint}
      </p>
    );
  return navigation.isProjector ? <p class="playback-indicator">{formatSpeed(speed)}</p> : null;
}
