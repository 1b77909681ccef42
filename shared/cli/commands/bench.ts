import { Command } from 'commander';
import { graderCommand } from '../bench/grader.js';
import { groupsCommand } from '../bench/groups.js';
import { hallCommand } from '../bench/hall.js';

export const benchCommand = new Command('bench')
  .summary('run a benchmark that needs no browser')
  .description(
    'Runs a benchmark that needs no browser. `npm run bench -- --help` also lists those in real browsers.',
  )
  .addCommand(hallCommand)
  .addCommand(groupsCommand)
  .addCommand(graderCommand);
