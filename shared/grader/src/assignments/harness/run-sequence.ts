import { nextUint32, type RandomState, seedRandom } from '@quorate/protocols/core';
import type { AssignmentTest } from './assignment.js';
import type { RunSpec } from './types.js';

/** Chooses the runs of one test: first its kept schedules, and then random ones. */
export class RunSequence {
  private readonly random: RandomState;
  private readonly kept: RunSpec[];
  private freshCount = 0;

  /** Without a `phrase` to derive them from, the seeds are 1, 2 and so on. */
  constructor(
    private readonly test: AssignmentTest,
    private readonly phrase: string | undefined,
  ) {
    this.random = seedRandom(0, `${test.id}/${phrase ?? ''}`);
    this.kept = (test.kept ?? []).map((schedule) => ({ ...schedule, test: test.id, only: null }));
  }

  next(): RunSpec {
    return this.kept.shift() ?? this.createFresh();
  }

  /** Returns a replacement for a run that missed the test's situation. */
  retry({ test, nodeCount }: RunSpec): RunSpec {
    return { test, nodeCount, seed: nextUint32(this.random), only: null, isRetry: true };
  }

  private createFresh(): RunSpec {
    const { id, nodeCounts, cases = 1 } = this.test;
    const nodeCount = nodeCounts[this.freshCount++ % nodeCounts.length] ?? nodeCounts[0];
    const sampled = this.phrase === undefined ? this.freshCount : nextUint32(this.random);
    const seed = sampled - (sampled % cases) + (this.freshCount % cases);
    return { test: id, seed, nodeCount, only: null };
  }
}
