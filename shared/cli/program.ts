import { createAssignmentProgram } from './assignment-program.js';
import { benchCommand } from './commands/bench.js';
import { corpusCommand } from './commands/corpus.js';
import { costCommand } from './commands/cost.js';
import { fuzzCommand } from './commands/fuzz.js';
import { mutantsCommand } from './commands/mutants.js';
import { roomsCommand } from './commands/rooms.js';
import { simCommand } from './commands/sim.js';
import { solutionsCommand } from './commands/solutions.js';

const assignmentProgram = createAssignmentProgram('npm run cli --');
// `npm run` changes to the repository's root, but the user's paths are relative to where the command was typed.
for (const command of assignmentProgram.commands)
  command.hook('preAction', () => process.chdir(process.env['INIT_CWD'] ?? '.'));

/** The command line. Its reference in the documentation is generated from this definition. */
export const program = assignmentProgram
  .description("Tests and grades protocols, and runs Quorate's simulators, fuzzers and benchmarks.")
  .addCommand(simCommand)
  .addCommand(roomsCommand)
  .addCommand(mutantsCommand)
  .addCommand(corpusCommand)
  .addCommand(solutionsCommand)
  .addCommand(fuzzCommand)
  .addCommand(costCommand)
  .addCommand(benchCommand);
