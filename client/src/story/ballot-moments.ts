import type { TraceEvent } from '@quorate/shared/trace';
import type { Moment, When } from './moments.js';
import type { Story } from './story.js';

type Note = Extract<TraceEvent, { readonly type: 'note' }>;

/** Converts a trace note from single-decree Paxos into a timeline event. Returns null for other notes. */
export function ballotMoment(
  { members, moments }: Story,
  { node, code, data }: Note,
  when: When,
): Moment | null {
  const reign = Number(data['ballot']);
  const value = String(data['value']);
  switch (code) {
    case 'ballot-begun':
      // Multi-Paxos emits the same note when a node tries to become leader, so ignore it there.
      return [...members.values()].some(({ observation }) => observation?.detail['quorum'] !== undefined)
        ? { ...when, kind: 'asks', node, reign }
        : null;
    case 'value-free':
    case 'value-bound':
      return { ...when, kind: 'proposes', node, reign, value, isBound: code === 'value-bound' };
    case 'chosen':
      // Every learner emits this note. Keep only the first.
      return moments.some(({ kind }) => kind === 'chosen')
        ? null
        : { ...when, kind: 'chosen', node: String(data['by']), reign, value };
    default:
      return null;
  }
}
