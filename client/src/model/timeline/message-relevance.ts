import { type DiagramStyle, getMessageShape } from '../layout/diagram-style.js';
import type { TrackedMessage } from '../view-state/state.js';
import type { TimelineEvent } from './timeline-events.js';

/**
 * Returns whether a message helped to cause an event on the timeline.
 *
 * An election or a ballot is caused by its candidate's or proposer's election messages. Any other event is
 * caused by messages that carry or acknowledge commands. `completed` lists the earlier messages.
 */
export function didMessageContributeToEvent(
  timelineEvent: TimelineEvent,
  flight: TrackedMessage,
  completed: readonly TrackedMessage[],
  style: DiagramStyle,
): boolean {
  // Classify an empty response by its request, because heartbeats have responses too. Responses to clients
  // come after the event and are excluded.
  const isBare = flight.info.answer !== undefined && flight.info.entries === 0;
  const isAfterwards = getMessageShape(style, flight.info.kind) === 'request';
  const { info } = isBare && !isAfterwards ? (findRequest(flight, completed) ?? flight) : flight;
  const elects = style.electionKinds.includes(info.kind);
  if (
    timelineEvent.kind === 'elected' ||
    timelineEvent.kind === 'prepare' ||
    timelineEvent.kind === 'proposes'
  )
    return elects && (flight.from === timelineEvent.node || flight.to === timelineEvent.node);
  const shape = getMessageShape(style, info.kind);
  const agrees = shape === 'square' || shape === 'circle';
  return !elects && (info.entries > 0 || agrees);
}

/**
 * Returns the request that a response answers. It is taken to be the last request delivered in the opposite
 * direction between the same two nodes.
 */
function findRequest(
  { from, to, instance, sentMs }: TrackedMessage,
  completed: readonly TrackedMessage[],
): TrackedMessage | undefined {
  return completed.findLast(
    (each) =>
      each.from === to &&
      each.to === from &&
      each.instance === instance &&
      each.info.answer === undefined &&
      (each.endMs ?? Infinity) <= sentMs,
  );
}
