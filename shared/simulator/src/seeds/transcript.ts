import {
  type AnyProtocol,
  formatBroadcastId,
  type MessageDisplayInfo,
  type NodeId,
  serverInstanceName,
} from '@quorate/protocols/core';
import type { TraceEvent, TraceEventBody } from '@quorate/runtime/trace';
import { decodeFrame } from '@quorate/runtime/wire';

/**
 * Formats a trace event as a transcript line with its time in ms, node and description. Returns null for
 * state dumps and redundant events.
 */
export function formatTraceEventLine(event: TraceEvent): string | null {
  const text = describeTraceEventBody(event);
  return text === null ? null : formatTranscriptLine(event.wallMs, nameOf(event.node, event.instance), text);
}

/** Formats a transcript line from a virtual time in ms, a source and a description. */
export function formatTranscriptLine(atMs: number, who: string, text: string): string {
  return `${atMs.toFixed(3).padStart(10)}  ${who.padEnd(12)}  ${text}`;
}

/** Describes a trace event without its node and time. Returns null for events that transcripts omit. */
export function describeTraceEventBody(event: TraceEventBody): string | null {
  switch (event.type) {
    case 'sent':
      return `sends ${formatTranscriptMessage(event.info)} to ${event.to}`;
    case 'delivered':
      return `receives ${formatTranscriptMessage(event.info)} from ${event.from}`;
    case 'lost':
      return `message ${event.message} from ${event.from} to ${event.to} is lost: ${event.reason}`;
    case 'faultApplied':
      return `fault ${event.fault} affects message ${event.message}: ${event.by}`;
    case 'breakpoint':
      return `breakpoint ${event.breakpoint} matches`;
    case 'timerFired':
      return `timer ${event.timer} fires`;
    case 'persisted':
      return `write ${event.write} is durable`;
    case 'applied':
      return event.first === event.last
        ? `applies ${event.first}`
        : `applies ${event.first} to ${event.last}`;
    case 'delivery':
      return deliveryText(event);
    case 'role':
      return roleText(event);
    case 'snapshot':
      return snapshotText(event);
    case 'note':
      return `notes ${event.code}${fields(event.data)}`;
    default:
      return lifecycleText(event);
  }
}

/**
 * Formats a message for a transcript as its kind followed by its details, for example
 * `RequestVoteResponse(epoch=2 no)`.
 */
export function formatTranscriptMessage({
  kind,
  epoch,
  entries,
  answer,
  summary,
}: MessageDisplayInfo): string {
  const parts = [
    ...(epoch === 0 ? [] : [`epoch=${epoch}`]),
    ...(entries === 0 ? [] : [`entries=${entries}`]),
    ...(answer === undefined ? [] : [answer]),
    ...Object.entries(summary).map(([name, value]) => `${name}=${value}`),
  ];
  return parts.length === 0 ? kind : `${kind}(${parts.join(' ')})`;
}

function nameOf(node: NodeId, instance: string): string {
  if (instance === serverInstanceName || instance === '') return node;
  return `${node}/${instance}`;
}

function deliveryText(event: Extract<TraceEventBody, { type: 'delivery' }>): string {
  const when = event.isRecovered ? 'delivered in an earlier incarnation' : 'delivers';
  return `${when} ${formatBroadcastId(event)}, ${event.bytes} bytes: ${event.preview}`;
}

function roleText({ role, epoch, leader }: Extract<TraceEventBody, { type: 'role' }>): string {
  return `is ${role} in epoch ${epoch}, ${leader === null ? 'knows no leader' : `led by ${leader}`}`;
}

function snapshotText({ phase, index, peer, bytes }: Extract<TraceEventBody, { type: 'snapshot' }>): string {
  const upTo = index === 0 ? '' : ` up to ${index}`;
  const who = peer === null ? '' : phase === 'receiving' ? ` from ${peer}` : ` to ${peer}`;
  return `snapshot${upTo} ${phase}${who}, ${bytes} bytes`;
}

function lifecycleText(event: TraceEventBody): string | null {
  switch (event.type) {
    case 'started':
      return event.recovered ? 'recovers from its disk' : 'starts with an empty disk';
    case 'stopped':
      return 'stops';
    case 'crashed':
      return `crashes: ${event.why}`;
    case 'peer':
      return `link to ${event.peer} ${event.up ? 'is up' : 'is down'}`;
    case 'speed':
      return event.paused ? 'is paused' : `runs at speed ${event.speed}`;
    case 'gap':
      return `(${event.missing} events omitted, ${event.reports} of them reports)`;
    default:
      return null;
  }
}

function fields(data: { readonly [name: string]: string | number | boolean | null }): string {
  return Object.entries(data)
    .map(([name, value]) => ` ${name}=${value}`)
    .join('');
}

/** Number of lines retained per run. Longer transcripts lose their oldest lines. */
const maxLines = 500_000;

type Line = { readonly atMs: number; readonly text: string };

/**
 * Collects one run's transcript. Lines are sorted by time at the end, because runtimes flush their traces
 * slightly late.
 */
export class TranscriptLog {
  private entries: Line[] = [];
  private omittedCount = 0;

  add(atMs: number, who: string, text: string): void {
    this.addLine(atMs, formatTranscriptLine(atMs, who, text));
  }

  addLine(atMs: number, text: string): void {
    this.entries.push({ atMs, text });
    if (this.entries.length < maxLines * 2) return;
    this.omittedCount += maxLines;
    this.entries = this.entries.slice(maxLines);
  }

  /** Returns all lines so far, sorted by time. */
  lines(): string[] {
    const lines = this.entries.toSorted((a, b) => a.atMs - b.atMs).map(({ text }) => text);
    return this.omittedCount === 0 ? lines : [`(${this.omittedCount} earlier lines omitted)`, ...lines];
  }
}

/** Describes a frame: its message, or its kind if it is not a message. */
export function describeFrameForTranscript(protocol: AnyProtocol, bytes: Uint8Array): string {
  const frame = decodeFrame(bytes);
  if (frame.kind !== 'message') return frame.kind;
  return formatTranscriptMessage(protocol.describe(protocol.parseMessage(frame.body, frame.to)));
}
