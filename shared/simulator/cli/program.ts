import { Command } from 'commander';
import { groupsCommand } from './bench/groups.js';
import { hallCommand } from './bench/hall.js';
import { costCommand } from './commands/cost.js';
import { fuzzCommand } from './commands/fuzz.js';
import { mutantsCommand } from './commands/mutants.js';
import { roomsCommand } from './commands/rooms.js';
import { simCommand } from './commands/sim.js';

/** The simulator's command line. Each subcommand is also an npm script. The reference is generated from it. */
export const program = new Command('npm run')
  .description("Runs Quorate's simulators, fuzzers and benchmarks.")
  .addCommand(simCommand)
  .addCommand(roomsCommand)
  .addCommand(mutantsCommand)
  .addCommand(fuzzCommand)
  .addCommand(costCommand)
  .addCommand(
    new Command('bench')
      .summary('run a benchmark that needs no browser')
      .description('Runs a benchmark that needs no browser. `npm run bench -- --help` also lists the others.')
      .addCommand(hallCommand)
      .addCommand(groupsCommand),
  );
