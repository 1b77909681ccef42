import { Command } from 'commander';
import { createAssignmentProgram } from './assignment-program.js';
import { graderCommand } from './commands/bench.js';
import { corpusCommand } from './commands/corpus.js';
import { solutionsCommand } from './commands/solutions.js';

const assignmentProgram = createAssignmentProgram('npm run cli --');
// `npm run` changes to the repository's root, but the user's paths are relative to where the command was typed.
for (const command of assignmentProgram.commands)
  command.hook('preAction', () => process.chdir(process.env['INIT_CWD'] ?? '.'));

/** The grader's command line. The reference is generated from it. */
export const program = assignmentProgram
  .description("Tests and grades users' protocols, and measures the assignments' tests.")
  .addCommand(corpusCommand)
  .addCommand(solutionsCommand)
  .addCommand(new Command('bench').summary('measure the speed of the grader').addCommand(graderCommand));
