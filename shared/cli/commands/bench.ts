import { Command } from 'commander';
import { groupsCommand } from '../bench/groups.js';
import { hallCommand } from '../bench/hall.js';

export const benchCommand = new Command('bench')
  .summary('run a benchmark in virtual time')
  .description(
    'Runs a benchmark in virtual time. `npm run bench -- --help` also lists those in real browsers.',
  )
  .addCommand(hallCommand)
  .addCommand(groupsCommand);
