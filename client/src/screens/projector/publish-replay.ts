import { convertTimeToTimelinePosition, type ReplayRange } from '../../model/narration/index.js';
import type { Screen } from '../screen.js';

/**
 * Makes every projector view show the same replay as this screen. Pass null to return them to the live view.
 */
export function publishReplayToProjectors(
  { run, store, app, canManageRoom }: Screen,
  replay: ReplayRange | null,
): void {
  if (!canManageRoom) return;
  if (replay === null || run === undefined) return app.replay(null);
  const { events: timelineEvents } = store.timelineView.peek().narration;
  const positionOf = (clusterMs: number): number =>
    convertTimeToTimelinePosition(timelineEvents, clusterMs, store.liveMs());
  app.replay({
    run,
    from: positionOf(replay.fromMs),
    to: positionOf(replay.toMs),
    durationMs: Math.round(replay.durationMs),
  });
}
