import { appendTimelineEvent, type TimelineEvent } from '../timeline/timeline-events.js';
import type { Narration } from './narration-state.js';

/** Returns the narration with an event added to its timeline, or unchanged if the event is null. */
export function withTimelineEvent(narration: Narration, timelineEvent: TimelineEvent | null): Narration {
  return timelineEvent === null
    ? narration
    : { ...narration, events: appendTimelineEvent(narration.events, timelineEvent) };
}
