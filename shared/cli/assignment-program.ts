import { Command } from 'commander';
import { gradeCommand } from './commands/grade.js';
import { newCommand } from './commands/new.js';
import { testCommand } from './commands/test.js';

/** Returns a command line with the subcommands for programming assignments, which the package also offers. */
export function createAssignmentProgram(name: string): Command {
  return new Command(name).addCommand(newCommand).addCommand(testCommand).addCommand(gradeCommand);
}
