import type { TraceEvent } from '@quorate/shared/trace';
import type { EventTime, TimelineEvent } from '../timeline/timeline-events.js';
import type { Narration } from './narration.js';

type Note = Extract<TraceEvent, { readonly type: 'note' }>;

/**
 * Converts a protocol step that a single-decree Paxos node has logged into an event for the UI's timeline.
 * Returns null if the timeline does not show that step.
 */
export function convertPaxosStepToTimelineEvent(
  { members, events }: Narration,
  { node, code, data }: Note,
  when: EventTime,
): TimelineEvent | null {
  const epoch = Number(data['ballot']);
  const value = String(data['value']);
  switch (code) {
    case 'ballot-begun':
      // Multi-Paxos emits the same note when a node tries to become leader, so ignore it there.
      return [...members.values()].some(({ observation }) => observation?.detail['quorum'] !== undefined)
        ? { ...when, kind: 'prepare', node, epoch }
        : null;
    case 'value-free':
    case 'value-bound':
      return { ...when, kind: 'proposes', node, epoch, value, isBound: code === 'value-bound' };
    case 'chosen':
      // Every learner emits this note. Keep only the first.
      return events.some(({ kind }) => kind === 'chosen')
        ? null
        : { ...when, kind: 'chosen', node: String(data['by']), epoch, value };
    default:
      return null;
  }
}
