import type { TimelineEvent } from '../../narration/index.js';
import { getMessageShape, type ProtocolDisplayProfile } from '../protocol-profiles.js';
import type { TrackedMessage } from './state.js';

/**
 * Returns whether a message helped to cause a timeline event. For an election or a ballot, the election
 * messages to and from the event's node count. For other events, messages that carry or acknowledge commands
 * count. `completed` lists the earlier messages.
 */
export function contributedToEvent(
  timelineEvent: TimelineEvent,
  flight: TrackedMessage,
  completed: readonly TrackedMessage[],
  profile: ProtocolDisplayProfile,
): boolean {
  // Classify an empty response by its request, because heartbeats have responses too. Responses to clients
  // come after the event and are excluded.
  const isBare = flight.info.answer !== undefined && flight.info.entries === 0;
  const isAfterwards = getMessageShape(profile, flight.info.kind) === 'request';
  const { info } = isBare && !isAfterwards ? (findRequest(flight, completed) ?? flight) : flight;
  const elects = profile.electionKinds.has(info.kind);
  if (
    timelineEvent.kind === 'elected' ||
    timelineEvent.kind === 'prepare' ||
    timelineEvent.kind === 'proposes'
  )
    return elects && (flight.from === timelineEvent.node || flight.to === timelineEvent.node);
  const shape = getMessageShape(profile, info.kind);
  const agrees = shape === 'square' || shape === 'circle';
  return !elects && (info.entries > 0 || agrees);
}

/**
 * Returns the request that a response answers: the last request that the responding node received from the
 * response's addressee.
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
