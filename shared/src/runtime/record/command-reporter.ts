import { evictOldest, type WrittenEntry } from '../../core/index.js';
import { describeEntry } from '../../store/index.js';
import { maxCommandTextLength, maxLogEntriesPerEvent, type TraceEventBody } from '../../trace/index.js';
import { truncateText } from '../../wire/index.js';

/**
 * Number of recently reported log positions to remember, so that an entry reported when written is not
 * reported again when committed.
 */
const maxRemembered = 4 * maxLogEntriesPerEvent;

/**
 * Writes the display text of new log entries to the trace. Entries are decoded only when the trace is
 * flushed, because only the newest are traced if many arrive at once.
 */
export class CommandReporter {
  private waiting: WrittenEntry[] = [];
  private readonly emitted = new Set<string>();

  add(entries: readonly WrittenEntry[]): void {
    this.waiting = [...this.waiting, ...entries].slice(-maxLogEntriesPerEvent);
  }

  /**
   * Returns an `entryText` trace event for the log entries not yet traced, or null if none of them has text
   * to display.
   */
  takeEvent(): Extract<TraceEventBody, { type: 'entryText' }> | null {
    const waiting = this.waiting;
    if (waiting.length === 0) return null;
    this.waiting = [];
    const entries = waiting.flatMap(({ index, epoch, command }) => {
      if (!this.isNew(`${index}/${epoch}`)) return [];
      const written = describeEntry(command);
      if (written === null) return [];
      const { author, text, request } = written;
      return [[index, epoch, author, truncateText(text, maxCommandTextLength), request] as const];
    });
    return entries.length === 0 ? null : { type: 'entryText', entries };
  }

  private isNew(position: string): boolean {
    if (this.emitted.has(position)) return false;
    this.emitted.add(position);
    evictOldest(this.emitted, maxRemembered);
    return true;
  }
}
