import type { AnyProtocol } from '@quorate/protocols/core';
import { decodeFrame } from '@quorate/runtime/wire';
import { formatTranscriptLine, formatTranscriptMessage } from './transcript.js';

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
