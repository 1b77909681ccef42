import type { Sandbox } from '../../sdk/index.js';

/**
 * Limits on the handlers' actions, computation (fuel) and JSON output in one run, per node. They are many times
 * what any reference solution needs. `totalFuel` also counts `display` and invariant checks.
 */
const limits = { actions: 6_000, fuel: 40_000_000, totalFuel: 120_000_000, characters: 3_000_000 };

/** The limits grow by their initial amount in this much virtual time. */
const growthMs = 4_000;

/** Limits the work of one run. */
export class RunBudget {
  /** What the handlers have used. */
  readonly usage = { actions: 0, fuel: 0, characters: 0 };
  /** The sum of the jumps of all nodes' clocks. */
  skippedMs = 0;
  private readonly startFuel: number;

  constructor(
    private readonly sandboxes: readonly (Sandbox | null)[],
    private readonly nodeCount: number,
  ) {
    this.startFuel = this.sumFuel();
  }

  /** Returns the key in `HarnessText` of a limit that the run has exceeded, or null. */
  findExcess(nowMs: number): 'flood' | 'tooMuchWork' | null {
    const { actions, characters, fuel } = this.usage;
    const scale = this.nodeCount + (this.nodeCount * nowMs + this.skippedMs) / growthMs;
    if (actions > limits.actions * scale || characters > limits.characters * scale) return 'flood';
    const totalFuel = this.sumFuel() - this.startFuel;
    return fuel > limits.fuel * scale || totalFuel > limits.totalFuel * scale ? 'tooMuchWork' : null;
  }

  private sumFuel(): number {
    return this.sandboxes.reduce((sum, sandbox) => sum + (sandbox?.usage.fuel ?? 0), 0);
  }
}
