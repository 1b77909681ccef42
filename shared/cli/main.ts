import { Command } from 'commander';
import { benchCommand } from './commands/bench.js';
import { costCommand } from './commands/cost.js';
import { fuzzCommand } from './commands/fuzz.js';
import { mutantsCommand } from './commands/mutants.js';
import { roomsCommand } from './commands/rooms.js';
import { scenarioCommand } from './commands/scenario.js';
import { simCommand } from './commands/sim.js';
import { swarmCommand } from './commands/swarm.js';

await new Command('npm run cli --')
  .description("Quorate's simulators, fuzzers and benchmarks in virtual time.")
  .addCommand(simCommand)
  .addCommand(swarmCommand)
  .addCommand(roomsCommand)
  .addCommand(mutantsCommand)
  .addCommand(fuzzCommand)
  .addCommand(scenarioCommand)
  .addCommand(costCommand)
  .addCommand(benchCommand)
  .parseAsync();
