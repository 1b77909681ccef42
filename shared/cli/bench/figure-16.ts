import { Command } from 'commander';
import { measureLeaderlessTime } from '../../src/simulator/index.js';
import { createIntegerOptionParser } from '../arguments.js';
import { formatMarkdownTable } from '../output.js';
import { listSeeds } from '../seed-pool.js';

/**
 * The election timeout ranges of the Raft paper's Figure 16, in milliseconds, with the results quoted in its
 * text.
 */
const lines = [
  [150, 150, 'above 10 s'],
  [150, 151, ''],
  [150, 155, 'median 287'],
  [150, 175, ''],
  [150, 200, 'worst 513'],
  [150, 300, ''],
  [12, 24, 'mean 35, worst 152'],
  [25, 50, ''],
  [50, 100, ''],
  [100, 200, ''],
] as const;
/**
 * The one-way message delays to simulate, in ms. 7.5 matches the Raft paper's 15 ms round trip, and 2.5 is a
 * network three times as fast.
 */
const messagesMs = [7.5, 2.5] as const;

export const figure16Command = new Command('figure-16')
  .summary('measure how long Raft has no leader after a crash')
  .description(
    'Measures in virtual time how long a five-server Raft cluster has no leader after a crash, for several ' +
      'election timeout ranges. This reproduces Figure 16 of the Raft paper.',
  )
  .option('--trials <n>', 'number of leader crashes per range', createIntegerOptionParser(10, 100_000), 1_000)
  .action(runBenchmark);

function runBenchmark({ trials }: { readonly trials: number }): void {
  const measures = ['mean', 'median', '95 %', 'worst'];
  const columns = [
    'timeouts, ms',
    'in the paper',
    ...messagesMs.flatMap((ms) => measures.map((name) => `${name}, ${2 * ms} ms`)),
  ];
  const rows = lines.map(([minMs, maxMs, paper]) => {
    // With identical timeouts almost every election splits, so each trial is slow.
    const seeds = listSeeds(1, maxMs > minMs ? trials : Math.ceil(trials / 10));
    const measured = messagesMs.flatMap((messageMs) =>
      summarise(seeds.map((seed) => measureLeaderlessTime({ minMs, maxMs, messageMs }, seed))),
    );
    return [`${minMs}-${maxMs}`, paper, ...measured];
  });
  console.log(formatMarkdownTable(columns, rows));
}

function summarise(tookMs: readonly number[]): readonly number[] {
  const sorted = tookMs.toSorted((a, b) => a - b);
  const mean = sorted.reduce((sum, ms) => sum + ms, 0) / sorted.length;
  const at = (part: number): number => sorted[Math.ceil(part * sorted.length) - 1] ?? Number.NaN;
  return [mean, at(0.5), at(0.95), at(1)].map(Math.round);
}
