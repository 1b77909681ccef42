import { checkLinearizability } from '../check/index.js';
import type { RandomState, Violation } from '../core/index.js';
import type { FaultAction } from './actions.js';
import { type Expectation, expectationOf, type FaultBudget } from './budget.js';
import { goesBeyond } from './clocks.js';
import type { VirtualNode } from './node.js';
import type { Owners } from './owners.js';
import { type Outcome, type Trial, violated } from './trial.js';
import { type Load, Workload } from './workload.js';
import type { World } from './world.js';

/** Time within which a healed cluster must answer a write at every node. Enough for hundreds of elections. */
const healingMs = 30_000;
/** How long a cluster without a quorum is observed to confirm that it answers no write. */
const watchingMs = 5_000;

/**
 * The workload for replicated-log protocols. Checks that a healed cluster answers its clients and that their
 * history is linearizable.
 */
export class LogTrial implements Trial {
  readonly #world: World;
  readonly #workload: Workload;
  readonly #owners: Owners | null;

  /** `owners` adds clients that use watches and ephemeral entries. */
  constructor(world: World, load: Load, random: RandomState, owners: Owners | null = null) {
    this.#world = world;
    this.#workload = new Workload(world, load, random);
    this.#owners = owners;
  }

  get operations(): number {
    return this.#workload.lines.length;
  }

  get acknowledged(): number {
    return this.#workload.acknowledged;
  }

  ask(node: VirtualNode, isWanted: () => boolean, answered: () => void): void {
    this.#workload.writeAndRead(node, isWanted, answered);
  }

  stop(): void {
    this.#workload.stop();
    this.#owners?.stop();
  }

  /** An invariant violation before or during healing takes precedence over other outcomes. */
  judge(budget: FaultBudget, done: readonly FaultAction[]): Outcome {
    const world = this.#world;
    const goneCount = world.nodes.length - world.remaining.length;
    const expected = expectationOf(budget, goneCount);
    const { answered, readBack } = this.#heal(expected);
    const open = expected === 'progress' && readBack ? this.#awaitPromises() : null;
    if (readBack) this.#owners?.watchCalm();
    if (world.fallen !== null) return world.fallen;
    if (expected === 'progress' && !readBack) {
      const who = `${answered} of ${world.remaining.length} nodes`;
      return violated(
        'progress',
        `no progress within ${healingMs} ms after all faults had ended: ${who} answered a write, and not all reads were answered, or ephemeral entries outlived their sessions`,
      );
    }
    if (expected === 'too-few-nodes' && answered > 0) {
      return violated(
        'no-quorum',
        `a write was answered with ${goneCount} of ${world.nodes.length} nodes gone`,
      );
    }
    if (open !== null) {
      const { rule, node, why } = open;
      return violated(rule, `${rule} at ${node}, ${healingMs} ms after clients had their answers: ${why}`);
    }
    return this.#judgeHistory(expected, budget, done);
  }

  /**
   * Waits for the liveness properties, because a node may still lag after clients have their answers. Returns
   * the one that is not met in time, or null.
   */
  #awaitPromises(): Violation | null {
    const world = this.#world;
    world.run(
      world.scheduler.nowMs + healingMs,
      Number.POSITIVE_INFINITY,
      () => world.atQuiescence() === null,
    );
    return world.atQuiescence();
  }

  #judgeHistory(expected: Expectation, { clockBound }: FaultBudget, done: readonly FaultAction[]): Outcome {
    const isBeyond = clockBound !== null && done.some(({ deed }) => goesBeyond(deed, clockBound));
    const { lines } = this.#workload;
    // Reads that may be stale were already checked when they were answered.
    const judged =
      this.#world.clientOrder === null ? lines : lines.filter(({ f }) => f !== 'get' && f !== 'list');
    const history = checkLinearizability(judged, { order: 'lines' });
    if (history.verdict === 'linearizable') {
      if (isBeyond) return { verdict: 'beyond-clock-bound', rule: null, why: '' };
      return { verdict: expected === 'progress' ? 'clean' : expected, rule: null, why: '' };
    }
    const why = `history of ${history.key}: ${history.why}`;
    if (history.verdict === 'violated') {
      return isBeyond
        ? { verdict: 'beyond-clock-bound', rule: 'linearizability', why }
        : violated('linearizability', why);
    }
    return { verdict: 'undecided', rule: null, why };
  }

  /**
   * Submits one more write at every remaining node and then reads back the latest changes. Returns how many
   * nodes answered the write, and whether all reads were answered.
   */
  #heal(expected: Expectation): { readonly answered: number; readonly readBack: boolean } {
    const world = this.#world;
    const { remaining } = world;
    let answered = 0;
    let readBack = false;
    for (const node of remaining) {
      this.#workload.writeOnce(node, () => {
        answered += 1;
        if (answered < remaining.length) return;
        this.#workload.readBack(remaining, () => {
          const [node] = remaining;
          const owners = this.#owners;
          if (owners === null || node === undefined) readBack = true;
          else
            this.#workload.listUntil(
              node,
              '/owned',
              (paths) => owners.isSettled(paths),
              () => {
                readBack = true;
              },
            );
        });
      });
    }
    const forMs = expected === 'progress' ? healingMs : watchingMs;
    world.run(world.scheduler.nowMs + forMs, Number.POSITIVE_INFINITY, () => readBack);
    return { answered, readBack };
  }
}
