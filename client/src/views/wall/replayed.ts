import { placeOf, type Replay } from '../../story/index.js';
import type { Screen } from '../screen.js';

/**
 * Makes every projector view show the same replay as this screen. Pass null to return them to the live view.
 */
export function showOnWalls({ run, store, app, mayManage }: Screen, replay: Replay | null): void {
  if (!mayManage) return;
  if (replay === null || run === undefined) return app.replay(null);
  const { moments } = store.told.peek().story;
  const place = (labMs: number): number => placeOf(moments, labMs, store.liveMs());
  app.replay({ run, from: place(replay.fromMs), to: place(replay.toMs), forMs: Math.round(replay.forMs) });
}
