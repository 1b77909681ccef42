import { redact } from '../../ui/redaction/redact.js';
import {
  type Box,
  centreBox,
  interpolate,
  type MovingShape,
  measureOverlap,
  type Point,
  type Size,
} from '../shapes.js';
import { measureLabel } from './arrow.js';
import type { Route } from './label-placement.js';

/** The stretch of a route on which a label covers nothing. */
type Track = {
  readonly route: Route;
  readonly label: string;
  readonly size: Size;
  readonly from: Point;
  readonly to: Point;
};

/** A label on a shorter track would not seem to travel. */
const minTrackLength = 20;
/** Maximum number of equal messages that may each have a label. */
const maxRepeats = 3;
/** Maximum number of routes on which a label is tried. */
const maxTries = 12;
const sampleCount = 24;

/**
 * Draws the messages that travel without an arrow. Each is a dot, or a label if that can move without covering an
 * obstacle or another label. Of many equal messages, and of heartbeats, only one has a label.
 */
export function drawTravellers(
  routes: readonly Route[],
  obstacles: readonly Box[],
  bounds: Box,
): readonly MovingShape[] {
  const labelled = routes.filter(({ arrow }) => arrow.travelsAs === 'label' && arrow.label !== undefined);
  const groups = [...new Set(labelled.map(({ arrow }) => arrow.label))]
    .map((label) => labelled.filter(({ arrow }) => arrow.label === label))
    .toSorted((a, b) => b.length - a.length)
    .map((group) => listTracks(group, obstacles, bounds));
  const chosen: Track[] = [];
  const isFree = (track: Track): boolean =>
    chosen.every((other) => other.route !== track.route && !doCollide(track, other));
  for (const tracks of groups) chosen.push(...tracks.filter(isFree).slice(0, 1));
  for (const { route, label } of [...chosen].filter((each) => !each.route.arrow.isFaint)) {
    const equal = groups
      .flat()
      .filter((each) => each.label === label && each.route.arrow.label === route.arrow.label);
    for (const track of equal.length > maxRepeats ? [] : equal) if (isFree(track)) chosen.push(track);
  }
  return routes.flatMap((route) => {
    const { id, travelsAs, during, tone = 'muted', tracked, isFaint = false } = route.arrow;
    if (travelsAs === undefined || during === undefined) return [];
    const track = chosen.find((each) => each.route === route);
    const { from, to } = track ?? route;
    const label = track && { text: track.label, size: track.size, message: tracked };
    return { type: 'moving', key: id, kind: 'message', from, to, tone, during, isFaint, label };
  });
}

/** Returns the tracks of equal messages, longest first: those of the whole label, and then those of its part before a comma. */
function listTracks(group: readonly Route[], obstacles: readonly Box[], bounds: Box): readonly Track[] {
  const whole = redact(group[0]?.arrow.label ?? '');
  const measure = ({ from, to }: Track): number => Math.round(Math.hypot(to.x - from.x, to.y - from.y));
  return [...new Set([whole, whole.split(', ')[0] ?? whole])].flatMap((label) =>
    group
      .slice(0, maxTries)
      .flatMap((route) => findTrack(route, label, obstacles, bounds) ?? [])
      .filter((track) => measure(track) >= minTrackLength)
      .toSorted((a, b) => measure(b) - measure(a)),
  );
}

/** Returns the free stretch around the middle of a route. */
function findTrack(route: Route, label: string, obstacles: readonly Box[], bounds: Box): Track | undefined {
  const size = measureLabel([label]);
  const getPoint = (sample: number): Point => interpolate(route.from, route.to, sample / sampleCount);
  const isFree = (sample: number): boolean => {
    const box = centreBox(getPoint(sample), size);
    return (
      measureOverlap(box, bounds) > box.width * box.height - 1 &&
      obstacles.every((obstacle) => measureOverlap(box, obstacle) === 0)
    );
  };
  let [first, last] = [sampleCount / 2, sampleCount / 2];
  if (!isFree(first)) return undefined;
  while (first > 0 && isFree(first - 1)) first -= 1;
  while (last < sampleCount && isFree(last + 1)) last += 1;
  return { route, label, size, from: getPoint(first), to: getPoint(last) };
}

/** Returns whether two labels that leave together would meet. */
function doCollide(a: Track, b: Track): boolean {
  const locate = ({ from, to, size }: Track, fraction: number) =>
    centreBox(interpolate(from, to, fraction), size);
  return [0, 0.25, 0.5, 0.75, 1].some((at) => measureOverlap(locate(a, at), locate(b, at)) > 0);
}
