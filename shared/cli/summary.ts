import type { SeedReport, SeedVerdict } from '../src/sim/index.js';

/** Accumulates the results of a batch of simulated seeds. */
export class Summary {
  readonly #verdicts = new Map<SeedVerdict, number>();
  #stale = 0;
  #misled = 0;
  /** For each invariant, the number of runs with too many Byzantine nodes that violated it. */
  readonly #fallen = new Map<string, number>();
  #seeds = 0;
  #steps = 0;
  #acknowledged = 0;
  #virtualMs = 0;
  #changes = 0;
  #images = 0;

  get seeds(): number {
    return this.#seeds;
  }

  /** Whether no invariant was violated and every history could be checked. */
  get isGood(): boolean {
    return this.#count('violated') + this.#count('undecided') === 0;
  }

  add({ verdict, rule, fallen, steps, acknowledged, virtualMs, changes, images }: SeedReport): void {
    this.#verdicts.set(verdict, this.#count(verdict) + 1);
    if (verdict === 'beyond-clock-bound' && rule !== null) this.#stale += 1;
    if (verdict === 'too-many-liars' && rule !== null) this.#noteMisled(fallen);
    this.#seeds += 1;
    this.#steps += steps;
    this.#acknowledged += acknowledged;
    this.#virtualMs += virtualMs;
    this.#changes += changes;
    this.#images += images;
  }

  /** Formats the totals as one line, given the elapsed seconds and the number of threads. */
  text(seconds: number, threads: number): string {
    const tooFew = this.#count('too-few-nodes');
    const beyond = this.#count('beyond-clock-bound');
    const liars = this.#count('too-many-liars');
    const perSecond = Math.round(this.#steps / seconds / threads);
    return (
      `${this.#seeds} seeds: ${this.#count('clean')} clean, ${this.#count('violated')} violated, ` +
      `${this.#count('undecided')} undecided` +
      (tooFew === 0 ? '' : `, ${tooFew} safe with too few nodes for progress`) +
      (beyond === 0
        ? ''
        : `, ${beyond} with clocks beyond the bound, ${this.#stale} of them with stale reads`) +
      (liars === 0
        ? ''
        : `, ${liars} with too many Byzantine nodes, ${this.#misled} of them with a violation${this.#fallenText()}`) +
      `; ${this.#steps} steps, ${perSecond} per second${threads === 1 ? '' : ` on each of ${threads} threads`}, ` +
      `${this.#acknowledged} writes acknowledged, ` +
      (this.#changes === 0 ? '' : `${this.#changes} changes of voters or leader, `) +
      (this.#images === 0 ? '' : `${this.#images} runtimes restored from checkpoints, `) +
      `${(this.#virtualMs / 1000).toFixed(0)} s of virtual time in ${seconds.toFixed(1)} s`
    );
  }

  #noteMisled(rules: readonly string[]): void {
    this.#misled += 1;
    for (const rule of rules) this.#fallen.set(rule, (this.#fallen.get(rule) ?? 0) + 1);
  }

  #fallenText(): string {
    const counts = [...this.#fallen].sort(([, a], [, b]) => b - a).map(([rule, count]) => `${rule} ${count}`);
    return counts.length === 0 ? '' : ` (${counts.join(', ')})`;
  }

  #count(verdict: SeedVerdict): number {
    return this.#verdicts.get(verdict) ?? 0;
  }
}
