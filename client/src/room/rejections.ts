/** A log entry with the number of times that it has occurred. */
export type CountedLogEntry<Entry> = Entry & { readonly count: number };

/**
 * A bounded log of recent events, oldest first. A repeated event is counted in one entry, which moves to the
 * end.
 */
export class CountedLog<Entry extends object> {
  readonly #maxEntries: number;
  readonly #isSame: (a: Entry, b: Entry) => boolean;
  #entries: readonly CountedLogEntry<Entry>[] = [];

  constructor(maxEntries: number, isSame: (a: Entry, b: Entry) => boolean) {
    this.#maxEntries = maxEntries;
    this.#isSame = isSame;
  }

  get entries(): readonly CountedLogEntry<Entry>[] {
    return this.#entries;
  }

  add(value: Entry): void {
    const same = this.#entries.find((entry) => this.#isSame(entry, value));
    const others = this.#entries.filter((entry) => entry !== same);
    this.#entries = [...others, { ...value, count: (same?.count ?? 0) + 1 }].slice(-this.#maxEntries);
  }
}
