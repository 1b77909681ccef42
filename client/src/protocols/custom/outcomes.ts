import type { TraceEvent } from '@quorate/runtime/trace';
import * as v from 'valibot';
import type { Narration } from '../../cluster/state/narration/narration-state.js';
import {
  type EventTime,
  type ProgramOutput,
  type TimelineEvent,
  withTimelineEvent,
} from '../../cluster/state/timeline/timeline-events.js';

type Note = Extract<TraceEvent, { readonly type: 'note' }>;
type SharedEvent = Extract<TimelineEvent, { readonly key: string }>;

/** A request, as the value that it submits or else as its fields, such as `get lunch`. */
const RequestSchema = v.pipe(
  v.record(v.string(), v.unknown()),
  v.transform(({ id: _, ...fields }) => {
    const value = fields['value'] ?? fields['operation'];
    return (value === undefined ? Object.values(fields) : [value]).map(formatField).join(' ');
  }),
);

/** The assignments' outputs. A no-op has no value, and so matches none. */
const OutputSchema = v.variant('type', [
  v.object({ type: v.literal('leader'), term: v.pipe(v.number(), v.safeInteger()) }),
  v.object({ type: v.picklist(['deliver', 'decide']), value: v.string() }),
  v.object({ type: v.literal('executed'), operation: v.string() }),
  v.object({ type: v.literal('committed'), command: RequestSchema }),
]);

function formatField(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** Parses a note's JSON, which is another tab's text. Returns null if it does not match. */
function parseNote<Schema extends v.GenericSchema>(schema: Schema, { data }: Note) {
  const json = v.safeParse(v.pipe(v.string(), v.parseJson()), data['value']);
  const parsed = json.success ? v.safeParse(schema, json.output) : null;
  return parsed?.success ? parsed.output : null;
}

/** Returns the narration with a program's request, reply, output or error added to its timeline. */
export function trackOutcome(narration: Narration, note: Note, when: EventTime): Narration {
  const { node, data } = note;
  switch (note.code) {
    case 'request': {
      const value = parseNote(RequestSchema, note);
      return value === null
        ? narration
        : withTimelineEvent(narration, { ...when, kind: 'program-request', node, value });
    }
    case 'reply': {
      // A reply without a result only acknowledges the request.
      if (data['value'] === 'null') return narration;
      const value = parseNote(v.string(), note) ?? String(data['value']);
      return withTimelineEvent(narration, { ...when, kind: 'program-reply', node, value });
    }
    case 'output':
      return trackOutput(narration, note, when);
    case 'program-failed': {
      // After a restart, the same error is news again.
      const restart = narration.events.findLast(({ kind }) => kind === 'restarted');
      const key = JSON.stringify([data['title.en'], data['line'], restart?.seenMs]);
      return withSharedEvent(narration, {
        ...when,
        kind: 'program-failed',
        key,
        nodes: [node],
        problem: data,
      });
    }
    default:
      return narration;
  }
}

function trackOutput(narration: Narration, note: Note, when: EventTime): Narration {
  const { node } = note;
  const parsed = parseNote(OutputSchema, note);
  const key = String(note.data['value']);
  const add = (output: ProgramOutput, value: string): Narration =>
    withSharedEvent(narration, { ...when, kind: 'program-output', key, nodes: [node], output, value });
  switch (parsed?.type) {
    case 'deliver':
      return add('delivered', parsed.value);
    case 'decide':
      return add('decided', parsed.value);
    case 'executed':
      return add('executed', parsed.operation);
    case 'committed':
      return add('committed', parsed.command);
    case 'leader':
      // The timeline already has the election if the program displays its role.
      return narration.nodeTable.get(node)?.observation?.role
        ? narration
        : withTimelineEvent(narration, { ...when, kind: 'elected', node, epoch: parsed.term, untilMs: null });
    default:
      return narration;
  }
}

/** Adds an event, which takes over the nodes of an earlier one with its key. A node may repeat an output after a restart. */
function withSharedEvent(narration: Narration, event: SharedEvent): Narration {
  const known = narration.events.findLast(
    (each): each is SharedEvent => 'key' in each && each.key === event.key,
  );
  if (known === undefined) return withTimelineEvent(narration, event);
  if (event.nodes.every((node) => known.nodes.includes(node))) return narration;
  const events = narration.events.filter((each) => each !== known);
  // Each page receives the nodes' reports in a different order.
  return withTimelineEvent(
    { ...narration, events },
    { ...event, nodes: [...known.nodes, ...event.nodes].sort() },
  );
}
