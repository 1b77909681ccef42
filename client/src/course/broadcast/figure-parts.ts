import type { NodeId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { without } from '../../activities/stage/nodes.js';
import type { Figure } from '../../figure/figure.js';
import type { Actor } from '../../figure/parts/actor.js';
import { type Arrow, markIfNotSentYet } from '../../figure/parts/arrow.js';
import { network, type Place } from '../../figure/parts/network.js';
import { type Box, drawText, lineHeight, type Tone, truncate } from '../../figure/shapes.js';
import { keepFirst, type TracedMessage } from '../../figure/traced-messages.js';
import type { TracedRun } from '../../figure/traced-run.js';
import { findValueTone } from '../../figure/value-tone.js';
import { getSuspects } from '../../protocols/reliable/view.js';
import { redact } from '../../ui/redaction/redact.js';
import { broadcastFigureText } from '../text.js';

type Delivery = Extract<TraceEvent, { readonly type: 'delivery' }>;

/** One broadcast. Its value comes from the trace, because the teacher's language may differ from this page's. */
export type TracedBroadcast = {
  readonly origin: NodeId;
  readonly sequence: number;
  readonly value: string;
  readonly tone: Tone;
  readonly deliveries: readonly Delivery[];
};

const maxValueWidth = 60;

/** The places of a sender and three receivers, with a clear line between any two. */
const diamond: readonly Place[] = [
  { x: 0.5, y: 0.08 },
  { x: 0.5, y: 0.9 },
  { x: 0.12, y: 0.5 },
  { x: 0.88, y: 0.5 },
];

export function formatValue({ preview }: Delivery): string {
  return truncate(redact(preview), maxValueWidth);
}

export function findBroadcast(run: TracedRun, origin: NodeId, sequence = 1): TracedBroadcast {
  const reported = run
    .eventsOf('delivery')
    .filter((each) => each.origin === origin && each.sequence === sequence);
  // Only each node's first report counts. A hostile node could repeat it thousands of times.
  const first = new Map(reported.toReversed().map((each) => [each.node, each]));
  const deliveries = reported.filter((each) => first.get(each.node) === each);
  const own = deliveries.find(({ node }) => node === origin);
  const tone = findValueTone(own?.preview) ?? 'muted';
  return { origin, sequence, deliveries, tone, value: own === undefined ? '' : formatValue(own) };
}

export function hasDelivered({ deliveries }: TracedBroadcast, node: NodeId): boolean {
  return deliveries.some((delivery) => delivery.node === node);
}

/** Returns the running nodes whose traces this page receives. In a large room, those may be only the voters. */
export function listTracedNodes(run: TracedRun): readonly NodeId[] {
  return [...run.view.nodes.keys()].filter((node) => run.isUp(node) && run.observe(node) !== undefined);
}

/** Returns the copies of a broadcast from its origin, including retransmissions. */
export function listCopies(run: TracedRun, { origin, sequence }: TracedBroadcast): readonly TracedMessage[] {
  return run
    .messages('Broadcast')
    .filter(({ from, summary }) => from === origin && summary['sequence'] === sequence);
}

/** Returns the origin's first copy for each node. */
export function describeCopies(run: TracedRun, broadcast: TracedBroadcast): readonly Arrow[] {
  const { value, tone } = broadcast;
  return keepFirst(listCopies(run, broadcast)).map((copy) =>
    copy.fate === 'held'
      ? markIfNotSentYet({ ...copy, label: value })
      : { ...copy, label: value, tone: copy.fate === 'lost' || copy.fate === 'unsent' ? 'muted' : tone },
  );
}

/** Draws four voters, and counts the other tabs of a class. Once the broadcast is over, a disagreement is red. */
export function drawBroadcast(
  run: TracedRun,
  broadcast: TracedBroadcast,
  arrows: readonly Arrow[],
  isOver = false,
): Figure {
  const actors = diamond.map((place, i) => ({
    ...describeNode(run, run.voters[i] ?? '', broadcast, isOver),
    ...place,
  }));
  const panel = network({ actors, arrows });
  const others = without(listTracedNodes(run), ...run.voters);
  if (others.length === 0) return [panel];
  const count = others.filter((node) => hasDelivered(broadcast, node)).length;
  const note = broadcastFigureText.value.others(count, others.length);
  const draw = (box: Box) => [
    ...panel.draw({ ...box, height: box.height - lineHeight }),
    drawText(
      note,
      { x: box.x + 2, y: box.y + box.height - lineHeight / 2 },
      { align: 'start', tone: 'muted' },
    ),
  ];
  return [{ ...panel, draw }];
}

function describeNode(run: TracedRun, id: NodeId, broadcast: TracedBroadcast, isOver: boolean): Actor {
  const text = broadcastFigureText.value;
  const { origin, value, tone } = broadcast;
  const isDelivered = hasDelivered(broadcast, id);
  const node = { ...run.node(id), ...(isDelivered && { value, tone }) };
  if (id === origin) return { ...node, details: [!node.isCrashed && text.sender] };
  const isSuspicious = getSuspects(run.observe(id)).includes(origin);
  const isViolation = without(run.voters, origin).some((other) => hasDelivered(broadcast, other));
  return {
    ...node,
    details: [
      isSuspicious && text.suspects(run.nameOf(origin)),
      isDelivered
        ? !isSuspicious && text.delivered
        : isOver && { text: text.missed, tone: isViolation ? 'fault' : 'plain', isBold: true },
      isOver && isDelivered && run.protocol === 'best-effort' && text.noRelay,
    ],
  };
}
