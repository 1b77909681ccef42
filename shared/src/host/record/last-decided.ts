import type { Delivery } from '../../core/index.js';
import { wordsOf } from '../../store/index.js';
import { decidedLengthMax, decidedMax } from '../../trace/index.js';
import { previewOf, shortened } from '../../wire/index.js';

/** More items are stored than are shown, because entries that open or renew a session have no text. */
const keptMax = 64;

/** A log entry's command, or the payload of a broadcast. */
type Kept = { readonly command: Uint8Array | null } | { readonly payload: Uint8Array };
export type DecidedImage = readonly Kept[];

/**
 * The commands that a node committed or delivered most recently. They are stored undecoded, because most are
 * never shown.
 */
export class LastDecided {
  #kept: readonly Kept[] = [];
  /** Caches the texts, which are requested five times a second and rarely change. */
  #read: { readonly of: readonly Kept[]; readonly words: readonly string[] } | null = null;

  /** Adds committed log entries, in log order. */
  commit(entries: readonly { readonly command: Uint8Array | null }[]): void {
    this.#keep(entries.slice(-keptMax).map(({ command }) => ({ command })));
  }

  /** Adds a delivered broadcast, or the value chosen by a single-decree protocol. */
  deliver({ payload }: Delivery): void {
    this.#keep([{ payload }]);
  }

  /** Returns the text of the latest commands, newest last. */
  words(): readonly string[] {
    if (this.#read?.of === this.#kept) return this.#read.words;
    const words: string[] = [];
    // Start from the newest, because decoding a command costs as much as applying it.
    for (let at = this.#kept.length - 1; at >= 0 && words.length < decidedMax; at -= 1) {
      const kept = this.#kept[at];
      const read = kept === undefined ? null : wordsIn(kept);
      if (read !== null) words.unshift(shortened(read, decidedLengthMax));
    }
    this.#read = { of: this.#kept, words };
    return words;
  }

  image(): DecidedImage {
    return this.#kept;
  }

  restore(image: DecidedImage): void {
    this.#kept = image;
  }

  #keep(newest: readonly Kept[]): void {
    this.#kept = [...this.#kept, ...newest].slice(-keptMax);
  }
}

function wordsIn(kept: Kept): string | null {
  if ('payload' in kept) return previewOf(kept.payload, decidedLengthMax);
  return kept.command === null ? null : wordsOf(kept.command);
}
