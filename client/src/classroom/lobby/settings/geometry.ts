export type Point = { readonly x: number; readonly y: number };

/** Returns `count` evenly spaced angles, clockwise from the top. */
function computeRingAngles(count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => (i / count) * 2 * Math.PI - Math.PI / 2);
}

/** Returns the centres of unlabelled discs on the largest ellipse that fits. */
export function layOutUnlabelledRing(
  count: number,
  width: number,
  height: number,
  disc: number,
): readonly Point[] {
  const [radiusX, radiusY] = [Math.max(0, width / 2 - disc * 1.3), Math.max(0, height / 2 - disc * 1.3)];
  const [centreX, centreY] = [width / 2, height / 2];
  if (count === 1) return [{ x: centreX, y: centreY }];
  const narrow = Math.min(radiusX, radiusY) * 1.5;
  return computeRingAngles(count).map((angle) => ({
    x: centreX + Math.min(radiusX, narrow) * Math.cos(angle),
    y: centreY + Math.min(radiusY, narrow) * Math.sin(angle),
  }));
}

/** Returns the point at distance `radius` from `from` in the direction of `to`. */
function pointTowards(from: Point, to: Point, radius: number): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  if (length === 0) return from;
  return { x: from.x + ((to.x - from.x) * radius) / length, y: from.y + ((to.y - from.y) * radius) / length };
}

/** Returns the attributes of an SVG line between two points that stops `gap` short of each. */
export function computeLineEnds(from: Point, to: Point, gap: number) {
  const [start, end] = [pointTowards(from, to, gap), pointTowards(to, from, gap)];
  return { x1: start.x, y1: start.y, x2: end.x, y2: end.y };
}
