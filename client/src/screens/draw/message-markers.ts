import { type DiagramStyle, getMessageShape, messageColourIndex } from '../../model/layout/diagram-style.js';
import {
  type Box,
  boxesOverlap,
  distanceToBox,
  type Point,
  pointAlongLink,
} from '../../model/layout/geometry.js';
import { findNextTimer } from '../../model/layout/node-appearance.js';
import { isBoxClearOfNodes, type RingLayout } from '../../model/layout/node-labels.js';
import { didMessageContributeToEvent } from '../../model/timeline/message-relevance.js';
import { isBackgroundProcess } from '../../model/view-state/background-process.js';
import type { TrackedMessage, ViewState } from '../../model/view-state/state.js';
import type { RenderFrame } from '../../stores/view-store.js';
import { fontFamily } from '../../ui/font.js';
import type { Palette } from '../../ui/theme.js';
import { epochColour } from '../../ui/theme.js';
import { isMessageSampled } from './lines.js';
import { paintMessageMarker } from './marker-shapes.js';

/** Minimum time for which a message is animated, in ms, so that fast messages are still visible. */
const minVisibleMs = 260;
/** How long the cross that marks a dropped message stays visible, in ms. */
const lostFadeMs = 1100;
const maxMarkers = 140;
/** Maximum number of markers drawn for background messages, such as the failure detector's heartbeats. */
const maxAuxiliaryMarkers = 60;
const auxiliaryOpacity = 0.4;
/** The opacity, while an event is replayed, of the messages that did not contribute to that event. */
const unrelatedOpacity = 0.2;
/** A message is no longer drawn if no update about it has arrived this many ms after it was first seen. */
const staleAfterMs = 2000;
/**
 * A message whose arrival is not reported within this many ms of running time is no longer drawn. Otherwise
 * it would stay beside its sender for as long as the run is paused.
 */
const maxUnreportedMs = 200;
/**
 * Above this many messages per second, the ring draws only a sample of the messages and shows the rate as a
 * number.
 */
const denseTrafficThreshold = 400;
/** In dense traffic, one in this many messages is drawn. */
const denseSampleStep = 8;

export type RingScene = {
  readonly ring: RingLayout;
  /** The boxes around the network partitions, if there are any. */
  readonly boxes?: readonly Box[];
  readonly places: ReadonlyMap<string, Point>;
  readonly colours: Palette;
  readonly isReducedMotion: boolean;
  readonly lostText: (reason: NonNullable<TrackedMessage['reason']>) => string;
  /** Returns the name with which a message is labelled in slow motion. */
  readonly nameOf?: (flight: TrackedMessage) => string;
  readonly style: DiagramStyle;
};

/** A message and the position at which it was drawn. */
export type DrawnMessage = { readonly flight: TrackedMessage; readonly at: Point };

/**
 * Draws the animated parts of the cluster ring: timer arcs and in-flight messages. Returns the messages that
 * it drew.
 */
export function paintRingAnimations(
  context: CanvasRenderingContext2D,
  frame: RenderFrame,
  scene: RingScene,
): readonly DrawnMessage[] {
  paintTimers(context, frame, scene);
  const thinned = isTrafficDense(frame.view);
  // At real-time speed, one marker per link and direction is enough for messages without entries.
  const directions = new Set<string>();
  const crosses: Mark[] = [];
  const drawn: DrawnMessage[] = [];
  const left = { own: maxMarkers, aside: maxAuxiliaryMarkers };
  for (const flight of recent(frame)) {
    const whose = isBackgroundProcess(flight.instance) ? 'aside' : 'own';
    if (left[whose] === 0) continue;
    const share = computeMessageProgress(flight, frame);
    if (share === null) continue;
    if (share < 1 && isQuick(flight, frame)) {
      const way = `${flight.from} ${flight.to} ${flight.info.answer} ${whose}`;
      if (directions.has(way) && flight.info.entries === 0) continue;
      directions.add(way);
    }
    if (thinned && flight.reason === null && !isMessageSampled(flight, denseSampleStep)) continue;
    left[whose] -= 1;
    paintFlight(context, flight, share, {
      ...scene,
      crosses,
      drawn,
      opacity: opacityOf(flight, frame, scene),
    });
  }
  paintLabels(context, [...crosses, ...nameMessages(drawn, frame, scene)], scene);
  return drawn;
}

/** Returns the slow messages' markers, oldest first, so that a label does not jump to each new message. */
function nameMessages(drawn: readonly DrawnMessage[], frame: RenderFrame, scene: RingScene): readonly Mark[] {
  const slow = drawn.filter(
    ({ flight }) => flight.endMs !== null && !isQuick(flight, frame) && !isBackgroundProcess(flight.instance),
  );
  const size = getMarkerSize(scene.ring);
  // The name of a covered message would seem to belong to the marker on top of it.
  const visible = slow.filter(({ at }, i) =>
    slow.every((other, j) => j <= i || Math.hypot(other.at.x - at.x, other.at.y - at.y) > size),
  );
  return visible.reverse().map(({ flight, at: { x, y } }) => ({
    box: { left: x - size, right: x + size, top: y - size, bottom: y + size },
    label: scene.nameOf?.(flight) ?? '',
    opacity: opacityOf(flight, frame, scene),
  }));
}

function getMarkerSize({ fontPx, disc }: RingLayout): number {
  return Math.max(4, Math.min(fontPx * 0.62, disc * 0.3));
}

function opacityOf(flight: TrackedMessage, { view, outcome }: RenderFrame, { style }: RingScene): number {
  if (outcome !== null && !didMessageContributeToEvent(outcome, flight, view.completed, style))
    return unrelatedOpacity;
  return isBackgroundProcess(flight.instance) ? auxiliaryOpacity : 1;
}

/** Yields the messages that may be visible in this frame, newest first. */
function* recent(frame: RenderFrame): Generator<TrackedMessage> {
  const { completed, flights, clock } = frame.view;
  const since = frame.nowMs - Math.max(minVisibleMs, lostFadeMs) - 200;
  for (let i = completed.length - 1; i >= 0 && i >= completed.length - 600; i--) {
    const flight = completed[i];
    if (flight === undefined) break;
    const isFresh =
      flight.seenMs > since ||
      (flight.endMs ?? 0) > frame.clusterMs - lostFadeMs * (clock.paused ? 1 : clock.speed);
    if (isFresh) yield flight;
  }
  yield* [...flights.values()].reverse();
}

/**
 * Returns a message's progress along its link from 0 to 1, or null if it is invisible. Values above 1 mean
 * that a dropped message is fading out.
 */
export function computeMessageProgress(flight: TrackedMessage, frame: RenderFrame): number | null {
  const { clock } = frame.view;
  const seenForMs = frame.nowMs - flight.seenMs;
  if (flight.endMs === null) {
    const isOverdue = (frame.clusterMs - flight.sentMs) / clock.speed > maxUnreportedMs;
    return isOverdue ? null : 0.12 * (1 - Math.exp(-seenForMs / 400));
  }
  const quick = isQuick(flight, frame);
  const share = quick
    ? seenForMs / minVisibleMs
    : (frame.clusterMs - flight.sentMs) / (flight.endMs - flight.sentMs);
  if (flight.end !== 'lost') {
    if (share < 1) return Math.max(0, share);
    const isLate = flight.end === 'waiting' && (seenForMs < staleAfterMs || clock.paused);
    return isLate ? 1 : null;
  }
  const sinceMs = quick ? seenForMs - minVisibleMs : (frame.clusterMs - flight.endMs) / clock.speed;
  return sinceMs > lostFadeMs ? null : 1 + Math.max(0, sinceMs) / lostFadeMs;
}

/** Returns whether a message travels too fast to be seen at the current speed. */
function isQuick(flight: TrackedMessage, frame: RenderFrame): boolean {
  return flight.endMs !== null && (flight.endMs - flight.sentMs) / frame.view.clock.speed < minVisibleMs;
}

function paintTimers(context: CanvasRenderingContext2D, frame: RenderFrame, scene: RingScene): void {
  const { ring, colours } = scene;
  const radius = ring.disc + Math.max(4, ring.disc * 0.17);
  context.lineWidth = Math.max(2, ring.disc * 0.085);
  context.lineCap = 'round';
  const timers = [...scene.places].flatMap(([id, at]) => {
    const node = frame.view.nodes.get(id);
    const isShown = node?.nodeState === 'running' && node.observation?.leader !== node.id;
    const timer = isShown ? findNextTimer(node, scene.style.arcTimer) : null;
    return timer === null ? [] : [{ ...timer, at }];
  });
  // All arcs share one scale, so that the node with the shortest arc times out first.
  const longestMs = Math.max(1, ...timers.map(({ dueMs, setMs }) => dueMs - setMs));
  for (const { at, dueMs } of timers) {
    const share = (dueMs - frame.clusterMs) / longestMs;
    const shown = Math.min(1, Math.max(0, scene.isReducedMotion ? Math.ceil(share * 8) / 8 : share));
    context.strokeStyle = colours.line;
    context.beginPath();
    context.arc(at.x, at.y, radius, 0, 2 * Math.PI);
    context.stroke();
    if (shown === 0) continue;
    context.strokeStyle = colours.muted;
    context.beginPath();
    context.arc(at.x, at.y, radius, -Math.PI / 2, -Math.PI / 2 + shown * 2 * Math.PI);
    context.stroke();
  }
}

/** A message's marker or a dropped message's cross. `label` gives the name or the reason, or is empty. */
type Mark = { readonly box: Box; readonly label: string; readonly opacity: number };

/** What is needed to draw one frame of the cluster diagram, with the crosses and messages drawn so far. */
type Drawing = RingScene & {
  readonly crosses: Mark[];
  readonly drawn: DrawnMessage[];
  readonly opacity: number;
};

function paintFlight(
  context: CanvasRenderingContext2D,
  flight: TrackedMessage,
  share: number,
  scene: Drawing,
): void {
  const from = scene.places.get(flight.from);
  const to = scene.places.get(flight.to);
  if (from === undefined || to === undefined) return;
  const isLost = flight.end === 'lost';
  const rim = scene.ring.disc * 1.3;
  const size = getMarkerSize(scene.ring);
  const end = isLost ? findDropPoint(from, to, rim, scene) : 1;
  const way = isLost ? Math.min(1, share) * end : scene.isReducedMotion ? 0.5 : share;
  const at = pointAlongLink(from, to, rim, way);
  const colour = epochColour(scene.colours, messageColourIndex(scene.style, flight.info));
  if (isLost && share >= 1) {
    paintLost(context, flight, at, 2 - share, scene);
    return;
  }
  scene.drawn.push({ flight, at });
  const tail = pointAlongLink(from, to, rim, Math.max(0, way - 0.16));
  context.strokeStyle = colour;
  context.globalAlpha = 0.55 * scene.opacity;
  context.lineWidth = size * 0.3;
  context.beginPath();
  context.moveTo(tail.x, tail.y);
  context.lineTo(at.x, at.y);
  context.stroke();
  context.globalAlpha = scene.opacity;
  paintMessageMarker(
    context,
    flight.info,
    getMessageShape(scene.style, flight.info.kind),
    { at, angle: Math.atan2(to.y - from.y, to.x - from.x), size },
    {
      colour,
      back: scene.colours.panel,
      on: scene.colours.onEpoch,
    },
  );
  if (flight.appliedFaults.includes('duplicate')) paintDuplicateCount(context, at, size, scene);
  context.globalAlpha = 1;
}

/** Writes "×2" at a corner of a message's marker. Writes nothing if every corner would cover a node or a cross. */
function paintDuplicateCount(
  context: CanvasRenderingContext2D,
  at: Point,
  size: number,
  scene: Drawing,
): void {
  const { ring, colours } = scene;
  const text = '×2';
  context.font = `700 ${ring.fontPx}px ${fontFamily}`;
  const [width, height] = [context.measureText(text).width, ring.fontPx * 0.75];
  const corners = [at.y - size - height, at.y + size].flatMap((top) =>
    [at.x + size, at.x - size - width].map((left) => ({
      left,
      top,
      right: left + width,
      bottom: top + height,
    })),
  );
  const taken = scene.crosses.map(({ box }) => box);
  const corner = corners.find((box) => isFree(box, ring, taken));
  if (corner === undefined) return;
  context.textAlign = 'left';
  context.textBaseline = 'alphabetic';
  context.strokeStyle = colours.panel;
  context.lineWidth = ring.fontPx * 0.3;
  context.strokeText(text, corner.left, corner.bottom);
  context.fillStyle = colours.fault;
  context.fillText(text, corner.left, corner.bottom);
}

/** Half the width of the cross that marks a dropped message, in em. */
const crossEm = 0.33;
/**
 * Candidate positions for a dropped message's cross, as fractions of the link's length, ordered from the
 * middle outwards.
 */
const dropShares = Array.from({ length: 101 }, (_, i) => 0.5 + (i % 2 === 0 ? i : -i - 1) / 200);

/**
 * Returns where to draw the cross for a dropped message, as a fraction of the link's length. If the link
 * joins two partitions, the cross goes between their boxes. Otherwise it goes where it covers no node or
 * label.
 */
export function findDropPoint(
  from: Point,
  to: Point,
  rim: number,
  { ring, boxes = [] }: Pick<RingScene, 'ring' | 'boxes'>,
): number {
  const arm = ring.fontPx * crossEm;
  const findBox = (point: Point) => boxes.find((box) => distanceToBox(point, box) === 0);
  const isBetweenBoxes = (point: Point): boolean => findBox(point) === undefined;
  const isClear = ({ x, y }: Point): boolean =>
    isBoxClearOfNodes(ring, { left: x - arm, right: x + arm, top: y - arm, bottom: y + arm });
  const isSuitable = findBox(from) === findBox(to) ? isClear : isBetweenBoxes;
  return dropShares.find((share) => isSuitable(pointAlongLink(from, to, rim, share))) ?? 0.5;
}

function paintLost(
  context: CanvasRenderingContext2D,
  flight: TrackedMessage,
  at: Point,
  alpha: number,
  scene: Drawing,
): void {
  // Nodes start one after another, so even a run without faults loses its first messages.
  if (flight.reason === 'stale-run') return;
  const size = scene.ring.fontPx * crossEm;
  context.globalAlpha = Math.min(1, alpha * 1.5) * scene.opacity;
  context.strokeStyle = scene.colours.fault;
  context.lineWidth = size * 0.4;
  context.beginPath();
  context.moveTo(at.x - size, at.y - size);
  context.lineTo(at.x + size, at.y + size);
  context.moveTo(at.x + size, at.y - size);
  context.lineTo(at.x - size, at.y + size);
  context.stroke();
  // A background process's messages are drawn too faintly for a label to be read.
  const label =
    flight.reason === null || isBackgroundProcess(flight.instance) ? '' : scene.lostText(flight.reason);
  const box = { left: at.x - size, right: at.x + size, top: at.y - size, bottom: at.y + size };
  scene.crosses.push({ box, label, opacity: context.globalAlpha });
  context.globalAlpha = 1;
}

/** Returns whether there are too many messages per second to draw each one. */
export function isTrafficDense(view: ViewState): boolean {
  return view.traffic.perSecond > denseTrafficThreshold;
}

/** Maximum number of labels per frame. */
const maxLabels = 4;

/** The distance between a mark and its label, in px. */
const labelGapPx = 4;

/** Draws each distinct label once, beside the first mark where it covers no node, mark or other label. */
function paintLabels(
  context: CanvasRenderingContext2D,
  marks: readonly Mark[],
  { ring, colours }: RingScene,
): void {
  const { fontPx } = ring;
  const taken = marks.map(({ box }) => box);
  const painted = new Set<string>();
  for (const { box, label, opacity } of marks) {
    if (label === '' || painted.has(label) || painted.size >= maxLabels) continue;
    context.font = `${fontPx * 0.87}px ${fontFamily}`;
    const [width, height] = [context.measureText(label).width + fontPx, fontPx * 1.4];
    const top = (box.top + box.bottom - height) / 2;
    const tag = [box.right + labelGapPx, box.left - labelGapPx - width]
      .map((left): Box => ({ left, right: left + width, top, bottom: top + height }))
      .find((each) => isFree(each, ring, taken));
    if (tag === undefined) continue;
    taken.push(tag);
    painted.add(label);
    context.globalAlpha = opacity;
    context.textAlign = 'left';
    context.textBaseline = 'middle';
    context.fillStyle = colours.panel;
    context.strokeStyle = colours.line;
    context.lineWidth = 1;
    context.beginPath();
    context.roundRect(tag.left, tag.top, width, height, fontPx * 0.7);
    context.fill();
    context.stroke();
    context.fillStyle = colours.muted;
    context.fillText(label, tag.left + fontPx * 0.5, top + height / 2);
  }
  context.globalAlpha = 1;
}

function isFree(box: Box, ring: RingLayout, taken: readonly Box[]): boolean {
  if (box.left < 0 || box.right > ring.width) return false;
  return taken.every((other) => !boxesOverlap(box, other)) && isBoxClearOfNodes(ring, box);
}
