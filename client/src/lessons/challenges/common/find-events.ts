import type { TraceEvent } from '@quorate/shared/trace';
import type { Stage } from '../../stage/stage.js';
import type { AttemptDecidingEvent } from '../challenge.js';

/* Finds the trace events that explain why an attempt succeeded or failed. */

/** Returns the first trace event in which any node delivered this message, or undefined if none has. */
export function findFirstDelivery(stage: Stage, message: string): TraceEvent | undefined {
  return stage.events().find((event) => event.type === 'delivery' && event.preview === message);
}

/** Returns the last trace event that matches the predicate, together with its node. */
export function findLastEvent(
  stage: Stage,
  matches: (event: TraceEvent) => boolean,
): AttemptDecidingEvent | undefined {
  const event = stage.events().findLast(matches);
  return event === undefined ? undefined : { event, nodes: [event.node] };
}

/** Returns the last event in which a node reported a peer as down. */
export function findLastCrash(stage: Stage): AttemptDecidingEvent | undefined {
  return findLastEvent(stage, (event) => event.type === 'peer' && !event.up);
}

/** Returns the last event in which a node delivered a message. */
export function findLastDelivery(stage: Stage): AttemptDecidingEvent | undefined {
  return findLastEvent(stage, ({ type }) => type === 'delivery');
}
