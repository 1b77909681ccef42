import {
  type BroadcastMetrics,
  type FanOutExperimentResult,
  mean,
  type OverlayExperimentResult,
  runFanOutExperiment,
  runOverlayExperiment,
} from './experiment.js';

/** The benchmark results for one overlay size and one fraction of failing nodes, over several seeds. */
export type BenchmarkCaseResult = {
  readonly nodes: number;
  readonly failing: number;
  readonly overlay: readonly OverlayExperimentResult[];
  readonly fanOut: readonly FanOutExperimentResult[];
};

/**
 * One row of the benchmark table. Values are means over the seeds, except `reliabilityMin`, which is the
 * worst of all broadcasts.
 */
export type BenchmarkRow = BroadcastMetrics & {
  readonly nodes: number;
  /**
   * The label of the benchmark phase. It is `stable` before any node fails. Later labels give the fraction of
   * failed nodes, with `at once` (before the overlay is repaired) or `healed` (afterwards).
   */
  readonly when: string;
  readonly how: 'plumtree' | 'flooding' | 'fan-out';
};

export function runBenchmarkCase(
  nodes: number,
  failing: number,
  seeds: readonly number[],
  onSeed: (seed: number) => void,
): BenchmarkCaseResult {
  const overlay: OverlayExperimentResult[] = [];
  const fanOut: FanOutExperimentResult[] = [];
  for (const seed of seeds) {
    overlay.push(runOverlayExperiment({ nodes, seed, failing }));
    fanOut.push(runFanOutExperiment({ nodes, seed, failing }));
    onSeed(seed);
  }
  return { nodes, failing, overlay, fanOut };
}

/**
 * Returns the benchmark table's rows for one network size. The rows without failures come first, followed by
 * those for each fraction of failed nodes.
 */
export function toBenchmarkRows(cells: readonly BenchmarkCaseResult[]): readonly BenchmarkRow[] {
  const [first] = cells;
  if (first === undefined) return [];
  const { nodes } = first;
  const rows: BenchmarkRow[] = [
    row(
      nodes,
      'stable',
      'plumtree',
      first.overlay.map(({ stable }) => stable),
    ),
    row(
      nodes,
      'stable',
      'flooding',
      first.overlay.map(({ stableFlooding }) => stableFlooding),
    ),
    row(
      nodes,
      'stable',
      'fan-out',
      first.fanOut.map(({ stable }) => stable),
    ),
  ];
  for (const { failing, overlay, fanOut } of cells) {
    const part = `${Math.round(100 * failing)} % fail`;
    rows.push(
      row(
        nodes,
        `${part}, at once`,
        'plumtree',
        overlay.map(({ atOnce }) => atOnce),
      ),
      row(
        nodes,
        `${part}, at once`,
        'fan-out',
        fanOut.map(({ atOnce }) => atOnce),
      ),
      row(
        nodes,
        `${part}, healed`,
        'plumtree',
        overlay.map(({ healed }) => healed),
      ),
      row(
        nodes,
        `${part}, healed`,
        'flooding',
        overlay.map(({ healedFlooding }) => healedFlooding),
      ),
      row(
        nodes,
        `${part}, healed`,
        'fan-out',
        fanOut.map(({ healed }) => healed),
      ),
    );
  }
  return rows;
}

function row(
  nodes: number,
  when: string,
  how: BenchmarkRow['how'],
  all: readonly BroadcastMetrics[],
): BenchmarkRow {
  const over = (pick: (figures: BroadcastMetrics) => number): number => mean(all.map(pick));
  return {
    nodes,
    when,
    how,
    broadcasts: all.reduce((sum, { broadcasts }) => sum + broadcasts, 0),
    reliability: over(({ reliability }) => reliability),
    reliabilityMin: Math.min(...all.map(({ reliabilityMin }) => reliabilityMin)),
    redundancy: over(({ redundancy }) => redundancy),
    lastHop: over(({ lastHop }) => lastHop),
    control: over(({ control }) => control),
  };
}
