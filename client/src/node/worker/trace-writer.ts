import { serverInstance } from '@quorate/shared/core';
import { kindOf, type TraceEvent } from '@quorate/shared/trace';

/**
 * A part of a node's trace, told at one time and encoded once: pages keep it and hand it on as it is. `story`: the events that a reader needs from
 * the beginning. `noise`: the others, messages and states above all; null where it is old, since a later keyframe stands for it.
 */
export type TraceChunk = {
  /** The node's life: it rises with each start of its lab. */
  readonly life: number;
  /** In this life, from 1 on. */
  readonly number: number;
  /** When it was told, in ms since 1970 by this machine's clock. */
  readonly wallMs: number;
  readonly story: Uint8Array;
  readonly noise: Uint8Array | null;
};

/** Encodes a node's trace, a chunk at a time. */
export class TraceWriter {
  readonly #life: number;
  readonly #encode: (events: readonly TraceEvent[]) => Uint8Array;
  #number = 0;
  /** The last place of which this node has told the words, and has not shown yet that they are decided; 0 for none. */
  #toldUpTo = 0;
  /** The server has told of another role, and not shown its state since. */
  #hasNewRole = false;

  constructor(life: number, encode: (events: readonly TraceEvent[]) => Uint8Array) {
    this.#life = life;
    this.#encode = encode;
  }

  write(events: readonly TraceEvent[], wallMs: number): TraceChunk {
    this.#number += 1;
    const story: TraceEvent[] = [];
    const noise: TraceEvent[] = [];
    for (const event of events) {
      const reasons = [isStory(event), this.#isOfWords(event), this.#isOfRole(event)];
      (reasons.includes(true) ? story : noise).push(event);
    }
    return {
      life: this.#life,
      number: this.#number,
      wallMs,
      story: this.#encode(story),
      noise: this.#encode(noise),
    };
  }

  /** What was written, and the first state that shows it to be decided. Whoever comes late would read that nobody has said anything. */
  #isOfWords(event: TraceEvent): boolean {
    if (event.type === 'written') {
      this.#toldUpTo = event.entries.at(-1)?.[0] ?? this.#toldUpTo;
      return true;
    }
    if (event.type !== 'state' || this.#toldUpTo === 0 || event.observation.commitIndex < this.#toldUpTo)
      return false;
    this.#toldUpTo = 0;
    return true;
  }

  /** The first state after another role. Whoever comes late and goes back would see nodes that nobody has heard of. */
  #isOfRole({ type, instance }: TraceEvent): boolean {
    if (instance !== serverInstance || (type !== 'role' && type !== 'state')) return false;
    const isFirst = type === 'state' && this.#hasNewRole;
    this.#hasNewRole = type === 'role';
    return isFirst;
  }
}

/** Verdicts stand on reports, and on what replicas show of their slots; lab times on how the pace was. No keyframe repeats what was cut. */
function isStory(event: TraceEvent): boolean {
  // Proposals name the commands of a violation, which a page that loads later must still be able to show.
  const isJudged =
    event.type === 'proposed' || (event.type === 'state' && event.observation.slots !== undefined);
  return kindOf(event) === 'report' || event.type === 'pace' || event.type === 'cuts' || isJudged;
}
