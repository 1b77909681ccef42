import { availableParallelism } from 'node:os';
import { Command, Option } from 'commander';
import { findMutants, listProtocolsWithMutants, type Mutant } from '../mutants/index.js';
import { createIntegerOptionParser } from './numbers.js';

export type MutantsCliOptions = {
  readonly protocol: string;
  readonly mutants: readonly Mutant[];
  readonly workers: number;
  readonly baseline: boolean;
  readonly json: boolean;
};

type Given = {
  readonly protocol: string;
  readonly only?: string;
  readonly workers: number;
  readonly baseline: boolean;
  readonly json: boolean;
};

/** Parses the command line. Prints a message and exits for invalid arguments or `--help`. */
export function parseMutantsArguments(
  argv: readonly string[],
  program = createMutantsCli(),
): MutantsCliOptions {
  program.parse(argv, { from: 'user' });
  const { only, ...given } = program.opts<Given>();
  const all = findMutants(given.protocol)?.mutants ?? [];
  if (only === undefined) return { ...given, mutants: all };
  const names = only.split(',').map((name) => name.trim());
  const unknown = names.find((name) => !all.some((mutant) => mutant.name === name));
  if (unknown !== undefined) {
    const known = all.map(({ name }) => name).join(', ');
    program.error(`error: ${given.protocol} has no mutant "${unknown}". Available: ${known}.`);
  }
  return { ...given, mutants: all.filter(({ name }) => names.includes(name)) };
}

/**
 * Defines the command-line interface. It is separate from parsing so that tests can make its errors throw.
 */
export function createMutantsCli(): Command {
  return new Command('npm run mutants --')
    .description(
      'Injects deliberate bugs into a protocol or its runtime, one at a time, and checks that the simulator detects each ' +
        'within the stated number of seeds and by the expected invariant. The original protocol must then pass ten times ' +
        'as many seeds. Exits with 1 if a mutant is not detected or is detected by another invariant, or if the original ' +
        'protocol fails.',
    )
    .addOption(
      new Option('--protocol <name>', 'the protocol to mutate')
        .choices(listProtocolsWithMutants())
        .default('raft'),
    )
    .option('--only <names>', 'comma-separated list of mutants to run')
    .option(
      '--workers <n>',
      'number of mutants to run concurrently',
      createIntegerOptionParser(1, 256),
      availableParallelism(),
    )
    .option('--no-baseline', 'skip the run of the original protocol, which takes most of the time')
    .option('--json', 'print one JSON line per mutant, and one for the original protocol', false);
}
