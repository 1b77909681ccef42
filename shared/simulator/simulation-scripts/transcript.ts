import type { MessageDisplayInfo, NodeId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';

/** Maximum number of transcript lines per step, which keeps transcripts readable. */
export const maxLinesPerStep = 200;
/**
 * Identical events that occur on several nodes within this many ms (about one round trip) are merged into one
 * transcript line.
 */
const mergeWindowMs = 5;

type Line = { readonly atMs: number; readonly nodes: NodeId[]; readonly to: NodeId[]; readonly text: string };

/** Collects the events of one script step as lines of text. Repeated events are merged into one line. */
export class StepTranscript {
  readonly #lines: Line[] = [];
  #more = 0;

  /** Adds an event at a node. `to` is the receiver if the event is a sent message. */
  add(atMs: number, node: NodeId, text: string, to: NodeId | null = null): void {
    const existing =
      to === null ? this.#findMergeableEvent(atMs, node, text) : this.#findMergeableSend(node, to, text);
    if (existing !== undefined) {
      if (!existing.nodes.includes(node)) existing.nodes.push(node);
      if (to !== null && !existing.to.includes(to)) existing.to.push(to);
    } else if (this.#lines.length >= maxLinesPerStep) this.#more += 1;
    else this.#lines.push({ atMs, nodes: [node], to: to === null ? [] : [to], text });
  }

  lines(): readonly string[] {
    const lines = this.#lines.map(({ atMs, nodes, to, text }) => {
      const way = to.length === 0 ? '' : ` -> ${sorted(to)}`;
      return `${Math.round(atMs)}ms ${sorted(nodes)}${way}: ${text}`;
    });
    return this.#more === 0 ? lines : [...lines, `and ${this.#more} more`];
  }

  /**
   * Finds a recent line with the same text into which this node's event can be merged. Merging must not
   * reorder the node's events.
   */
  #findMergeableEvent(atMs: number, node: NodeId, text: string): Line | undefined {
    const at = this.#lines.findLastIndex((line) => line.text === text && line.to.length === 0);
    const line = this.#lines[at];
    if (line === undefined || atMs - line.atMs > mergeWindowMs || line.nodes.includes(node)) return undefined;
    return this.#lines.slice(at + 1).some(({ nodes }) => nodes.includes(node)) ? undefined : line;
  }

  /**
   * Finds an earlier line for the same message with the same sender or receiver. Merging with it keeps
   * heartbeats and retries from filling the transcript.
   */
  #findMergeableSend(node: NodeId, to: NodeId, text: string): Line | undefined {
    const isOnly = (ids: readonly NodeId[], id: NodeId): boolean => ids.length === 1 && ids[0] === id;
    const sent = this.#lines.filter((line) => line.to.length > 0 && line.text === text);
    return sent.find((line) => isOnly(line.nodes, node) || isOnly(line.to, to));
  }
}

function sorted(ids: readonly NodeId[]): string {
  return [...ids].sort().join(' ');
}

/**
 * One line of a script's output, describing a trace event. `to` is the receiver if the event is a sent
 * message, so that sends to several nodes can be merged into one line.
 */
type TranscriptEventLine = { readonly text: string; readonly to: string | null };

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
