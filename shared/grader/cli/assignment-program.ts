import { Command } from 'commander';
import { gradeCommand } from './commands/grade.js';
import { linkCommand } from './commands/link.js';
import { newCommand } from './commands/new.js';
import { testCommand } from './commands/test.js';

/** Returns a command line with the subcommands for programming assignments, which the package also offers. */
export function createAssignmentProgram(name: string): Command {
  const program = new Command(name).showHelpAfterError(`To list the commands, run: ${name} help`);
  const commands = [newCommand, testCommand, gradeCommand, linkCommand];
  for (const command of commands) program.addCommand(command);
  // Commander exits with 1 after a usage error, which a script could not distinguish from a failed test.
  for (const command of [program, ...commands])
    command.exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2));
  return program;
}
