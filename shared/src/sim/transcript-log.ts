import type { AnyProtocol } from '../core/index.js';
import { decodeFrame } from '../wire/index.js';
import { lineOf, messageText } from './transcript.js';

/** Number of lines retained per run. Longer transcripts lose their oldest lines. */
const linesMax = 500_000;

type Line = { readonly atMs: number; readonly text: string };

/**
 * Collects one run's transcript. Lines are sorted by time at the end, because runtimes flush their traces
 * slightly late.
 */
export class TranscriptLog {
  #lines: Line[] = [];
  #leftOut = 0;

  add(atMs: number, who: string, text: string): void {
    this.addLine(atMs, lineOf(atMs, who, text));
  }

  addLine(atMs: number, text: string): void {
    this.#lines.push({ atMs, text });
    if (this.#lines.length < linesMax * 2) return;
    this.#leftOut += linesMax;
    this.#lines = this.#lines.slice(linesMax);
  }

  /** Returns all lines so far, sorted by time. */
  lines(): string[] {
    const lines = this.#lines.toSorted((a, b) => a.atMs - b.atMs).map(({ text }) => text);
    return this.#leftOut === 0 ? lines : [`(${this.#leftOut} earlier lines omitted)`, ...lines];
  }
}

/** Describes a frame: its message, or its kind if it is not a message. */
export function frameText(protocol: AnyProtocol, bytes: Uint8Array): string {
  const frame = decodeFrame(bytes);
  if (frame.kind !== 'message') return frame.kind;
  return messageText(protocol.describe(protocol.parseMessage(frame.body, frame.to)));
}
