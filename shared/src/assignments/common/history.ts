import type { Step } from '../harness/types.js';

type Key = readonly (string | number)[];

const maxCharacters = 2_000_000;
const empty: ReadonlySet<string> = new Set();

/** A bounded record of what has happened, as a set of strings per key. When it is full, it starts again. */
export class History {
  private readonly sets = new Map<string, Set<string>>();
  private characters = 0;
  protected hasGaps = false;

  add(key: Key, member: string): void {
    if (this.characters > maxCharacters) {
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
  /** The number of starts that have been observed. */
  incarnation = 0;

  /** Whether the absence of a record proves that something did not happen. */
  get isComplete(): boolean {
    return !this.hasGaps;
  }

  beginStep({ input }: Step): void {
    if (input.kind === 'start') this.incarnation += 1;
    if (this.incarnation === 0) this.hasGaps = true;
  }
}
