import type { Panel, Side } from '../figure.js';
import {
  type Box,
  centreBox,
  drawBox,
  drawLine,
  drawText,
  estimateWidth,
  getDirection,
  interpolate,
  lineHeight,
  measureOverlap,
  moveInside,
  type Point,
  type Shape,
  type Size,
  type Tone,
} from '../shapes.js';
import { figureText } from '../text.js';
import { type Actor, crownHeight, crownWidth, drawActor, listCaptionLines, nodeRadius } from './actor.js';
import { type Arrow, drawArrow } from './arrow.js';
import { type Detail, drawDetail, measureDetail } from './details.js';
import { drawLabels, type Route } from './label-placement.js';
import { drawLinkButton, drawLinks, type Link, locateCross } from './link.js';

/** An actor's position as fractions of the panel, and the side of its caption (by default, below). */
export type Place = Point & { readonly side?: Side };

export type Network = {
  readonly actors: readonly (Actor & Place)[];
  /** Arrows of actors that are not in the panel are skipped. Use `sequence` for more than two per link. */
  readonly arrows?: readonly Arrow[];
  /** Numbers the labels in the order of `arrows`. Labels with the same first line share a number. */
  readonly isNumbered?: boolean;
  /** Omits the labels for which there is no free space. */
  readonly mayOmitLabels?: boolean;
  readonly links?: readonly Link[];
  /** Pairs of actors whose link is cut. */
  readonly cuts?: readonly (readonly [string, string])[];
  /** How far along a cut link its cross is, as a fraction from the first actor. The default is the middle. */
  readonly crossAt?: number;
  /** The position of a vertical partition line, as a fraction of the width. */
  readonly partitionAt?: number | undefined;
  /** Draws that line as the grey trace of a partition that has healed. */
  readonly isHealed?: boolean;
  /** Shaded areas around sets of actors, such as quorums. */
  readonly regions?: readonly {
    readonly ids: readonly string[];
    readonly label: string;
    readonly tone: Tone;
    readonly isLabelBelow?: boolean;
  }[];
  /** A smaller radius fits more nodes, but hides their values. */
  readonly radius?: number;
  /** The width and height of the button over each node. The default is its diameter. */
  readonly targetSize?: number;
  readonly minSize?: Size;
};

/** Places for three nodes. The top left corner remains free for a client. */
export const triangle = {
  top: { x: 0.5, y: 0.18, side: 'right' },
  left: { x: 0.13, y: 0.64 },
  right: { x: 0.87, y: 0.64 },
} as const satisfies Record<string, Place>;

type PlacedActor = {
  readonly actor: Actor & Place;
  readonly centre: Point;
  readonly body: Box;
  readonly caption: Box;
};

/** Distance between parallel arrows. */
const laneWidth = 14;
export const captionGap = 6;

/** Returns a panel of nodes and clients with labelled messages between them. */
export function network(spec: Network): Panel {
  return {
    places: new Map(spec.actors.map(({ id, x, y, side = 'below' }) => [id, { x, y, side }])),
    minSize: spec.minSize ?? { width: 320, height: 224 },
    draw: (box) => drawNetwork(spec, box),
  };
}

function drawNetwork(spec: Network, box: Box): readonly Shape[] {
  const { actors, links = [], cuts = [], crossAt = 0.5, radius = nodeRadius, targetSize = 2 * radius } = spec;
  const arrows = listArrows(spec);
  const drawn = arrows.filter(({ isFaint }) => !isFaint);
  const placed = actors.map((actor) => placeActor(actor, radius, box));
  const findEnds = (...ids: readonly string[]) =>
    ids.map((id) => placed.find(({ actor }) => actor.id === id));
  const routes = arrows.flatMap((arrow): readonly Route[] => {
    const [from, to] = findEnds(arrow.from, arrow.to);
    if (from === undefined || to === undefined || from === to) return [];
    const offset = arrow.isFaint ? 0 : getLaneOffset(arrow, drawn) * Math.min(1, radius / 12);
    return [{ arrow, offset, ...connect(from, to, offset, radius) }];
  });
  const lines = [...links, ...cuts.map((ends): Link => ({ ends, fault: 'cut' }))].flatMap((link) => {
    const [a, b] = findEnds(...link.ends);
    return a === undefined || b === undefined ? [] : { crossAt, ...link, ...connect(a, b, 0, radius) };
  });
  const background = [...drawRegions(spec, placed, box), ...drawPartition(spec, box)];
  const obstacles = [
    ...lines
      .filter(({ fault }) => spec.mayOmitLabels && fault === 'cut')
      .map((line) => centreBox(locateCross(line), { width: 8, height: 8 })),
    ...placed.flatMap(({ body, caption }) => [body, caption]),
    ...(targetSize > 2 * radius ? placed : []).map(({ centre }) =>
      centreBox(centre, { width: targetSize, height: targetSize }),
    ),
    ...background.flatMap((shape) =>
      shape.type === 'text' ? centreBox(shape, { width: estimateWidth(shape.text), height: lineHeight }) : [],
    ),
  ];
  return [
    ...background,
    ...drawLinks(lines),
    ...routes.flatMap(({ arrow, from, to }) => drawArrow(arrow, from, to)),
    ...placed.flatMap((each) => [
      ...drawActor(each.actor, each.centre, radius, targetSize),
      ...drawCaption(each),
    ]),
    ...lines.flatMap(drawLinkButton),
    ...drawLabels(
      routes.filter(({ arrow }) => !arrow.isFaint),
      obstacles,
      box,
      spec.mayOmitLabels,
    ),
  ];
}

function listArrows({ arrows = [], isNumbered }: Network): readonly Arrow[] {
  const getTitle = ({ label }: Arrow) => label?.split('\n')[0] ?? '';
  const titles = [...new Set(arrows.map(getTitle))].filter((title) => title !== '');
  if (!isNumbered || titles.length < 2) return arrows;
  return arrows.map((arrow) => ({
    ...arrow,
    label: arrow.label && `${titles.indexOf(getTitle(arrow)) + 1}. ${arrow.label}`,
  }));
}

function placeActor(actor: Actor & Place, radius: number, box: Box): PlacedActor {
  const centre = { x: box.x + actor.x * box.width, y: box.y + actor.y * box.height };
  const crown = actor.isLeader ? crownHeight : 0;
  const body = {
    x: centre.x - radius,
    y: centre.y - radius - crown,
    width: 2 * radius,
    height: 2 * radius + crown,
  };
  const lines = listCaptionLines(actor);
  const centred = centreBox(centre, {
    width: Math.max(0, ...lines.map(measureDetail)),
    height: lines.length * lineHeight,
  });
  const shifts = {
    above: { y: body.y - centred.height - captionGap },
    below: { y: centre.y + radius + (actor.isClient ? -2 : captionGap) },
    left: { x: body.x - centred.width - captionGap - 2 },
    right: { x: centre.x + radius + captionGap + 2 },
  };
  return { actor, centre, body, caption: moveInside({ ...centred, ...shifts[actor.side ?? 'below'] }, box) };
}

function drawCaption(placed: PlacedActor): readonly Shape[] {
  return placeCaptionLines(placed).flatMap(({ line, x, y }) =>
    drawDetail(line, { x, y: y + lineHeight / 2 }),
  );
}

function placeCaptionLines({
  actor,
  centre,
  caption,
}: PlacedActor): readonly (Box & { readonly line: Detail })[] {
  return listCaptionLines(actor).map((line, i) => {
    const width = measureDetail(line);
    // Each line is as close to the actor as the caption's box allows.
    const x = Math.max(caption.x, Math.min(centre.x - width / 2, caption.x + caption.width - width));
    return { line, x, y: caption.y + i * lineHeight, width, height: lineHeight };
  });
}

/** Returns how far an arrow is to the right of the line between its actors. */
function getLaneOffset(arrow: Arrow, all: readonly Arrow[]): number {
  const parallel = all.filter(
    ({ from, to }) => [from, to].includes(arrow.from) && [from, to].includes(arrow.to),
  );
  const lane = parallel.indexOf(arrow) - (parallel.length - 1) / 2;
  return (parallel[0]?.from === arrow.from ? lane : -lane) * laneWidth;
}

/** Returns the part of the line between two actors that is clear of their circles, crowns and captions. */
function connect(a: PlacedActor, b: PlacedActor, offset: number, radius: number): Pick<Route, 'from' | 'to'> {
  const direction = getDirection(a.centre, b.centre);
  const shift = ({ x, y }: Point): Point => ({ x: x - direction.y * offset, y: y + direction.x * offset });
  const length = Math.hypot(b.centre.x - a.centre.x, b.centre.y - a.centre.y);
  const leave = (own: PlacedActor, other: PlacedActor): Point => {
    const pointAt = (distance: number) =>
      interpolate(shift(own.centre), shift(other.centre), distance / length);
    const reach = encloseLine(pointAt(radius), pointAt(length / 2));
    const lines = measureOverlap(reach, own.caption) > 0 ? placeCaptionLines(own) : [];
    let distance = radius + 7;
    // A link can start clear of the caption and cross its text further on.
    for (let ahead = distance; lines.length > 0 && ahead < length / 2; ahead += 2) {
      const stroke = centreBox(pointAt(ahead), { width: 1, height: 1 });
      if (lines.some((line) => measureOverlap(stroke, line) > 0)) distance = ahead;
    }
    const crown = { x: own.centre.x - crownWidth / 2, y: own.body.y, width: crownWidth, height: crownHeight };
    const obstacles = own.actor.isLeader ? [own.caption, crown] : [own.caption];
    while (
      distance < length / 2 &&
      obstacles.some((box) => measureOverlap(centreBox(pointAt(distance), { width: 14, height: 8 }), box) > 0)
    )
      distance += 2;
    return pointAt(distance);
  };
  return { from: leave(a, b), to: leave(b, a) };
}

function encloseLine(from: Point, to: Point): Box {
  const size = { width: Math.abs(to.x - from.x) + 1, height: Math.abs(to.y - from.y) + 1 };
  return centreBox(interpolate(from, to, 0.5), size);
}

function drawPartition({ partitionAt, isHealed }: Network, box: Box): readonly Shape[] {
  if (partitionAt === undefined) return [];
  const x = box.x + partitionAt * box.width;
  const [label, tone] = isHealed ? (['healed', 'muted'] as const) : (['partition', 'fault'] as const);
  return [
    drawLine(
      { x, y: box.y + lineHeight + 2 },
      { x, y: box.y + box.height },
      isHealed ? 'guide' : 'line',
      tone,
    ),
    drawText(figureText.value[label], { x, y: box.y + lineHeight / 2 }, { tone }),
  ];
}

function drawRegions(
  { regions = [] }: Network,
  placed: readonly PlacedActor[],
  bounds: Box,
): readonly Shape[] {
  return regions.flatMap(({ ids, label, tone, isLabelBelow }, i) => {
    const boxes = placed.flatMap(({ actor, body, caption }) =>
      ids.includes(actor.id) ? [body, caption] : [],
    );
    if (boxes.length === 0) return [];
    // Labels alternate between top and bottom, so that those of two overlapping regions do not collide.
    const isAbove = !(isLabelBelow ?? i % 2 === 1);
    const [above, below] = isAbove ? [lineHeight + 6, 4] : [4, lineHeight + 6];
    const x = Math.max(bounds.x, Math.min(...boxes.map((box) => box.x)) - 6);
    const y = Math.min(...boxes.map((box) => box.y)) - above;
    const width =
      Math.min(bounds.x + bounds.width, Math.max(...boxes.map((box) => box.x + box.width)) + 6) - x;
    const height = Math.max(...boxes.map((box) => box.y + box.height)) + below - y;
    const at = { x: x + width / 2, y: isAbove ? y + above / 2 : y + height - below / 2 };
    return [drawBox({ x, y, width, height }, 'tint', tone, 12), drawText(label, at, { isBold: true })];
  });
}
