import type { MessageDisplayInfo } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';

/**
 * One line of a script's output, describing a trace event. `to` is the receiver if the event is a sent
 * message, so that sends to several nodes can be merged into one line.
 */
export type TranscriptEventLine = { readonly text: string; readonly to: string | null };

/**
 * Returns the transcript line for a server's trace event, or null if it is omitted. Sent messages are
 * included only if their kind is in `kinds`.
 */
export function toTranscriptEventLine(
  event: TraceEvent,
  kinds: ReadonlySet<string>,
): TranscriptEventLine | null {
  switch (event.type) {
    case 'started':
      return event.recovered ? line('recovers from its disk') : null;
    case 'crashed':
      return line(`crashes: ${event.why}`);
    case 'role':
      return line(`is ${event.role}${ledBy(event)}, epoch ${event.epoch}`);
    case 'applied':
      return line(
        event.first === event.last ? `applies ${event.last}` : `applies ${event.first} to ${event.last}`,
      );
    case 'delivery':
      return line(deliveryText(event));
    case 'snapshot': {
      const peer =
        event.peer === null ? '' : event.phase === 'receiving' ? ` from ${event.peer}` : ` to ${event.peer}`;
      const upTo = event.index === 0 ? '' : `, up to ${event.index}`;
      return line(`snapshot ${event.phase}${peer}${upTo}`);
    }
    case 'note':
      return line(`${event.code}${formatFields(event.data)}`);
    case 'sent':
      return kinds.has(event.info.kind) ? { text: formatMessage(event.info), to: event.to } : null;
    case 'lost':
      return event.reason === 'invalid' || event.reason === 'forged'
        ? line(`rejects a message: ${event.reason}`)
        : null;
    default:
      return null;
  }
}

/**
 * Formats a message for a script's output: its kind, its yes or no answer if any, its epoch and its number
 * of entries.
 */
export function formatMessage({ kind, epoch, entries, answer }: MessageDisplayInfo): string {
  const parts = [
    kind,
    ...(answer === undefined ? [] : [answer]),
    ...(epoch === 0 ? [] : [`epoch ${epoch}`]),
    ...(entries === 0 ? [] : [`${entries} ${entries === 1 ? 'entry' : 'entries'}`]),
  ];
  return parts.join(', ');
}

/** Formats a delivered broadcast for a script's output, with its value, its id and its sender. */
function deliveryText(event: Extract<TraceEvent, { type: 'delivery' }>): string {
  const { origin, originIncarnation, sequence, preview, isRecovered } = event;
  const when = isRecovered ? 'had delivered' : 'delivers';
  return `${when} ${JSON.stringify(preview)} (${originIncarnation}/${sequence} of ${origin})`;
}

function ledBy({ node, leader }: { readonly node: string; readonly leader: string | null }): string {
  return leader === null || leader === node ? '' : ` of ${leader}`;
}

function formatFields(data: { readonly [name: string]: string | number | boolean | null }): string {
  const fields = Object.entries(data).map(([name, value]) => `${name} ${value ?? 'none'}`);
  return fields.length === 0 ? '' : ` (${fields.join(', ')})`;
}

function line(text: string): TranscriptEventLine {
  return { text, to: null };
}
