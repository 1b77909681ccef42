import { nextFloat, nextUint32, type RandomState, seedRandom } from '../../core/index.js';
import type { AssignmentTest } from './assignment.js';
import type { RunRecorder } from './recorder.js';
import type { RunSpec } from './types.js';

/** Maximum number of branches in a schedule. */
export const maxBranches = 16;
/** The number of independent runs that a guided test starts with. */
const initialRuns = 6;

/** An abstract state, and the run that reached it earliest. */
type Visit = {
  readonly spec: RunSpec;
  readonly timeMs: number;
  /** How long that run's faults continued afterwards. */
  readonly remainingMs: number;
  /** The number of runs that have reached the state. */
  readonly count: number;
};

/**
 * Chooses the runs of one test: first its kept schedules, and then random ones. In a guided test, every second
 * run repeats an earlier run up to a rarely visited state, and continues with another seed, as in Go-Explore
 * (Ecoffet et al., 2021).
 */
export class ScheduleSearch {
  private readonly random: RandomState;
  private readonly kept: RunSpec[];
  private readonly visits = new Map<string, Visit>();
  private freshCount = 0;
  private runCount = 0;

  /** Without a `phrase` to derive them from, the seeds are 1, 2 and so on. */
  constructor(
    private readonly test: AssignmentTest,
    private readonly phrase: string | undefined,
  ) {
    this.random = seedRandom(0, `${test.id}/${phrase ?? ''}`);
    this.kept = (test.kept ?? []).map((schedule) => ({ ...schedule, test: test.id, only: null }));
  }

  next(): RunSpec {
    const kept = this.kept.shift();
    if (kept !== undefined) return kept;
    this.runCount += 1;
    const visit = this.runCount > initialRuns && this.runCount % 2 === 0 ? this.pickRareVisit() : undefined;
    return visit === undefined ? this.createFresh() : this.createBranch(visit);
  }

  /** Counts the states that a run has reached. */
  observe({ spec, states, lastChoiceMs }: Pick<RunRecorder, 'spec' | 'states' | 'lastChoiceMs'>): void {
    const canBranch = (spec.branches?.length ?? 0) < maxBranches;
    for (const [state, timeMs] of states) {
      const old = this.visits.get(state);
      const visit = { spec, timeMs, remainingMs: canBranch ? Math.max(0, lastChoiceMs - timeMs) : 0 };
      const best = old !== undefined && old.remainingMs >= visit.remainingMs ? old : visit;
      this.visits.set(state, { ...best, count: (old?.count ?? 0) + 1 });
    }
  }

  /** Returns a replacement for a run that missed the test's situation. */
  retry({ test, nodeCount }: RunSpec): RunSpec {
    return { test, nodeCount, seed: nextUint32(this.random), only: null, isRetry: true };
  }

  private pickRareVisit(): Visit | undefined {
    const weigh = ({ remainingMs, count }: Visit) => remainingMs / (count * count);
    const visits = [...this.visits.values()];
    let rest = nextFloat(this.random) * visits.reduce((sum, visit) => sum + weigh(visit), 0);
    return visits.find((visit) => {
      rest -= weigh(visit);
      return rest < 0;
    });
  }

  private createBranch({ spec, timeMs }: Visit): RunSpec {
    const earlier = (spec.branches ?? []).filter((branch) => branch.timeMs <= timeMs);
    return {
      ...spec,
      branches: [...earlier, { timeMs: Math.floor(timeMs) + 1, seed: nextUint32(this.random) }],
    };
  }

  private createFresh(): RunSpec {
    const { id, nodeCounts } = this.test;
    const nodeCount = nodeCounts[this.freshCount++ % nodeCounts.length] ?? nodeCounts[0];
    const seed = this.phrase === undefined ? this.freshCount : nextUint32(this.random);
    return { test: id, seed, nodeCount, only: null };
  }
}
