import { type DiagramStyle, epochColourIndex, messageColourIndex } from '../../model/layout/diagram-style.js';
import { findPhasesInRange, type ProtocolPhase } from '../../model/layout/phases.js';
import type { TrackedMessage, ViewState } from '../../model/view-state/state.js';
import type { RenderFrame } from '../../stores/view-store.js';
import { fitTextParts } from '../../ui/fit-text.js';
import { fontFamily } from '../../ui/font.js';
import { epochColour } from '../../ui/theme.js';
import type { SpaceTimeAxes, SpaceTimeScene } from './lines.js';
import {
  computeMessageLineSampling,
  findNearestMessage,
  isMessageSampled,
  paintCross,
  paintMessageLine,
  strokeLine,
} from './lines.js';

/**
 * How long a message stays visible in the scrolling diagram, in real-time ms. The time is shorter when the
 * simulation runs fast, to keep the lines legible.
 */
const windowRealMs = 9000;
/**
 * The height at which the diagram shows the full time window. A shorter diagram shows less time instead of
 * compressing the lines.
 */
const fullHeightEm = 26;
const maxWindowMs = 1000;
/** The width of the time labels on the left. */
const timeAxisEm = 4.2;
/** The space to the right of the last column. A name can extend this far on each side of its column. */
const marginEm = 3.4;
/** If the columns are closer together than this, their names alternate between two rows. */
const minNameEm = 4;

/** Returns the span of cluster time that the diagram shows at the given speed and height in em. */
export function computeVisibleWindowMs(speed: number, heightEm: number): number {
  const share = Math.min(1, Math.max(0.3, heightEm / fullHeightEm));
  return Math.max(20, Math.min(maxWindowMs, windowRealMs * speed) * share);
}

/**
 * Draws the space-time diagram, with one column per node, time running downwards and messages as slanted
 * lines. Returns the number of messages in the window.
 */
export function paintSpaceTimeDiagram(
  context: CanvasRenderingContext2D,
  frame: RenderFrame,
  scene: SpaceTimeScene,
): number {
  const axes = axesOf(frame, scene);
  paintGrid(context, axes, scene);
  paintPhases(context, phasesIn(frame.view, scene.style, axes), axes, scene);
  paintNames(context, axes, scene);
  paintColumns(context, frame.view, axes, scene);
  const flights = inWindow(frame.view, axes);
  const thinning = computeMessageLineSampling(flights.length);
  context.save();
  context.beginPath();
  context.rect(0, axes.top - 4, scene.width, axes.bottom - axes.top + 8);
  context.clip();
  scene.completedLines.paint(context, frame.view.completed, axes, scene, thinning);
  for (const flight of frame.view.flights.values())
    if (isMessageSampled(flight, thinning.step))
      paintMessageLine(context, flight, axes, scene, thinning.opacity);
  context.restore();
  paintEvents(context, frame.view, axes, scene);
  paintHighlight(context, axes, scene);
  const { pointer } = scene;
  const near =
    pointer === null
      ? null
      : findNearestMessage(
          flights.filter((flight) => isMessageSampled(flight, thinning.step)),
          axes,
          pointer,
        );
  if (near !== null) paintLabel(context, near, axes, scene);
  return flights.length;
}

/** Draws a ring in the fault colour around the highlighted event, which is part of an invariant violation. */
function paintHighlight(context: CanvasRenderingContext2D, axes: SpaceTimeAxes, scene: SpaceTimeScene): void {
  const x = scene.mark ? axes.x.get(scene.mark.node) : undefined;
  if (!scene.mark || x === undefined) return;
  const y = axes.y(scene.mark.atMs);
  if (y < axes.top || y > axes.bottom) return;
  context.lineWidth = 2;
  context.strokeStyle = scene.colours.fault;
  context.beginPath();
  context.arc(x, y, scene.fontPx * 0.8, 0, 2 * Math.PI);
  context.stroke();
}

function axesOf(frame: RenderFrame, scene: SpaceTimeScene): SpaceTimeAxes {
  const { width, height, nodes, fontPx } = scene;
  const left = fontPx * (timeAxisEm + 1);
  // Leave room on the right for phase labels.
  const right = fontPx * (hasPhases(scene.style) ? 8.4 : marginEm);
  const gap = (width - left - right) / Math.max(1, nodes.length - 1);
  const top = fontPx * (gap < fontPx * minNameEm ? 3 : 2);
  const bottom = height - fontPx * 1.5;
  const toMs = frame.clusterMs;
  const fromMs = toMs - computeVisibleWindowMs(frame.view.clock.speed, (bottom - top) / fontPx);
  const x = new Map(nodes.map((node, i) => [node, left + gap * (nodes.length > 1 ? i : 0.5)]));
  const y = (clusterMs: number): number => top + ((clusterMs - fromMs) / (toMs - fromMs)) * (bottom - top);
  return { top, bottom, x, y, fromMs, toMs };
}

function paintGrid(context: CanvasRenderingContext2D, axes: SpaceTimeAxes, scene: SpaceTimeScene): void {
  const { colours, fontPx, width } = scene;
  const stepMs = roundStep((axes.toMs - axes.fromMs) / 5);
  context.font = `${scene.labelFontPx}px ${fontFamily}`;
  context.textAlign = 'right';
  context.textBaseline = 'middle';
  context.lineWidth = 1;
  for (let at = Math.max(0, Math.ceil(axes.fromMs / stepMs)) * stepMs; at < axes.toMs; at += stepMs) {
    const y = Math.round(axes.y(at)) + 0.5;
    if (y > axes.bottom - fontPx) break;
    context.strokeStyle = colours.line;
    context.globalAlpha = 0.5;
    strokeLine(context, fontPx * timeAxisEm, y, width, y);
    context.globalAlpha = 1;
    context.fillStyle = colours.faint;
    context.fillText(timeText(at, stepMs), fontPx * (timeAxisEm - 0.5), y);
  }
  const y = Math.round(axes.bottom) + 0.5;
  context.strokeStyle = colours.muted;
  strokeLine(context, fontPx * timeAxisEm, y, width, y);
  context.fillStyle = colours.text;
  context.fillText(scene.nowText, fontPx * (timeAxisEm - 0.5), y);
}

function timeText(ms: number, stepMs: number): string {
  return stepMs >= 1000
    ? `${Math.round(ms / 1000)} s`
    : stepMs >= 100
      ? `${(ms / 1000).toFixed(1)} s`
      : `${(ms / 1000).toFixed(stepMs >= 10 ? 2 : 3)} s`;
}

function roundStep(ms: number): number {
  const power = 10 ** Math.floor(Math.log10(ms));
  const digit = ms / power;
  return power * (digit >= 7 ? 10 : digit >= 3.5 ? 5 : digit >= 1.5 ? 2 : 1);
}

function hasPhases({ phases }: DiagramStyle): boolean {
  return Object.keys(phases).length > 0;
}

function phasesIn(view: ViewState, style: DiagramStyle, axes: SpaceTimeAxes): readonly ProtocolPhase[] {
  return hasPhases(style) ? findPhasesInRange(inWindow(view, axes), style.phases, axes) : [];
}

/**
 * Draws each protocol phase as a labelled band from its first message to the start of the next phase, with
 * alternating shading.
 */
function paintPhases(
  context: CanvasRenderingContext2D,
  phases: readonly ProtocolPhase[],
  axes: SpaceTimeAxes,
  scene: SpaceTimeScene,
): void {
  const { colours, fontPx, width } = scene;
  context.font = `${scene.labelFontPx}px ${fontFamily}`;
  context.textAlign = 'right';
  context.textBaseline = 'middle';
  for (const [i, phase] of phases.entries()) {
    const y = Math.max(axes.top, axes.y(phase.atMs));
    const until = Math.min(axes.bottom, axes.y(phases[i + 1]?.atMs ?? phase.endMs));
    if (until <= y) continue;
    context.fillStyle = colours.line;
    context.globalAlpha = phase.isOdd ? 0.4 : 0.12;
    context.fillRect(fontPx * timeAxisEm, y, width - fontPx * timeAxisEm, until - y);
  }
  context.globalAlpha = 1;
  context.fillStyle = colours.muted;
  let freeFrom = axes.top;
  for (const phase of phases) {
    // Draw a label at the start of its phase, or skip it if there is no room.
    const y = Math.max(axes.top, axes.y(phase.atMs));
    const middle = y + fontPx * 0.7;
    if (middle - fontPx * 0.6 < freeFrom || middle > axes.bottom - fontPx * 0.4) continue;
    freeFrom = middle + fontPx * 0.5;
    context.fillText(`${scene.phaseText(phase.kind)} ${phase.about}`, width - fontPx * 0.3, middle);
  }
}

function paintNames(context: CanvasRenderingContext2D, axes: SpaceTimeAxes, scene: SpaceTimeScene): void {
  const { colours, fontPx } = scene;
  const [first = 0, second = scene.width] = axes.x.values();
  const gap = second - first;
  const rowCount = gap < fontPx * minNameEm ? 2 : 1;
  const maxWidth = Math.min(gap * rowCount - fontPx / 2, 2 * fontPx * marginEm);
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  context.fillStyle = colours.text;
  context.font = `600 ${scene.labelFontPx}px ${fontFamily}`;
  for (const [i, [id, x]] of [...axes.x].entries())
    context.fillText(
      fitTextParts([scene.nameOf(id)], maxWidth, scene.labelFontPx, 600),
      x,
      axes.top - fontPx * (1.1 + (i % rowCount) * 1.1),
    );
}

function paintColumns(
  context: CanvasRenderingContext2D,
  view: ViewState,
  axes: SpaceTimeAxes,
  scene: SpaceTimeScene,
): void {
  const { colours } = scene;
  for (const [id, x] of axes.x) {
    const spans = view.nodes.get(id)?.epochs ?? [];
    for (const [i, span] of spans.entries()) {
      const until = spans[i + 1]?.atMs ?? axes.toMs;
      if (until < axes.fromMs) continue;
      const y0 = axes.y(Math.max(span.atMs, axes.fromMs));
      context.strokeStyle =
        span.epoch === null ? colours.faint : epochColour(colours, epochColourIndex(scene.style, span.epoch));
      context.lineWidth = span.epoch === null ? 1.5 : 4;
      context.setLineDash(span.epoch === null ? [2, 5] : []);
      strokeLine(context, x, y0, x, axes.y(until));
    }
    context.setLineDash([]);
  }
}

function inWindow(view: ViewState, axes: SpaceTimeAxes): readonly TrackedMessage[] {
  const found: TrackedMessage[] = [];
  for (let i = view.completed.length - 1; i >= 0; i--) {
    const flight = view.completed[i];
    if (flight === undefined || (flight.endMs ?? 0) < axes.fromMs - (axes.toMs - axes.fromMs)) break;
    if ((flight.endMs ?? 0) >= axes.fromMs) found.push(flight);
  }
  for (const flight of view.flights.values()) found.push(flight);
  return found;
}

/**
 * Draws crashes as crosses and other node events as small circles on the node's column. The number in a
 * circle counts the events at that point.
 */
function paintEvents(
  context: CanvasRenderingContext2D,
  view: ViewState,
  axes: SpaceTimeAxes,
  scene: SpaceTimeScene,
): void {
  const { colours } = scene;
  const counts = new Map<string, { x: number; y: number; count: number }>();
  for (const item of view.eventLog) {
    const x = axes.x.get(item.node);
    if (x === undefined || item.atMs < axes.fromMs || item.atMs > axes.toMs) continue;
    const y = axes.y(item.atMs);
    if (item.code === 'crashed') {
      paintCross(context, x, y, 6, colours.fault);
      context.fillStyle = colours.fault;
      context.textAlign = 'left';
      context.font = `${scene.labelFontPx}px ${fontFamily}`;
      context.fillText(scene.crashText, x + 12, y);
      continue;
    }
    const key = `${item.node}:${Math.round(y / 16)}`;
    const at = counts.get(key) ?? { x, y, count: 0 };
    counts.set(key, { ...at, count: at.count + 1 });
  }
  for (const { x, y, count } of counts.values()) paintCount(context, x, y, count, scene);
}

function paintCount(
  context: CanvasRenderingContext2D,
  x: number,
  y: number,
  count: number,
  scene: SpaceTimeScene,
): void {
  const { colours, fontPx } = scene;
  context.fillStyle = colours.background;
  context.strokeStyle = colours.text;
  context.lineWidth = 1.5;
  context.beginPath();
  context.arc(x, y, fontPx * 0.68, 0, 2 * Math.PI);
  context.fill();
  context.stroke();
  context.fillStyle = colours.text;
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  context.font = `600 ${scene.labelFontPx}px ${fontFamily}`;
  context.fillText(String(count), x, y + 0.5);
}

function paintLabel(
  context: CanvasRenderingContext2D,
  flight: TrackedMessage,
  axes: SpaceTimeAxes,
  scene: SpaceTimeScene,
): void {
  const { pointer, colours, fontPx } = scene;
  if (pointer === null) return;
  const text = scene.describeMessage(flight);
  context.font = `${scene.labelFontPx}px ${fontFamily}`;
  const half = context.measureText(text).width / 2 + 9;
  const x = Math.min(scene.width - half - 4, Math.max(half + 4, pointer.x));
  const y = Math.max(axes.top + 8, pointer.y - fontPx * 1.4);
  context.fillStyle = colours.background;
  context.strokeStyle = epochColour(colours, messageColourIndex(scene.style, flight.info));
  context.lineWidth = 1;
  context.beginPath();
  context.roundRect(x - half, y - fontPx * 0.8, half * 2, fontPx * 1.6, fontPx * 0.8);
  context.fill();
  context.stroke();
  context.fillStyle = colours.text;
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  context.fillText(text, x, y);
}
