import type { Panel } from '../figure.js';
import {
  type Box,
  centreBox,
  clamp,
  drawBox,
  drawText,
  getCentre,
  lineHeight,
  type Shape,
} from '../shapes.js';
import { figureText } from '../text.js';
import type { Actor } from './actor.js';
import { drawCard, drawClient, drawMark, measureClient } from './card.js';
import { type ClusterLayout, layOutCluster } from './cluster-layout.js';
import type { Detail } from './details.js';
import { drawTraffic, type PlacedActor, type Traffic } from './traffic.js';

export type ClusterActor = Omit<Actor, 'details'> & {
  /** Such as "leader, term 2". If space is short, what follows a comma is dropped. */
  readonly role?: Detail | undefined;
  /** What the node is waiting for, or a fault that affects it. If space is short, it replaces the value and then the role. */
  readonly status?: Detail | undefined;
};

export type ClusterSpec = Pick<Traffic, 'arrows' | 'links' | 'mayOmitLabels'> & {
  readonly actors: readonly ClusterActor[];
};

/** The height of a button for a finger. */
const touchSize = 44;

/** Returns a panel that places any number of nodes itself, and drops detail until they fit. */
export function cluster({ actors, ...traffic }: ClusterSpec): Panel {
  const draw = (panel: Box) => {
    const layout = layOutCluster(actors.length, panel);
    const placed = actors.flatMap((actor, i): PlacedActor | [] => {
      const box = layout.boxes[i];
      if (box === undefined) return [];
      const otherNames = actors.flatMap((other) => (other === actor ? [] : other.name));
      const shapes = drawNode(actor, box, layout, otherNames, panel);
      return { id: actor.id, box, shapes: shapes.map((shape) => enlargeTarget(shape, layout.gap)) };
    });
    // Diagonals meet in the middle, where a cross would seem to cut both.
    return drawTraffic({ mayOmitLabels: true, ...traffic, crossAt: 0.25 }, placed, panel);
  };
  return { minSize: { width: 300, height: 200 }, draw };
}

function drawNode(
  actor: ClusterActor,
  box: Box,
  { rowCount }: ClusterLayout,
  otherNames: readonly string[],
  panel: Box,
): readonly Shape[] {
  if (rowCount === null) return [...drawMark(actor, box), ...(actor.isSelf ? drawYou(box, panel) : [])];
  if (actor.isClient && rowCount > 0) {
    const client = { ...actor, name: figureText.value.ownClient };
    return drawClient(client, centreBox(getCentre(box), measureClient(client, [])), []);
  }
  const [role, status] = [actor.role, actor.status].map((detail) => (detail?.text ? detail : undefined));
  // The log repeats the value.
  if (rowCount === 1) {
    const line = role?.tone === 'fault' ? role : (status ?? role);
    return drawCard(
      line ? { ...actor, value: undefined } : actor,
      box,
      { rowCount, lines: [line] },
      otherNames,
    );
  }
  const lines = role === undefined ? [status] : [role, status];
  const buttons = rowCount === 0 ? [] : actor.buttons;
  return drawCard(
    { ...actor, buttons, value: actor.isCrashed ? undefined : actor.value },
    box,
    { rowCount, lines },
    otherNames,
  );
}

/** Frames the viewer's mark, and labels it on the inside of the ring. */
function drawYou(box: Box, panel: Box): readonly Shape[] {
  const [own, middle] = [getCentre(box), getCentre(panel)];
  const angle = Math.atan2((middle.y - own.y) / panel.height, (middle.x - own.x) / panel.width);
  const at = { x: own.x + 30 * Math.cos(angle), y: own.y + (lineHeight + 5) * Math.sin(angle) };
  return [drawBox(box, 'thick', 'plain', 3), drawText(figureText.value.you, at, { isBold: true })];
}

/** Extends a small card's button into the gap around it. */
function enlargeTarget(shape: Shape, gap: number): Shape {
  if (shape.type !== 'target') return shape;
  const grow = (length: number): number => length + clamp(touchSize - length, 0, clamp(gap / 2, 0, 4));
  const { width, height } = shape.box;
  return { ...shape, box: centreBox(getCentre(shape.box), { width: grow(width), height: grow(height) }) };
}
