import { Command } from 'commander';
import { assignmentsCommand } from '../bench/assignments.js';
import { detectorCommand } from '../bench/detector.js';
import { figure16Command } from '../bench/figure-16.js';
import { gossipCommand } from '../bench/gossip.js';
import { hallCommand } from '../bench/hall.js';
import { simulatorCommand } from '../bench/simulator.js';

export const benchCommand = new Command('bench')
  .summary('run a benchmark in virtual time')
  .description(
    'Runs a benchmark in virtual time. `npm run bench -- --help` also lists those in real browsers.',
  )
  .addCommand(assignmentsCommand)
  .addCommand(detectorCommand)
  .addCommand(gossipCommand)
  .addCommand(hallCommand)
  .addCommand(figure16Command)
  .addCommand(simulatorCommand);
