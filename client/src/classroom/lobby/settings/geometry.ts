export type Point = { readonly x: number; readonly y: number };

export type Box = {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
};

/** Returns `count` evenly spaced angles, clockwise from the top and then rotated back by `rotation`. */
export function computeRingAngles(count: number, rotation = 0): readonly number[] {
  return Array.from({ length: count }, (_, i) => (i / count) * 2 * Math.PI - Math.PI / 2 - rotation);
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

export function boxesOverlap(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

export function distanceToBox(point: Point, box: Box): number {
  const x = Math.max(box.left - point.x, 0, point.x - box.right);
  const y = Math.max(box.top - point.y, 0, point.y - box.bottom);
  return Math.hypot(x, y);
}

/** Returns whether the line segment between two points passes through a box. */
export function segmentCrossesBox(from: Point, to: Point, box: Box): boolean {
  const [left, right] = [Math.min(from.x, to.x), Math.max(from.x, to.x)];
  const [top, bottom] = [Math.min(from.y, to.y), Math.max(from.y, to.y)];
  if (!boxesOverlap(box, { left, right, top, bottom })) return false;
  const sides = [box.left, box.right].flatMap((x) =>
    [box.top, box.bottom].map((y) => (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x)),
  );
  return Math.min(...sides) < 0 && Math.max(...sides) > 0;
}

/** Returns the point at the fraction `share` (0 to 1) of the way between the rims of two discs. */
export function pointAlongLink(from: Point, to: Point, rim: number, share: number): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  return pointTowards(from, to, rim + Math.max(0, length - 2 * rim) * share);
}

/** Returns the point at distance `radius` from `from` in the direction of `to`. */
export function pointTowards(from: Point, to: Point, radius: number): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  if (length === 0) return from;
  return { x: from.x + ((to.x - from.x) * radius) / length, y: from.y + ((to.y - from.y) * radius) / length };
}

/** Returns the attributes of an SVG line between two points that stops `gap` short of each. */
export function computeLineEnds(from: Point, to: Point, gap: number) {
  const [start, end] = [pointTowards(from, to, gap), pointTowards(to, from, gap)];
  return { x1: start.x, y1: start.y, x2: end.x, y2: end.y };
}
