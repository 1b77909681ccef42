import type { Drawn } from '../draw/marks.js';
import type { Point } from '../model/geometry.js';
import type { Screen } from '../screen.js';
import { screenOf } from '../screens.js';

/** Half a fingertip. */
const reachPx = 24;
/** On a node only the mark itself counts: the node is pressed there, too. */
const markPx = 10;

/** The message that a press at this point means: the nearest; null where none is near. */
export function messageAt(drawn: readonly Drawn[], point: Point, isOnNode: boolean): Drawn | null {
  const away = ({ at }: Drawn): number => Math.hypot(at.x - point.x, at.y - point.y);
  const near = drawn.filter((each) => away(each) <= (isOnNode ? markPx : reachPx));
  // Of those that lie on each other, the oldest has to come first.
  return near.sort((a, b) => away(a) - away(b) || a.flight.sentMs - b.flight.sentMs)[0] ?? null;
}

/** Loses a message, or delivers it. Where the past is shown, that begins a branch there. */
export async function settle(screen: Screen, { flight }: Drawn, how: 'lose' | 'deliver'): Promise<void> {
  const { lab } = screen.app;
  if (lab?.exercise !== null) return;
  const past = screen.store.past.shown.peek();
  if (past !== null) await lab.goOnFrom(past.localMs);
  const app = lab.branches.peek().find(({ isShown }) => isShown)?.app ?? screen.app;
  const { id, to: node, info } = flight;
  const next = how === 'lose' ? { node, lose: id } : { node, deliver: id };
  screenOf(app).act(() => app.quorate.step({ ...next, kind: info.kind }));
}
