import type { Step } from '../harness/types.js';

type Key = readonly (string | number)[];

const maxCharacters = 2_000_000;
const empty: ReadonlySet<string> = new Set();

/**
 * A map from keys to sets of strings, in which assignment checkers record past events. In a live cluster, it is
 * cleared when it exceeds its size limit.
 */
export class History {
  private readonly sets = new Map<string, Set<string>>();
  private characters = 0;
  protected hasGaps = false;

  constructor(private readonly isLive: boolean) {}

  add(key: Key, member: string): void {
    if (this.isLive && this.characters > maxCharacters) {
      this.sets.clear();
      this.characters = 0;
      this.hasGaps = true;
    }
    const name = JSON.stringify(key);
    const members = this.sets.get(name) ?? new Set();
    if (!members.has(member)) this.characters += name.length + member.length;
    this.sets.set(name, members.add(member));
  }

  get(key: Key): ReadonlySet<string> {
    return this.sets.get(JSON.stringify(key)) ?? empty;
  }
}

/** The history of one node. Call `beginStep` for each of its steps. */
export class NodeHistory extends History {
  /** The number of times that the node has been seen to start or restart. */
  incarnation = 0;

  /**
   * Whether the history covers everything since the node started. Only then does a missing record prove that
   * an event did not happen.
   */
  get isComplete(): boolean {
    return !this.hasGaps;
  }

  beginStep({ input }: Step): void {
    if (input.kind === 'start') this.incarnation += 1;
    if (this.incarnation === 0) this.hasGaps = true;
  }
}
