import { Command } from 'commander';
import { simulateBatch } from '../simulation/batch.js';
import { addSimOptions, readSimOptions } from '../simulation/options.js';

export const simCommand = addSimOptions(new Command('sim'))
  .summary('simulate one protocol under random faults')
  .description(
    'Simulates a protocol under injected faults for many seeds, and checks its invariants after every step. ' +
      'Exits with 1 if an invariant is violated or a history cannot be checked. It then prints the command that ' +
      'reproduces the run, and the smallest fault schedule that violates the same invariant.',
  )
  .action(async (_options, command: Command) => {
    try {
      if (!(await simulateBatch(readSimOptions(command)))) process.exitCode = 1;
    } catch (error) {
      // The simulator throws a RangeError for options that the protocol does not support.
      if (!(error instanceof RangeError)) throw error;
      command.error(`error: ${error.message}`);
    }
  });
