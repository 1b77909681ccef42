import { forgetOldest, type WrittenEntry } from '../../core/index.js';
import { writtenIn } from '../../store/index.js';
import { decidedLengthMax, type TraceBody, wordsToldMax } from '../../trace/index.js';
import { shortened } from '../../wire/index.js';

/**
 * Number of recently reported log positions to remember, so that an entry reported when written is not
 * reported again when committed.
 */
const rememberedMax = 4 * wordsToldMax;

export type WordsImage = { readonly waiting: readonly WrittenEntry[]; readonly told: readonly string[] };

/**
 * Reports the text of new log entries to the trace. Entries are buffered undecoded, because only the newest
 * of a burst are reported.
 */
export class WordsTold {
  #waiting: WrittenEntry[] = [];
  readonly #told = new Set<string>();

  image(): WordsImage {
    return { waiting: this.#waiting, told: [...this.#told] };
  }

  restore({ waiting, told }: WordsImage): void {
    this.#waiting = [...waiting];
    for (const place of told) this.#told.add(place);
  }

  add(entries: readonly WrittenEntry[]): void {
    this.#waiting = [...this.#waiting, ...entries].slice(-wordsToldMax);
  }

  /** Returns a `written` event for the entries not yet reported, or null if none of them has text. */
  news(): Extract<TraceBody, { type: 'written' }> | null {
    const waiting = this.#waiting;
    if (waiting.length === 0) return null;
    this.#waiting = [];
    const entries = waiting.flatMap(({ index, reign, command }) => {
      if (!this.#isNew(`${index}/${reign}`)) return [];
      const written = writtenIn(command);
      if (written === null) return [];
      const { author, text, request } = written;
      return [[index, reign, author, shortened(text, decidedLengthMax), request] as const];
    });
    return entries.length === 0 ? null : { type: 'written', entries };
  }

  #isNew(place: string): boolean {
    if (this.#told.has(place)) return false;
    this.#told.add(place);
    forgetOldest(this.#told, rememberedMax);
    return true;
  }
}
