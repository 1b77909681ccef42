/** A log entry with the number of times that it has occurred. */
export type Counted<What> = What & { readonly times: number };

/**
 * A bounded log of recent events, oldest first. A repeated event is counted in one entry, which moves to the
 * end.
 */
export class CountedLog<What extends object> {
  readonly #entriesMax: number;
  readonly #isSame: (a: What, b: What) => boolean;
  #entries: readonly Counted<What>[] = [];

  constructor(entriesMax: number, isSame: (a: What, b: What) => boolean) {
    this.#entriesMax = entriesMax;
    this.#isSame = isSame;
  }

  get entries(): readonly Counted<What>[] {
    return this.#entries;
  }

  add(what: What): void {
    const same = this.#entries.find((entry) => this.#isSame(entry, what));
    const others = this.#entries.filter((entry) => entry !== same);
    this.#entries = [...others, { ...what, times: (same?.times ?? 0) + 1 }].slice(-this.#entriesMax);
  }
}
