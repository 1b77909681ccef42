import type { TraceEvent } from '@quorate/shared/trace';
import type { Narration } from '../../cluster/state/narration/narration-state.js';
import { withTimelineEvent } from '../../cluster/state/narration/with-timeline-event.js';
import type { EventTime, TimelineEvent } from '../../cluster/state/timeline/timeline-events.js';
import type { TraceRules } from '../../cluster/state/trace-rules.js';

export const paxosTraceRules: TraceRules = {
  mergeRules: {
    'note:promised': { kind: 'reports', keys: ['to', 'ballot'] },
    'note:ballot-refused': { kind: 'reports', keys: ['to', 'ballot'] },
    'note:accepted': { kind: 'reports', keys: ['ballot', 'digest'] },
    'note:chosen': { kind: 'reports', keys: ['by', 'digest'] },
  },
  narrate: (narration, event, when) =>
    event.type === 'note' ? withTimelineEvent(narration, toTimelineEvent(narration, event, when)) : narration,
};

/** Converts a note about a step of a ballot to a timeline event. Returns null if the timeline omits that step. */
function toTimelineEvent(
  { events }: Narration,
  { node, code, data }: Extract<TraceEvent, { readonly type: 'note' }>,
  when: EventTime,
): TimelineEvent | null {
  const epoch = Number(data['ballot']);
  const value = String(data['value']);
  switch (code) {
    case 'ballot-begun':
      return { ...when, kind: 'prepare', node, epoch };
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
