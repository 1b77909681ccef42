import type { Moment } from '../../story/index.js';
import { type Profile, shapeOf } from '../protocols.js';
import type { Flight } from './state.js';

/**
 * Returns whether a message contributed to a timeline event. For an election or a ballot, these are the
 * election messages to and from its node. For other events, they are the messages that carry or acknowledge
 * commands. `landed` lists the earlier messages.
 */
export function hasLedTo(
  moment: Moment,
  flight: Flight,
  landed: readonly Flight[],
  profile: Profile,
): boolean {
  // Classify an empty response by its request, because heartbeats have responses too. Responses to clients
  // come after the event and are excluded.
  const isBare = flight.info.answer !== undefined && flight.info.entries === 0;
  const isAfterwards = shapeOf(profile, flight.info.kind) === 'request';
  const { info } = isBare && !isAfterwards ? (answeredBy(flight, landed) ?? flight) : flight;
  const elects = profile.elects.has(info.kind);
  if (moment.kind === 'leads' || moment.kind === 'asks' || moment.kind === 'proposes')
    return elects && (flight.from === moment.node || flight.to === moment.node);
  const shape = shapeOf(profile, info.kind);
  const agrees = shape === 'square' || shape === 'circle';
  return !elects && (info.entries > 0 || agrees);
}

/**
 * Returns the request that a response answers: the last request that its sender received from its receiver.
 */
function answeredBy({ from, to, instance, sentMs }: Flight, landed: readonly Flight[]): Flight | undefined {
  return landed.findLast(
    (each) =>
      each.from === to &&
      each.to === from &&
      each.instance === instance &&
      each.info.answer === undefined &&
      (each.endMs ?? Infinity) <= sentMs,
  );
}
