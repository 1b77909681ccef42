import { Command } from 'commander';
import { createIntegerOptionParser } from './numbers.js';

export type BenchDetectorOptions = { readonly seeds: number; readonly hours: number; readonly json: boolean };

/** Parses the command line. Prints a message and exits for invalid arguments or `--help`. */
export function parseBenchArguments(argv: readonly string[]): BenchDetectorOptions {
  const program = new Command('npm run bench -- detector')
    .description(
      'Measures the failure detector in virtual time: how long nodes take to detect a closed, killed or frozen tab, ' +
        'and how often they suspect a running one. The baseline is a fixed timeout that detects a killed tab equally fast.',
    )
    .option('--seeds <n>', 'number of failures of each kind', createIntegerOptionParser(1, 10_000), 30)
    .option(
      '--hours <n>',
      'hours of virtual time without failures, one seed per hour',
      createIntegerOptionParser(1, 1_000),
      3,
    )
    .option('--json', 'print the results as JSON', false);
  program.parse(argv, { from: 'user' });
  return program.opts<BenchDetectorOptions>();
}
